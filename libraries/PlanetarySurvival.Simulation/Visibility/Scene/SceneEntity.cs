using PlanetarySurvival.Contracts.Snapshots;

namespace PlanetarySurvival.Simulation.Visibility;

/// <summary>What every client's view reads of an entity in a <see cref="Scene"/>. It is small, because that is bound by cache misses.</summary>
internal struct SceneEntity
{
    private const uint RestTicks = 16;

    /// <summary>Where the entity is, or was last.</summary>
    public GridPlace Place;

    /// <summary>Counts the entities that had this row.</summary>
    public uint Serial;

    /// <summary>The last tick in which it was shown.</summary>
    public uint Tick;

    public uint ChangedTick;

    /// <summary>Metres a second, over the last ticks.</summary>
    public float Speed;

    /// <summary>By this tick, clients can know the velocity with which it last left its <see cref="Course"/>.</summary>
    public uint SwervesUntil;

    /// <summary>For a ghost, the tick in which it took its present state; otherwise 0. See <see cref="Scene.ShowGhost"/>.</summary>
    public uint SampleTick;

    /// <summary>Counts a ghost's samples, and wraps.</summary>
    public byte Samples;

    public EntityKind Kind;

    public EntityGroup Group;

    /// <summary>Whether only clients that know the game can decode it.</summary>
    public readonly bool NeedsGame => Kind > EntityKind.Box;

    public bool IsPresent;

    /// <summary>Whether nothing of it has changed for a while.</summary>
    public readonly bool IsAtRest => Tick - ChangedTick >= RestTicks;

    public readonly bool IsSwerving => Tick < SwervesUntil;

    /// <summary>Whether the entity has changed within the ticks that are kept. Otherwise the scene holds only its present state.</summary>
    public bool HasHistory;

    /// <summary>Whether the entity stays without being shown again; see <see cref="Scene.TryKeep"/>.</summary>
    public bool IsKept;
}

/// <summary>The kinds of entity that share a client's slots and bandwidth, in the order in which they get what is spare.</summary>
internal enum EntityGroup : byte
{
    Players,
    GameEntities,
    Structures,
    Drops,
}
