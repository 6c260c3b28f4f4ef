using System.Buffers.Binary;
using System.Net;
using System.Net.Http.Json;
using System.Numerics;
using System.Security.Authentication;
using System.Text.RegularExpressions;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Playwright;
using Npgsql;
using PlanetarySurvival.AppHost.Tests.Publishing;
using PlanetarySurvival.Bots.Behaviours;
using PlanetarySurvival.Client;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Integration.Tests.Browsers;
using PlanetarySurvival.Integration.Tests.Cluster;
using PlanetarySurvival.Testing;
using PlanetarySurvival.World.Queries;
using static Microsoft.Playwright.Assertions;

namespace PlanetarySurvival.Integration.Tests;

/// <summary>What players and operators live through, on the real graph with real processes. One mesh for all: they take turns.</summary>
[Collection(SharedMesh.Name)]
public class JourneyTests(MeshApplication mesh, Chromium chromium)
{
    [Fact]
    public async Task A_player_walks_from_server_to_server_and_not_one_input_is_lost()
    {
        var before = await mesh.MeshAsync();
        await using var walker = await Walker.EnterAsync(mesh, "wanderer");
        walker.Behaviour = Walker.AroundThePole;
        await walker.UntilAsync(client => client.Statistics.Transfers >= 3, "has been on several servers", 180);
        await walker.SettleAsync();

        var seen = walker.Read(client => client.Statistics);
        Assert.Equal(seen.InputsMade, seen.InputsApplied);
        Assert.Equal(0, seen.InputsLost);
        Assert.Equal(0, seen.InputsSafeBroken);
        Assert.Equal(0, seen.SessionsLost);
        var after = await mesh.UntilAsync(now => now.Transfers - before.Transfers >= seen.Transfers, "the servers confirm the transfers");
        Assert.Equal(before.Disconnects, after.Disconnects);

        // Whoever runs the server sees the player and the way to it.
        using var server = mesh.App.CreateHttpClient(walker.Read(client => client.Server), "http");
        await Wait.UntilAsync(
            async () => (await server.GetFromJsonAsync<Presence[]>("/v1/players"))!.Any(player => player.RoundTripMilliseconds > 0), "a measured player");
    }

    [Fact]
    public async Task On_a_cluster_the_programs_may_say_to_each_other_what_they_say_here()
    {
        await using var walker = await Walker.EnterAsync(mesh, "talker");
        var chart = ClusterObjects.Rendered(ControlPlane.Chart, "production");
        string[] roles = ["game-server", "mesh-coordinator", "gateway"];

        var flows =
            from process in mesh.Processes
            where RoleOf(process.Key) is not null
            let open = OpenConnections.Of(process.Value)
            from port in mesh.Ports
            where !port.IsUdp && process.Key != port.Program && open.Contains(port.Port)
            select (From: RoleOf(process.Key)!, To: Deployed(port.Program, port.Name));
        var seen = flows.Distinct().ToList();

        Assert.Contains(("game-server", ("game-server", 9090)), seen);
        Assert.Contains(("game-server", ("cockroachdb", 26257)), seen);
        Assert.Contains(("mesh-coordinator", ("mesh-coordinator", 7946)), seen);
        Assert.All(seen, flow => Assert.True(chart.Permit(flow.From, flow.To.Role, flow.To.Port), $"{flow} is not permitted."));

        (string Role, int Port) Deployed(string program, string endpoint) =>
            RoleOf(program) is { } role ? (role, chart.Pod(role).Spec.Containers[0].Ports.Single(port => port.Name == endpoint).ContainerPort)
            : program == "redis" ? ("redis", 6380)
            : ("cockroachdb", 26257);

        string? RoleOf(string program) => roles.FirstOrDefault(role => program.StartsWith(role, StringComparison.Ordinal));
    }

