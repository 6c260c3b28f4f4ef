using PlanetarySurvival.Contracts.Tickets;

namespace PlanetarySurvival.Contracts.Transport;

/// <summary>
/// The two keys of a connection. They are derived from the ticket's secret and fresh values from both sides, so no key is ever reused, even after a reconnect,
/// a server restart or a replayed ticket.
/// </summary>
/// <param name="ClientToServer">Encrypts the client's datagrams.</param>
/// <param name="ServerToClient">Encrypts the server's datagrams.</param>
public readonly record struct ConnectionKeys(SealKey ClientToServer, SealKey ServerToClient)
{
    private static readonly byte[] ClientPurpose = "planetary-survival client to server v1"u8.ToArray();
    private static readonly byte[] ServerPurpose = "planetary-survival server to client v1"u8.ToArray();

    /// <summary>Derives the keys from the secret with HKDF-SHA-256 (RFC 5869), salted with both nonces and the incarnation.</summary>
    public static ConnectionKeys Derive(in TicketSecret secret, Guid clientNonce, Guid serverNonce, Guid incarnation) =>
        Derive(secret, clientNonce, serverNonce, incarnation, ciphers: null);

    internal static ConnectionKeys Derive(in TicketSecret secret, Guid clientNonce, Guid serverNonce, Guid incarnation, SealCipherFactory? ciphers)
    {
        Span<byte> salt = stackalloc byte[48];
        clientNonce.TryWriteBytes(salt);
        serverNonce.TryWriteBytes(salt[16..]);
        incarnation.TryWriteBytes(salt[32..]);
        Span<byte> material = stackalloc byte[TicketSecret.Size];
        secret.CopyTo(material);
        return new ConnectionKeys(Derive(material, salt, ClientPurpose, ciphers), Derive(material, salt, ServerPurpose, ciphers));
    }

    /// <summary>Computes the proof for an encoded <see cref="ConnectAccepted"/>: the tag of the server's empty datagram 0.</summary>
    public Guid Prove(ReadOnlySpan<byte> accepted)
    {
        Span<byte> tag = stackalloc byte[SealKey.TagSize];
        ServerToClient.Seal(stackalloc byte[SealKey.NonceSize], default, default, tag, accepted[..ConnectAccepted.ProofOffset]);
        return new Guid(tag);
    }

    /// <summary>Derives the client's keys from the server's acceptance. Returns null if its proof is wrong.</summary>
    internal static ConnectionKeys? Accept(ReadOnlySpan<byte> datagram, in ConnectAccepted accepted, in TicketSecret secret, Guid clientNonce)
    {
        var keys = Derive(secret, clientNonce, accepted.ServerNonce, accepted.Incarnation);
        if (keys.Prove(datagram) == accepted.Proof)
            return keys;

        keys.ClientToServer.Dispose();
        keys.ServerToClient.Dispose();
        return null;
    }

    private static SealKey Derive(ReadOnlySpan<byte> material, ReadOnlySpan<byte> salt, ReadOnlySpan<byte> purpose, SealCipherFactory? ciphers)
    {
        Span<byte> key = stackalloc byte[SealKey.KeySize];
        ClientCryptography.Current.DeriveKey(material, key, salt, purpose);
        return ciphers is null ? new SealKey(key) : new SealKey(ciphers(key));
    }
}
