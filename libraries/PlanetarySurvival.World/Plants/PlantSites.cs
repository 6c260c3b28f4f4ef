using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Space;
using PlanetarySurvival.World.Terrain;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.World.Plants;

/// <summary>
/// Where plants grow. Space is a lattice of 4 m cubes with a hashed point in each. The points within 2 m of the planet's radius are the
/// sites, so there is one for every 16 m² everywhere, without seams. Its plant stands on the natural ground above or below. Worlds
/// store which plants are harvested, so none of this may ever change. Not thread-safe.
/// </summary>
/// <param name="field">The planet and its edits.</param>
/// <param name="kinds">Those that the world has, by number.</param>
internal sealed class PlantSites(VoxelField field, PlantKind[] kinds)
{
    public const int CubeMetres = 4;

    private const int CoordinateBits = 20;
    private const int CoordinateOffset = 1 << (CoordinateBits - 1);
    private const int KnownMax = 32_768;
    private const double SharePerHectare = CubeMetres * CubeMetres / 10_000.0;

    private readonly Planet _planet = field.Planet;
    private readonly Dictionary<ulong, Plant?> _known = [];

    /// <summary>The plant of a site, whether or not it stands; null if none grows there.</summary>
    public Plant? Find(ulong id)
    {
        var (x, y, z) = (Coordinate(id), Coordinate(id >> CoordinateBits), Coordinate(id >> (2 * CoordinateBits)));
        return id == IdOf(x, y, z) && SiteIn(x, y, z) is { } site ? PlantAt(id, site) : null;

        static int Coordinate(ulong bits) => (int)(bits & ((1 << CoordinateBits) - 1)) - CoordinateOffset;
    }

    /// <summary>Adds the plants, standing or not, whose solid boxes may come within a distance of a place.</summary>
    public void AddNear(DoubleVector place, double metres, List<Plant> plants)
    {
        if (!(place.Length >= _planet.RadiusMetres / 2.0 && place.Length <= 2.0 * _planet.RadiusMetres))
            return;

        var scale = _planet.RadiusMetres / place.Length;
        var centre = place * scale;
        var reach = (metres + PlantKind.WidthReachMetres) * scale * 1.1 + CubeMetres / 2;
        var first = plants.Count;
        AddIn(
            (Cube(centre.X - reach), Cube(centre.Y - reach), Cube(centre.Z - reach)),
            (Cube(centre.X + reach), Cube(centre.Y + reach), Cube(centre.Z + reach)), plants);
        for (var i = plants.Count - 1; i >= first; i--)
        {
            if ((DoubleVector.From(plants[i].Foot) - place).Length > metres + PlantKind.ReachMetres)
                plants.RemoveAt(i);
        }

        static int Cube(double metres) => (int)Math.Floor(metres / CubeMetres);
    }

    /// <summary>Adds the plants, standing or not, of the cubes from one to another.</summary>
    public void AddIn((int X, int Y, int Z) low, (int X, int Y, int Z) high, List<Plant> plants)
    {
        for (var x = low.X; x <= high.X; x++)
        {
            for (var y = low.Y; y <= high.Y; y++)
            {
                for (var z = low.Z; z <= high.Z; z++)
                {
                    if (SiteIn(x, y, z) is { } site && PlantAt(IdOf(x, y, z), site) is { } plant)
                        plants.Add(plant);
                }
            }
        }
    }

    /// <summary>False while it is harvested, its root is dug out or its trunk is buried.</summary>
    public bool Stands(Plant plant)
    {
        if (field.SceneryOf(plant.Chunk)?.IsHarvested(plant.Id) == true)
            return false;

        var foot = DoubleVector.From(plant.Foot);
        var up = foot.NormalizedOr(default);
        return !(EditedDensity(foot - up * 0.7) <= 0 || EditedDensity(foot + up * 1.2) > 0);
    }

    private static ulong IdOf(int x, int y, int z) => 1UL << 63 |
        (uint)(x + CoordinateOffset) | (ulong)(uint)(y + CoordinateOffset) << CoordinateBits |
        (ulong)(uint)(z + CoordinateOffset) << (2 * CoordinateBits);

