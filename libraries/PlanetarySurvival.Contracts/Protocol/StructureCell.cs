using PlanetarySurvival.Contracts.Snapshots;

namespace PlanetarySurvival.Contracts.Protocol;

/// <summary>A cube of 32.768 m. A client is sent the structures of whole cells, so that both sides can compare them by digests.</summary>
/// <remarks><code>
/// offset  size  field
///      0     6  X, Y, Z  signed: a place's steps of 2 mm, divided by 16,384 and rounded down
/// </code></remarks>
internal readonly record struct StructureCell(short X, short Y, short Z)
{
    public const int Size = 6;
    public const int EdgeSteps = 1 << Shift;

    private const int Shift = 14;

    /// <summary>The corner with the lowest coordinates.</summary>
    public GridPlace Origin => new(X << Shift, Y << Shift, Z << Shift);

    public static StructureCell Of(in GridPlace place) =>
        new((short)(place.X >> Shift), (short)(place.Y >> Shift), (short)(place.Z >> Shift));

    /// <summary>The square of the distance to the cell's nearest point, in steps.</summary>
    public long SquareStepsTo(in GridPlace place)
    {
        var origin = Origin;
        return Square(origin.X, place.X) + Square(origin.Y, place.Y) + Square(origin.Z, place.Z);

        static long Square(long from, long at) => Math.Clamp(at, from, from + EdgeSteps) - at is var steps ? steps * steps : 0;
    }

    public void Write(ref WireWriter writer)
    {
        writer.Int16(X);
        writer.Int16(Y);
        writer.Int16(Z);
    }

    public static StructureCell Read(ref WireReader reader) => new(reader.Int16(), reader.Int16(), reader.Int16());
}
