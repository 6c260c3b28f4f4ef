using System.Runtime.CompilerServices;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Pieces;
using PlanetarySurvival.World.Plants;
using PlanetarySurvival.World.Space;

namespace PlanetarySurvival.World.Structures;

/// <summary>
/// The solid boxes of pieces and plants, by the cell from which they can be touched. A cell is worked out when something first comes
/// into it, so a town in which nobody walks costs nothing. The result depends only on the field, so server and client agree.
/// </summary>
internal sealed class SceneryBoxes(Scenery scenery)
{
    private const int PieceCellMetres = 4;
    private const int PlantCellMetres = 8;

    /// <summary>Beyond this many cells and boxes, about 20 MB, all are forgotten.</summary>
    private const int WeightMax = 200_000;

    /// <summary>The same for the cubes.</summary>
    private const int CubeWeightMax = 50_000;

    /// <summary>Cells far from any piece are remembered in a table of fixed size, so that walking in the open allocates nothing.</summary>
    private const int OpenCellBits = 10;

    /// <summary>A walking body asks for the boxes within this distance of its line.</summary>
    private const float WalkMetres = 0.9f;

    // From a cell's middle to its corners, and from there to what can be touched.
    private const float CubeMetres = 0.9f + WalkMetres;
    private const double PieceMetres = PieceCellMetres * 0.8661 + SolidStructures.ReachMetres;
    private const double PlantMetres = PlantCellMetres * 0.8661 + SolidStructures.ReachMetres;

    private readonly Dictionary<long, PieceCell> _pieceCells = [];
    private readonly Dictionary<long, (uint Revision, SolidBox[] OfCell, SolidBox[] Boxes)> _cubes = [];
    private readonly Dictionary<long, PlantCell> _plantCells = [];
    private readonly (long Key, uint Revision)[] _openCells = new (long, uint)[1 << OpenCellBits];
    private readonly List<Piece> _pieces = [];
    private readonly List<Plant> _plants = [];
    private readonly List<SolidBox> _boxes = [];
    private int _weight;
    private int _cubeWeight;

    /// <summary>
    /// Those of <see cref="PiecesNear(DoubleVector)"/> that may be within a distance of a body's <see cref="BodyLine"/>. In a house a cell
    /// has 15 kB of boxes, too much to read in each step, so each cubic metre gets a copy of the dozen that a walking body may touch.
    /// </summary>
    public ReadOnlySpan<SolidBox> PiecesNear(DoubleVector feet, float metres)
    {
        if (metres > WalkMetres)
            return PiecesNear(feet);

        var key = CellOf(feet, edge: 1, out var middle);
        if (_cubes.TryGetValue(key, out var cube) && cube.Revision == scenery.Field.Revision)
            return cube.Boxes;

        var ofCell = PiecesNear(feet);
        if (ofCell.Length == 0)
            return default;

        if (ofCell != cube.OfCell)
        {
            if (_cubeWeight > CubeWeightMax)
            {
                _cubes.Clear();
                _cubeWeight = 0;
            }

            _boxes.Clear();
            new BodyLine(middle).AddWithin(CubeMetres, ofCell, _boxes);
            cube.Boxes = [.. _boxes];
            _cubeWeight += 1 + _boxes.Count;
        }

        _cubes[key] = (scenery.Field.Revision, ofCell, cube.Boxes);
        return cube.Boxes;
    }

