using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Pieces;
using PlanetarySurvival.World.Plants;
using PlanetarySurvival.World.Space;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.World.Structures;

/// <summary>Finds the pieces and plants of a field. Not thread-safe.</summary>
internal sealed class Scenery
{
    // A piece of a newer build fills its slot.
    private static readonly PieceKind[] Unknown =
    [
        Plain(PieceSlot.Floor, new ShapeBox(new(0, -0.1f, 0), new(2, 0.1f, 2), 0, 0x808080, IsSolid: true)),
        Plain(PieceSlot.Inside, new ShapeBox(new(0, 1.5f, 0), new(2, 1.5f, 2), 0, 0x808080, IsSolid: true)),
        Plain(PieceSlot.Side, new ShapeBox(new(0, 1.5f, 0), new(2, 1.5f, 0.1f), 0, 0x808080, IsSolid: true)),
    ];

    /// <param name="field">It holds the pieces and stumps.</param>
    /// <param name="content">Their kinds.</param>
    /// <param name="planted">Bit i is set if the world has the plant with the number i.</param>
    public Scenery(VoxelField field, GameContent content, ulong planted)
    {
        Field = field;
        Content = content;
        Planted = planted;
        PlantKind[] kinds = [.. content.Plants.Where(kind => (planted >> kind.Number & 1) != 0)];
        Plants = kinds.Length > 0 ? new PlantSites(field, kinds) : null;
        Boxes = new SceneryBoxes(this);
    }

    public VoxelField Field { get; }

    public GameContent Content { get; }

    public ulong Planted { get; }

    /// <summary>Null in a world without plants.</summary>
    public PlantSites? Plants { get; }

    public SceneryBoxes Boxes { get; }

    /// <summary>The chunks that a cube around a place touches.</summary>
    public static IEnumerable<ChunkId> ChunksAround(DoubleVector place, double metres)
    {
        var reach = new DoubleVector(metres, metres, metres);
        var (low, high) = (ChunkId.At((place - reach).ToWorld()), ChunkId.At((place + reach).ToWorld()));
        for (var x = low.X; x <= high.X && !low.IsNone && !high.IsNone; x++)
        {
            for (var y = low.Y; y <= high.Y; y++)
            {
                for (var z = low.Z; z <= high.Z; z++)
                    yield return new ChunkId(x, y, z);
            }
        }
    }

    /// <summary>Adds the pieces of a chunk whose centres are within a distance of a place.</summary>
    public static void AddNear(ChunkScenery chunk, DoubleVector place, double metres, List<Piece> found)
    {
        var (grid, own) = (default(PieceGrid), default(FloatVector));
        foreach (ref readonly var piece in chunk.Pieces.AsSpan())
        {
            if (!ReferenceEquals(piece.Grid, grid))
            {
                grid = piece.Grid;
                own = grid.In(place);
            }

            if ((piece.Spot.Centre - own).LengthSquared <= metres * metres)
                found.Add(piece);
        }
    }

    public PieceKind KindOf(in Piece piece) => Content.FindPiece(piece.Kind) ?? Unknown[(int)piece.Spot.Slot];

    /// <summary>The pieces whose centres are within a distance of a place.</summary>
    public List<Piece> PiecesNear(DoubleVector place, double metres)
    {
        var found = new List<Piece>();
        foreach (var chunk in ChunksAround(place, metres))
        {
            if (Field.SceneryOf(chunk) is { HasPieces: true } scenery)
                AddNear(scenery, place, metres, found);
        }

        return found;
    }

    /// <summary>The piece with an id, if any of it may be within a distance of a place.</summary>
    public Piece? FindPiece(ulong id, DoubleVector place, double metres)
    {
        foreach (var piece in PiecesNear(place, metres + Piece.ReachMetres))
        {
            if (piece.Id == id)
                return piece;
        }

        return null;
    }

    /// <summary>The plant with an id, if it stands.</summary>
    public Plant? FindPlant(ulong id) => Plants?.Find(id) is { } plant && Plants.Stands(plant) ? plant : null;

    public List<SolidBox> BoxesOf(in Piece piece)
    {
        var boxes = new List<SolidBox>();
        SolidBox.Add(piece, KindOf(piece), boxes);
        return boxes;
    }

    private static PieceKind Plain(PieceSlot slot, ShapeBox box) => new(0, "unknown", slot, default, Strength: 0, [box]);
}