    [Fact]
    public async Task Operators_see_the_planet_and_its_players_and_drain_a_server_with_a_click()
    {
        var browser = await chromium.GetAsync();
        await using var walker = await Walker.EnterAsync(mesh, "dot");
        walker.Behaviour = Walker.AroundThePole;
        await using var visit = await Visit.OpenAsync(
            browser, new Uri(mesh.Gateway.BaseAddress!, "/map"), new() { ViewportSize = new() { Width = 700, Height = 500 } });
        var page = visit.Page;

        await Expect(page.Locator("#players")).ToHaveTextAsync("1", new() { Timeout = 60_000 });
        await Expect(page.Locator("#servers tr")).ToHaveCountAsync(3);
        await page.WaitForSelectorAsync("html[data-ready]", new() { State = WaitForSelectorState.Attached });

        // The player circles the pole, where the regions of several servers meet.
        await Expect(page.Locator("#overlap")).ToHaveTextAsync(new Regex("^[1-9]"));
        await Wait.UntilAsync(
            async () => await mesh.Gateway.GetAsync("/v1/boundaries") is { IsSuccessStatusCode: true } answer &&
                (await answer.Content.ReadAsStringAsync()).Contains($"\"kind\":\"player\",\"id\":\"{walker.Client.Player}\"", StringComparison.Ordinal),
            "the boundary cache lists the player");

        // A picture of nothing is small.
        var globe = page.Locator("#globe");
        await Wait.UntilAsync(async () => (await globe.ScreenshotAsync()).Length > 40_000, "the planet is drawn");

        await page.GetByRole(AriaRole.Button, new() { Name = "game-server-1" }).ClickAsync();
        await page.GetByRole(AriaRole.Button, new() { Name = "Drain game-server-1", Exact = true }).ClickAsync();
        await mesh.UntilAsync(now => now.Servers.Single(server => server.Name == "game-server-1") is { State: "draining", Regions: 0 }, "it is empty");
        await Expect(page.Locator("#events")).ToContainTextAsync("game-server-1 is draining");

        await page.GetByRole(AriaRole.Button, new() { Name = "Undrain game-server-1" }).ClickAsync();
        await mesh.UntilAsync(now => now.Servers.Single(server => server.Name == "game-server-1").State == "ready", "it is used again");
    }

    [Fact]
    public async Task Strangers_at_every_port_get_nothing_and_disturb_nobody()
    {
        await using var walker = await Walker.EnterAsync(mesh, "bystander");
        walker.Behaviour = Walker.AroundThePole;
        using var stranger = new Stranger(seed: 1);
        var ports = mesh.Ports;
        foreach (var (_, _, port, isUdp) in ports)
            await stranger.DisturbAsync(port, isUdp);

        foreach (var (program, name, port, _) in ports.Where(port => port.Name is "grpc" or "https"))
        {
            Assert.DoesNotContain("200 OK", await Stranger.AskInClearTextAsync(port), StringComparison.Ordinal);
            Assert.False(await Stranger.AnswersOverAsync(port, SslProtocols.Tls12), $"{program} speaks an old TLS on {name}.");
            Assert.Equal(name == "https", await Stranger.AnswersOverAsync(port, SslProtocols.Tls13));
        }

        await walker.SettleAsync();
        Assert.Equal(0, walker.Read(client => client.Statistics.SessionsLost));
        foreach (var program in mesh.App.Services.GetRequiredService<DistributedApplicationModel>().Resources.OfType<ProjectResource>())
        {
            Assert.True(mesh.App.ResourceNotifications.TryGetCurrentState(program.Name, out var state));
            Assert.Equal((program.Name, "Running"), (program.Name, state.Snapshot.State?.Text));
        }
    }

    [Fact]
    public async Task Players_of_both_transports_behind_the_relay_cross_borders_and_play_on_when_the_relay_dies()
    {
        var before = await mesh.MeshAsync();
        await using var native = await Walker.EnterAsync(mesh, "courier", relay: true);
        await using var liteNet = await Walker.EnterAsync(mesh, "runner", relay: true, GameTransport.LiteNetLib);
        Walker[] walkers = [native, liteNet];
        await Task.WhenAll(walkers.Select(CrossTwiceAsync));
        await AssertRelaysAsync();

        var killed = mesh.Signal("gateway", "KILL");

        await Task.WhenAll(walkers.Select(CrossTwiceAsync));
        foreach (var walker in walkers)
        {
            await walker.SettleAsync();
            var seen = walker.Read(client => client.Statistics);
            Assert.Equal((0, 0, 0), (seen.SessionsLost, seen.InputsLost, seen.InputsSafeBroken));
        }

        await mesh.UntilReplacedAsync("gateway", killed);
        await using (await Walker.EnterAsync(mesh, "messenger", relay: true))
            await AssertRelaysAsync();
        Assert.Equal(before.Disconnects, (await mesh.MeshAsync()).Disconnects);

        static Task CrossTwiceAsync(Walker walker)
        {
            var transfers = walker.Read(client => client.Statistics.Transfers);
            walker.Behaviour = Walker.AroundThePole;
            return walker.UntilAsync(client => client.Statistics.Transfers >= transfers + 2, "goes over two borders", 180);
        }

        async Task AssertRelaysAsync() =>
            Assert.Matches("gateway_relay_datagrams_total\\{fate=\"to_server\"\\} [1-9]", await mesh.Gateway.GetStringAsync("/metrics"));
    }

