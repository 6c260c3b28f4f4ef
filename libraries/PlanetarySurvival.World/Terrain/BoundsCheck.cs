using PlanetarySurvival.Contracts.Space;

namespace PlanetarySurvival.World.Terrain;

/// <summary>Proves that a planet's formulas are finite, and that its ground stays within half its radius of the altitude 0.</summary>
internal static class BoundsCheck
{
    /// <summary>The proof covers this many voxels from the centre along each axis, which is beyond all chunks.</summary>
    public const int VoxelsMax = 1 << 26;

    private const int CubesMax = 20_000;

    /// <exception cref="InvalidOperationException">It cannot. The message is for the game's programmer.</exception>
    public static void Check(Tape tape, string[] fields)
    {
        var bounds = new BoxBounds();
        var everywhere = (-VoxelsMax, -VoxelsMax, -VoxelsMax);
        bounds.Find(tape, everywhere, 2 * VoxelsMax, across: 1, Output.Material + fields.Length);
        for (var (output, step) = (Output.Height, 0); output <= Output.Material + fields.Length; output++)
        {
            for (; step < tape.EndOf(output); step++)
            {
                if (float.IsFinite(bounds.Low(step)) && float.IsFinite(bounds.High(step)))
                    continue;

                var name = output >= Output.FirstField ? $"field '{fields[output - Output.FirstField]}'"
                    : output == Output.Material ? "Material" : output > Output.Ground ? "Caves" : "Height";
                throw new InvalidOperationException(tape.Steps[step].Operation == Operation.Divide
                    ? $"The planet is unbounded: its {name} divides by a formula that may be 0. Keep that away from 0 with Formula.Max."
                    : $"The planet is unbounded: its {name} may overflow. Limit its large parts with Clamp.");
            }
        }

        CheckRelief(tape, bounds, everywhere);
    }

    // Divides each box that may have rock above the limit, or air below the negative limit, until it cannot or is too small.
    private static void CheckRelief(Tape tape, BoxBounds bounds, (int X, int Y, int Z) everywhere)
    {
        var limit = tape.RadiusMetres / 2;
        var height = tape[Output.Height];
        var open = new Stack<((int X, int Y, int Z) Origin, int Edge)>([(everywhere, 2 * VoxelsMax)]);
        for (var cubes = 0; open.TryPop(out var cube); cubes++)
        {
            var edge = cube.Edge / BoxBounds.Across;
            bounds.Find(tape, cube.Origin, edge, BoxBounds.Across, Output.Height);
            for (var box = 0; box < 64; box++)
            {
                var (lowest, highest) = (bounds.Low(Tape.Outward, box), bounds.High(Tape.Outward, box));
                var isTooHigh = Math.Min(bounds.High(height, box), highest) > Math.Max(lowest - VoxelDensity.SaturatedMetres, limit);
                var isTooLow = Math.Max(bounds.Low(height, box), lowest) < Math.Min(highest, -limit);
                if (!isTooHigh && !isTooLow)
                    continue;
                if (edge * ChunkId.VoxelMetres < limit / 32 || cubes > CubesMax)
                {
                    var metres = isTooHigh ? bounds.High(height, box) : bounds.Low(height, box);
                    throw new InvalidOperationException(
                        $"The planet is unbounded: its Height may reach {metres:0} m, but must stay within {limit} m of 0.");
                }

                open.Push((bounds.OriginOf(box), edge));
            }
        }
    }
}
