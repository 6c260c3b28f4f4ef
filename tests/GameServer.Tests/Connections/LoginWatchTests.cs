using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Npgsql;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Tickets;
using PlanetarySurvival.GameServer.Connections;
using PlanetarySurvival.GameServer.Tests.Storage;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.GameServer.Tests.Connections;

/// <summary>A connection lasts as long as the login of its ticket.</summary>
public sealed class LoginWatchTests(WorldDatabase world) : IClassFixture<WorldDatabase>
{
    [Fact]
    public async Task An_ended_login_loses_its_connection_and_its_ticket_and_other_logins_go_on()
    {
        await using var server = await StartAsync(ticks: true);
        var (owners, others) = (await LogInAsync(), await LogInAsync());
        using var owner = Connect(server, owners);
        using var other = Connect(server, others, player: 78);
        await Wait.UntilAsync(() => Accepted(server) == 2, "both are checked");

        using var thief = Connect(server, Guid.NewGuid(), session: 2);
        await Wait.UntilAsync(() => thief.Denied is not null, "the ticket of an ended login is refused");
        await world.ExecuteAsync($"DELETE FROM logins WHERE id = '{others}'");
        await Wait.UntilAsync(() => other.Denied is not null, "the connection ends");

        Assert.Equal((DenyReason.TicketExpired, DenyReason.TicketExpired, null), (thief.Denied, other.Denied, owner.Denied));
    }

    [Fact]
    public async Task The_ticket_of_an_ended_login_never_reaches_the_simulation_and_so_displaces_nobody()
    {
        await using var server = await StartAsync(ticks: false);
        var (connections, simulation) = (server.Get<ClientConnections>(), server.Get<Simulation.Simulation>());
        using var owner = Connect(server, await LogInAsync());
        await Wait.UntilAsync(() => Accepted(server) == 1 && connections.Waiting == 1, "the owner is checked");
        connections.DrainInto(simulation);

        // A tick passes while the check waits.
        await using var blocker = new NpgsqlConnection($"{world.ConnectionString};Application Name=PostgreSQL only");
        await blocker.OpenAsync();
        await RunAsync("BEGIN; LOCK TABLE logins");
        using var thief = Connect(server, Guid.NewGuid(), session: 2);
        await Wait.UntilAsync(() => connections.Waiting == 1, "the thief connects");
        connections.DrainInto(simulation);
        await RunAsync("COMMIT");
        await Wait.UntilAsync(() => connections.All.Any(one => one.LoginState == LoginState.Ended), "the thief is checked");
        connections.DrainInto(simulation);

        Assert.Empty(simulation.Output.Requests.OfType<DisconnectClient>());

        async Task RunAsync(string sql)
        {
            await using var command = new NpgsqlCommand(sql, blocker);
            await command.ExecuteNonQueryAsync();
        }
    }

    [Fact]
    public async Task A_new_connection_causes_no_check_of_the_others()
    {
        await using var server = await StartAsync(ticks: false, interval: Timeout.InfiniteTimeSpan);
        var login = await LogInAsync();
        using var first = Connect(server, login);
        var connections = server.Get<ClientConnections>();
        await Wait.UntilAsync(() => connections.Waiting == 1 && Accepted(server) == 1, "the first is checked");
        await world.ExecuteAsync($"DELETE FROM logins WHERE id = '{login}'");

        using var second = Connect(server, Guid.NewGuid(), player: 78);

        await Wait.UntilAsync(
            () => connections.All.Any(one => one.Login != login && one.LoginState == LoginState.Ended), "the second is checked");
        Assert.Equal(LoginState.Accepted, connections.All.Single(one => one.Login == login).LoginState);
    }

    [Fact]
    public async Task An_outage_of_the_database_neither_ends_a_connection_nor_keeps_one_out()
    {
        await using var server = await StartAsync(ticks: true);
        var login = await LogInAsync();
        using var before = Connect(server, login);
        await Wait.UntilAsync(() => Accepted(server) == 1, "it is checked");

        await world.ExecuteAsync("ALTER TABLE logins RENAME TO unavailable");
        using var during = Connect(server, Guid.NewGuid(), player: 78);
        await Wait.UntilAsync(() => Accepted(server) == 2, "it is accepted unchecked");
        await world.ExecuteAsync("ALTER TABLE unavailable RENAME TO logins");

        await Wait.UntilAsync(() => during.Denied is not null, "it is checked afterwards");
        Assert.True(before.IsConnected);
    }

    [Fact]
    public async Task A_standby_ticket_has_the_login_of_the_connection_that_it_is_offered_to()
    {
        await using var server = await StartAsync(ticks: false);
        var login = await LogInAsync();
        using var client = Connect(server, login);
        await Wait.UntilAsync(() => Accepted(server) == 1, "it is checked");
        var connections = server.Get<ClientConnections>();

        connections.Offer(new OfferStandby(connections.All.Single().Id, new(77), 1, "Ada", "game-server-1", "127.0.0.1", 7777));
        connections.Flush();

        await Wait.UntilAsync(() => !client.Received.IsEmpty, "the offer");
        Assert.True(StandbyOffer.TryRead(client.Received.Single(), out var offer));
        using var seal = new TicketSeal(TestServer.TicketSecret);
        Assert.True(seal.TryOpen(offer.Ticket.Span, out var ticket));
        Assert.Equal(login, ticket.Login);
    }

    private static int Accepted(TestServer server) => server.Get<ClientConnections>().All
        .Count(one => one.Login != Guid.Empty && one is { IsPresent: true, LoginState: LoginState.Accepted });

    private static UdpClient Connect(TestServer server, Guid login, int player = 77, ulong session = 1) => new(
        server.GamePort, UdpClient.Ticket(standby: true, player: player) with { Login = login, Session = session }, ConnectReason.Standby);

    private async Task<Guid> LogInAsync()
    {
        var login = Guid.NewGuid();
        await world.ExecuteAsync($"INSERT INTO logins VALUES ('{login}', now() + INTERVAL '1 day')");
        return login;
    }

    private async Task<TestServer> StartAsync(bool ticks, TimeSpan? interval = null)
    {
        PostgresServer.Require();
        await world.ExecuteAsync("CREATE TABLE IF NOT EXISTS logins (id UUID PRIMARY KEY, expires_at TIMESTAMPTZ, player INT8)");
        return await TestServer.StartAsync(ticks: ticks, database: world.ConnectionString, configure: services => services.AddSingleton(
            all => new LoginWatch(world.Source, all.GetRequiredService<ILogger<LoginWatch>>())
            {
                Interval = interval ?? TimeSpan.FromSeconds(1),
                Patience = Wait.Limit,
            }));
    }
}