    public SolidBox[] PiecesNear(DoubleVector place)
    {
        var key = CellOf(place, PieceCellMetres, out var middle);
        ref var open = ref _openCells[key >>> (64 - OpenCellBits)];
        if (open == (key, scenery.Field.Revision))
            return [];

        if (_pieceCells.TryGetValue(key, out var cell) && cell.Revision == scenery.Field.Revision)
            return cell.Boxes;

        // Two chunks along each axis hold all that matters.
        const double reach = PieceMetres + Piece.ReachMetres;
        var low = ChunkId.At((middle - new DoubleVector(reach, reach, reach)).ToWorld());
        var high = ChunkId.At((middle + new DoubleVector(reach, reach, reach)).ToWorld());
        var (chunks, isEmpty, isSame) = (default(EightChunks), true, cell is not null);
        for (var i = 0; i < 8; i++)
        {
            var chunk = low.Neighbour(i & 1, i >> 1 & 1, i >> 2);
            if (chunk.X <= high.X && chunk.Y <= high.Y && chunk.Z <= high.Z && scenery.Field.SceneryOf(chunk) is { HasPieces: true } held)
                (chunks[i], isEmpty) = (held, false);
            isSame = isSame && cell!.Chunks[i] == chunks[i];
        }

        if (isEmpty && cell is null)
        {
            open = (key, scenery.Field.Revision);
            return [];
        }

        if (!isSame)
        {
            _weight -= 1 + cell?.Boxes.Length ?? 0;
            cell = new PieceCell(Kept(BoxesOf(chunks, middle))) { Chunks = chunks };
            _pieceCells[key] = cell;
        }

        cell!.Revision = scenery.Field.Revision;
        return cell.Boxes;
    }

    public ReadOnlySpan<SolidBox> PlantsNear(DoubleVector place)
    {
        if (scenery.Plants is not { } sites)
            return default;

        var key = CellOf(place, PlantCellMetres, out var middle);
        if (!_plantCells.TryGetValue(key, out var cell))
        {
            _plants.Clear();
            sites.AddNear(middle, PlantMetres, _plants);
            cell = new PlantCell(Kept([.. _plants]), Boxes: [], Revision: null);
        }

        if (cell.Revision == scenery.Field.Revision)
            return cell.Boxes;

        _boxes.Clear();
        foreach (var plant in cell.Plants)
        {
            if (sites.Stands(plant))
                SolidBox.Add(plant, _boxes);
        }

        var isSame = _boxes.Count == cell.Boxes.Length;
        for (var i = 0; isSame && i < _boxes.Count; i++)
            isSame = _boxes[i].Structure == cell.Boxes[i].Structure;
        return (_plantCells[key] = new PlantCell(cell.Plants, isSame ? cell.Boxes : [.. _boxes], scenery.Field.Revision)).Boxes;
    }

    private static long CellOf(DoubleVector place, int edge, out DoubleVector middle)
    {
        const int limit = (1 << 20) - 1;
        var (x, y, z) = (Index(place.X), Index(place.Y), Index(place.Z));
        middle = new DoubleVector(x + 0.5, y + 0.5, z + 0.5) * edge;

        // Dictionaries fold the halves of a key together, so the axes are spread by multiplication.
        return unchecked(((x + limit) | (y + limit) << 21 | (z + limit) << 42) * 0x2545F4914F6CDD1D);

        long Index(double metres) => double.IsNaN(metres) ? limit : (long)Math.Clamp(Math.Floor(metres / edge), -limit, limit);
    }

    private SolidBox[] BoxesOf(in EightChunks chunks, DoubleVector middle)
    {
        _pieces.Clear();
        _boxes.Clear();
        foreach (var chunk in chunks)
        {
            if (chunk is not null)
                Scenery.AddNear(chunk, middle, PieceMetres + Piece.ReachMetres, _pieces);
        }

        foreach (var piece in _pieces)
            SolidBox.Add(piece, scenery.KindOf(piece), _boxes);
        _boxes.RemoveAll(box => box.SquareMetresTo(middle) > PieceMetres * PieceMetres);
        return [.. _boxes];
    }

    private T[] Kept<T>(T[] entries)
    {
        if (_weight > WeightMax)
        {
            _pieceCells.Clear();
            _plantCells.Clear();
            _weight = 0;
        }

        _weight += 1 + entries.Length;
        return entries;
    }

    [InlineArray(8)]
    private struct EightChunks
    {
        private ChunkScenery? _first;
    }

    private sealed class PieceCell(SolidBox[] boxes)
    {
        public EightChunks Chunks;

        public SolidBox[] Boxes => boxes;

        public uint Revision { get; set; }
    }

    /// <summary>All its plants, and the boxes of those that stand in a revision of the field.</summary>
    private readonly record struct PlantCell(Plant[] Plants, SolidBox[] Boxes, uint? Revision);
}
