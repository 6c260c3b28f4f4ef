using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Snapshots;

namespace PlanetarySurvival.Simulation.State;

/// <summary>One entity of a <see cref="Scene"/> and its last 64 states.</summary>
internal sealed class SceneEntity
{
    private const uint RestTicks = 16;
    private const uint SpeedTicks = 8;

    private readonly EntityFrame[] _frames = new EntityFrame[SnapshotLimits.TicksKept];
    private readonly EntityCodeBits[] _codes = new EntityCodeBits[2 * SnapshotLimits.TicksKept];
    private uint _changedTick;

    /// <summary>What it is.</summary>
    public EntityTraits Traits { get; private set; }

    /// <summary>Whether it is an item drop, which gives way to players and structures.</summary>
    public bool IsDrop => Traits.Kind != EntityKind.Avatar && !Traits.Item.IsStructure;

    /// <summary>Counts the entities that had this row: who remembers another number means another one.</summary>
    public uint Serial { get; private set; }

    /// <summary>The tick of the newest state. It falls behind while the entity <see cref="HasOneState"/>.</summary>
    public uint Tick { get; private set; }

    /// <summary>Metres a second, over the last ticks.</summary>
    public float Speed { get; private set; }

    /// <summary>Whether nothing of it has changed for a while.</summary>
    public bool IsAtRest => Tick - _changedTick >= RestTicks;

    /// <summary>Whether all kept states are the same.</summary>
    public bool HasOneState => Tick - _changedTick >= SnapshotLimits.TicksKept;

    /// <summary>Whether it is still there.</summary>
    public bool IsPresent { get; private set; }

    /// <summary>The newest state.</summary>
    public ref readonly EntityFrame Now => ref _frames[Tick % SnapshotLimits.TicksKept];

    /// <summary>The state so many ticks ago, at most 63.</summary>
    public ref readonly EntityFrame Before(int ticks) => ref _frames[(Tick - (uint)ticks) % SnapshotLimits.TicksKept];

    /// <summary>Where it is encoded, as far as it is; see <see cref="Scene.Encoded"/>.</summary>
    public ref EntityCodeBits CodeOf(int age, bool goesOn) => ref _codes[goesOn ? SnapshotLimits.TicksKept + age : age];

    public void Begin(in EntityTraits traits, uint tick, in EntityFrame frame)
    {
        (Traits, Serial, IsPresent, Tick, _changedTick) = (traits, Serial + 1, true, tick, tick);
        Array.Fill(_frames, frame);
    }

    /// <summary>Takes the state of a tick. True if that ends a rest.</summary>
    public bool Show(uint tick, in EntityFrame frame)
    {
        var wakes = IsAtRest && frame != Now;
        if (frame != Now)
            _changedTick = tick;
        Tick = tick;
        _frames[tick % SnapshotLimits.TicksKept] = frame;
        if (tick % SpeedTicks == 0)
            Speed = frame.Place.MetresTo(Before((int)SpeedTicks).Place) * (ProtocolLimits.TickRate / (float)SpeedTicks);
        return wakes;
    }

    public void End() => IsPresent = false;
}

/// <summary>Where a <see cref="Scene"/> has the bits of an entity, and of which tick they are.</summary>
internal readonly record struct EntityCodeBits(uint Tick, int Offset, int Bits);
