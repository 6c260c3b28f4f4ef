using System.Numerics;
using PlanetarySurvival.Client.Snapshots;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Snapshots;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Snapshots;
using PlanetarySurvival.Simulation.Tests.Links;
using PlanetarySurvival.Simulation.Tests.Rules;
using PlanetarySurvival.Simulation.Visibility;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Structures;

namespace PlanetarySurvival.Simulation.Tests.Crowds;

/// <summary>What clients of plain protocol 5 see where more is in range than their slots or links carry.</summary>
[Trait("Tier", "2")]
public class CrowdViewTests
{
    [Theory]
    [InlineData(180, 512, 1, 60, 80)]
    [InlineData(300, 512, 1, 40, 80)]
    [InlineData(150, 512, 3, 28, 80)]
    [InlineData(150, 128, 1, 40, 20)]
    [InlineData(100, 60, 1, 20, 8)]
    public void The_nearest_keep_their_rate_and_a_smaller_budget_shows_fewer(int players, int kilobits, int interval, int hertz, int shown)
    {
        var result = new CrowdTrial(players) { LinkKilobits = kilobits, SnapshotInterval = interval, Watchers = 4, Seconds = 2 }.Run();

        Assert.InRange(result.NearHertz, hertz, ProtocolLimits.TickRate);
        Assert.InRange(result.NearMetres, 0, 0.2);
        Assert.InRange(result.Shown, shown, 150);
        Assert.InRange(result.Metres, 0, 0.4);
        Assert.InRange(result.Kilobits, 0, Math.Min(kilobits, 256));
    }

    [Theory]
    [InlineData(48, 48, 0)]
    [InlineData(50, 25, 25)]
    public void Few_players_who_stand_apart_get_their_snapshots_in_the_same_tick_and_more_take_turns(int players, int even, int odd)
    {
        var rig = new CrowdRig(servers: 2, new SimulationOptions());
        for (var i = 0; i < players; i++)
            rig.Join(200 + 20 * (i % 7), 200 + 20 * (i / 7));
        rig.Run(2 * ProtocolLimits.TickRate);
        var sent = new int[2];
        rig.Walkers.ForEach(walker => walker.Sent = message => sent[rig.Tick % 2] += message[0] == (byte)MessageKind.Snapshot ? 1 : 0);

        rig.Run(2);

        Assert.Equal([even, odd], sent);
    }

    [Fact]
    public void A_short_drop_of_the_bandwidth_takes_nobody_out_of_the_view()
    {
        var rig = new CrowdRig(servers: 2, new SimulationOptions());
        rig.Gather(players: 50, Square.Inland, hasFarTier: false, watchers: 1);
        rig.Run(2 * ProtocolLimits.TickRate);
        var picture = rig.Walkers[0].Watcher!.Picture = new Picture();

        rig.LinkBytesPerSecond = 4_000;
        rig.Run(ProtocolLimits.TickRate / 2);
        rig.LinkBytesPerSecond = 64_000;
        rig.Run(ProtocolLimits.TickRate);

        Assert.Equal((49, 0), (picture.ShownMean, picture.Vanished));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(100)]
    public void Residents_among_300_storages_see_a_visitor_at_once_whether_it_is_near_or_far(double metres)
    {
        var rig = new CrowdRig(servers: 2, new SimulationOptions(), Storages(300));
        var residents = Enumerable.Range(0, 8).Select(i => rig.Join(200 + 0.3 * i, 200)).ToList();
        residents.ForEach(resident => resident.Watcher = new Watcher(rig, resident.Id));
        rig.Run(3 * ProtocolLimits.TickRate);
        Assert.All(residents, resident => Assert.InRange(resident.Watcher!.Bodies.Length, 230, 255));

        var visitor = rig.Join(200, 200 + metres);
        while (visitor.Own.Tick == 0)
            rig.Run(1);
        rig.Run(10);

        Assert.All(residents, resident => Assert.Contains(visitor.Id, resident.Watcher!.Avatars.Select(avatar => avatar.Id)));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(2)]
    public void What_begins_to_move_between_two_snapshots_is_in_the_next_one(uint tickOfInterval)
    {
        var scene = new Scene();
        var (encoder, view, client) = (new SceneEncoder(scene), new ClientView(), new SeenWorld());
        var share = SnapshotShare.Of(ClientPath.Unknown, 28_000, loadInterval: 3);
        var buffer = new byte[ProtocolLimits.DatagramBytesMax];
        var seen = default(SnapshotsSeen);
        for (var tick = 1u; tick <= 102; tick++)
        {
            var place = new GridPlace(tick < 100 + tickOfInterval ? 0 : 100, 0, 0);
            scene.Begin(tick);
            scene.Show(EntityTraits.Avatar(new PlayerId(2)), new EntityFrame(place, 0, false, QuantisedPose.Standing));
            scene.End();
            if (tick % 3 != 0)
                continue;

            if (tick < 90)
                view.Look(encoder, new Viewer(new PlayerId(1), default, Vector3.UnitX), share);
            var own = new Snapshot(tick, new RegionId(0, 0, 1, 0), 1, 1, tick, tick, default, default);
            Assert.True(client.TryRead(buffer.AsSpan(0, view.Write(buffer, encoder, own, seen, share)), out _));
            seen = seen.With(tick);
        }

        Assert.Equal(102u, client.Avatars[0].Tick);
    }

    [Fact]
    public void On_a_real_link_of_64_kilobits_the_nearest_of_100_move_20_times_a_second()
    {
        using var rig = new LinkRig();
        var player = rig.Join(GameRig.Beside(200, 200), LinkTrials.RoundTrip(40) with { Down = Client.Links.Bottleneck.Shallow(64) });
        var crowd = Enumerable.Range(1, 99).Select(i => rig.AddExtra(GameRig.Beside(200 + 0.5 * i, 201))).ToArray();
        rig.Run(10);

        var before = player.Client.Statistics.Snapshots;
        rig.Run(5);

        var view = player.State.Client!.Feed.View!;
        var scene = rig.Servers[0].Simulation.Shown.Scene;
        Assert.InRange((player.Client.Statistics.Snapshots - before) / 5, 20, 45);
        Assert.All(crowd.Take(5), near => Assert.InRange(view.UpdateTicksOf(scene.RowOf(near.Id)!.Value)!.Value, 1, 4.5));
    }

    /// <summary>A town in the middle of <see cref="Square.Inland"/>.</summary>
    internal static EntityRecord[] Storages(int count) => [.. Enumerable.Range(0, count).Select(Storage)];

    private static EntityRecord Storage(int index)
    {
        var (sine, cosine) = Math.SinCos(2.4 * index);
        var metres = 4 + 1.5 * Math.Sqrt(index);
        var kind = GameContent.Standard.Structures.Single(kind => kind.Name.Equals("storage", StringComparison.OrdinalIgnoreCase));
        var foot = GameRig.Beside(200 + metres * cosine, 200 + metres * sine);
        var body = BuildRules.Standing(kind, new BodyId((ulong)index + 1), foot, yaw: 0);
        return EntityRecord.Built(kind, body, new Structure(new PlayerId(1000)));
    }
}
