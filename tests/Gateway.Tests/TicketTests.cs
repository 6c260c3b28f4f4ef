using System.Net;
using System.Text.Json;
using Npgsql;
using PlanetarySurvival.Contracts.Mesh;
using PlanetarySurvival.Contracts.Tickets;
using PlanetarySurvival.Contracts.Transport;
using PlanetarySurvival.Gateway.Tests.Edge;
using PlanetarySurvival.Gateway.Tests.Mesh;
using PlanetarySurvival.Gateway.Tickets;

namespace PlanetarySurvival.Gateway.Tests;

public sealed class TicketTests(GatewayFixture fixture) : IClassFixture<GatewayFixture>
{
    [Fact]
    public async Task A_new_player_gets_a_ticket_for_the_owner_of_the_region_in_its_record()
    {
        await ResetAsync();
        var name = fixture.NewName();
        var (player, token) = await fixture.Gateway.LogInAsync(name);

        var reply = await TicketAsync(token);

        var server = fixture.Mesh.Servers[0];
        Assert.Equal((server.Name, "127.0.0.1", server.Game), (
            reply.GetProperty("server").GetString(), reply.GetProperty("host").GetString(), reply.GetProperty("port").GetInt32()));
        var ticket = Open(reply);
        Assert.Equal(server.Name, ticket.Server);
        Assert.Equal(name, ticket.Name);
        Assert.Equal(player, ticket.Player.ToString());
        Assert.Equal(reply.GetProperty("session").GetUInt64(), ticket.Session);
        Assert.False(ticket.Standby);
        Assert.InRange(ticket.Expires, DateTimeOffset.UtcNow, DateTimeOffset.UtcNow + Ticket.LifetimeMax);
    }

    [Fact]
    public async Task A_standby_sends_players_and_load_balancers_elsewhere_until_it_has_the_world()
    {
        await ResetAsync();
        var (_, token) = await fixture.Gateway.LogInAsync(fixture.NewName());

        fixture.Mesh.IsStandby = true;
        await Wait.UntilAsync(async () => !await IsOkAsync("/ready"), "the gateway knows of the standby");
        await AssertComeBackAsync(token);
        Assert.True(await IsOkAsync("/ready-or-standby"));

        fixture.Mesh.IsStandby = false;
        await Wait.UntilAsync(() => IsOkAsync("/ready"), "the gateway knows of the takeover");
        await TicketAsync(token);

        async Task<bool> IsOkAsync(string path)
        {
            using var answer = await fixture.Gateway.Client.GetAsync(path);
            return answer.IsSuccessStatusCode;
        }
    }

    [Fact]
    public async Task Each_ticket_is_a_new_session_with_its_own_nonce()
    {
        await ResetAsync();
        var (_, token) = await fixture.Gateway.LogInAsync(fixture.NewName());

        var tickets = await Task.WhenAll(Enumerable.Range(0, 6).Select(async _ => Open(await TicketAsync(token))));

        Assert.Equal<ulong[]>([1, 2, 3, 4, 5, 6], [.. tickets.Select(ticket => ticket.Session).Order()]);
        Assert.Equal(6, tickets.Select(ticket => ticket.Nonce).Distinct().Count());
    }

    [Theory]
    [InlineData("")]
    [InlineData("?client=22222222-2222-2222-2222-222222222222")]
    public async Task A_reconnect_is_refused_after_another_client_has_logged_in_but_not_after_a_lost_response(string other)
    {
        await ResetAsync();
        var (_, token) = await fixture.Gateway.LogInAsync(fixture.NewName());
        var mine = $"/v1/tickets?client={Guid.NewGuid()}";
        Assert.Equal(1ul, await SessionAsync(mine));
        Assert.Equal(2ul, await SessionAsync($"{mine}&resume=1"));
        Assert.Equal(3ul, await SessionAsync($"{mine}&resume=1"));

        Assert.Equal(4ul, await SessionAsync($"/v1/tickets{other}"));
        using var refused = await fixture.Gateway.PostAsync($"{mine}&resume=3", null, token);
        Assert.Equal(HttpStatusCode.Conflict, refused.StatusCode);

        // The refusal started no session. A client that the gateway does not know, as after a login through an older gateway, resumes the newest one.
        Assert.Equal(5ul, await SessionAsync($"/v1/tickets?client={Guid.NewGuid()}&resume=4"));
        Assert.Equal(6ul, await SessionAsync(mine));

        async Task<ulong> SessionAsync(string path) => Open(await TicketAsync(token, path: path)).Session;
    }

