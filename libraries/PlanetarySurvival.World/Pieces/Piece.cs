using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Space;

namespace PlanetarySurvival.World.Pieces;

/// <summary>A foundation, wall or other part of a base. It snaps to a grid of cells that are 4 m wide and 3 m high, and never moves.</summary>
public readonly record struct Piece
{
    /// <summary>No solid box of a piece reaches further from its <see cref="Centre"/>.</summary>
    internal const double ReachMetres = 5.6;

    internal Piece(PieceGrid grid, GridSpot spot, byte kind)
    {
        Grid = grid;
        Spot = spot;
        Kind = kind;
    }

    /// <summary>Names its slot, so a piece that later takes the same slot has the same id.</summary>
    public ulong Id => (ulong)Grid.Key << 32 | Spot.Key;

    /// <summary>The number of its kind in the content.</summary>
    public byte Kind { get; internal init; }

    /// <summary>Its damage points.</summary>
    public ushort Damage { get; internal init; }

    /// <summary>Who placed it; none for a piece of the game's own.</summary>
    public PlayerId Builder { get; internal init; }

    /// <summary>The named entity that owns it; none if its builder does.</summary>
    public BodyId Clan { get; internal init; }

    /// <summary>The origin of its kind's boxes.</summary>
    public WorldPosition Foot => Grid.Out(Spot.Foot).ToWorld();

    /// <summary>The middle of its slot. It decides which chunk and region hold the piece.</summary>
    public WorldPosition Centre => Middle.ToWorld();

    /// <summary>From the axes of its kind's boxes to those of the world.</summary>
    public Rotation Rotation => Axes.ToRotation();

    internal PieceGrid Grid { get; }

    internal GridSpot Spot { get; }

    internal DoubleVector Middle => Grid.Out(Spot.Centre);

    internal BodyAxes Axes => Grid.Turned(Spot.Turn);

    internal ChunkId Chunk => ChunkId.At(Centre);

    /// <summary>This piece in a change that takes it away.</summary>
    internal Piece Removed => this with { Kind = 0, Damage = 0 };
}
