using System.Numerics;

namespace PlanetarySurvival.Contracts.Space;

/// <summary>
/// A world position as it is sent and stored: 64-bit fixed point in units of 1/1024 m, relative to the planet's centre. The simulation uses floats in metres
/// relative to a region's origin; this type provides all conversions between the two.
/// </summary>
public readonly record struct WorldPosition(long X, long Y, long Z)
{
    /// <summary>Units per metre.</summary>
    public const int UnitsPerMetre = 1024;

    /// <summary>Returns the position offset by the given units.</summary>
    public WorldPosition Offset(long x, long y, long z) => new(X + x, Y + y, Z + z);

    /// <summary>Converts metres relative to an origin, usually a region's, to a world position, rounded to the nearest unit.</summary>
    public static WorldPosition From(WorldPosition origin, Vector3 metres) => new(
        origin.X + (long)MathF.Round(metres.X * UnitsPerMetre),
        origin.Y + (long)MathF.Round(metres.Y * UnitsPerMetre),
        origin.Z + (long)MathF.Round(metres.Z * UnitsPerMetre));

    /// <summary>Converts metres from the planet's centre to a world position, rounded to the nearest unit.</summary>
    public static WorldPosition FromMetres(double x, double y, double z) => new(
        (long)Math.Round(x * UnitsPerMetre), (long)Math.Round(y * UnitsPerMetre), (long)Math.Round(z * UnitsPerMetre));

    /// <summary>Returns the position in metres relative to an origin.</summary>
    public Vector3 RelativeTo(WorldPosition origin) => new(
        (X - origin.X) / (float)UnitsPerMetre, (Y - origin.Y) / (float)UnitsPerMetre, (Z - origin.Z) / (float)UnitsPerMetre);

    /// <summary>
    /// Converts a float position from one origin to another without rounding to a unit. Region origins are whole metres apart, so the only error is float
    /// rounding.
    /// </summary>
    public static Vector3 Rebase(Vector3 metres, WorldPosition from, WorldPosition to) => metres + from.RelativeTo(to);

    /// <summary>Returns the distance to another position in metres.</summary>
    public double DistanceMetres(WorldPosition other)
    {
        double x = X - other.X, y = Y - other.Y, z = Z - other.Z;
        return Math.Sqrt(x * x + y * y + z * z) / UnitsPerMetre;
    }

    /// <summary>The distance from the planet's centre in metres.</summary>
    public double MetresFromCentre => DistanceMetres(default);

    /// <summary>Formats the position in metres with up to three decimals.</summary>
    public override string ToString() => FormattableString.Invariant(
        $"({X / (double)UnitsPerMetre:0.###}, {Y / (double)UnitsPerMetre:0.###}, {Z / (double)UnitsPerMetre:0.###}) m");
}
