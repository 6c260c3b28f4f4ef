using System.Numerics;
using PlanetarySurvival.Contracts.Snapshots;

namespace PlanetarySurvival.Simulation.Visibility;

/// <summary>The straight line on which clients expect an entity between two rare updates (dead reckoning).</summary>
/// <param name="Place">Where it begins.</param>
/// <param name="Velocity">Steps a tick.</param>
/// <param name="Tick">When it begins.</param>
internal readonly record struct Course(GridPlace Place, Vector3 Velocity, uint Tick)
{
    /// <summary>The SDK takes a velocity over at least so many ticks.</summary>
    public const int VelocityTicks = 6;

    /// <summary>Clients get a new state at least this often.</summary>
    public const int TicksMax = 24;

    /// <summary>Less than a player's radius, so that a shot at the middle of what is shown still hits.</summary>
    private const float ToleranceSteps = 0.2f * GridPlace.StepsPerMetre;

    public float MetresPerSecond => Velocity.Length() * ProtocolLimits.TickRate / GridPlace.StepsPerMetre;

    /// <param name="before">The place <see cref="VelocityTicks"/> ago.</param>
    /// <param name="place">The present place.</param>
    /// <param name="tick">The present tick.</param>
    public static Course Through(in GridPlace before, in GridPlace place, uint tick) =>
        new(place, Steps(before, place) / VelocityTicks, tick);

    public bool IsLeftAt(in GridPlace place, uint tick) =>
        (Steps(Place, place) - Velocity * (tick - Tick)).LengthSquared() > ToleranceSteps * ToleranceSteps;

    private static Vector3 Steps(in GridPlace from, in GridPlace to) => new(to.X - from.X, to.Y - from.Y, to.Z - from.Z);
}
