using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World;
using PlanetarySurvival.World.Space;

namespace PlanetarySurvival.Game;

/// <summary>A patch of the planet's surface with edges of 40 to 80 m. The cells cover the planet once, whatever its regions are.</summary>
public readonly record struct Cell
{
    /// <summary>The natural ground in its middle. It may be under water.</summary>
    public WorldPosition Centre { get; internal init; }

    /// <summary>Whether one of the world's spawn points is in it.</summary>
    public bool HasSpawnPoint { get; internal init; }

    internal CellId Id { get; init; }

    /// <summary>
    /// Returns a place in the cell, at the height of its centre. <see cref="GameContext.GroundAt"/> finds the ground there.
    /// </summary>
    /// <param name="across">0 to 1.</param>
    /// <param name="along">0 to 1.</param>
    public WorldPosition At(double across, double along)
    {
        var place = Id.Direction(Math.Clamp(across, 0, 1), Math.Clamp(along, 0, 1)) * Centre.MetresFromCentre;
        return WorldPosition.FromMetres(place.X, place.Y, place.Z);
    }
}

/// <summary>The ground above or below a place.</summary>
/// <param name="Place">Where a player would stand.</param>
/// <param name="HeightMetres">Its height above sea level, negative under water. Without a sea it is the altitude.</param>
/// <param name="Material">What it consists of.</param>
public readonly record struct Ground(WorldPosition Place, double HeightMetres, Material Material)
{
    /// <summary>The metres of water above it.</summary>
    public double WaterDepthMetres => IsDry ? 0 : Math.Max(0, -HeightMetres);

    private bool IsDry { get; init; }

    internal static Ground On(Planet planet, WorldPosition place, Material material) =>
        new(place, place.MetresFromCentre - (planet.HasSea ? planet.WaterMetres : planet.RadiusMetres), material)
        {
            IsDry = !planet.HasSea,
        };
}

/// <summary>
/// A square on a face of a cube map, with the quadratic projection of the S2 library. Worlds store which cells they have populated, so
/// this must never change. It needs only square roots, which give the same bits everywhere.
/// </summary>
/// <param name="Size">The cells along the edge of a face.</param>
/// <param name="Face">0 to 2 for the positive axes, 3 to 5 for the negative ones.</param>
/// <param name="Column">From 0.</param>
/// <param name="Row">From 0.</param>
internal readonly record struct CellId(int Size, int Face, int Column, int Row)
{
    /// <summary>An odd size puts the pole into the middle of a cell.</summary>
    public static CellId At(DoubleVector place, int radiusMetres)
    {
        var size = radiusMetres / 44 | 1;
        ReadOnlySpan<double> axes = [place.X, place.Y, place.Z];
        var axis = Math.Abs(place.X) > Math.Abs(place.Y) ? 0 : 1;
        axis = Math.Abs(place.Z) > Math.Abs(axes[axis]) ? 2 : axis;
        var length = Math.Max(Math.Abs(axes[axis]), 1);
        return new CellId(
            size, axes[axis] < 0 ? axis + 3 : axis, Index(axes[(axis + 1) % 3] / length), Index(axes[(axis + 2) % 3] / length));

        int Index(double u) => Math.Min((int)((1 + Math.Sign(u) * (Math.Sqrt(1 + 3 * Math.Abs(u)) - 1)) / 2 * size), size - 1);
    }

    public DoubleVector Direction(double across, double along)
    {
        Span<double> axes = [0, 0, 0];
        axes[Face % 3] = Face < 3 ? 1 : -1;
        axes[(Face + 1) % 3] = Project(2 * (Column + across) / Size - 1);
        axes[(Face + 2) % 3] = Project(2 * (Row + along) / Size - 1);
        return new DoubleVector(axes[0], axes[1], axes[2]).NormalizedOr(default);

        static double Project(double s) => s * (2 + Math.Abs(s)) / 3;
    }
}