    [Fact]
    public async Task After_the_death_of_the_leading_coordinator_another_leads_and_no_player_notices()
    {
        await using var walker = await Walker.EnterAsync(mesh, "citizen");
        walker.Behaviour = Walker.AroundThePole;
        var before = await mesh.UntilAsync(now => now is { Leader: not null, Players: 1 }, "a leader and a player");

        var killed = mesh.Signal(before.Leader!, "KILL");

        var after = await mesh.UntilAsync(now => now.Leader is not null && now.Leader != before.Leader && now.Players == 1, "a new leader");
        Assert.True(after.Term > before.Term);
        await walker.SettleAsync();
        Assert.Equal(ClientState.Playing, walker.Read(client => client.State));
        Assert.Equal(0, walker.Read(client => client.Statistics.SessionsLost));
        Assert.Equal(before.Disconnects, (await mesh.MeshAsync()).Disconnects);
        await mesh.UntilReplacedAsync(before.Leader!, killed);
    }

    [Fact]
    public async Task Without_any_coordinator_players_play_on()
    {
        await using var walker = await Walker.EnterAsync(mesh, "hermit");
        walker.Behaviour = Walker.AroundThePole;
        var before = await mesh.UntilAsync(now => now is { Leader: not null, Players: 1 }, "a leader and a player");
        var coordinators = Enumerable.Range(0, 3).Select(i => $"mesh-coordinator-{i}").ToArray();
        foreach (var coordinator in coordinators)
            mesh.Signal(coordinator, "STOP");
        try
        {
            // What the last leader had permitted is over by then.
            await Task.Delay(TimeSpan.FromSeconds(4));
            var applied = walker.Read(client => client.Statistics.InputsApplied);
            await walker.UntilAsync(client => client.Statistics.InputsApplied > applied + 180, "goes on");
        }
        finally
        {
            foreach (var coordinator in coordinators)
                mesh.Signal(coordinator, "CONT");
        }

        await mesh.UntilAsync(now => now is { Leader: not null, Players: 1 }, "a leader again");
        await walker.SettleAsync();
        Assert.Equal(0, walker.Read(client => client.Statistics.SessionsLost));
        Assert.Equal(before.Disconnects, (await mesh.MeshAsync()).Disconnects);
    }

    [Fact]
    public async Task After_the_death_of_a_game_server_its_player_is_back_where_it_was_with_what_it_had()
    {
        await using var walker = await Walker.EnterAsync(mesh, "survivor");
        walker.Behaviour = Walker.AroundThePole;
        await walker.UntilAsync(client => client.Inventory.Total >= 3, "has gathered something");
        await walker.SettleAsync();
        var before = await mesh.UntilAsync(now => now.Players == 1, "one player");
        var (server, place, inventory) = walker.Read(client => (client.Server, client.Position, client.Inventory));

        mesh.Signal(server, "KILL");

        await walker.UntilAsync(client => client.State == ClientState.Playing && client.Server != server && client.Server.Length > 0,
            "plays on another server");
        Assert.True(walker.Read(client => client.Position).DistanceMetres(place) < 0.01);
        Assert.Equal(inventory, walker.Read(client => client.Inventory));
        Assert.Equal(0, walker.Read(client => client.Statistics.InputsSafeBroken));
        var after = await mesh.UntilAsync(now => now.Players == 1 && now.Disconnects == before.Disconnects + 1, "one lost session is counted");

        // The server comes back and is given a region again; the players on it do not lose their sessions by that.
        await mesh.UntilAsync(now => now.Servers.Count(other => other is { State: "ready", Regions: > 0 }) == 3, "three ready servers with regions");
        await walker.SettleAsync();
        Assert.Equal(after.Disconnects, (await mesh.MeshAsync()).Disconnects);
    }

    /// <summary>Nobody is left to be the backup: what the player was told to be safe is in the journals, and newer there than in the database.</summary>
    [Fact]
    public async Task After_the_death_of_all_game_servers_at_once_a_player_is_back_where_it_was_with_what_it_had()
    {
        await using var walker = await Walker.EnterAsync(mesh, "phoenix");
        walker.Behaviour = Walker.AroundThePole;
        await walker.UntilAsync(client => client.Inventory.Total >= 3, "has gathered something");
        await walker.SettleAsync();
        var (place, inventory) = walker.Read(client => (client.Position, client.Inventory));

        var servers = (await mesh.MeshAsync()).Servers.Select(server => server.Name).ToArray();
        foreach (var server in servers)
            mesh.Signal(server, "KILL");

        await walker.UntilAsync(client => client.State != ClientState.Playing, "notices");
        await walker.UntilAsync(client => client.State == ClientState.Playing, "plays again");
        Assert.True(walker.Read(client => client.Position).DistanceMetres(place) < 0.01);
        Assert.Equal(inventory, walker.Read(client => client.Inventory));
        Assert.Equal(0, walker.Read(client => client.Statistics.InputsSafeBroken));
        await mesh.UntilAsync(now => now.Servers.Count(other => other is { State: "ready", Regions: > 0 }) == servers.Length, "all servers are back");
    }

