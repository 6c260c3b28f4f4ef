namespace PlanetarySurvival.Simulation.Core;

/// <summary>The time on the lease clock from which a message must not be sent (invariant I1). The default value has expired.</summary>
public readonly record struct Deadline(long Microseconds)
{
    /// <summary>For a message that claims no authority over a region, or that is sent only once and is harmless when late.</summary>
    public static Deadline None => new(long.MaxValue);
}
