namespace PlanetarySurvival.World.Pieces;

/// <summary>The part of a grid's cell that a piece takes. Each holds one piece.</summary>
public enum PieceSlot : byte
{
    /// <summary>The cell's bottom face: foundations, floors and roofs.</summary>
    Floor,

    /// <summary>The cell's volume: stairs and pillars.</summary>
    Inside,

    /// <summary>The face between two cells: walls, doorways and windows.</summary>
    Side,
}
