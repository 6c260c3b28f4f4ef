using System.Diagnostics;
using PlanetarySurvival.Client;
using PlanetarySurvival.Integration.Tests.Crashes;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Integration.Tests.Disasters;

/// <summary>
/// Rules F3, F6 and F7 on real processes with the product's pauses, and without an operator. Each test prints the figure that
/// docs/benchmarks.md quotes.
/// </summary>
[Collection("whole mesh")]
[Trait("Tier", "2")]
public sealed class HealingTests : IAsyncDisposable
{
    private static readonly string[] Servers = ["game-server-0", "game-server-1", "game-server-2"];

    private readonly FaultyBuilds _builds = new();
    private readonly List<Walker> _players = [];
    private readonly MeshApplication _mesh;

    public HealingTests() => _mesh = new() { HasOneCoordinator = true, HasPlay = false, Lease = null, Customize = _builds.Use };

    [Fact]
    [Trait("Run", "Soak")]
    public async Task After_the_rollback_of_a_build_that_ran_everywhere_everybody_plays_again()
    {
        _mesh.Lease = Soak.IsOn ? null : TimeSpan.FromSeconds(3);
        await StartAsync(players: Soak.Or(2, 8));
        await DeployAsync(isBad: true, Servers);
        foreach (var player in _players)
            await player.UntilAsync(client => Connected(client).Problem.Reason == ProblemReason.Isolated, "is told that it is isolated");

        var since = Stopwatch.StartNew();
        await DeployAsync(isBad: false, Servers);

        var deployed = since.Elapsed;
        await Task.WhenAll(
            _players.Select(player => player.UntilAsync(client => Connected(client).State == ClientState.Playing, "plays again")));
        var waited = since.Elapsed - deployed;
        Print($"The rollback took {deployed.TotalSeconds:0.0} s, and everybody played {waited.TotalSeconds:0.0} s later.");
        await Wait.UntilAsync(async () => (await _mesh.OpsAsync("isolated")).Contains("Nothing is isolated."), "all trials pass");
    }

    [Fact]
    [Trait("Run", "Soak")]
    public async Task A_bad_build_on_one_server_stops_the_update_and_locks_nobody_out()
    {
        await StartAsync(players: 8);
        using var probe = _mesh.App.CreateHttpClient(Servers[0], "http");
        await DeployAsync(isBad: true, Servers[0]);

        await UntilLoggedAsync("Excluded the build");
        await Wait.UntilAsync(() => _mesh.LoggedLines(Servers[0]).Any(line => line.Contains("excluded this server")), "it has been told");
        await Task.WhenAll(_players.Select(FaultyBuilds.PlaysOnAsync));
        Assert.Contains("game-server-0 is excluded (bad_build)", await _mesh.OpsAsync("map"));
        Assert.False((await probe.GetAsync("/ready")).IsSuccessStatusCode);
        Assert.Contains("Nothing is isolated.", await _mesh.OpsAsync("isolated"));

        await DeployAsync(isBad: false, Servers[0]);
        await _mesh.UntilAsync(mesh => mesh.Servers.All(server => server.Regions > 0), "the server gets regions again");
        await Task.WhenAll(_players.Select(FaultyBuilds.PlaysOnAsync));
    }

    [Fact]
    [Trait("Run", "Soak")]
    public async Task A_flapping_server_loses_its_players()
    {
        await StartAsync(players: 8);
        var (server, felt) = (await FullestAsync(), 0);
        for (var stop = 0; stop < 8; stop++)
        {
            await Task.Delay(TimeSpan.FromSeconds(27.5));
            felt += HasPlayers(server) ? 1 : 0;
            _mesh.Signal(server, "STOP");
            await Task.Delay(TimeSpan.FromSeconds(2.5));
            _mesh.Signal(server, "CONT");
        }

        Print($"It had players at {felt} of 8 stops.");
        await UntilLoggedAsync($"Excluded the server {server}");
        Assert.InRange(felt, 1, 3);
    }

    [Fact]
    [Trait("Run", "Soak")]
    public async Task A_starved_server_loses_its_players()
    {
        await StartAsync(players: 8);
        await Task.Delay(TimeSpan.FromSeconds(30));
        var server = await FullestAsync();

        var since = Stopwatch.StartNew();
        while (HasPlayers(server))
        {
            Assert.True(since.Elapsed < Wait.Limit, "The server keeps its players.");
            _mesh.Signal(server, "STOP");
            await Task.Delay(500);
            _mesh.Signal(server, "CONT");
            await Task.Delay(250);
        }

        Print($"Its players had left it after {since.Elapsed.TotalSeconds:0.0} s.");
        await UntilLoggedAsync("It has lost ticks");
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var line in Directory.Exists(_mesh.Folder) ? _mesh.LoggedLines("mesh-coordinator") : [])
        {
            if (line.Contains("HealingLog") || line.Contains("Isolated the"))
                Print(line);
        }

        foreach (var player in _players)
            await player.DisposeAsync();
        await _mesh.DisposeAsync();
        _builds.Dispose();
    }

    // As a player would who is told to try again later.
    private static GameClient Connected(GameClient client)
    {
        if (client.State == ClientState.Failed)
            client.Connect();
        return client;
    }

    private static void Print(string line) => TestContext.Current.TestOutputHelper?.WriteLine(line);

    private async Task StartAsync(int players)
    {
        await _mesh.InitializeAsync();
        for (var i = 0; i < players; i++)
            _players.Add(
                await FaultyBuilds.EnterAsync(_mesh, $"player{i}", Spawn.At(i % 2 == 0 ? 200 + i : -200, i % 4 < 2 ? 200 + i : -200 - i)));
    }

    private async Task DeployAsync(bool isBad, params string[] servers)
    {
        foreach (var server in servers)
        {
            await _builds.ChooseAsync(server, isBad);
            await Wait.UntilAsync(() => _mesh.Processes.ContainsKey(server), $"{server} has a process");
            var process = _mesh.Processes[server];
            RunningMesh.Signal(process, "TERM");
            await _mesh.UntilReplacedAsync(server, process, Wait.Limit);
        }
    }

    private async Task<string> FullestAsync()
    {
        await MeshMap.UntilAsync([_mesh.CreateCoordinatorClient()], map => map.IsSettled, Wait.Limit);
        return _players.CountBy(player => player.Read(client => client.Server)).MaxBy(count => count.Value).Key;
    }

    private bool HasPlayers(string server) => _players.Exists(player => player.Read(client => client.Server) == server);

    private Task UntilLoggedAsync(string text) =>
        Wait.UntilAsync(() => _mesh.LoggedLines("mesh-coordinator").Any(line => line.Contains(text)), text, extra: TimeSpan.FromMinutes(2));
}