    [Fact]
    public async Task Who_comes_back_finds_what_was_left_behind()
    {
        var walker = await Walker.EnterAsync(mesh, "returner");
        await using (walker)
        {
            walker.Behaviour = Walker.AroundThePole;
            await walker.UntilAsync(client => client.Inventory.Total >= 2, "has gathered something");
            await walker.SettleAsync();
        }

        var (place, inventory) = (walker.Client.Position, walker.Client.Inventory);
        await using var again = await Walker.EnterAsync(mesh, "returner");
        Assert.True(again.Read(client => client.Position).DistanceMetres(place) < 0.01);
        Assert.Equal(inventory, again.Read(client => client.Inventory));
    }

    [Fact]
    public async Task Who_logs_out_and_straight_back_in_has_exactly_what_was_acknowledged()
    {
        var connection = new NpgsqlConnectionStringBuilder(await mesh.App.GetConnectionStringAsync("world")) { ApplicationName = "PostgreSQL only" };
        await using var database = NpgsqlDataSource.Create(connection);
        await using var walker = await Walker.EnterAsync(mesh, "hasty");

        foreach (var saveIsSlow in (bool[])[false, true, false, true])
        {
            var before = walker.Read(client => client.Inventory.Total);
            walker.Behaviour = Walker.AroundThePole;
            await walker.UntilAsync(client => client.Inventory.Total > before, "has gathered something");
            await walker.SettleAsync();
            var acknowledged = walker.Read(client => client.Inventory);

            await (saveIsSlow ? RejoinWhileSavesWaitAsync() : walker.RejoinAsync());

            Assert.Equal(acknowledged, walker.Read(client => client.Inventory));
        }

        Assert.Equal((0, 0), walker.Read(client => (client.Statistics.InputsSafeBroken, client.Statistics.SessionsLost)));

        // Every save reads this table first and a login does not, so the login overtakes the save of the logout unless the server makes it wait.
        async Task RejoinWhileSavesWaitAsync()
        {
            await using var holder = await database.OpenConnectionAsync();
            await using var transaction = await holder.BeginTransactionAsync();
            await using var hold = new NpgsqlCommand("LOCK TABLE region_journals", holder);
            await hold.ExecuteNonQueryAsync();
            var rejoining = walker.RejoinAsync();
            await Task.WhenAny(rejoining, Task.Delay(TimeSpan.FromSeconds(0.5)));
            await transaction.RollbackAsync();
            await rejoining;
        }
    }

    [Fact]
    public async Task A_stop_and_a_start_of_everything_bring_back_place_inventory_ground_and_machines_with_what_they_made_meanwhile()
    {
        await EnrichAsync("founder", Factory.Takes);
        var founder = await Walker.EnterAsync(mesh, "founder");
        Factory factory;
        Vector3 hole;
        await using (founder)
        {
            founder.Read(client => client.Origin = Surroundings.Pole(client.Planet!));
            factory = await Factory.BuildAsync(founder);
            hole = founder.Read(client => Floor(client, client.Feet + 4 * factory.Ahead));
            var dug = await founder.DoAsync(client => client.Dig(hole, 0.75f));
            Assert.Equal((ActionOutcome.Done, ActionRefusal.None), (dug.Outcome, dug.Refusal));
            await founder.UntilAsync(client => Depth(client, hole) < 0, "sees its hole");
            await founder.SettleAsync();
        }

        await mesh.RestartAsync();

        await using var again = await Walker.EnterAsync(mesh, "founder");
        again.Read(client => client.Origin = Surroundings.Pole(client.Planet!));
        Assert.True(again.Read(client => client.Position).DistanceMetres(founder.Client.Position) < 0.01);
        Assert.Equal(founder.Client.Inventory, again.Read(client => client.Inventory));
        await again.UntilAsync(client => Depth(client, hole) == Depth(founder.Client, hole), "sees the same hole");
        again.Behaviour = _ => default;
        await factory.AssertWorkedOnAsync(again);
    }

