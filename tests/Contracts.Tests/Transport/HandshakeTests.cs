using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Tickets;
using PlanetarySurvival.Contracts.Transport;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Contracts.Tests.Transport;

public class HandshakeTests
{
    private readonly Ends _ends = new();
    private readonly byte[] _buffer = new byte[TransportLimits.DatagramBytesMax];

    [Fact]
    public void A_lost_acceptance_is_repeated_and_uses_nothing_up()
    {
        var client = _ends.Client(Ends.Ticket());
        _ends.Exchange(client);
        var request = _buffer[..client.Write(_buffer, _ends.Now)];
        var (first, second) = (new byte[100], new byte[100]);

        var admitted = _ends.Handshake.Answer(request, Ends.Home, 0, Ends.Date, false, first);
        var repeated = _ends.Handshake.Answer(request, Ends.Home, 9, Ends.Date, false, second);

        Assert.NotNull(admitted.Admission);
        Assert.Null(repeated.Admission);
        Assert.Equal(first, second);
        client.Read(second.AsSpan(0, repeated.Length), 9);
        Assert.NotNull(client.Connection);
    }

    [Fact]
    public void What_is_no_good_ticket_is_refused_with_its_reason()
    {
        AssertRefused(DenyReason.TicketExpired, Ends.Ticket(lifetime: TimeSpan.Zero));
        AssertRefused(DenyReason.TicketExpired, Ends.Ticket(lifetime: TimeSpan.FromMinutes(1)));
        AssertRefused(DenyReason.TicketElsewhere, Ends.Ticket("game-server-1"));
        AssertRefused(DenyReason.TicketInvalid, Ends.Ticket(standby: true));
        AssertRefused(DenyReason.TicketInvalid, Ends.Ticket(), ConnectReason.Standby);
        AssertRefused(DenyReason.Full, Ends.Ticket(), isFull: true);

        _ends.Connect(number: 3);
        AssertRefused(DenyReason.TicketUsed, Ends.Ticket(number: 3));
    }

    [Theory]
    [InlineData(3, DenyReason.Version)]
    [InlineData(4, DenyReason.None)]
    [InlineData(5, DenyReason.None)]
    [InlineData(6, DenyReason.None)]
    [InlineData(7, DenyReason.Version)]
    public void Every_protocol_in_the_servers_range_is_let_in_with_the_same_ticket(ushort protocol, DenyReason expected)
    {
        using var server = new ServerHandshake("game-server-0", Guid.NewGuid(), Ends.TicketSecret, new byte[32]) { Protocols = new VersionRange(4, 6) };
        using var seal = new TicketSeal(Ends.TicketSecret);
        var (ticket, nonce, request) = (Ends.Ticket(), Guid.NewGuid(), new byte[ConnectRequest.Size]);
        new ConnectRequest(protocol, ConnectReason.Join, 1, nonce, server.Cookies.Create(Ends.Home, nonce, 0), seal.Seal(ticket)).Write(request, ticket.Secret);

        var outcome = server.Answer(request, Ends.Home, 0, Ends.Date, false, _buffer);

        Assert.Equal((expected, expected == DenyReason.None, protocol), (outcome.Refused, outcome.Admission is not null, outcome.Protocol));
    }

    [Fact]
    public void A_stolen_ticket_lets_nobody_in_and_stays_good_for_its_owner()
    {
        var (ticket, thiefs) = (Ends.Ticket(), new TicketSecret(default, default));
        using var seal = new TicketSeal(Ends.TicketSecret);
        var thief = new ClientHandshake(ConnectReason.Join, seal.Seal(ticket), thiefs, 1, Guid.NewGuid());
        _ends.Exchange(thief);
        _ends.Exchange(thief);
        Assert.Equal(DenyReason.TicketInvalid, thief.Refused);

        var owner = _ends.Client(ticket);
        _ends.Exchange(owner);
        Assert.NotNull(_ends.Exchange(owner).Admission);
    }

    [Fact]
    public void A_cookie_is_good_for_its_address_and_its_time_only()
    {
        var client = _ends.Client(Ends.Ticket());
        _ends.Exchange(client);
        var request = _buffer[..client.Write(_buffer, 0)];

        Assert.Null(_ends.Handshake.Answer(request, Ends.Home with { Port = 1 }, 0, Ends.Date, false, _buffer).Admission);
        Assert.Null(_ends.Handshake.Answer(request, Ends.Home, 16_000_000, Ends.Date, false, _buffer).Admission);
        Assert.NotNull(_ends.Handshake.Answer(request, Ends.Home, 8_000_000, Ends.Date, false, _buffer).Admission);
    }

