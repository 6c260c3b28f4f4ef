using System.Numerics;
using PlanetarySurvival.Client.Components;
using PlanetarySurvival.Client.Snapshots;
using PlanetarySurvival.Client.Views;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Snapshots;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Snapshots;
using PlanetarySurvival.Simulation.Visibility;

namespace PlanetarySurvival.Simulation.Tests.Snapshots;

/// <summary>A viewer with bandwidth to spare looks along x at a player, who moves along z. Six others fill the focus.</summary>
public sealed class UrgencyTests
{
    [Theory]
    [InlineData(5, 0, 90)]
    [InlineData(-5, 0, 90)]
    [InlineData(10, 0, 45)]
    [InlineData(40, 0, 11.25)]
    [InlineData(-40, 0, 3.75)]
    [InlineData(120, 4, 3.75)]
    [InlineData(80, 8, 11.25)]
    [InlineData(120, 12, 45)]
    public void The_rate_follows_distance_speed_and_gaze_and_not_the_budget(float metres, float speed, double hertz)
    {
        var stage = new Stage(seconds => new Vector3(metres, 0, speed * seconds), othersMetres: 2);

        Assert.Equal(hertz, stage.Rates().Updates, 0.3);
    }

    [Fact]
    public void The_nearest_players_keep_45_hertz_at_any_distance_and_behind_the_viewer() =>
        Assert.Equal(45, new Stage(_ => new Vector3(-120, 0, 0), othersMetres: 140).Rates().Updates);

    [Theory]
    [InlineData(5, 90)]
    [InlineData(10, 45)]
    public void Snapshots_come_in_every_tick_only_while_something_near_moves(float metres, int hertz) =>
        Assert.Equal(hertz, new Stage(_ => new Vector3(metres, 0, 0), othersMetres: 20).Rates().Snapshots);

    [Fact]
    public void A_client_that_returns_does_not_wait_for_its_turn()
    {
        var stage = new Stage(_ => new Vector3(10, 0, 0), othersMetres: 20);
        stage.Run(100);

        Assert.False(stage.View.IsDue(101, turn: 0, stage.Share));
        Assert.True(stage.View.IsDue(201, turn: 0, stage.Share));
    }

    [Fact]
    public void Half_as_many_snapshots_may_be_twice_as_large()
    {
        var share = new SnapshotShare(1, Bits: 450, IsLinkLimited: false);
        var stage = new Stage(_ => new Vector3(10, 0, 0), othersMetres: 20) { Share = share };

        Assert.Equal((45, 45), stage.Rates());
    }

    [Fact]
    public void A_distant_walker_is_drawn_as_little_behind_as_a_near_one()
    {
        var stage = new Stage(seconds => new Vector3(120, 0, 4 * seconds), othersMetres: 2);
        stage.Run(360);

        Assert.InRange(stage.Run(180), 0, 0.06);
    }

    /// <summary>Without an update before its time, the walker would be drawn two metres beyond the turn.</summary>
    [Fact]
    public void A_distant_walker_who_turns_back_is_updated_at_once()
    {
        for (var turn = 400; turn < 400 + ViewSlot.TicksMax; turn++)
        {
            var stage = new Stage(seconds => new Vector3(120, 0, 4 * Math.Abs(seconds - turn / 90f)), othersMetres: 2);
            stage.Run(360);

            Assert.InRange(stage.Run(180), 0, 0.7);
        }
    }

    [Fact]
    public void A_distant_walker_whose_last_updates_are_lost_is_drawn_where_it_has_stopped()
    {
        var stage = new Stage(seconds => new Vector3(120, 0, 4 * Math.Min(seconds, 4)), othersMetres: 2) { Waves = false };
        stage.Run(355);
        stage.Run(40, isLost: true);
        stage.Run(120);

        Assert.InRange(stage.Run(90), 0, 0.01);
    }

    private sealed class Stage(Func<float, Vector3> path, float othersMetres)
    {
        private static readonly PlayerId Watched = new(2);
        private static readonly Viewer Viewer = new(new PlayerId(1), PlaceOf(Vector3.Zero), Vector3.UnitX);

        private readonly SceneEncoder _encoder = new(new Scene());
        private readonly SeenWorld _world = new();
        private readonly Surroundings _surroundings = new(new KnownComponents(null));
        private readonly byte[] _buffer = new byte[ProtocolLimits.DatagramBytesMax];
        private SnapshotsSeen _seen;
        private uint _tick;
        private int _snapshots;
        private int _updates;

        public ClientView View { get; } = new();

        public SnapshotShare Share { get; init; } = SnapshotShare.Of(ClientPath.Unknown, 28_000);

        public bool Waves { get; init; } = true;

        /// <summary>Of snapshots, and of the watched player's updates.</summary>
        public (double Snapshots, double Updates) Rates()
        {
            Run(90);
            _snapshots = 0;
            _updates = 0;
            Run(360);
            return (_snapshots / 4.0, _updates / 4.0);
        }

        /// <summary>Returns the farthest that the SDK has drawn the watched player from its place.</summary>
        public float Run(int ticks, bool isLost = false)
        {
            var worst = 0f;
            for (var i = 0; i < ticks; i++)
            {
                var place = path(++_tick / 90f);
                Show(place);
                if (View.IsDue(_tick, turn: 0, Share))
                    Send(isLost);
                _surroundings.Place(_tick, passed: 1, Viewer.Eyes.ToWorld());
                foreach (var drawn in _surroundings.Avatars)
                    worst = drawn.Id == Watched ? Math.Max(worst, Vector3.Distance(drawn.Body.Position, place)) : worst;
            }

            return worst;
        }

        private static GridPlace PlaceOf(Vector3 metres) => GridPlace.Of(WorldPosition.FromMetres(metres.X, 8000 + metres.Y, metres.Z));

        private void Show(Vector3 place)
        {
            var scene = _encoder.Scene;
            var pose = QuantisedPose.Standing with { Fingers = Waves ? _tick % 16 : 0 };
            scene.Begin(_tick);
            scene.Show(EntityTraits.Avatar(Watched), new EntityFrame(PlaceOf(place), 0, false, pose));
            var beside = new EntityFrame(PlaceOf(Vector3.UnitZ * othersMetres), 0, false, pose);
            for (var other = 3ul; other < 9; other++)
                scene.Show(EntityTraits.Avatar(new PlayerId(other)), beside);
            scene.End();
        }

        private void Send(bool isLost)
        {
            if (View.IsLookDue(_encoder.Scene, Viewer.Player))
                View.Look(_encoder, Viewer, Share);
            var own = new Snapshot(_tick, new RegionId(0, 0, 1, 0), 1, 1, _tick, _tick, default, default);
            var length = View.Write(_buffer, _encoder, own, _seen, Share);
            if (isLost)
                return;

            Assert.True(_world.TryRead(_buffer.AsSpan(0, length), out _));
            _seen = _seen.With(_tick);
            _surroundings.Hear(_world, _tick);
            _snapshots++;
            _updates += _world.AvatarsMoved.ToArray().Count(avatar => avatar.Id == Watched);
        }
    }
}