    private static double Share(ulong bits) => (ushort)bits / 65536.0;

    private static (int X, int Y, int Z) VoxelAt(DoubleVector place) => (
        (int)Math.Floor(place.X / ChunkId.VoxelMetres + 0.5), (int)Math.Floor(place.Y / ChunkId.VoxelMetres + 0.5),
        (int)Math.Floor(place.Z / ChunkId.VoxelMetres + 0.5));

    private sbyte? EditedDensity(DoubleVector place)
    {
        var (x, y, z) = VoxelAt(place);
        return field.DeltaOf(ChunkId.OfVoxel(x, y, z)) is { } delta && delta.TryGet(ChunkVoxels.IndexOf(x, y, z), out var density, out _)
            ? density
            : null;
    }

    private (DoubleVector Point, ulong Hash)? SiteIn(int x, int y, int z)
    {
        var hash = NoiseLayer.Mix(NoiseLayer.Mix(_planet.Seed) ^ IdOf(x, y, z));
        var point = new DoubleVector(x + Share(hash), y + Share(hash >> 16), z + Share(hash >> 32)) * CubeMetres;
        var (inner, outer) = (_planet.RadiusMetres - CubeMetres / 2.0, _planet.RadiusMetres + CubeMetres / 2.0);
        return point.LengthSquared >= inner * inner && point.LengthSquared < outer * outer ? (point, hash) : null;
    }

    // The hashes come first, so that only the sites which may have a plant cost a search for the ground.
    private Plant? PlantAt(ulong id, (DoubleVector Point, ulong Hash) site)
    {
        var mayGrow = false;
        foreach (var kind in kinds)
            mayGrow |= Need(kind, site.Hash) < 1;
        if (!mayGrow)
            return null;

        if (_known.TryGetValue(id, out var known))
            return known;

        if (_known.Count == KnownMax)
            _known.Clear();
        return _known[id] = Grow(id, site.Point.NormalizedOr(default), site.Hash);
    }

    // The value of its field above which a kind grows at a site.
    private static double Need(PlantKind kind, ulong hash) =>
        (uint)NoiseLayer.Mix(hash + kind.Number) / 4294967296.0 / (kind.PerHectare * SharePerHectare);

    private Plant? Grow(ulong id, DoubleVector up, ulong hash)
    {
        if (GroundAlong(up) is not { } metres || metres < _planet.WaterMetres + 0.5)
            return null;

        var foot = (up * metres).ToWorld();
        var (x, y, z) = VoxelAt(up * (metres - 0.4));
        Material material = _planet.MaterialOfVoxel(x, y, z);
        foreach (var kind in kinds)
        {
            if (Need(kind, hash) is < 1 and var need && (kind.On.Count == 0 || kind.On.Contains(material)) &&
                (kind.Field is null || need < _planet.FieldAt(kind.Field, foot)))
                return new Plant(id, kind, foot, (ushort)(hash >> 48));
        }

        return null;
    }

    // Newton's method from the rough height. It finds nothing on a cliff or over the mouth of a cave, where nothing should grow.
    private double? GroundAlong(DoubleVector up)
    {
        var cell = new BaseCell(_planet.Voxels);
        var metres = SurfaceSearch.MetresRoughly(_planet.Voxels, up);
        for (var step = 0; step < 6; step++)
        {
            var depth = cell.DepthMetres(up * metres);
            if (Math.Abs(depth) < 0.05)
                return cell.DepthMetres(up * (metres - 1)) > 0.5 && IsLevel(ref cell, up * metres) ? metres : null;

            metres += depth;
        }

        return null;
    }

    private static bool IsLevel(ref BaseCell cell, DoubleVector foot)
    {
        var frame = new SurfaceFrame(foot);
        var (right, forward) = (cell.DepthMetres(foot + frame.Right * 0.5), cell.DepthMetres(foot + frame.Forward * 0.5));
        return right * right + forward * forward < 0.4 * 0.4;
    }
}
