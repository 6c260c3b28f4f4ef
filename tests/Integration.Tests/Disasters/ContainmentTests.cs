using System.Diagnostics;
using PlanetarySurvival.Client;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Integration.Tests.Crashes;
using PlanetarySurvival.Testing;
using static PlanetarySurvival.FaultyServer.FaultyGame;

namespace PlanetarySurvival.Integration.Tests.Disasters;

/// <summary>Rules F1 to F3 on real processes, with a bystander in another region. One mesh serves all steps, to save starts.</summary>
[Collection("whole mesh")]
[Trait("Tier", "2")]
public sealed class ContainmentTests : IAsyncDisposable
{
    private readonly FaultyBuilds _builds = new();
    private readonly MeshApplication _mesh;

    public ContainmentTests()
    {
        _mesh = new() { HasOneCoordinator = true, HasPlay = false, Customize = _builds.Use };

        // The operator reopens here, before any trial.
        _mesh.Settings.Add(("mesh-coordinator-0", "Planning__RetryAfter", "01:00:00"));
    }

    [Fact]
    public async Task A_faulty_handler_a_hung_tick_and_deadly_state_each_cost_only_their_own_part()
    {
        await _mesh.InitializeAsync();
        await using var bystander = await FaultyBuilds.EnterAsync(_mesh, "bystander", Spawn.At(-200, -200));
        await using var victim = await FaultyBuilds.EnterAsync(_mesh, "victim", Spawn.At(200, 200));

        foreach (var step in new[] { FailHandlersAsync, IsolatePlayerAsync, IsolateRegionAsync, HangAsync })
        {
            await MeshMap.UntilAsync([_mesh.CreateCoordinatorClient()], map => map is { IsSettled: true, ReadyServers: 3 }, Wait.Limit);
            await step(victim, () => PlaysOnAsync(bystander));
        }

        Assert.Equal(4u, Bricks(bystander));
    }

    public async ValueTask DisposeAsync()
    {
        await _mesh.DisposeAsync();
        _builds.Dispose();
    }

    private async Task FailHandlersAsync(Walker victim, Func<Task> othersPlay)
    {
        var processes = _mesh.Processes;
        Assert.Equal(ActionRefusal.Impossible, await ProvokeAsync(victim, Bug.Loop));
        Assert.Equal(ActionRefusal.Impossible, await ProvokeAsync(victim, Bug.Recursion));
        await UntilLoggedAsync("OnAction<Provoke> Misbehave");
        await othersPlay();
        Assert.Equal(processes, _mesh.Processes);

        Assert.Contains("OnAction<Provoke> Misbehave is off.", await _mesh.OpsAsync("handler", "off", " misbehave"));
        await Wait.UntilAsync(async () => await ProvokeAsync(victim, Bug.None) == ActionRefusal.Impossible, "the handler is off");
        await _mesh.OpsAsync("handler", "on", "OnAction<Provoke> Misbehave");
        await Wait.UntilAsync(async () => await ProvokeAsync(victim, Bug.None) == ActionRefusal.None, "the handler is on");
    }

    private async Task IsolatePlayerAsync(Walker victim, Func<Task> othersPlay)
    {
        var bricks = Bricks(victim);
        GiveLives(Bug.Abort, 3);
        victim.Read(client => client.Perform(new Provoke(Bug.Abort)));
        await victim.UntilAsync(client => client.Problem.Reason == ProblemReason.Isolated, "is told that it is isolated");
        await othersPlay();

        await ReopenAsync("player");
        await victim.UntilAsync(client => client.State == ClientState.Playing, "plays again");
        Assert.Equal(bricks, Bricks(victim));
    }

    private async Task IsolateRegionAsync(Walker victim, Func<Task> othersPlay)
    {
        Assert.Equal(ActionRefusal.None, await ProvokeAsync(victim, Bug.Mine));
        var bricks = Bricks(victim);
        GiveLives(Bug.Abort, 3);
        await _mesh.UntilAsync(mesh => mesh.Regions.Count(region => region.Closed?.Reason == "isolated") == 1, "a closed region");
        await othersPlay();

        await ReopenAsync("region");
        await PlaysOnAsync(victim);
        Assert.Equal(bricks + 1, Bricks(victim));
    }

    private async Task HangAsync(Walker victim, Func<Task> othersPlay)
    {
        await PlaysOnAsync(victim);
        var bricks = Bricks(victim);
        var recoveries = CountLogged("Recovered region");
        var since = Stopwatch.StartNew();
        GiveLives(Bug.Hang, 1);
        victim.Read(client => client.Perform(new Provoke(Bug.Hang)));

        await victim.UntilAsync(_ => Bricks(victim) > bricks, "goes on at another server");
        TestContext.Current.TestOutputHelper?.WriteLine($"The player went on {since.ElapsedMilliseconds} ms after the hang.");
        await UntilLoggedAsync("The tick hangs in Simulation.ApplyInputs, handler OnAction<Provoke> Misbehave");
        await othersPlay();
        await Wait.UntilAsync(() => _mesh.Logs.Of("").Any(line => line.Text.Contains("exited with code 70")), "the hung server exits");

        // The replicas took over, so nobody waited for the hung server's journal.
        Assert.Equal(recoveries, CountLogged("Recovered region"));
    }

    private async Task ReopenAsync(string kind)
    {
        var isolated = System.Text.Json.Nodes.JsonNode.Parse(await _mesh.OpsAsync("isolated", "--json"))!.AsArray().Single()!;
        Assert.Equal(kind, (string?)isolated["kind"]);

        // Two of the three are used.
        Assert.Single(_builds.Lives.GetFiles()).Delete();
        await _mesh.OpsAsync("reopen", (string)isolated["id"]!);
    }

    private static async Task PlaysOnAsync(Walker walker)
    {
        await FaultyBuilds.PlaysOnAsync(walker);
        Assert.Equal(ActionRefusal.None, await ProvokeAsync(walker, Bug.None));
    }

    private static async Task<ActionRefusal> ProvokeAsync(Walker walker, Bug bug) =>
        (await walker.DoAsync(client => client.Perform(new Provoke(bug)))).Refusal;

    private static uint Bricks(Walker walker) => walker.Read(client => client.Items[client.Content.ItemNamed("brick").Id]);

    private void GiveLives(Bug bug, int count)
    {
        for (var i = 0; i < count; i++)
            File.WriteAllText(Path.Combine(_builds.Lives.FullName, $"{bug}{i}"), "");
    }

    private Task UntilLoggedAsync(string text) => Wait.UntilAsync(() => CountLogged(text) > 0, text);

    private int CountLogged(string text) => _mesh.LoggedLines("game-server").Count(line => line.Contains(text));
}