    [Fact]
    public void A_client_believes_only_who_knows_its_nonce_and_its_keys()
    {
        var client = _ends.Client(Ends.Ticket());
        client.Write(_buffer, 0);
        client.Read(_buffer.AsSpan(0, new ConnectRefused(5, Guid.NewGuid(), DenyReason.Full).Write(_buffer)), 0);
        client.Read(_buffer.AsSpan(0, new ConnectAccepted(5, 1, Guid.NewGuid(), Guid.NewGuid(), Guid.NewGuid()).Write(_buffer)), 0);

        Assert.Null(client.Refused);
        Assert.Null(client.Connection);
    }

    [Fact]
    public void A_flood_without_cookies_leaves_nothing_behind_and_gets_less_than_it_sends()
    {
        var request = _buffer[.._ends.Client(Ends.Ticket()).Write(_buffer, 0)];
        var answer = new byte[TransportLimits.DatagramBytesMax];
        Flood(10);

        var before = Allocations.SoFar();
        Flood(20_000);
        Assert.Equal(0, GC.GetAllocatedBytesForCurrentThread() - before);

        void Flood(int count)
        {
            for (var i = 0; i < count; i++)
            {
                request[8] = (byte)i;
                var outcome = _ends.Handshake.Answer(request, new NetworkAddress((ulong)i, 7, (ushort)i), 0, Ends.Date, false, answer);
                Assert.True(outcome.Admission is null && outcome.Length < request.Length);
            }
        }
    }

    [Fact]
    public void An_address_may_show_so_many_tickets_and_its_neighbourhood_four_times_as_many()
    {
        var budget = new HandshakeBudget(1);
        Assert.Equal(HandshakeBudget.HostBurst, Taken(Ends.Home));
        Assert.Equal(0, Taken(Ends.Home with { Port = 1 }));
        var neighbours = Enumerable.Range(8, 100).Sum(last => Taken(NetworkAddress.From([192, 0, 2, (byte)last], 1)));
        Assert.InRange(neighbours, 1, (HandshakeBudget.NeighbourhoodFactor - 1) * HandshakeBudget.HostBurst);
        Assert.Equal(HandshakeBudget.HostBurst, Taken(NetworkAddress.From([203, 0, 113, 1], 1)));

        Assert.True(budget.TryTake(Ends.Home, 60_000_000));

        int Taken(NetworkAddress address) => Enumerable.Range(0, 5000).Count(_ => budget.TryTake(address, 0));
    }

    [Fact]
    public void No_key_and_counter_ever_meet_twice()
    {
        var ticket = Ends.Ticket();
        var secret = ticket.Secret;
        Guid Nonce(int number) => new(number, 0, 0, new byte[8]);
        var (client, server, incarnation) = (Nonce(1), Nonce(2), Nonce(3));
        var connections = new Dictionary<string, ConnectionKeys>
        {
            ["the first"] = ConnectionKeys.Derive(secret, client, server, incarnation),
            ["a reconnect that repeats the client's nonce"] = ConnectionKeys.Derive(secret, client, Nonce(4), incarnation),
            ["a server that repeats its nonce"] = ConnectionKeys.Derive(secret, Nonce(5), server, incarnation),
            ["a restarted server that both repeat themselves with"] = ConnectionKeys.Derive(secret, client, server, Nonce(6)),
            ["a border: another ticket, everything else repeated"] = ConnectionKeys.Derive(Ends.Ticket(number: 2).Secret, client, server, incarnation),
        };

        // The same text under the same counter: equal results would be equal keys.
        var prints = connections.Values.SelectMany(keys => new[] { Print(keys.ClientToServer), Print(keys.ServerToClient) }).ToArray();
        Assert.Equal(2 * connections.Count, prints.Distinct().Count());

        // And the server never repeats its nonce: not for the same ticket after a restart, nor within one process.
        var nonces = new HashSet<Guid>();
        foreach (var process in new byte[] { 1, 2, 3 })
        {
            var ends = new Ends(key: process);
            for (var number = 1; number <= 100; number++)
            {
                var handshake = ends.Client(Ends.Ticket(number: number), nonce: 1);
                ends.Exchange(handshake);
                var length = ends.Handshake.Answer(_buffer.AsSpan(0, handshake.Write(_buffer, 0)).ToArray(), Ends.Home, 0, Ends.Date, false, _buffer).Length;
                Assert.True(ConnectAccepted.TryRead(_buffer.AsSpan(0, length), out var accepted));
                Assert.True(nonces.Add(accepted.ServerNonce));
            }
        }

        static Guid Print(SealKey key)
        {
            var text = new byte[16];
            key.Seal(new byte[SealKey.NonceSize], text, text, new byte[SealKey.TagSize], default);
            return new Guid(text);
        }
    }

    private void AssertRefused(DenyReason reason, Ticket ticket, ConnectReason connect = ConnectReason.Join, bool isFull = false)
    {
        var client = _ends.Client(ticket, nonce: 99, connect);
        _ends.Exchange(client);
        _ends.Exchange(client, isFull: isFull);
        Assert.Equal(reason, client.Refused);
    }
}
