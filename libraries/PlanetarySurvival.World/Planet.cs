using System.Numerics;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Space;
using PlanetarySurvival.World.Terrain;

namespace PlanetarySurvival.World;

/// <summary>A procedural planet, of which a seed and a radius determine every voxel. Immutable and thread-safe.</summary>
public sealed class Planet
{
    /// <summary>The smallest radius in metres.</summary>
    public const int RadiusMetresMin = 1_000;

    /// <summary>The largest radius in metres.</summary>
    public const int RadiusMetresMax = 1_000_000;

    /// <summary>Half the edge length in metres of the square around the north pole in which players spawn.</summary>
    public const int SpawnSpreadMetres = 30;

    /// <summary>The maximum distance of terrain from the mean surface on any planet, in metres.</summary>
    public const int ReliefMetresMax = TerrainRecipe.ReliefMetresMax;

    /// <summary>
    /// The version of the terrain generator. It is raised whenever the same seed and radius give different voxels than before, because stored edits are deltas
    /// against those voxels.
    /// </summary>
    public const int GeneratorVersion = 1;

    private readonly TerrainShell _shell;

    /// <summary>Creates a planet. Throws <see cref="ArgumentOutOfRangeException"/> if the radius is out of range.</summary>
    /// <param name="seed">Any number; each gives a different planet.</param>
    /// <param name="radiusMetres">From <see cref="RadiusMetresMin"/> to <see cref="RadiusMetresMax"/>.</param>
    public Planet(ulong seed, int radiusMetres)
    {
        if (radiusMetres is < RadiusMetresMin or > RadiusMetresMax)
        {
            throw new ArgumentOutOfRangeException(
                nameof(radiusMetres), radiusMetres, $"The planet's radius must be {RadiusMetresMin} to {RadiusMetresMax} m.");
        }

        Seed = seed;
        RadiusMetres = radiusMetres;
        Recipe = new TerrainRecipe(seed, radiusMetres);
        _shell = new TerrainShell(Recipe);
    }

    /// <summary>The generator seed. The same seed and radius give the same planet on every machine.</summary>
    public ulong Seed { get; }

    /// <summary>Metres from the centre to the mean surface, 1,000 to 1,000,000.</summary>
    public int RadiusMetres { get; }

    /// <summary>The sea level in metres from the centre. Everything below it that is not rock is under water.</summary>
    public double WaterMetres => RadiusMetres + TerrainRecipe.WaterMetres;

    internal TerrainRecipe Recipe { get; }

    /// <summary>
    /// Classifies a chunk from density bounds without generating voxels. Returns <see cref="ChunkKind.Mixed"/> if the bounds are inconclusive.
    /// </summary>
    public ChunkKind Classify(ChunkId chunk)
    {
        var square = TerrainShell.MiddleSquare(chunk.X << ChunkId.EdgeShift, chunk.Y << ChunkId.EdgeShift, chunk.Z << ChunkId.EdgeShift);
        return _shell.IsAir(square) ? ChunkKind.Air
            : _shell.IsRock(square) ? ChunkKind.Rock
            : TerrainBounds.Mine.Classify(Recipe, chunk);
    }

    /// <summary>Generates a chunk's voxels, bit-identical to <see cref="DensityOfVoxel"/> and <see cref="MaterialOfVoxel"/>.</summary>
    /// <param name="chunk">The chunk to generate.</param>
    /// <param name="density">Receives <see cref="ChunkId.Voxels"/> densities; voxel (i, j, k) of the chunk is at i + 32 j + 1024 k.</param>
    /// <param name="material">Receives the <see cref="Material"/> values in the same order.</param>
    public void Generate(ChunkId chunk, Span<sbyte> density, Span<byte> material) =>
        GenerateBy(LaneWidth.Best, chunk, density, material);

    /// <summary>Returns the density of one voxel without edits, in <see cref="VoxelDensity"/> units.</summary>
    public sbyte DensityOfVoxel(int x, int y, int z) => _shell.Density(x, y, z);

    /// <summary>Returns the material of one voxel without edits. For air, it is the material that rock would have there.</summary>
    public Material MaterialOfVoxel(int x, int y, int z)
    {
        var square = TerrainShell.MiddleSquare(x, y, z);
        return _shell.IsAir(square) || _shell.IsStone(square) ? Material.Stone : TerrainPoint.MaterialOf(Recipe, x, y, z);
    }

    /// <summary>
    /// Returns the signed density at a position without edits: positive in rock and negative in air. Near the surface it approximates the distance in metres,
    /// and it saturates at two. It is interpolated from the eight surrounding voxels.
    /// </summary>
    /// <param name="origin">The frame's origin, usually a region's.</param>
    /// <param name="position">The position in metres relative to the origin.</param>
    public float Density(WorldPosition origin, Vector3 position) =>
        (float)new BaseCell(_shell).DepthMetres(DoubleVector.From(origin) + DoubleVector.From(position));

    /// <summary>
    /// Returns the highest surface point, without edits, on the ray from the planet's centre through a position. For the centre itself it uses the north pole.
    /// </summary>
    public WorldPosition Surface(WorldPosition towards) => Surface(DoubleVector.From(towards));

