using PlanetarySurvival.Contracts.Tickets;

namespace PlanetarySurvival.Contracts.Protocol;

/// <summary>
/// Asks the client to open a standby connection, either to the owner of a region that the player is approaching or to the replica of the player's region. The
/// ticket is valid for that server only.
/// </summary>
/// <remarks><code>
/// offset  size  field
///      0     1  Kind    18
///      1     2  Port    UDP
///      3   1+n  Server  name, at most 63 bytes
///      .   1+n  Host    name or address, at most 255 bytes
///      .    32  Secret  of the ticket
///      .     2  Length  of the ticket, at most 256
///      .     n  Ticket
/// </code></remarks>
public readonly record struct StandbyOffer(string Server, string Host, ushort Port, TicketSecret Secret, ReadOnlyMemory<byte> Ticket)
{
    /// <summary>The maximum message size in bytes.</summary>
    public const int SizeMax = 39 + ProtocolLimits.ServerNameBytesMax + ProtocolLimits.HostBytesMax + TicketSeal.SealedSizeMax;

    /// <summary>Writes the message and returns its length.</summary>
    public int Write(Span<byte> buffer)
    {
        var writer = new WireWriter(buffer);
        writer.Byte((byte)MessageKind.StandbyOffer);
        writer.UInt16(Port);
        writer.Text(Server);
        writer.Text(Host);
        Secret.Write(ref writer);
        writer.UInt16((ushort)Ticket.Length);
        writer.Bytes(Ticket.Span);
        return writer.Length;
    }

    /// <summary>Reads the message. Returns false if it is malformed or of another kind.</summary>
    public static bool TryRead(ReadOnlySpan<byte> bytes, out StandbyOffer offer)
    {
        offer = default;
        var reader = new WireReader(bytes);
        var kind = (MessageKind)reader.Byte();
        var port = reader.UInt16();
        var server = reader.Text(ProtocolLimits.ServerNameBytesMax);
        var host = reader.Text(ProtocolLimits.HostBytesMax);
        var secret = TicketSecret.Read(ref reader);
        int length = reader.UInt16();
        if (reader.Failed || kind != MessageKind.StandbyOffer || length > TicketSeal.SealedSizeMax || reader.Remaining != length)
            return false;

        offer = new StandbyOffer(server, host, port, secret, reader.Bytes(length).ToArray());
        return true;
    }
}
