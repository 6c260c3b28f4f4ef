using System.Buffers.Binary;
using System.Security.Cryptography;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Tickets;

namespace PlanetarySurvival.Contracts.Transport;

/// <summary>
/// Lets clients in. Remembers nothing of anyone before the address is proven and the ticket is good, checks what is cheap first, and never answers
/// with more bytes than came. For use by one thread.
/// </summary>
public sealed class ServerHandshake : IDisposable
{
    /// <summary>Tickets that are remembered as used until they expire; at the limit nobody new is let in.</summary>
    public const int TicketsRememberedMax = 65_536;

    // Clocks of the hosts may differ by so much.
    private static readonly TimeSpan ClockSkew = TimeSpan.FromSeconds(5);

    private readonly string _server;
    private readonly Guid _incarnation;
    private readonly byte[] _key;
    private readonly TicketSeal _seal;
    private readonly HandshakeBudget _budget;
    private readonly Dictionary<Guid, Use> _used = [];
    private readonly PriorityQueue<Guid, DateTimeOffset> _expiring = new();
    private uint _lastConnection;

    /// <summary>For one process of a server.</summary>
    /// <param name="server">Its name, as tickets give it.</param>
    /// <param name="incarnation">The process.</param>
    /// <param name="ticketSecret">Shared with whoever seals tickets.</param>
    /// <param name="key">32 random bytes that were never used before and that nobody else knows.</param>
    public ServerHandshake(string server, Guid incarnation, string ticketSecret, byte[] key)
    {
        if (key.Length != 32)
            throw new ArgumentException($"The key has {key.Length} bytes; it needs 32.", nameof(key));

        (_server, _incarnation, _key) = (server, incarnation, key);
        _seal = new TicketSeal(ticketSecret);
        Cookies = new AddressCookies(key);
        _budget = new HandshakeBudget(BinaryPrimitives.ReadUInt64LittleEndian(SHA256.HashData(key)));
    }

    /// <summary>Proves addresses, also later ones.</summary>
    public AddressCookies Cookies { get; }

    /// <summary>The client protocol versions that are let in.</summary>
    public VersionRange Protocols { get; init; } = new(ProtocolLimits.VersionMin, ProtocolLimits.Version);

    /// <summary>Looks at a request and writes what to answer.</summary>
    /// <param name="datagram">As it came.</param>
    /// <param name="from">Where it came from, and where the answer goes.</param>
    /// <param name="now">The time in microseconds.</param>
    /// <param name="date">The time of day.</param>
    /// <param name="isFull">Whether nobody new may come in.</param>
    /// <param name="answer">Room for the answer.</param>
    public HandshakeOutcome Answer(
        ReadOnlySpan<byte> datagram, in NetworkAddress from, long now, DateTimeOffset date, bool isFull, Span<byte> answer)
    {
        if (!ConnectRequest.TryRead(datagram, out var request))
            return default;
        if (!Protocols.Contains(request.Version))
            return Refuse(request, DenyReason.Version, answer);
        if (!Cookies.Check(request.Cookie, from, request.Nonce, now))
            return new HandshakeOutcome(
                new ConnectChallenge(request.Connection, request.Nonce, Cookies.Create(from, request.Nonce, now)).Write(answer), DenyReason.None, null);
        if (!_budget.TryTake(from, now))
            return default;

        var denied = Check(datagram, request, date, out var ticket);
        if (denied != DenyReason.None)
            return Refuse(request, denied, answer);

        Forget(date);
        if (_used.TryGetValue(ticket.Nonce, out var use))
        {
            // The same client did not hear the answer: it gets the same one.
            return use.ClientNonce == request.Nonce
                ? new HandshakeOutcome(use.Answer.Write(answer), DenyReason.None, null)
                : Refuse(request, DenyReason.TicketUsed, answer);
        }

        return isFull || _used.Count >= TicketsRememberedMax
            ? Refuse(request, DenyReason.Full, answer)
            : Admit(request, ticket, from, now, answer);
    }

    /// <inheritdoc/>
    public void Dispose() => _seal.Dispose();

    private static HandshakeOutcome Refuse(in ConnectRequest request, DenyReason reason, Span<byte> answer) =>
        new(new ConnectRefused(request.Connection, request.Nonce, reason).Write(answer), reason, null) { Protocol = request.Version };

    private DenyReason Check(ReadOnlySpan<byte> datagram, in ConnectRequest request, DateTimeOffset date, out Ticket ticket)
    {
        if (!_seal.TryOpen(request.Ticket, out ticket) || !ConnectRequest.IsProven(datagram, ticket.Secret) ||
            ticket.Standby != (request.Reason == ConnectReason.Standby))
            return DenyReason.TicketInvalid;
        if (ticket.Expires <= date)
            return DenyReason.TicketExpired;

        // Longer than any that we make, and the memory of used ones would have no bound.
        if (ticket.Expires > date + Ticket.LifetimeMax + ClockSkew)
            return DenyReason.TicketInvalid;
        return ticket.Server == _server ? DenyReason.None : DenyReason.TicketElsewhere;
    }

    private HandshakeOutcome Admit(in ConnectRequest request, in Ticket ticket, in NetworkAddress from, long now, Span<byte> answer)
    {
        var id = ++_lastConnection;
        var nonce = Nonce(id);
        var keys = ConnectionKeys.Derive(ticket.Secret, request.Nonce, nonce, _incarnation);
        var accepted = new ConnectAccepted(request.Connection, id, nonce, _incarnation, default);
        accepted.Write(answer);
        accepted = accepted with { Proof = keys.Prove(answer) };
        var length = accepted.Write(answer);

        _used.Add(ticket.Nonce, new Use(request.Nonce, accepted));
        _expiring.Enqueue(ticket.Nonce, ticket.Expires);
        var connection = new SealedConnection(keys, request.Connection, from, Cookies, nonce, now);
        return new HandshakeOutcome(length, DenyReason.None, new HandshakeAdmission(id, ticket, request.Reason, connection)) { Protocol = request.Version };
    }

    // Random to everyone else, since the key is, and new each time, since the number is.
    private Guid Nonce(uint connection)
    {
        Span<byte> text = stackalloc byte[4];
        Span<byte> hash = stackalloc byte[HMACSHA256.HashSizeInBytes];
        BinaryPrimitives.WriteUInt32LittleEndian(text, connection);
        HMACSHA256.HashData(_key, text, hash);
        return new Guid(hash[..16]);
    }

    private void Forget(DateTimeOffset date)
    {
        while (_expiring.TryPeek(out var oldest, out var expires) && expires <= date)
        {
            _expiring.Dequeue();
            _used.Remove(oldest);
        }
    }

    private readonly record struct Use(Guid ClientNonce, ConnectAccepted Answer);
}

/// <summary>What a request leads to.</summary>
/// <param name="Length">Of the answer; 0 if there is none.</param>
/// <param name="Refused">Why the client is refused, if it is.</param>
/// <param name="Admission">The new client, if there is one.</param>
public readonly record struct HandshakeOutcome(int Length, DenyReason Refused, HandshakeAdmission? Admission)
{
    /// <summary>The protocol version of a client that is refused or let in; otherwise 0.</summary>
    public ushort Protocol { get; init; }
}

/// <summary>A client that was let in.</summary>
/// <param name="Connection">The number of the connection: counted from 1, never used again by this process.</param>
/// <param name="Ticket">What it showed.</param>
/// <param name="Reason">Why it came.</param>
/// <param name="Sealed">The server's end of the connection.</param>
public sealed record HandshakeAdmission(uint Connection, Ticket Ticket, ConnectReason Reason, SealedConnection Sealed);