    /// <summary>As when another region of the cloud takes over: all programs die at once, and no journal and no log of Raft comes back.</summary>
    [Fact]
    public async Task With_nothing_left_but_the_database_the_world_stays_closed_until_a_forfeit_and_then_opens_as_it_was_saved()
    {
        var walker = await Walker.EnterAsync(mesh, "emigrant");
        var programs = mesh.Members;
        await using (walker)
        {
            walker.Behaviour = Walker.AroundThePole;
            await walker.UntilAsync(client => client.Inventory.Total >= 2, "has gathered something");
            await walker.SettleAsync();
            await using var database = NpgsqlDataSource.Create((await mesh.App.GetConnectionStringAsync("world"))!);
            await using var saved = database.CreateCommand("SELECT count(*) FROM players WHERE player = $1 AND inventory = $2");
            saved.Parameters.Add(new NpgsqlParameter<long> { TypedValue = (long)walker.Client.Player.Value });
            saved.Parameters.Add(new NpgsqlParameter<byte[]> { TypedValue = Stored(walker.Read(client => client.Inventory)) });
            await Wait.UntilAsync(async () => await saved.ExecuteScalarAsync() is 1L, "the database has what was gathered");

            programs.ForEach(program => mesh.Signal(program, "KILL"));

            // The worst order: one server gets every region and can open none.
            await mesh.RestartAsync(lostDisks: programs, firstServer: "game-server-2");
        }

        var waiting = await mesh.UntilAsync(
            now => now.Regions.All(region => region.Open || region.Closed is not null) && now.Regions.Any(region => region.Closed?.Reason == "journal_damaged"),
            "all regions have owners, and one says that its journal is lost");
        using var coordinator = mesh.App.CreateHttpClient("mesh-coordinator-0", "http");
        coordinator.DefaultRequestHeaders.Authorization = new("Bearer", mesh.SettingsOf("mesh-coordinator-0")["Mesh__Secret"]);
        foreach (var region in waiting.Regions)
        {
            // A region that needs no journal has nothing to forfeit.
            using var answer = await coordinator.PutAsync($"/v1/mesh/regions/{region.Id}/forfeit?by=ada", null);
            Assert.Contains(answer.StatusCode, (HttpStatusCode[])[HttpStatusCode.NoContent, HttpStatusCode.NotFound]);
        }

        await mesh.UntilAsync(now => now.Regions.All(region => region.Open), "all regions are open");
        await mesh.UntilAsync(now => now.Servers.Count(server => server is { State: "ready", Regions: > 0 }) == 3, "three ready servers with regions");
        await using var again = await Walker.EnterAsync(mesh, "emigrant");
        Assert.Equal(walker.Client.Inventory, again.Read(client => client.Inventory));
    }

    /// <summary>An inventory as the database has it.</summary>
    private static byte[] Stored(Inventory inventory)
    {
        var items = new byte[4 * Inventory.ItemCount];
        for (var i = 0; i < Inventory.ItemCount; i++)
            BinaryPrimitives.WriteUInt32LittleEndian(items.AsSpan(4 * i), inventory[i]);
        return items;
    }

    /// <summary>The ground above or below a place: it may be a slope.</summary>
    private static Vector3 Floor(GameClient client, Vector3 place)
    {
        Assert.True(GroundQueries.TryFloor(client.Field!, WorldPosition.From(client.Origin, place), boundMetres: 10, out var floor));
        return floor.RelativeTo(client.Origin);
    }

    private static float Depth(GameClient client, Vector3 place) => GroundQueries.Depth(client.Field!, client.Origin, place);

    /// <summary>Gives a player things to carry and all that can be learned, as if it had played for weeks.</summary>
    private async Task EnrichAsync(string name, Inventory inventory)
    {
        var player = await Walker.EnterAsync(mesh, name);
        await player.DisposeAsync();

        await using var database = NpgsqlDataSource.Create((await mesh.App.GetConnectionStringAsync("world"))!);
        await using var update = database.CreateCommand(
            "UPDATE players SET inventory = $2, technologies = $3 WHERE player = $1 AND online_incarnation IS NULL");
        update.Parameters.Add(new NpgsqlParameter<long> { TypedValue = (long)player.Client.Player.Value });
        update.Parameters.Add(new NpgsqlParameter<byte[]> { TypedValue = Stored(inventory) });
        update.Parameters.Add(new NpgsqlParameter<long> { TypedValue = long.MaxValue });
        await Wait.UntilAsync(async () => await update.ExecuteNonQueryAsync() == 1, $"{name} is saved");
    }

    private sealed record Presence(double RoundTripMilliseconds);
}
