using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.MeshCoordinator.Planning;

namespace PlanetarySurvival.Simulation.Tests.Scenarios;

/// <summary>Ticks that hang, and state that ends its servers (rules F2, F3).</summary>
public sealed class ContainmentTests
{
    private const int Second = ProtocolLimits.TickRate;

    private readonly Scenario _mesh = new(servers: 3, seed: 5, hasDisks: true);
    private readonly Settler _victim;
    private readonly Settler _bystander;
    private readonly GameServerProcess _server;

    /// <summary>The two stand in different regions with the same owner and replica.</summary>
    public ContainmentTests()
    {
        _victim = new Settler(_mesh, 1);
        _bystander = new Settler(_mesh, 2);
        _victim.Stand(200, 200);
        _mesh.Run(Second);
        _server = _victim.Client.Server!;
        var (x, z) = (from i in Enumerable.Range(-4, 9) from j in Enumerable.Range(-4, 9) select (X: 60 * i + 30, Z: 60 * j + 30)).First(
            at => _mesh.RegionAt(Settler.Ground(_mesh, at.X, at.Z)) is { } view && view.Owner == _server.Name &&
                view.Region != _victim.Player.Region.Id);
        _bystander.Stand(x, z);
        _mesh.Run(2 * Second);
        Assert.Same(_server, _bystander.Client.Server);
        _bystander.Client.LongestGap = 0;
    }

    /// <summary>Owners whose replica it is report it as unreachable while its heartbeats still arrive.</summary>
    [Fact]
    public void A_server_whose_tick_hangs_keeps_its_replicas_until_they_take_over()
    {
        _mesh.Move(_victim.Player.Region.Id);
        _mesh.Run(2 * Second);
        var owned = _mesh.Regions.Where(view => view.Owner == _server.Name).ToArray();

        _server.StallTick(60 * Timeline.Second);
        _mesh.Run(5 * Second);

        Assert.All(owned, was => Assert.Contains(_mesh.Acting(), now => now.Region.Id == was.Region && now.World.Context.Server == was.Replica));
    }

    [Theory]
    [InlineData(1.5, false, false, true)]
    [InlineData(7, false, true, true)]
    [InlineData(60, false, true, false)]
    [InlineData(60, true, false, true)]
    public void A_tick_that_stands_still_fails_over_and_ends_its_server_only_if_it_hangs(
        double seconds, bool isDebugged, bool failsOver, bool survives)
    {
        _server.IsDebugged = isDebugged;
        _server.StallTick((long)(seconds * Timeline.Second));

        _mesh.Run(5 * Second);
        Assert.Equal(failsOver, _victim.Client is { IsPlaying: true } client && client.Server != _server);
        _mesh.Run(7 * Second);

        Assert.Equal(survives, _server.IsAlive);
        Assert.Equal(ServerState.Ready, _mesh.Mesh.Map.Servers[_server.Name].State);
        Assert.Empty(_mesh.Mesh.Isolations);
    }

    [Fact]
    public void A_pause_of_the_whole_process_is_no_hang()
    {
        _server.Stop(12 * Timeline.Second);
        _server.StallTick(12_500 * Timeline.Millisecond);

        _mesh.Mesh.RunFor(14 * Timeline.Second);

        Assert.True(_server.IsAlive);
    }

    [Theory]
    [InlineData(true, FaultKind.Crashed)]
    [InlineData(true, FaultKind.Hung)]
    [InlineData(true, FaultKind.Vanished)]
    [InlineData(false, FaultKind.Crashed)]
    [InlineData(false, FaultKind.Hung)]
    internal void State_that_ends_two_servers_is_isolated_alone_and_reopens_with_its_data(bool isPlayer, FaultKind effect)
    {
        var part = isPlayer ? new WorldPart(Player: _victim.Id) : new WorldPart(_victim.Player.Region.Id);
        var carried = _victim.Client.Last.Inventory;
        _mesh.Mesh.Poison = new Poison(part, effect);

        _mesh.RunUntil(() => !_mesh.Mesh.Map.Isolations.IsEmpty);
        _mesh.Run(6 * Second);

        Assert.Equal(part, Assert.Single(_mesh.Mesh.Isolations).Part);
        Assert.Equal((2, isPlayer ? 8 : 7), (_mesh.Mesh.Figures["poisoned servers"], _mesh.Acting().Count()));
        Assert.Equal((false, true), (_victim.Client.IsPlaying, _bystander.Client.IsPlaying));
        Assert.InRange(_bystander.Client.LongestGap, 0u, effect == FaultKind.Hung ? 5u * Second : Second);

        // A new leader tries it at once.
        _mesh.Mesh.Poison = null;
        _mesh.Mesh.Elect(1);
        _mesh.Clients.Remove(_victim.Client);
        var returned = _mesh.Join(1);
        _mesh.RunUntil(() => returned.SafeMax > 0);
        Assert.Equal(carried, returned.Last.Inventory);
    }

    [Fact]
    public void Repeated_crashes_of_a_players_server_close_nothing()
    {
        for (var i = 0; i < 4; i++)
        {
            var name = _victim.Client.Server!.Name;
            _mesh.Kill(name);
            _mesh.Start(name);
            _mesh.Run(3 * Second);
        }

        Assert.True(_victim.Client.IsPlaying);
        Assert.Empty(_mesh.Mesh.Isolations);
    }
}
