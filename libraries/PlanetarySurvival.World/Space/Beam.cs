namespace PlanetarySurvival.World.Space;

/// <summary>A ray in metres from the planet's centre.</summary>
/// <param name="from">Where it begins.</param>
/// <param name="way">A unit vector.</param>
internal readonly struct Beam(DoubleVector from, DoubleVector way)
{
    public DoubleVector At(double metres) => from + way * metres;

    /// <summary>The metres before a sphere, which are 0 if it begins inside; null if it misses it.</summary>
    public double? EntryOf(DoubleVector centre, double radius)
    {
        var along = DoubleVector.Dot(centre - from, way);
        var halfChordSquared = radius * radius - ((centre - from).LengthSquared - along * along);
        return halfChordSquared < 0 || along + Math.Sqrt(halfChordSquared) < 0 ? null : Math.Max(0, along - Math.Sqrt(halfChordSquared));
    }
}
