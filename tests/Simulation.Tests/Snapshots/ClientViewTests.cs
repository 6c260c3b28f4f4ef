using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Snapshots;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Snapshots;

namespace PlanetarySurvival.Simulation.Tests.Snapshots;

public class ClientViewTests
{
    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(4)]
    public void What_arrives_over_a_bad_link_is_read_and_is_the_truth(int seed)
    {
        // 5 % loss, 50 ms ± 20 ms each way, so that many overtake each other; entities come and go.
        var stage = new SeenStage(seed, players: 40, bodies: 40) { Loss = 0.05, DelayTicks = 4.5, JitterTicks = 1.8 };
        stage.Run(1_500);
        Assert.Equal(0, stage.Unread);
        Assert.InRange(stage.Read, 1_300, 1_500);

        stage.ComesAndGoes = false;
        stage.Run(90);
        Assert.Equal(stage.Present(EntityKind.Avatar), stage.World.Avatars.ToArray().Select(avatar => avatar.Id.Value).Order());
        Assert.Equal(stage.Present(EntityKind.Box), stage.World.Bodies.ToArray().Select(body => body.Id.Value).Order());
    }

    [Fact]
    public void A_client_that_hears_nothing_for_long_is_told_everything_anew()
    {
        var stage = new SeenStage(5, players: 20, bodies: 0) { DelayTicks = 3 };
        stage.Run(200);
        stage.Loss = 1;
        stage.Run(200);
        stage.Loss = 0;
        var read = stage.Read;
        stage.Run(100);
        Assert.InRange(stage.Read - read, 90, 100);
        Assert.Equal(0, stage.Unread);
    }

    [Fact]
    public void A_client_that_has_lost_what_it_said_it_has_is_helped_by_its_silence()
    {
        var stage = new SeenStage(6, players: 20, bodies: 0) { DelayTicks = 3 };
        stage.Run(200);
        stage.Forget();
        stage.Run(200);
        Assert.InRange(stage.Unread, 1, SnapshotLimits.TicksKept + 10);

        var unread = stage.Unread;
        stage.Run(100);
        Assert.Equal(unread, stage.Unread);
    }

    [Fact]
    public void A_change_of_authority_is_told_in_full_at_once()
    {
        var stage = new SeenStage(7, players: 5, bodies: 0) { DelayTicks = 3 };
        stage.Run(50);
        stage.RegionEpoch = 9;
        var message = stage.Step();
        Assert.Equal(0u, new SnapshotReader(message).KnownTick);
        stage.Run(50);
        Assert.Equal(0, stage.Unread);
        Assert.Equal(9ul, stage.Own.RegionEpoch);
    }

    [Fact]
    public void A_crowd_beyond_all_bounds_fits_the_datagram_and_nobody_is_forgotten()
    {
        var stage = new SeenStage(8, players: 400, bodies: 400) { DelayTicks = 5, Budget = 1_000_000, ComesAndGoes = false };
        stage.Run(400);
        Assert.InRange(stage.LargestMessage, 1_100, ProtocolLimits.DatagramBytesMax);
        Assert.Equal(SnapshotLimits.SlotsMax - ViewQuotas.SpareSlots, stage.World.Avatars.Length + stage.World.Bodies.Length);
        foreach (var avatar in stage.World.Avatars)
            Assert.InRange(stage.Tick - avatar.Tick, 0u, 60u);
    }

    /// <summary>Entities stand in a row, a metre apart, and the viewer flies to its far end.</summary>
    [Fact]
    public void In_a_crowd_a_client_sees_the_nearest_players_first_and_keeps_them_while_nothing_moves()
    {
        var stage = new SeenStage(8, players: 300, bodies: 300) { DelayTicks = 4, Budget = 32_000, ComesAndGoes = false, Moves = false };
        stage.Run(200);
        AssertSeesNearest(metres: 1);

        for (var metres = 2; metres <= 200; metres++)
        {
            stage.MoveViewer(metres);
            stage.Run(4);
        }

        stage.Run(200);
        var seen = AssertSeesNearest(metres: 200);
        stage.Run(200);
        Assert.Equal(seen, AssertSeesNearest(metres: 200));

        ulong[] AssertSeesNearest(int metres)
        {
            var avatars = stage.World.Avatars.ToArray().Select(avatar => avatar.Id.Value).Order().ToArray();
            var bodies = stage.World.Bodies.ToArray().Select(body => body.Id.Value).ToArray();
            var nearest = Enumerable.Range(2, 299).OrderBy(id => Math.Abs(id - metres)).Select(id => (ulong)id).ToArray();
            Assert.Empty(nearest.Take(140).Except(avatars));
            Assert.Empty(nearest.Take(12).Except(bodies));
            return avatars;
        }
    }

    [Fact]
    public void A_budget_is_kept_and_the_near_are_told_of_most()
    {
        var stage = new SeenStage(9, players: 60, bodies: 0) { DelayTicks = 4, Budget = 32_000, ComesAndGoes = false };
        stage.Run(300);
        var (before, updates) = (stage.Bytes, new int[61]);
        for (var tick = 0; tick < 900; tick++)
        {
            stage.Run(1);
            foreach (var avatar in stage.World.AvatarsMoved)
                updates[avatar.Id.Value]++;
        }

        Assert.InRange((stage.Bytes - before) / 10, 16_000, 33_000);

        // They stand in a row away from the viewer, by their number.
        Assert.True(updates[2] + updates[3] + updates[4] > 2 * (updates[58] + updates[59] + updates[60]), string.Join(' ', updates));
    }

    [Fact]
    public void Writing_allocates_nothing_once_warm()
    {
        var stage = new SeenStage(10, players: 60, bodies: 60) { DelayTicks = 4, ComesAndGoes = false };
        stage.Run(400);
        Assert.Equal(0, stage.AllocatedByServer(100));
    }

    [Theory]
    [InlineData(6_000, 2_000, 4)]
    [InlineData(10_000, 0, 2)]
    [InlineData(20_000, 0, 1)]
    [InlineData(20_000, 8_000, 2)]
    public void Snapshots_with_their_headers_fill_what_the_streams_leave_of_the_link(int rate, int streams, int interval)
    {
        var share = SnapshotShare.Of(ClientPath.Unknown with { BytesPerSecondMax = rate, StreamBytesPerSecond = streams }, 28_000);

        Assert.Equal((interval, true), (share.Interval, share.IsLinkLimited));
        Assert.InRange((share.Bits / 8.0 + 60) * ProtocolLimits.TickRate / interval, 0.99 * (rate - streams), rate - streams);
    }

    [Fact]
    public void On_a_wide_link_the_operators_limit_holds_and_a_busy_server_keeps_the_bandwidth() =>
        Assert.Equal(
            new SnapshotShare(3, 8 * 28_000 / 30, IsLinkLimited: false), SnapshotShare.Of(ClientPath.Unknown, 28_000, loadInterval: 3));

    [Fact]
    public void A_viewer_looks_where_the_head_is_turned()
    {
        // At the north pole: up +Y, forward +Z, right +X. A quarter turn of the body looks to +X.
        var pole = WorldPosition.FromMetres(0, 8000, 0);
        var ahead = Viewer.Of(new PlayerId(1), pole, 0, QuantisedPose.Standing);
        Assert.InRange(ahead.Gaze.Z, 0.99f, 1.01f);
        Assert.InRange(ahead.To(GridPlace.Of(pole)).Y, -1.7f, -1.5f);
        Assert.InRange(Viewer.Of(new PlayerId(1), pole, 16384, QuantisedPose.Standing).Gaze.X, 0.99f, 1.01f);
    }
}
