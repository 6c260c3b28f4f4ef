using System.Diagnostics;
using System.Net;
using PlanetarySurvival.Client;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Integration.Tests.Disasters;

/// <summary>Follows "A cloud region is lost" in docs/recovery.md, with two meshes that share only the database and the secrets.</summary>
[Collection("whole mesh")]
[Trait("Tier", "2")]
[Trait("Run", "Soak")]
public sealed class TakeoverTests(ITestOutputHelper output)
{
    // Near the spawn and at sea, where no crawler kills them.
    private static readonly Dictionary<string, Spawn> Players = new()
    {
        ["north"] = Spawn.At(20, 20),
        ["neighbour"] = Spawn.At(-20, -20),
        ["east"] = Spawn.Below(8000, 900, 700),
    };

    [Fact]
    public async Task One_command_moves_the_world_and_the_replaced_mesh_becomes_the_next_standby_without_disturbing_anybody()
    {
        await using var postgres = await PostgresServer.StartAsync();
        await using var east = new MeshApplication { Servers = 2, HasPlay = false, Database = postgres.ConnectionString };
        await using var west = new MeshApplication { Servers = 2, HasPlay = false, Database = postgres.ConnectionString, IsStandby = true };
        await east.InitializeAsync();
        var secrets = Directory.CreateDirectory(Path.Combine(west.Folder, "secrets"));
        foreach (var file in Directory.GetFiles(Path.Combine(east.Folder, "secrets")))
            File.Copy(file, Path.Combine(secrets.FullName, Path.GetFileName(file)));
        await west.InitializeAsync();
        var walkers = await Task.WhenAll(Players.Select(player => Walker.EnterAsync(east, player.Key, spawn: player.Value)));

        // At first the lost mesh was only cut off, and its processes go on. The second time they start again with their disks,
        // and a coordinator of the standby hangs.
        walkers = await LoseAsync(east, west, walkers, returnSignal: "CONT");
        walkers = await LoseAsync(west, east, walkers, returnSignal: "KILL", hung: "mesh-coordinator-2");

        await Task.WhenAll(walkers.Select(walker => walker.DisposeAsync().AsTask()));
    }

    private async Task<Walker[]> LoseAsync(
        MeshApplication lost, MeshApplication standby, Walker[] walkers, string returnSignal, string? hung = null)
    {
        await UntilStandbyAsync(standby);
        await GatherAsync(walkers);
        await lost.UntilSavedAsync(Wait.Limit);
        var saved = Array.ConvertAll(walkers, StateOf);
        string[] programs = [.. lost.Members, "gateway"];
        var processes = Array.ConvertAll(programs, program => lost.Signal(program, "STOP"));
        await Task.WhenAll(walkers.Select(walker => walker.DisposeAsync().AsTask()));

        if (hung is not null)
            standby.Signal(hung, "STOP");
        var clock = Stopwatch.StartNew();
        var report = await standby.OpsAsync("takeover", "--by", "ada");
        walkers = await Task.WhenAll(Players.Keys.Select(name => Walker.EnterAsync(standby, name)));
        output.WriteLine($"{report}All play {clock.Elapsed.TotalSeconds:0.0} s after the command.");
        if (hung is not null)
            standby.Signal(hung, "CONT");

        Assert.Contains($"with {Players.Count} players in the world", report, StringComparison.Ordinal);
        Assert.All(saved, state => Assert.Contains($" {state.Region}", report, StringComparison.Ordinal));
        Assert.Equal(saved, walkers.Select(StateOf));
        Assert.Contains("has the world already", await standby.OpsAsync("takeover"), StringComparison.Ordinal);

        var pauses = Array.ConvertAll(walkers, WatchAcknowledgements);
        Array.ForEach(processes, process => Crashes.RunningMesh.Signal(process, returnSignal));
        await UntilStandbyAsync(lost);

        output.WriteLine($"While the old mesh returned, the longest pause was {pauses.Max(pause => pause()).TotalMilliseconds:0} ms.");
        Assert.All(walkers, walker => Assert.Equal(
            (ClientState.Playing, 0), walker.Read(client => (client.State, (int)client.Statistics.SessionsLost))));
        Assert.DoesNotContain(standby.LoggedLines("mesh-coordinator"), line => line.Contains("conflicts with", StringComparison.Ordinal));
        return walkers;
    }

    private static (RegionId Region, Inventory Carried) StateOf(Walker walker) => walker.Read(client => (client.Region, client.Inventory));

    private static async Task UntilStandbyAsync(MeshApplication mesh)
    {
        using var coordinator = mesh.CreateCoordinatorClient();
        await Wait.UntilAsync(IsStandbyAsync, "the cluster stands by with all its servers");
        Assert.Contains("can take over, with 2 game servers", await mesh.OpsAsync("takeover", "--check"), StringComparison.Ordinal);

        async Task<bool> IsStandbyAsync()
        {
            try
            {
                using var forPlayers = await mesh.Gateway.GetAsync("/ready");
                using var forPods = await mesh.Gateway.GetAsync("/ready-or-standby");
                return forPlayers.StatusCode == HttpStatusCode.ServiceUnavailable && forPods.IsSuccessStatusCode &&
                    (await coordinator.GetStringAsync("/v1/mesh/standby")).Contains("true,\"servers\":2", StringComparison.Ordinal);
            }
            catch (HttpRequestException)
            {
                return false; // It is starting again.
            }
        }
    }

    private static Task GatherAsync(Walker[] walkers) => Task.WhenAll(walkers.Select(async walker =>
    {
        var before = walker.Read(client => client.Statistics.InputsSafe);
        walker.Behaviour = _ => new(0, 0, 0, 0, PlayerButtons.Gather);
        await walker.UntilAsync(client => client.Statistics.InputsSafe > before + 180, "has played for two seconds");
        await walker.SettleAsync();
    }));

    /// <summary>Makes the walker send inputs, and returns a reading of the longest time without an acknowledgement.</summary>
    private static Func<TimeSpan> WatchAcknowledgements(Walker walker)
    {
        var sinceLast = Stopwatch.StartNew();
        var longest = TimeSpan.Zero;
        var safe = 0L;
        walker.Behaviour = client =>
        {
            longest = sinceLast.Elapsed > longest ? sinceLast.Elapsed : longest;
            if (client.Statistics.InputsSafe != safe)
                sinceLast.Restart();
            safe = client.Statistics.InputsSafe;
            return default;
        };
        return () => walker.Read(_ => longest);
    }
}
