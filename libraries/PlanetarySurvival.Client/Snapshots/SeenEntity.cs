using PlanetarySurvival.Contracts.Snapshots;

namespace PlanetarySurvival.Client.Snapshots;

/// <summary>A slot of <see cref="SeenWorld"/>: the entity that has it, and its states of the last 64 ticks, as far as they came.</summary>
internal sealed class SeenEntity
{
    private readonly EntityFrame[] _frames = new EntityFrame[SnapshotLimits.TicksKept];
    private readonly uint[] _ticks = new uint[SnapshotLimits.TicksKept];
    private uint _appearedTick;

    public EntityTraits Traits { get; private set; }

    /// <summary>The newest tick that anything was said of.</summary>
    public uint Tick { get; private set; }

    /// <summary>Whether it was in sight then.</summary>
    public bool IsInSight { get; private set; }

    /// <summary>Its newest state.</summary>
    public ref readonly EntityFrame Frame => ref _frames[Tick % SnapshotLimits.TicksKept];

    /// <summary>The state of a tick. False if it did not come, or was another entity's.</summary>
    public bool TryGet(uint tick, out EntityFrame frame)
    {
        frame = _frames[tick % SnapshotLimits.TicksKept];
        return tick != 0 && _ticks[tick % SnapshotLimits.TicksKept] == tick && tick >= _appearedTick;
    }

    /// <summary>Whether an update that is not taken yet is the first to show a teleport.</summary>
    public bool IsAfterTeleport(uint tick, in SlotChange change) =>
        tick > Tick && change.Change is EntityChange.GoesOn or EntityChange.Changes && change.Frame.TeleportCount != Frame.TeleportCount;

    /// <summary>Takes what a snapshot says, which may have been overtaken by newer ones. False if it is of an entity that is gone.</summary>
    public bool Take(uint tick, in SlotChange change)
    {
        var isNewer = tick > Tick;
        if (change.Change == EntityChange.Appears && (change.Traits != Traits || !IsInSight))
        {
            if (!isNewer)
                return false;

            (Traits, _appearedTick) = (change.Traits, tick);
        }

        if (isNewer)
            (Tick, IsInSight) = (tick, change.Change != EntityChange.Vanishes);
        if (change.Change == EntityChange.Vanishes)
            return true;

        _frames[tick % SnapshotLimits.TicksKept] = change.Frame;
        _ticks[tick % SnapshotLimits.TicksKept] = tick;
        return IsInSight;
    }
}

/// <summary>What a snapshot says of a slot.</summary>
internal readonly record struct SlotChange(int Slot, EntityChange Change, EntityTraits Traits, EntityFrame Frame);
