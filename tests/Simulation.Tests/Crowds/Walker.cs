using System.Runtime.InteropServices;
using PlanetarySurvival.Bots.Motion;
using PlanetarySurvival.Client.Snapshots;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Snapshots;
using PlanetarySurvival.Contracts.Space;

namespace PlanetarySurvival.Simulation.Tests.Crowds;

/// <summary>A VR player of a <see cref="CrowdRig"/>. It walks from one random point of its square to the next, at 1.4 to 4 m/s.</summary>
internal sealed class Walker(int number)
{
    /// <summary>What the transport adds to a message, without IP and UDP.</summary>
    private const int HeaderBytes = 32;

    private const double WalkMetresPerSecond = 4;
    private const int TurnPerTickMax = 65536 / 180;

    private readonly Random _random = new(number);
    private readonly TrackedMotion _motion = new((ulong)number);
    private readonly Dictionary<int, SeenWorld> _worlds = [];
    private readonly List<PlayerInput> _unapplied = [];
    private readonly byte[] _packet = new byte[ProtocolLimits.DatagramBytesMax];
    private int _packetLength;
    private uint _applied;
    private SnapshotsSeen _seen;
    private (double X, double Z, double Speed) _goal;
    private ushort _yaw;

    public static ReadOnlySpan<byte> Frame => "Forty bytes, as of Opus with 16 kbit/s. "u8;

    public PlayerId Id { get; } = new((ulong)number);

    /// <summary>Null if it stands, and only moves head and hands.</summary>
    public Square? Square { get; set; }

    /// <summary>Makes the action of an input, given the tick.</summary>
    public Func<uint, PlayerAction>? Acts { get; set; }

    /// <summary>Whether it sends <see cref="Frame"/> on stream 1, 50 times a second.</summary>
    public bool Speaks { get; set; }

    /// <summary>Null if it reads only its own state.</summary>
    public Watcher? Watcher { get; set; }

    /// <summary>The index of the server that welcomed it last; -1 before the first.</summary>
    public int Server { get; private set; } = -1;

    public Snapshot Own { get; private set; }

    public WorldPosition Place => WorldPosition.From(Own.Region.Origin, Own.Body.Position);

    public long BytesReceived { get; private set; }

    /// <summary>Called with each message that a server sends to it, lost or not.</summary>
    public Action<byte[]>? Sent { get; set; }

    /// <summary>What it sends in this tick; empty if that is lost.</summary>
    public ReadOnlySpan<byte> Packet => _packet.AsSpan(0, _packetLength);

    public void Step(uint tick)
    {
        _packetLength = 0;
        if (Own.Tick == 0)
            return;

        Watcher?.Frame(tick, Place);
        _unapplied.Add(Steer() with { Action = Acts?.Invoke(tick) ?? default });
        var inputs = CollectionsMarshal.AsSpan(_unapplied)[..Math.Min(_unapplied.Count, ProtocolLimits.InputsPerPacketMax)];
        var pose = _motion.Next(Own.Body.Velocity.Length());
        var length = Speaks ? WriteVoice(tick, inputs, pose) : new InputPacket(_seen, pose, _applied + 1, inputs).Write(_packet);
        _packetLength = _random.NextDouble() < CrowdRig.LossShare ? 0 : length;
    }

    public void Receive(int server, ReadOnlySpan<byte> message, uint tick)
    {
        BytesReceived += HeaderBytes + message.Length;
        Sent?.Invoke(message.ToArray());
        if (message[0] == (byte)MessageKind.Welcome && server != Server)
            Follow(server);
        if (message[0] != (byte)MessageKind.Snapshot || server != Server || _random.NextDouble() < CrowdRig.LossShare)
            return;

        var world = _worlds[server];
        if (!(Watcher is null ? world.TryReadOwn(message, out var own) : world.TryRead(message, out own)))
            throw new InvalidOperationException($"Player {Id} cannot read the snapshot of tick {tick - 1}.");

        Own = own;
        _seen = _seen.With(own.Tick);
        _unapplied.RemoveRange(0, (int)(own.AppliedInput - _applied));
        _applied = own.AppliedInput;
        Watcher?.Hear(world, own.Tick, tick);
    }

    private int WriteVoice(uint tick, ReadOnlySpan<PlayerInput> inputs, in QuantisedPose pose)
    {
        var length = InputRun.Write(_packet, _seen, _applied + 1, inputs, pose, _ => default);
        var writer = new WireWriter(_packet.AsSpan(length));
        if (FrameAt(tick) != FrameAt(tick - 1))
            new SpokenFrame(1, FrameAt(tick), Frame).Write(ref writer);
        return length + writer.Length;

        ushort FrameAt(uint at) => (ushort)((at + number) * 50 / ProtocolLimits.TickRate);
    }

    private void Follow(int server)
    {
        Server = server;
        _seen = default;
        _worlds.TryAdd(server, new SeenWorld());
        Watcher?.Follow();
        _packetLength = 0;
    }

    // At the pole, yaw 0 faces +Z and a quarter turn +X.
    private PlayerInput Steer()
    {
        if (Square is not { } square)
            return default;

        var (x, z) = ((double)Place.X / WorldPosition.UnitsPerMetre, (double)Place.Z / WorldPosition.UnitsPerMetre);
        if (_goal.Speed == 0 || double.Hypot(_goal.X - x, _goal.Z - z) < 2)
        {
            var next = square.Pick(_random);
            _goal = (next.X, next.Z, 1.4 + 2.6 * _random.NextDouble());
        }

        var turn = (short)((int)(Math.Atan2(_goal.X - x, _goal.Z - z) / Math.Tau * 65536) - _yaw);
        _yaw += (ushort)Math.Clamp((int)turn, -TurnPerTickMax, TurnPerTickMax);
        return new PlayerInput(0, (sbyte)(127 * _goal.Speed / WalkMetresPerSecond), _yaw, 0, PlayerButtons.None);
    }
}
