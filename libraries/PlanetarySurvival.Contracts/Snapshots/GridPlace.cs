using PlanetarySurvival.Contracts.Space;

namespace PlanetarySurvival.Contracts.Snapshots;

/// <summary>
/// A position in snapshots: integer steps of 2 mm from the planet's centre. All regions share this frame, so crossing a region boundary changes no value.
/// </summary>
/// <param name="X">Steps along the world x axis.</param>
/// <param name="Y">Steps along the world y axis.</param>
/// <param name="Z">Steps along the world z axis.</param>
public readonly record struct GridPlace(int X, int Y, int Z)
{
    /// <summary>Steps per metre.</summary>
    public const int StepsPerMetre = 500;

    /// <summary>Rounds a world position to the nearest step.</summary>
    public static GridPlace Of(WorldPosition place) => new(Steps(place.X), Steps(place.Y), Steps(place.Z));

    /// <summary>Converts to the nearest <see cref="WorldPosition"/>.</summary>
    public WorldPosition ToWorld() => new(Units(X), Units(Y), Units(Z));

    /// <summary>Returns the distance to another position in metres.</summary>
    public float MetresTo(in GridPlace other)
    {
        double x = X - other.X, y = Y - other.Y, z = Z - other.Z;
        return (float)Math.Sqrt(x * x + y * y + z * z) / StepsPerMetre;
    }

    private static int Steps(long units) => (int)Rounded(units * StepsPerMetre, WorldPosition.UnitsPerMetre);

    private static long Units(int steps) => Rounded((long)steps * WorldPosition.UnitsPerMetre, StepsPerMetre);

    private static long Rounded(long value, int divisor) => (value + (value < 0 ? -divisor : divisor) / 2) / divisor;
}
