using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Space;

namespace PlanetarySurvival.World.Terrain;

/// <summary>A planet's voxels. The chunks of its sky are air of stone, and all others are evaluated. Immutable and thread-safe.</summary>
/// <param name="tape">The formulas.</param>
/// <param name="highestMetres">No ground has a higher altitude.</param>
internal sealed class VoxelSource(Tape tape, float highestMetres)
{
    // Half a chunk's diagonal, and the distance from which a density is saturated.
    private const double ReachMetres = 21.66 + VoxelDensity.SaturatedMetres + 0.1;

    private readonly double _skySquare = VoxelsSquared(tape.RadiusMetres + highestMetres + ReachMetres);

    public Tape Tape => tape;

    /// <summary>The distance from the centre beyond which there is only air.</summary>
    public double SkyMetres { get; } = tape.RadiusMetres + highestMetres + VoxelDensity.SaturatedMetres;

    /// <summary>The densities of eight voxels. That of (x + i, y + j, z + k) is in byte i + 2 j + 4 k.</summary>
    public ulong CellOf(int x, int y, int z) => IsSky(x, y, z) ? unchecked((byte)VoxelDensity.Min) * 0x0101010101010101UL
        : LaneWidth.Best > 4 ? VoxelProbe.Mine.CellOf<Lanes8>(tape, x, y, z) : VoxelProbe.Mine.CellOf<Lanes4>(tape, x, y, z);

    public Material MaterialOf(int x, int y, int z) => IsSky(x, y, z) ? Material.Stone : VoxelProbe.Mine.MaterialOf(tape, x, y, z);

    /// <summary>An output at the voxel nearest to a place.</summary>
    public float ValueAt(Output output, DoubleVector place)
    {
        return VoxelProbe.Mine.ValueOf(tape, output, Voxel(place.X), Voxel(place.Y), Voxel(place.Z));

        static int Voxel(double metres) =>
            (int)Math.Clamp(Math.Floor(metres * (1 / ChunkId.VoxelMetres) + 0.5), -BoundsCheck.VoxelsMax / 2, BoundsCheck.VoxelsMax / 2);
    }

    public ChunkKind Classify(ChunkId chunk) => IsSky(chunk) ? ChunkKind.Air : ChunkGenerator.Mine.Classify(tape, chunk);

    /// <summary>Generates a chunk with vectors of 1, 4, 8 or 16 lanes, which all give the same bits.</summary>
    public void Generate(int lanes, ChunkId chunk, Span<sbyte> density, Span<byte> material)
    {
        switch (lanes)
        {
            case var _ when IsSky(chunk):
                density[..ChunkId.Voxels].Fill(VoxelDensity.Min);
                material[..ChunkId.Voxels].Fill((byte)Material.Stone);
                break;
            case 16:
                ChunkGenerator.Mine.Generate<Lanes16>(tape, chunk, density, material);
                break;
            case 8:
                ChunkGenerator.Mine.Generate<Lanes8>(tape, chunk, density, material);
                break;
            case 4:
                ChunkGenerator.Mine.Generate<Lanes4>(tape, chunk, density, material);
                break;
            case 1:
                ChunkGenerator.Mine.Generate<Lanes1>(tape, chunk, density, material);
                break;
            default:
                throw new ArgumentOutOfRangeException(nameof(lanes), lanes, "The number of SIMD lanes must be 1, 4, 8 or 16.");
        }
    }

    private static double VoxelsSquared(double metres) => metres * metres / (ChunkId.VoxelMetres * ChunkId.VoxelMetres);

    private bool IsSky(ChunkId chunk) => IsSky(chunk.X << ChunkId.EdgeShift, chunk.Y << ChunkId.EdgeShift, chunk.Z << ChunkId.EdgeShift);

    // By the middle of the voxel's chunk.
    private bool IsSky(int x, int y, int z) => new DoubleVector((x & ~31) + 16, (y & ~31) + 16, (z & ~31) + 16).LengthSquared > _skySquare;
}
