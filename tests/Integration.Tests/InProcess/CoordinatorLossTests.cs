using PlanetarySurvival.Client;
using PlanetarySurvival.Integration.Tests.Crashes;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Integration.Tests.InProcess;

/// <summary>Coordinator faults that cost no player its session. The simulator shows the same with the default lease (<c>BystanderTests</c>).</summary>
[Trait("Tier", "2")]
public sealed class CoordinatorLossTests
{
    [Fact]
    public async Task After_the_death_of_the_leading_coordinator_another_leads_and_no_player_notices()
    {
        await using var mesh = await InProcessMesh.StartAsync(coordinators: 3);
        await using var walker = await Walker.EnterAsync(mesh, "citizen");
        walker.Behaviour = Walker.AroundThePole;
        var before = await mesh.UntilAsync(now => now is { Leader: not null, Players: 1 }, "a leader and a player");

        await mesh.KillAsync(before.Leader!);

        var after = await mesh.UntilAsync(now => now.Leader is not null && now.Leader != before.Leader && now.Players == 1, "a new leader");
        Assert.True(after.Term > before.Term);
        await AssertNoticedNothingAsync(mesh, walker);
    }

    [Fact]
    public async Task Without_any_coordinator_players_play_on()
    {
        await using var mesh = await InProcessMesh.StartAsync();
        await using var walker = await Walker.EnterAsync(mesh, "hermit");
        walker.Behaviour = Walker.AroundThePole;
        await mesh.UntilAsync(now => now.Players == 1, "a player");

        // A migration that has begun needs a leader to end (docs/leases.md).
        await mesh.PauseBalancingAsync();
        using var coordinator = mesh.CreateHttpClient("mesh-coordinator-0");
        await mesh.KillAsync("mesh-coordinator-0");

        // The leader's last lease covers 270 inputs at most.
        var applied = walker.Read(client => client.Statistics.InputsApplied);
        await walker.UntilAsync(client => client.Statistics.InputsApplied > applied + 540, "goes on");

        await mesh.StartAsync("mesh-coordinator-0");
        await MeshMap.UntilAsync([coordinator], map => map.IsSettled, Wait.Limit);
        await mesh.UntilAsync(now => now is { Leader: not null, Players: 1 }, "a leader again");
        await AssertNoticedNothingAsync(mesh, walker);
    }

    private static async Task AssertNoticedNothingAsync(InProcessMesh mesh, Walker walker)
    {
        await walker.SettleAsync();
        Assert.Equal((ClientState.Playing, 0), walker.Read(client => (client.State, client.Statistics.SessionsLost)));
        Assert.Equal(0, (await mesh.MeshAsync()).Disconnects);
    }
}
