using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Streaming;

namespace PlanetarySurvival.Simulation.Tests.Crowds;

/// <summary>The first server owns what lies at x above 0, and the gathering is there.</summary>
[Trait("Tier", "2")]
public class SeatsTests
{
    private const int Second = ProtocolLimits.TickRate;

    private static readonly Square Gathering = new(30, 40, Edge: 20);

    [Fact]
    public void By_default_everybody_walks_in()
    {
        var rig = new CrowdRig(servers: 2, new SimulationOptions());

        WalkIn(rig, 120);

        Assert.Equal(120, rig.Servers[0].Players.Population);
    }

    [Fact]
    public void An_operator_s_limit_holds_and_those_who_are_stopped_are_told_once()
    {
        var rig = new CrowdRig(servers: 2, new SimulationOptions { PlayersPerServerMax = 10, ReservedSeats = 4 });
        for (var i = 0; i < 8; i++)
            rig.Join(Gathering.X, Gathering.Z + i);

        var notices = WalkIn(rig, 10);

        Assert.Equal(12, rig.Servers[0].Players.Population);
        var stopped = rig.Walkers.Where(walker => walker.Server == 1).Select(walker => walker.Id);
        Assert.Equal(stopped, notices.Select(line => line.To).OrderBy(id => id.Value));
        Assert.All(notices, line => Assert.Contains("is full", line.Text, StringComparison.Ordinal));
    }

    [Fact]
    public void An_overloaded_server_stops_walkers_until_it_has_room_again()
    {
        var rig = new CrowdRig(servers: 2, new SimulationOptions());
        rig.Hosts[0].Input = new() { Overload = 0.9 };

        Assert.Equal(3, WalkIn(rig, 3).Count);
        Assert.Equal(0, rig.Servers[0].Players.Population);

        rig.Hosts[0].Input = new() { Overload = 0.8 };
        rig.Run(Second);
        Assert.Equal(3, rig.Servers[0].Players.Population);
    }

    [Fact]
    public void On_a_corner_nobody_blinks_and_a_player_s_row_is_written_about_once_a_second()
    {
        var result = new CrowdTrial(240) { IsOnCorner = true, HasFarTier = true, Watchers = 6, Seconds = 5 }.Run();

        Assert.Equal((239, 0), (result.Shown, result.Vanishings));
        Assert.InRange(result.Rows, 0.2, 1.2);
    }

    [Fact]
    public void Digs_come_out_of_the_budget_and_the_terrain_catches_up_afterwards()
    {
        var rig = new CrowdRig(servers: 2, new SimulationOptions { SnapshotBytesPerSecondMax = 12_000 });
        rig.Gather(players: 80, Square.Inland with { Edge = 60 }, hasFarTier: true, watchers: 0);
        rig.Run(Second);
        var dig = new PlayerAction(PlayerActionKind.Dig, Hand.Right, default, 10, 1500, -200, 0, 0);
        foreach (var walker in rig.Walkers)
        {
            rig.Servers[0].ClientMessage((int)walker.Id.Value, [(byte)MessageKind.GroundHeld, 0]);
            walker.Acts = tick => (tick + walker.Id.Value) % Second == 0 ? dig : default;
        }

        rig.Run(3 * Second);
        var before = rig.Walkers.Sum(walker => walker.BytesReceived);
        rig.Run(3 * Second);

        // The transport's headers of the snapshots are 2,900 bytes a second.
        Assert.InRange((rig.Walkers.Sum(walker => walker.BytesReceived) - before) / 80 / 3, 12_000, 16_000);
        rig.Walkers.ForEach(walker => walker.Acts = null);
        rig.Run(5 * Second);
        var world = rig.Servers[0];
        Assert.InRange(world.Terrain.Chunks.Count(), 4, 50);
        Assert.All(world.Players.All, player => Assert.All(
            player.Client!.Terrain.Chunks, held => Assert.Equal(world.Terrain.StampOf(held.Key), held.Value)));
    }

    /// <summary>Logs players in at the second server and lets them walk to the gathering. Returns what they are told.</summary>
    private static List<(PlayerId To, string Text)> WalkIn(CrowdRig rig, int players)
    {
        var notices = new List<(PlayerId, string)>();
        for (var i = 0; i < players; i++)
        {
            var walker = rig.Join(-2, 35 + 0.1 * i);
            walker.Square = Gathering;
            walker.Sent = message => notices.AddRange(ChatLine.TryRead(message, out var line) ? [(walker.Id, line.Text)] : []);
        }

        rig.Run(8 * Second);
        return notices;
    }
}
