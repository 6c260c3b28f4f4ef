using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Contracts.Tickets;

/// <summary>
/// A single-use connect token that admits one player's session to one server until it expires. <see cref="TicketSeal"/> encrypts it, so it is opaque to
/// clients.
/// </summary>
/// <param name="Player">The player to admit.</param>
/// <param name="Session">The player's login counter; the newest session controls the avatar.</param>
/// <param name="Expires">The expiry time.</param>
/// <param name="Nonce">A random value by which a server detects reuse of the ticket.</param>
/// <param name="Secret">A random secret that the client receives alongside the ticket. The connection keys are derived from it.</param>
/// <param name="Standby">Whether the ticket is for a standby connection only, to a server that may take the player over.</param>
/// <param name="Server">The name of the server for which the ticket is valid.</param>
/// <param name="Name">The player's name.</param>
/// <remarks><code>
/// offset  size  field
///      0     2  Version  of this layout, 6
///      2     8  Player
///     10     8  Session
///     18     8  Expires  Unix time in ms
///     26    16  Nonce
///     42    32  Secret
///     74     1  Standby  0 or 1
///     75    16  Login
///     91   1+n  Server   at most 63 bytes
///      .   1+n  Name     at most 32 bytes
/// </code></remarks>
public readonly record struct Ticket(
    PlayerId Player, ulong Session, DateTimeOffset Expires, Guid Nonce, TicketSecret Secret, bool Standby, string Server, string Name)
{
    /// <summary>The maximum lifetime of a ticket.</summary>
    public static readonly TimeSpan LifetimeMax = TimeSpan.FromSeconds(30);

    /// <summary>The maximum ticket size in bytes, before encryption.</summary>
    public const int SizeMax = 93 + ProtocolLimits.ServerNameBytesMax + ProtocolLimits.NameBytesMax;

    // Independent of the client protocol, because clients cannot read a ticket.
    private const ushort LayoutVersion = 6;

    /// <summary>The login that obtained it, with which its connection ends. Empty if no gateway has issued it.</summary>
    internal Guid Login { get; init; }

    /// <summary>Writes the ticket and returns its length.</summary>
    public int Write(Span<byte> buffer)
    {
        var writer = new WireWriter(buffer);
        writer.UInt16(LayoutVersion);
        writer.UInt64(Player.Value);
        writer.UInt64(Session);
        writer.Int64(Expires.ToUnixTimeMilliseconds());
        writer.Guid(Nonce);
        Secret.Write(ref writer);
        writer.Byte(Standby ? (byte)1 : (byte)0);
        writer.Guid(Login);
        writer.Text(Server);
        writer.Text(Name);
        return writer.Length;
    }

    /// <summary>Reads a decrypted ticket. Returns false if it is malformed or has another layout version.</summary>
    public static bool TryRead(ReadOnlySpan<byte> bytes, out Ticket ticket)
    {
        ticket = default;
        var reader = new WireReader(bytes);
        var version = reader.UInt16();
        var player = new PlayerId(reader.UInt64());
        var session = reader.UInt64();
        var expires = reader.Int64();
        var nonce = reader.Guid();
        var secret = TicketSecret.Read(ref reader);
        var standby = reader.Byte();
        var login = reader.Guid();
        var server = reader.Text(ProtocolLimits.ServerNameBytesMax);
        var name = reader.Text(ProtocolLimits.NameBytesMax);
        if (!reader.Complete || version != LayoutVersion || player.IsNone || standby > 1 || expires is < 0 or > 253_402_300_799_999)
            return false;

        ticket = new Ticket(player, session, DateTimeOffset.FromUnixTimeMilliseconds(expires), nonce, secret, standby == 1, server, name)
        {
            Login = login,
        };
        return true;
    }
}