    [Fact]
    public async Task A_crowd_waits_in_the_gateway_instead_of_in_a_slow_database()
    {
        await ResetAsync();
        var tokens = new List<string>();
        while (tokens.Count < 2 * TicketQueue.Turns)
            tokens.Add((await fixture.Gateway.LogInAsync(fixture.NewName())).Token);
        await using var blocker = new NpgsqlConnection($"{fixture.Database};Application Name=PostgreSQL only");
        await blocker.OpenAsync();
        await using (var command = new NpgsqlCommand("BEGIN; LOCK TABLE accounts", blocker))
            await command.ExecuteNonQueryAsync();

        var tickets = Task.WhenAll(tokens.Select(token => TicketAsync(token)));
        await Wait.UntilAsync(async () => await BlockedAsync() >= TicketQueue.Turns, "the first requests are in the database");
        await Task.Delay(TimeSpan.FromMilliseconds(300));
        var blocked = await BlockedAsync();
        await using (var command = new NpgsqlCommand("COMMIT", blocker))
            await command.ExecuteNonQueryAsync();

        await tickets;
        Assert.Equal(TicketQueue.Turns, blocked);

        async Task<long> BlockedAsync()
        {
            await using var count = new NpgsqlCommand(
                "SELECT count(*) FROM pg_locks JOIN pg_database ON oid = database WHERE NOT granted AND datname = current_database()", blocker);
            return (long)(await count.ExecuteScalarAsync())!;
        }
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_login_asks_only_the_owner_of_the_players_region(bool isPresent)
    {
        await ResetAsync();
        var token = await SavedPlayerAsync(region: 2);
        fixture.Mesh.Servers[2].Locate = _ => new LocateReply { Presence = isPresent ? Presence.Here : Presence.Absent };

        var reply = await TicketAsync(token);

        Assert.Equal("game-server-2", reply.GetProperty("server").GetString());
        Assert.Equal([0, 0, 1], fixture.Mesh.Servers.Select(server => server.LocateCalls));
    }

    [Fact]
    public async Task A_player_between_two_servers_is_told_to_come_back_soon()
    {
        await ResetAsync();
        var token = await SavedPlayerAsync(region: 1);
        fixture.Mesh.Servers[1].Locate = _ => new LocateReply { Presence = Presence.Moving };

        await AssertComeBackAsync(token);
    }

    [Fact]
    public async Task A_silent_server_delays_only_the_players_of_its_own_regions()
    {
        await ResetAsync();
        var (_, newcomer) = await fixture.Gateway.LogInAsync(fixture.NewName());
        fixture.Mesh.Servers[1].Locate = _ => throw new InvalidOperationException("out of order");

        await AssertComeBackAsync(await SavedPlayerAsync(region: 1));
        Assert.Equal("game-server-2", (await TicketAsync(await SavedPlayerAsync(region: 2))).GetProperty("server").GetString());

        // A new player's spawn point is asked of a server at random.
        for (var i = 0; i < 10; i++)
            Assert.Equal("game-server-0", (await TicketAsync(newcomer)).GetProperty("server").GetString());
    }

    [Theory]
    [Trait("Tier", "2")]
    [InlineData("no owner")]
    [InlineData("not active")]
    [InlineData("moving")]
    [InlineData("not open")]
    [InlineData("owned by a former incarnation")]
    [InlineData("no record")]
    public async Task A_region_that_nobody_acts_for_means_to_come_back(string why)
    {
        await ResetAsync();
        var (_, token) = await fixture.Gateway.LogInAsync(fixture.NewName());
        if (why == "no record")
        {
            foreach (var server in fixture.Mesh.Servers)
                server.Locate = _ => new LocateReply();
        }

        fixture.Mesh.Change(map =>
        {
            var region = map.Regions[0];
            switch (why)
            {
                case "no owner":
                    region.Owner = "";
                    break;
                case "not active":
                    map.Regions.RemoveAt(0);
                    break;
                case "moving":
                    region.Moving = true;
                    break;
                case "not open":
                    region.Open = false;
                    break;
                case "owned by a former incarnation":
                    region.OwnerIncarnation = Google.Protobuf.ByteString.CopyFrom(Guid.NewGuid().ToByteArray());
                    break;
            }
        });
        await fixture.Gateway.FollowsAsync(fixture.Mesh);

        await AssertComeBackAsync(token);
    }

    [Fact]
    public async Task Who_asks_for_a_relay_gets_a_way_through_it_and_others_do_not()
    {
        await ResetAsync();
        var edge = FreePorts.Next();
        await using var gateway = await GatewayUnderTest.StartAsync(
            fixture.Mesh, fixture.Database, new Dictionary<string, string> { ["Endpoints__Edge"] = $"{edge}" });
        var (_, token) = await gateway.LogInAsync(fixture.NewName());

        var direct = await TicketAsync(token, gateway);
        var relayed = await TicketAsync(token, gateway, "/v1/tickets?relay=true");

        Assert.False(direct.TryGetProperty("relay", out _));
        var relay = relayed.GetProperty("relay");
        Assert.Equal(("127.0.0.1", edge), (relay.GetProperty("host").GetString(), relay.GetProperty("port").GetInt32()));

        // What the ticket says leads to the server that it names.
        var (server, name) = (RelayUnderTest.Open(relayed.GetProperty("port").GetInt32()), relayed.GetProperty("server").GetString()!);
        using var player = RelayUnderTest.Open();
        var datagram = new byte[RelayRoute.Size + 1];
        new RelayRoute(RelayRoute.NumberOf(name), RelayPass.Read(relay.GetProperty("pass").GetBytesFromBase64())).Write(datagram);
        player.SendTo(datagram, new IPEndPoint(IPAddress.Loopback, edge));
        using (server)
            Assert.Equal(RelayLabel.Size + 1, server.Receive(new byte[2048]));
    }

    [Theory]
    [InlineData(null)]
    [InlineData("nonsense")]
    [InlineData("eyJhbGciOiJub25lIn0.eyJzdWIiOiIwMDAwMDAwMDAwMDAwMDAxIn0.")]
    public async Task Without_a_good_token_there_is_no_ticket(string? token)
    {
        using var answer = await fixture.Gateway.PostAsync("/v1/tickets", null, token);

        Assert.Equal(HttpStatusCode.Unauthorized, answer.StatusCode);
    }

    private async Task<string> SavedPlayerAsync(int region)
    {
        var (player, token) = await fixture.Gateway.LogInAsync(fixture.NewName());
        await fixture.SaveAsync(player, FakeMesh.RegionIds[region]);
        return token;
    }

    private async Task ResetAsync()
    {
        var gateway = fixture.Gateway;
        fixture.Mesh.Reset();
        await gateway.FollowsAsync(fixture.Mesh);
    }

    private async Task<JsonElement> TicketAsync(string token, GatewayUnderTest? gateway = null, string path = "/v1/tickets")
    {
        using var answer = await (gateway ?? fixture.Gateway).PostAsync(path, null, token);
        Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
        return await answer.Content.ReadFromJsonAsync<JsonElement>();
    }

    private async Task AssertComeBackAsync(string token)
    {
        using var answer = await fixture.Gateway.PostAsync("/v1/tickets", null, token);
        Assert.Equal(HttpStatusCode.ServiceUnavailable, answer.StatusCode);
        Assert.Equal("1", answer.Headers.RetryAfter?.ToString());
    }

    private static Ticket Open(JsonElement reply)
    {
        using var seal = new TicketSeal(GatewayUnderTest.TicketSecret);
        Assert.True(seal.TryOpen(reply.GetProperty("ticket").GetBytesFromBase64(), out var ticket));
        return ticket;
    }
}