    /// <summary>
    /// Approximates <see cref="Surface(WorldPosition)"/> for maps: usually accurate to a metre, without caves or overhangs, and ten times faster.
    /// </summary>
    public WorldPosition SurfaceRoughly(WorldPosition towards)
    {
        var direction = DoubleVector.From(towards).NormalizedOr(new DoubleVector(0, 1, 0));
        var ground = direction * SurfaceSearch.MetresRoughly(Recipe, direction);
        return WorldPosition.FromMetres(ground.X, ground.Y, ground.Z);
    }

    /// <summary>Returns the loose material on the surface above or below a position: iron in veins, sand in hollows, stone, or soil between them.</summary>
    public Material MaterialAt(WorldPosition place)
    {
        const double voxelsPerMetre = 1 / ChunkId.VoxelMetres;
        var mean = DoubleVector.From(place).NormalizedOr(new DoubleVector(0, 1, 0)) * (RadiusMetres * voxelsPerMetre);
        return TerrainPoint.LooseAt(Recipe, (int)Math.Floor(mean.X + 0.5), (int)Math.Floor(mean.Y + 0.5), (int)Math.Floor(mean.Z + 0.5));
    }

    /// <summary>
    /// Returns a new player's spawn position: on the surface near the north pole (0, radius, 0), where several regions meet, offset by up to
    /// <see cref="SpawnSpreadMetres"/> along x and z according to the id.
    /// </summary>
    public WorldPosition SpawnPlace(PlayerId player)
    {
        var spread = NoiseLayer.Mix(player.Value);
        return Surface(new DoubleVector(Spread(spread), RadiusMetres, Spread(spread >> 32)));
    }

    /// <summary>
    /// Returns a new player's spawn position on the surface above or below one of several points, chosen by the id and offset like
    /// <see cref="SpawnPlace(PlayerId)"/>. Without points it is the north pole's.
    /// </summary>
    public WorldPosition SpawnPlace(PlayerId player, IReadOnlyList<WorldPosition> points)
    {
        if (points.Count == 0)
            return SpawnPlace(player);

        var spread = NoiseLayer.Mix(player.Value);
        var point = DoubleVector.From(points[(int)(NoiseLayer.Mix(spread) % (ulong)points.Count)]).NormalizedOr(new DoubleVector(0, 1, 0)) * RadiusMetres;
        var frame = new SurfaceFrame(point);
        return Surface(point + frame.Right * Spread(spread) + frame.Forward * Spread(spread >> 32));
    }

    private static double Spread(ulong bits) => ((uint)bits / 4294967296.0 * 2 - 1) * SpawnSpreadMetres;

    /// <summary>About how many metres a position is under the ground, also in a cave. Negative above the ground.</summary>
    internal double DepthWithoutCaves(WorldPosition place) => SurfaceSearch.GroundMetres(Recipe, DoubleVector.From(place));

    /// <summary>The same bits by vectors of a chosen number of lanes: 1, 4, 8 or 16.</summary>
    internal void GenerateBy(int lanes, ChunkId chunk, Span<sbyte> density, Span<byte> material)
    {
        var square = TerrainShell.MiddleSquare(chunk.X << ChunkId.EdgeShift, chunk.Y << ChunkId.EdgeShift, chunk.Z << ChunkId.EdgeShift);
        var isAir = _shell.IsAir(square);
        if (isAir || _shell.IsStone(square))
        {
            density[..ChunkId.Voxels].Fill(isAir ? VoxelDensity.Min : VoxelDensity.Max);
            material[..ChunkId.Voxels].Fill((byte)Material.Stone);
            return;
        }

        var generator = TerrainGenerator.Mine;
        switch (lanes)
        {
            case 16:
                generator.Fill<Lanes16>(Recipe, chunk, density, material);
                break;
            case 8:
                generator.Fill<Lanes8>(Recipe, chunk, density, material);
                break;
            case 4:
                generator.Fill<Lanes4>(Recipe, chunk, density, material);
                break;
            case 1:
                generator.Fill<Lanes1>(Recipe, chunk, density, material);
                break;
            default:
                throw new ArgumentOutOfRangeException(nameof(lanes), lanes, "The number of SIMD lanes must be 1, 4, 8 or 16.");
        }
    }

    /// <summary>What the first two tiers alone know of a chunk: its distance from the centre, and its corners.</summary>
    internal ChunkKind ClassifyByCorners(ChunkId chunk)
    {
        var square = TerrainShell.MiddleSquare(chunk.X << ChunkId.EdgeShift, chunk.Y << ChunkId.EdgeShift, chunk.Z << ChunkId.EdgeShift);
        return _shell.IsAir(square) ? ChunkKind.Air
            : _shell.IsRock(square) ? ChunkKind.Rock
            : TerrainBounds.Mine.ClassifyByCorners(Recipe, chunk);
    }

    private WorldPosition Surface(DoubleVector towards)
    {
        var direction = towards.NormalizedOr(new DoubleVector(0, 1, 0));
        var ground = direction * SurfaceSearch.Metres(_shell, Recipe, direction);
        return WorldPosition.FromMetres(ground.X, ground.Y, ground.Z);
    }
}
