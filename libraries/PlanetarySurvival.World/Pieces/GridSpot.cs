using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.World.Pieces;

/// <summary>
/// Where in its grid a piece is, and how it is turned. A <see cref="PieceSlot.Side"/> is the cell's face towards -z for an even turn, and
/// towards -x for an odd one.
/// </summary>
/// <param name="Bits">
/// Stored and sent. From the lowest: x + 16 (5), z + 16 (5), y + 16 (6), the slot (2; 3 for a side with an odd turn), the turn (2).
/// </param>
internal readonly record struct GridSpot(uint Bits)
{
    public const uint BitsMask = (1 << 20) - 1;

    private const int Offset = 16;

    public int X => (int)(Bits & 31) - Offset;

    public int Z => (int)(Bits >> 5 & 31) - Offset;

    public int Y => (int)(Bits >> 10 & 63) - Offset;

    public PieceSlot Slot => (PieceSlot)Math.Min(Face, 2);

    /// <summary>Quarter turns from the grid's +z towards its +x.</summary>
    public int Turn => (int)(Bits >> 18 & 3);

    /// <summary>Equal for the spots that exclude each other.</summary>
    public uint Key => Bits & ((1 << 18) - 1);

    public bool IsValid => Bits <= BitsMask && (Face < 2 || (Face & 1) == (Turn & 1));

    /// <summary>The origin of a piece's boxes, in metres along the grid's axes: the middle of the slot's lower edge or face.</summary>
    public FloatVector Foot => new(
        (X - (Face == 3 ? 0.5f : 0)) * PieceGrid.CellMetres, Y * PieceGrid.StoreyMetres, (Z - (Face == 2 ? 0.5f : 0)) * PieceGrid.CellMetres);

    public FloatVector Centre => Foot + new FloatVector(0, Face == 0 ? 0 : PieceGrid.StoreyMetres / 2, 0);

    private uint Face => Bits >> 16 & 3;

    /// <summary>Null beyond the grid: x and z are -16 to 15, and y is -16 to 47.</summary>
    public static GridSpot? Of(int x, int y, int z, PieceSlot slot, int turn)
    {
        if ((uint)(x + Offset) > 31 || (uint)(z + Offset) > 31 || (uint)(y + Offset) > 63)
            return null;

        var face = (int)slot + (slot == PieceSlot.Side ? turn & 1 : 0);
        return new GridSpot((uint)((x + Offset) | (z + Offset) << 5 | (y + Offset) << 10 | face << 16 | (turn & 3) << 18));
    }
}
