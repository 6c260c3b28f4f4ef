namespace PlanetarySurvival.Contracts.Snapshots;

/// <summary>The limits of the snapshot format.</summary>
public static class SnapshotLimits
{
    /// <summary>The maximum number of other entities that a client tracks at a time. Each occupies one slot.</summary>
    public const int SlotsMax = 255;

    /// <summary>The number of ticks for which server and client keep states as baselines for delta compression.</summary>
    public const int TicksKept = 1 << AgeBits;

    /// <summary>The maximum number of bits for an entity's slot, change type and baseline age.</summary>
    public const int PrefixBitsMax = 15 + 5 + 11;

    /// <summary>The number of bits of a baseline age in ticks.</summary>
    public const int AgeBits = 6;
}

/// <summary>How a snapshot updates a slot. The values are sent, so new ones are only appended.</summary>
public enum EntityChange : byte
{
    /// <summary>A delta against the extrapolation of two baselines that the client has.</summary>
    GoesOn = 0,

    /// <summary>A delta against one baseline that the client has.</summary>
    Changes = 1,

    /// <summary>The full state, because the client may not know the entity yet.</summary>
    Appears = 2,

    /// <summary>The entity has left the client's interest set or no longer exists.</summary>
    Vanishes = 3,
}
