using PlanetarySurvival.Client;
using PlanetarySurvival.Integration.Tests.Crashes;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Integration.Tests;

/// <summary>Coordinator faults that cost no player its session.</summary>
[Collection(SharedMesh.Name)]
[TestClass(DisableParallelization = true)]
[Trait("Tier", "2")]
public sealed class FaultTests(MeshApplication mesh) : Phase
{
    protected override MeshApplication Application => mesh;

    protected override bool NeedsDefaultLease => true;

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
        await mesh.UntilHealthyAgainAsync(before.Leader!, killed);
    }

    [Fact]
    public async Task Without_any_coordinator_players_play_on()
    {
        await using var walker = await Walker.EnterAsync(mesh, "hermit");
        walker.Behaviour = Walker.AroundThePole;
        var before = await mesh.UntilAsync(now => now is { Leader: not null, Players: 1 }, "a leader and a player");

        // A migration that has begun needs a leader to end (docs/leases.md), and earlier phases leave the mesh rebalancing.
        await PauseBalancingAsync(true);
        await MeshMap.UntilAsync(MeshMap.Coordinators(mesh.App, 3), map => map.IsSettled, Wait.Limit);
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
        await PauseBalancingAsync(false);
    }

    // Repeated, because coordinators that were stopped may hold another election.
    private async Task PauseBalancingAsync(bool isPaused)
    {
        const string Route = "/v1/mesh/balancing/pause";
        using var coordinator = mesh.CreateCoordinatorClient();
        await Wait.UntilAsync(
            async () =>
            {
                using var answer = await (isPaused ? coordinator.PutAsync(Route, null) : coordinator.DeleteAsync(Route));
                return answer.IsSuccessStatusCode;
            },
            $"a leader answers {Route}");
    }
}
