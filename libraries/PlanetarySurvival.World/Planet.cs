using System.Numerics;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Space;
using PlanetarySurvival.World.Terrain;

namespace PlanetarySurvival.World;

/// <summary>A procedural planet, of which a seed and a declaration determine every voxel. Immutable and thread-safe.</summary>
public sealed class Planet
{
    /// <summary>The smallest radius in metres.</summary>
    public const int RadiusMetresMin = PlanetDesign.RadiusMetresMin;

    /// <summary>The largest radius in metres.</summary>
    public const int RadiusMetresMax = PlanetDesign.RadiusMetresMax;

    /// <summary>Half the edge length in metres of the square around a spawn point in which players spawn.</summary>
    public const int SpawnSpreadMetres = 30;

    private readonly Dictionary<string, Output> _fields;

    /// <summary>Creates the standard planet. Throws <see cref="ArgumentOutOfRangeException"/> if the radius is out of range.</summary>
    /// <param name="seed">Any number; each gives a different planet.</param>
    /// <param name="radiusMetres">From <see cref="RadiusMetresMin"/> to <see cref="RadiusMetresMax"/>.</param>
    public Planet(ulong seed, int radiusMetres)
        : this(seed, PlanetDesign.Of(new PlanetBuilder(radiusMetres)), fingerprint: null, isStandard: true)
    {
    }

    /// <summary>Creates a declared planet.</summary>
    /// <exception cref="InvalidOperationException">It is invalid, unbounded or too costly. The message names the cause.</exception>
    public Planet(ulong seed, PlanetBuilder planet)
        : this(seed, PlanetDesign.Of(planet ?? throw new ArgumentNullException(nameof(planet))), fingerprint: null) =>
        SpawnPoints = [.. planet.SpawnPoints];

    private Planet(ulong seed, PlanetDesign design, ulong? fingerprint, bool isStandard = false)
    {
        Seed = seed;
        Design = design;
        Fingerprint = fingerprint ?? DesignFormat.Fingerprint(DesignFormat.Write(design));
        IsStandard = isStandard || Fingerprint == new Planet(seed, RadiusMetres).Fingerprint;
        var tape = new Tape(design, Fingerprint, seed);
        if (!IsStandard)
            BoundsCheck.Check(tape, design.Fields);

        Voxels = new VoxelSource(tape, IsStandard ? StandardPlanet.HighestMetres(RadiusMetres) : RadiusMetres / 2);
        WaterMetres = RadiusMetres + design.SeaLevel ?? 0;
        _fields = design.Fields.Select((name, i) => (name, i)).ToDictionary(field => field.name, field => Output.FirstField + field.i);
    }

    /// <summary>The generator seed. The same seed and declaration give the same planet on every machine.</summary>
    public ulong Seed { get; }

    /// <summary>Metres from the centre to the mean surface, 1,000 to 1,000,000.</summary>
    public int RadiusMetres => Design.RadiusMetres;

    /// <summary>The sea level in metres from the centre, or 0 without a sea. All below it that is not rock is water.</summary>
    public double WaterMetres { get; }

    /// <summary>Whether there is a sea.</summary>
    public bool HasSea => WaterMetres > 0;

    /// <summary>The acceleration of a fall in m/s².</summary>
    public double Gravity => Design.Gravity;

    /// <summary>The names of the fields that <see cref="FieldAt"/> reads.</summary>
    public IReadOnlyList<string> Fields => Design.Fields;

    internal PlanetDesign Design { get; }

    /// <summary>Identifies the design.</summary>
    internal ulong Fingerprint { get; }

    /// <summary>Whether the seed and the radius say all about it.</summary>
    internal bool IsStandard { get; }

    /// <summary>What a client says in its hello. It is 0 for the standard planet, which needs none.</summary>
    internal ulong Key => IsStandard ? 0 : Voxels.Tape.Key;

    /// <summary>The declared ones. A planet that was read from bytes has none.</summary>
    internal WorldPosition[] SpawnPoints { get; } = [];

    internal VoxelSource Voxels { get; }

    /// <summary>Creates a planet from the bytes of <see cref="DesignFormat"/>.</summary>
    /// <exception cref="InvalidOperationException">They are damaged, or are those of a later release.</exception>
    internal static Planet Read(ulong seed, ReadOnlySpan<byte> design) =>
        new(seed, DesignFormat.Read(design), DesignFormat.Fingerprint(design));

