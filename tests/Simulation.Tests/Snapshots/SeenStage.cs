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
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Simulation.Tests.Snapshots;

/// <summary>One client, one server and a link between them in one thread. Everything that is read is compared with what was.</summary>
internal sealed class SeenStage
{
    private const int PlayerId = 1;

    private static readonly RegionId Region = new(0, 0, 4, 0);

    private readonly Random _random;
    private readonly Scene _scene = new();
    private readonly SceneEncoder _encoder;
    private readonly List<Thing> _things = [];
    private readonly Dictionary<(EntityTraits, uint), EntityFrame> _truth = [];
    private readonly PriorityQueue<byte[], double> _down = new();
    private readonly PriorityQueue<SnapshotsSeen, double> _up = new();
    private readonly byte[] _buffer = new byte[ProtocolLimits.DatagramBytesMax];
    private readonly Surroundings _surroundings = new(new KnownComponents(null));
    private readonly int _seed;
    private ClientView? _view;
    private SnapshotsSeen _seen;
    private SnapshotsSeen _told;

    public SeenStage(int seed, int players, int bodies)
    {
        (_seed, _random) = (seed, new Random(seed));
        _encoder = new SceneEncoder(_scene);
        for (var id = 1; id <= players + bodies; id++)
        {
            var traits = id <= players ? EntityTraits.Avatar(new PlayerId((ulong)id)) : Box((ulong)(id - players));
            _things.Add(new Thing(traits, new GridPlace(500 * (int)traits.Id, 4_000_000, 0), 1 + id % 40));
        }
    }

    public double Loss { get; set; }

    public double DelayTicks { get; init; }

    public double JitterTicks { get; init; }

    public int Budget { get; init; } = 125_000;

    public bool ComesAndGoes { get; set; } = true;

    public bool Moves { get; init; } = true;

    public bool HasFarTier { get; init; }

    /// <summary>The players that the SDK would draw, in either tier.</summary>
    public ulong[] Shown
    {
        get
        {
            _surroundings.Place(Tick, passed: 1, default);
            return [.. _surroundings.Avatars.ToArray().Concat(_surroundings.FarAvatars.ToArray()).Select(avatar => avatar.Id.Value)];
        }
    }

    public ulong RegionEpoch { get; set; } = 1;

    public uint Tick { get; private set; }

    public SeenWorld World { get; private set; } = new();

    public Snapshot Own { get; private set; }

    public int Read { get; private set; }

    public int Unread { get; private set; }

    public int LargestMessage { get; private set; }

    public long Bytes { get; private set; }

    public IEnumerable<ulong> Present(EntityKind kind) =>
        _things.Where(thing => thing.IsThere && thing.Traits.Kind == kind && (kind != EntityKind.Avatar || thing.Traits.Id != PlayerId))
            .Select(thing => thing.Traits.Id).Order();

    /// <summary>The client loses its memory, and has said otherwise.</summary>
    public void Forget() => (World, _seen) = (new SeenWorld(), default);

    public void MoveViewer(int metres) => _things[0].Frame = _things[0].Frame with { Place = new GridPlace(500 * metres, 4_000_000, 0) };

    public void Run(int ticks)
    {
        for (var i = 0; i < ticks; i++)
        {
            var message = Step().ToArray();
            if (_random.NextDouble() >= Loss)
                _down.Enqueue(message, Arrival());
            while (_down.TryPeek(out var arrived, out var at) && at <= Tick)
                Receive(_down.Dequeue());
            if (_random.NextDouble() >= Loss)
                _up.Enqueue(_seen, Arrival());
        }
    }

    /// <summary>One tick of the server.</summary>
    public ReadOnlySpan<byte> Step()
    {
        Move();
        return Write();
    }

    /// <summary>Bytes that the server allocates in so many ticks in which nothing arrives.</summary>
    public long AllocatedByServer(int ticks)
    {
        var before = Allocations.SoFar();
        for (var i = 0; i < ticks; i++)
        {
            Tick++;
            Show();
            _told = new SnapshotsSeen(Tick - 4, uint.MaxValue);
            Write();
        }

        return GC.GetAllocatedBytesForCurrentThread() - before;
    }

    private static EntityTraits Box(ulong id) => new(EntityKind.Box, id, Material.Coal, 10, 20, 30);

    private System.Numerics.Vector3 OwnPosition(uint tick) =>
        _truth.GetValueOrDefault((_things[0].Traits, tick)).Place.ToWorld().RelativeTo(Region.Origin);

    private double Arrival() => Tick + DelayTicks + JitterTicks * (2 * _random.NextDouble() - 1);

