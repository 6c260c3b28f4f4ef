namespace PlanetarySurvival.Contracts.Protocol;

/// <summary>The delivery guarantee of a message between a client and a game server.</summary>
public enum Delivery : byte
{
    /// <summary>May be lost or reordered. For state that the next tick replaces.</summary>
    Unreliable = 0,

    /// <summary>Delivered exactly once and in order, with priority over <see cref="Bulk"/>.</summary>
    Reliable = 1,

    /// <summary>Delivered exactly once and in order on a separate stream that uses the remaining bandwidth. For large data that is not urgent.</summary>
    Bulk = 2,
}