    /// <summary>Returns the value of a declared field at the voxel nearest to a place.</summary>
    /// <exception cref="KeyNotFoundException">The planet has no such field.</exception>
    public float FieldAt(string name, WorldPosition place) => _fields.TryGetValue(name, out var field)
        ? Voxels.ValueAt(field, DoubleVector.From(place))
        : throw new KeyNotFoundException($"The planet has no field '{name}'.");

    /// <summary>
    /// Classifies a chunk from density bounds without generating voxels. Returns <see cref="ChunkKind.Mixed"/> if the bounds are inconclusive.
    /// </summary>
    public ChunkKind Classify(ChunkId chunk) => Voxels.Classify(chunk);

    /// <summary>Generates a chunk's voxels, bit-identical to <see cref="DensityOfVoxel"/> and <see cref="MaterialOfVoxel"/>.</summary>
    /// <param name="chunk">The chunk to generate.</param>
    /// <param name="density">Receives <see cref="ChunkId.Voxels"/> densities; voxel (i, j, k) of the chunk is at i + 32 j + 1024 k.</param>
    /// <param name="material">Receives the <see cref="Material"/> values in the same order.</param>
    public void Generate(ChunkId chunk, Span<sbyte> density, Span<byte> material) =>
        Voxels.Generate(LaneWidth.Best, chunk, density, material);

    /// <summary>Returns the density of one voxel without edits, in <see cref="VoxelDensity"/> units.</summary>
    public sbyte DensityOfVoxel(int x, int y, int z) => (sbyte)Voxels.CellOf(x, y, z);

    /// <summary>Returns the material of one voxel without edits. For air, it is the material that rock would have there.</summary>
    public Material MaterialOfVoxel(int x, int y, int z) => Voxels.MaterialOf(x, y, z);

    /// <summary>
    /// Returns the signed density at a position without edits: positive in rock and negative in air. Near the surface it approximates the distance in metres,
    /// and it saturates at two. It is interpolated from the eight surrounding voxels.
    /// </summary>
    /// <param name="origin">The frame's origin, usually a region's.</param>
    /// <param name="position">The position in metres relative to the origin.</param>
    public float Density(WorldPosition origin, Vector3 position) =>
        (float)new BaseCell(Voxels).DepthMetres(DoubleVector.From(origin) + DoubleVector.From(position));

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
        var ground = direction * SurfaceSearch.MetresRoughly(Voxels, direction);
        return WorldPosition.FromMetres(ground.X, ground.Y, ground.Z);
    }

    /// <summary>
    /// Returns a new player's spawn position: on the surface at a declared spawn point, or else at the north pole (0, radius, 0), offset
    /// by up to <see cref="SpawnSpreadMetres"/> in two directions according to the id.
    /// </summary>
    public WorldPosition SpawnPlace(PlayerId player) => SpawnPlace(player, []);

    /// <summary>
    /// Like <see cref="SpawnPlace(PlayerId)"/>, at one of several other points, which the id chooses. Without points it is the same.
    /// </summary>
    public WorldPosition SpawnPlace(PlayerId player, IReadOnlyList<WorldPosition> points)
    {
        var spread = NoiseLayer.Mix(player.Value);
        points = points.Count > 0 ? points : SpawnPoints;
        if (points.Count == 0)
            return Surface(new DoubleVector(Spread(spread), RadiusMetres, Spread(spread >> 32)));

        var point = DoubleVector.From(points[(int)(NoiseLayer.Mix(spread) % (ulong)points.Count)]).NormalizedOr(new DoubleVector(0, 1, 0)) * RadiusMetres;
        var frame = new SurfaceFrame(point);
        return Surface(point + frame.Right * Spread(spread) + frame.Forward * Spread(spread >> 32));
    }

    private static double Spread(ulong bits) => ((uint)bits / 4294967296.0 * 2 - 1) * SpawnSpreadMetres;

    /// <summary>About how many metres a position is under the ground, also in a cave. Negative above the ground.</summary>
    internal double DepthWithoutCaves(WorldPosition place) => Voxels.ValueAt(Output.Depth, DoubleVector.From(place));

    private WorldPosition Surface(DoubleVector towards)
    {
        var direction = towards.NormalizedOr(new DoubleVector(0, 1, 0));
        var ground = direction * SurfaceSearch.Metres(Voxels, direction);
        return WorldPosition.FromMetres(ground.X, ground.Y, ground.Z);
    }
}
