using System.Security.Cryptography;
using System.Text;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Transport;

namespace PlanetarySurvival.Contracts.Tests.Protocol;

/// <summary>The datagrams of one connection from its first request on, with keys and nonces that never change.</summary>
internal static class Sealed
{
    public static readonly Guid ClientNonce = Bytes(0xa0);
    public static readonly Guid ServerNonce = Bytes(0xb0);
    public static readonly Guid Incarnation = Samples.Welcome.Incarnation;

    public static byte[] Request { get; } = Written(buffer =>
        new ConnectRequest(ProtocolLimits.Version, ConnectReason.Standby, 5, ClientNonce, Bytes(0xc0), Samples.FakeTicket)
            .Write(buffer, Samples.TicketSecret));

    public static byte[] Challenge { get; } = Written(buffer => new ConnectChallenge(5, ClientNonce, Bytes(0xc0)).Write(buffer));

    public static byte[] Accepted { get; } = Written(buffer =>
    {
        var accepted = new ConnectAccepted(5, 9, ServerNonce, Incarnation, default);
        accepted.Write(buffer);
        return (accepted with { Proof = Keys().Prove(buffer) }).Write(buffer);
    });

    /// <summary>The client's first datagram: it says goodbye, and sends an input that may be lost.</summary>
    public static byte[] FromClient { get; } = Written(buffer =>
    {
        var client = Client();
        client.TrySend([(byte)MessageKind.Leave], Delivery.Reliable);
        return client.Write([0xca, 0xfe], buffer, 0);
    });

    /// <summary>The server's first, which acknowledges the client's first after 3 ms.</summary>
    public static byte[] FromServer { get; } = Written(buffer =>
    {
        var server = Server();
        server.Receive(FromClient, default, 0);
        server.TrySend([(byte)MessageKind.Wait], Delivery.Reliable);
        return server.WriteDue(buffer, 3000);
    });

    /// <summary>
    /// What the document shows of the way from the secret to the first datagrams, made from its words alone: a client in another language does the same.
    /// </summary>
    public static IReadOnlyDictionary<string, byte[]> Steps { get; } = new Dictionary<string, byte[]>
    {
        ["ClientKey"] = Key("planetary-survival client to server v1"),
        ["ServerKey"] = Key("planetary-survival server to client v1"),
        ["FromClientOpen"] = Opened(FromClient, Key("planetary-survival client to server v1")),
        ["FromServerOpen"] = Opened(FromServer, Key("planetary-survival server to client v1")),
        ["LiteNetCookie"] = Written(buffer => new PacketCipher(Keys().ClientToServer, Keys().ServerToClient, 9).Seal([0, 0xca, 0xfe], Bytes(0xc0), buffer)),
    };

    public static SealedConnection Client() => new(Keys(), 9, 0);

    public static SealedConnection Server() => new(Keys(), 5, default, new AddressCookies(new byte[32]), ServerNonce, 0);

    public static ConnectionKeys Keys() => ConnectionKeys.Derive(Samples.TicketSecret, ClientNonce, ServerNonce, Incarnation);

    private delegate int Writer(Span<byte> buffer);

    private static byte[] Written(Writer write)
    {
        var buffer = new byte[TransportLimits.DatagramBytesMax];
        return buffer[..write(buffer)];
    }

    private static byte[] Key(string info) => HKDF.DeriveKey(
        HashAlgorithmName.SHA256, [.. Enumerable.Range(0, 32).Select(i => (byte)i)], 32,
        [.. ClientNonce.ToByteArray(), .. ServerNonce.ToByteArray(), .. Incarnation.ToByteArray()], Encoding.ASCII.GetBytes(info));

    private static byte[] Opened(byte[] datagram, byte[] key)
    {
        using var aes = new AesGcm(key, 16);
        var opened = new byte[datagram.Length - 24];
        aes.Decrypt([0, 0, 0, 0, 1, 0, 0, 0, 0, 0, 0, 0], datagram.AsSpan(8..^16), datagram.AsSpan(^16..), opened, datagram.AsSpan(..8));
        return opened;
    }

    // Sixteen bytes that count up.
    private static Guid Bytes(byte first) => new([.. Enumerable.Range(first, 16).Select(i => (byte)i)]);
}