    private void Move()
    {
        Tick++;
        foreach (var thing in _things)
        {
            if (ComesAndGoes && thing.Traits.Id != PlayerId && _random.Next(200) == 0)
                thing.IsThere = !thing.IsThere;
            if (Moves)
                thing.Move(_random);
            _truth[(thing.Traits, Tick)] = thing.Frame;
        }

        Show();
        while (_up.TryPeek(out _, out var at) && at <= Tick)
        {
            var seen = _up.Dequeue();
            _told = seen.Tick >= _told.Tick ? seen : _told;
        }
    }

    private void Show()
    {
        _scene.Begin(Tick);
        foreach (var thing in _things)
        {
            if (thing.IsThere)
                _scene.Show(thing.Traits, thing.Frame);
        }

        _scene.End();
    }

    private ReadOnlySpan<byte> Write()
    {
        var body = new PlayerBody(OwnPosition(Tick), default, default, 0);
        var own = new Snapshot(Tick, Region, RegionEpoch, 1, Tick, Tick / 2, body, default);
        var viewer = new Viewer(new PlayerId(PlayerId), _things[0].Frame.Place, System.Numerics.Vector3.UnitX) { HasFarTier = HasFarTier };
        _view ??= new ClientView();
        var share = SnapshotShare.Of(ClientPath.Unknown with { BytesPerSecondMax = 2_000_000 }, Budget);
        if (_view.IsLookDue(_scene, viewer.Player))
            _view.Look(_encoder, viewer, share);
        var length = _view.Write(_buffer, _encoder, own, _told, share);
        Bytes += length;
        LargestMessage = Math.Max(LargestMessage, length);
        return _buffer.AsSpan(0, length);
    }

    private void Receive(byte[] message)
    {
        if (!World.TryRead(message, out var own))
        {
            Unread++;
            return;
        }

        Read++;
        _seen = _seen.With(own.Tick);
        if (own.Tick > Own.Tick)
            Own = own;
        Assert.Equal(OwnPosition(own.Tick), own.Body.Position);
        Assert.True(HasFarTier || World.Far.Moved.IsEmpty);
        foreach (ref readonly var avatar in World.Far.Moved)
            Assert.InRange(GridPlace.Of(avatar.Place).MetresTo(_truth[(EntityTraits.Avatar(avatar.Id), own.Tick)].Place), 0, 0.05);
        if (HasFarTier)
            _surroundings.Hear(World, own.Tick);

        foreach (ref readonly var avatar in World.AvatarsMoved)
        {
            var truth = _truth[(EntityTraits.Avatar(avatar.Id), own.Tick)];
            if (AvatarState.Of(EntityTraits.Avatar(avatar.Id), own.Tick, truth) != avatar)
                Assert.Fail($"seed {_seed}, tick {own.Tick}: {avatar} was {truth}");
        }

        foreach (ref readonly var body in World.BodiesMoved)
        {
            var traits = Box(body.Id.Value);
            var truth = _truth[(traits, own.Tick)];
            if (BodyState.Of(traits, own.Tick, truth) != body)
                Assert.Fail($"seed {_seed}, tick {own.Tick}: {body} was {truth}");
        }
    }

    // Things walk about, jump now and then, and turn over.
    private sealed class Thing(EntityTraits traits, GridPlace place, int speed)
    {
        private int _velocity = speed;

        public EntityTraits Traits => traits;

        public bool IsThere { get; set; } = true;

        public EntityFrame Frame { get; set; } =
            new(place, 0, false, traits.Kind == EntityKind.Avatar ? QuantisedPose.Standing : default);

        public void Move(Random random)
        {
            if (random.Next(50) == 0)
                _velocity = -_velocity;

            var (at, pose) = (Frame.Place, Frame.Pose);
            var turn = (uint)(random.Next(30) == 0 ? random.NextInt64(uint.MaxValue) : Frame.Turn + 3);
            if (traits.Kind == EntityKind.Avatar)
            {
                turn %= EntityFrame.YawSteps;
                pose = pose with
                {
                    Head = pose.Head with { X = (short)(pose.Head.X + random.Next(-2, 3)), Rotation = pose.Head.Rotation ^ (uint)random.Next(8) },
                    Right = random.Next(60) > 0 ? pose.Right : new((short)random.Next(-500, 500), 500, 20, (uint)random.NextInt64(uint.MaxValue)),
                    Fingers = random.Next(20) == 0 ? (ulong)random.NextInt64(1L << 40) : pose.Fingers,
                };
            }

            var isGhost = traits.Kind == EntityKind.Avatar && random.Next(100) == 0;
            Frame = new EntityFrame(new GridPlace(at.X, at.Y, at.Z + _velocity / 8), turn, isGhost, pose);
        }
    }
}
