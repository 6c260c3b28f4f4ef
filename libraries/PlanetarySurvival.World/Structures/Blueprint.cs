using System.Globalization;
using System.Text;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Pieces;
using PlanetarySurvival.World.Space;

namespace PlanetarySurvival.World.Structures;

/// <summary>Pieces that a game places together. Immutable.</summary>
/// <remarks>
/// Its text has a line for each grid, followed by one for each of that grid's pieces. A line that begins with # is a comment.<code>
/// grid RIGHT UP FORWARD DEGREES    metres from the blueprint's place, and the heading
/// X Y Z TURN KIND                  the cell, the quarter turns, and the name of a piece in the content
/// </code></remarks>
internal sealed class Blueprint
{
    public const int PiecesMax = 20_000;

    /// <summary>How far a grid's origin may be from the blueprint's place along each axis.</summary>
    public const int MetresMax = 300;

    private readonly List<(FloatVector Offset, ushort Yaw, Dictionary<uint, (GridSpot Spot, byte Kind)> Pieces)> _grids = [];

    /// <exception cref="FormatException">It is invalid. The message names the line.</exception>
    public Blueprint(string text, GameContent content)
    {
        var (number, pieces) = (0, 0);
        foreach (var line in text.TrimStart('\uFEFF').Split('\n').Select(line => line.Trim()))
        {
            number++;
            if (line is "" or ['#', ..])
                continue;

            var words = line.Split((char[]?)null, 5, StringSplitOptions.RemoveEmptyEntries);
            var problem = words.Length < 5 ? "expected 'grid RIGHT UP FORWARD DEGREES' or 'X Y Z TURN KIND'"
                : words[0] == "grid" ? AddGrid(words)
                : ++pieces > PiecesMax ? $"a blueprint has at most {PiecesMax} pieces"
                : AddPiece(words, content);
            if (problem is not null)
                throw new FormatException($"Line {number}: {problem}.");
        }

        if (pieces == 0)
            throw new FormatException("It has no pieces.");
    }

    /// <summary>The text of some pieces. Its place and heading are those of the grid that has the most.</summary>
    public static string Write(IEnumerable<Piece> pieces, Func<byte, string> nameOf)
    {
        var text = new StringBuilder("# grid RIGHT UP FORWARD DEGREES, and then X Y Z TURN KIND for each of its pieces\n");
        var first = default(PieceGrid);
        foreach (var grid in GridsOf(pieces))
        {
            first ??= grid.Key;
            var offset = first.In(DoubleVector.From(grid.Key.Origin));
            var degrees = (ushort)(grid.Key.Yaw - first.Yaw) * 360.0 / 65536;
            text.Append(CultureInfo.InvariantCulture, $"grid {offset.X + 0:0.###} {offset.Y + 0:0.###} {offset.Z + 0:0.###} {degrees:0.###}\n");
            foreach (var (spot, kind) in grid.OrderBy(piece => piece.Id).Select(piece => (piece.Spot, piece.Kind)))
                text.Append(CultureInfo.InvariantCulture, $"{spot.X} {spot.Y} {spot.Z} {spot.Turn} {nameOf(kind)}\n");
        }

        return text.ToString();
    }

    /// <summary>The grids of some pieces, in the order in which they are written.</summary>
    public static IEnumerable<IGrouping<PieceGrid, Piece>> GridsOf(IEnumerable<Piece> pieces) =>
        pieces.GroupBy(piece => piece.Grid).OrderByDescending(grid => grid.Count()).ThenBy(grid => grid.Key.Key);

    /// <summary>A heading in 1/65536 turn.</summary>
    public static ushort YawOf(double degrees) => (ushort)(long)Math.Round(degrees % 360 / 360 * 65536);

    /// <summary>Its pieces at a place, without an owner.</summary>
    public IEnumerable<Piece> At(WorldPosition place, ushort yaw)
    {
        var frame = new PieceGrid(place, yaw);
        return
            from part in _grids
            let grid = new PieceGrid(frame.Out(part.Offset).ToWorld(), (ushort)(yaw + part.Yaw))
            where PieceGrid.CanBeginAt(grid.Origin)
            from piece in part.Pieces.Values
            select new Piece(grid, piece.Spot, piece.Kind);
    }

    private static double Number(string word) =>
        double.TryParse(word, NumberStyles.Float, CultureInfo.InvariantCulture, out var number) ? number : double.NaN;

    private string? AddGrid(string[] words)
    {
        var numbers = Array.ConvertAll(words[1..], Number);
        if (!numbers[..3].All(metres => Math.Abs(metres) <= MetresMax) || !double.IsFinite(numbers[3]))
            return $"a grid needs three distances from -{MetresMax} to {MetresMax} m and a heading, written like 1.5";

        _grids.Add((new FloatVector((float)numbers[0], (float)numbers[1], (float)numbers[2]), YawOf(numbers[3]), []));
        return null;
    }

    private string? AddPiece(string[] words, GameContent content)
    {
        if (_grids is not [.., var grid])
            return "a piece needs a line 'grid 0 0 0 0' before it";

        if (content.Pieces.FirstOrDefault(kind => kind.Name == words[4]) is not { } kind)
            return $"the content has no piece '{words[4]}'";

        var numbers = Array.ConvertAll(words[..4], Number);
        if (!numbers.All(number => number == Math.Floor(number) && Math.Abs(number) < 100) || numbers[3] is < 0 or > 3 ||
            GridSpot.Of((int)numbers[0], (int)numbers[1], (int)numbers[2], kind.Slot, (int)numbers[3]) is not { } spot)
            return "expected integers: X and Z from -16 to 15, Y from -16 to 47, and TURN from 0 to 3";

        return grid.Pieces.TryAdd(spot.Key, (spot, kind.Number)) ? null : "an earlier piece has the same slot";
    }
}
