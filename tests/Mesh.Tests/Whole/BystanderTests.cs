using PlanetarySurvival.MeshCoordinator.Mesh;

namespace PlanetarySurvival.Mesh_Tests.Whole;

/// <summary>
/// A fault costs the servers that it spares nothing, with the default lease. Real processes cannot show that exactly, because any stall
/// of their machine looks like a fault.
/// </summary>
[Trait("Tier", "2")]
public sealed class BystanderTests
{
    private const long Second = Timeline.Second;
    private const long Millisecond = Timeline.Millisecond;

    // In this seed all servers have the default lease.
    private readonly WholeMesh _mesh = new(seed: 2);

    public BystanderTests() => _mesh.Network.HasSpikes = false;

    [Fact]
    public void The_loss_of_the_leader_costs_no_session_and_makes_no_server_suspect() => AssertSpared(() =>
    {
        var leader = _mesh.Leader!;
        leader.Stop(3 * Second);
        _mesh.Time.After(400 * Millisecond, () => _mesh.Elect(leader.Log.Index));
        return null;
    });

    [Fact]
    public void Without_any_coordinator_regions_run_on_and_no_session_is_lost() => AssertSpared(() =>
    {
        var leader = _mesh.Leader!;
        foreach (var coordinator in _mesh.Coordinators)
            coordinator.Stop(4 * Second);
        _mesh.Time.After(3900 * Millisecond, () => Assert.All(_mesh.Owned, region => Assert.True(region!.IsAuthoritative)));
        _mesh.Time.After(4 * Second, () => _mesh.Elect(leader.Log.Index));
        return null;
    });

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_server_that_is_killed_or_paused_makes_no_other_suspect(bool isKilled) => AssertSpared(() =>
    {
        var server = _mesh.Servers.Values.MaxBy(one => one.Status.Players)!;
        if (isKilled)
            _mesh.Kill(server, isReported: true, inTick: false, restartAfter: 2 * Second);
        else
            server.Stop(3 * Second);
        return server.Name;
    });

    /// <param name="fault">Returns the game server that it hits, if any.</param>
    private void AssertSpared(Func<string?> fault)
    {
        var accused = new HashSet<string>();
        var disconnects = -1;
        string? victim = null;

        Assert.Null(_mesh.Run(11 * Second, _ =>
        {
            _mesh.Time.After(4 * Second, () => victim = fault());
            for (var time = 0L; time < 10 * Second; time += 10 * Millisecond)
                _mesh.Time.After(time, Watch);
        }));

        Assert.DoesNotContain(accused, server => server != victim);
        Assert.True(victim is not null || disconnects == 0, $"{disconnects} disconnects");

        void Watch()
        {
            accused.UnionWith(_mesh.Map.Servers.Values.Where(one => one.State is ServerState.Suspect or ServerState.Dead).Select(one => one.Name));
            disconnects = _mesh.Servers.Values.Sum(server => (int)server.Status.Disconnects);
        }
    }
}
