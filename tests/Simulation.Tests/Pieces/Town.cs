using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Game;
using PlanetarySurvival.Samples;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.World;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Edits;
using PlanetarySurvival.World.Pieces;

namespace PlanetarySurvival.Simulation.Tests.Pieces;

/// <summary>Large bases of the survival game's pieces. The benchmark <c>building</c> uses them too.</summary>
internal static class Town
{
    public const int PiecesPerBase = 5000;

    /// <summary>A base is 72 m wide.</summary>
    private const int Cells = 18;

    public static GameContent Content { get; } = GameDefinition.Of<Survival>().Content;

    /// <summary>The grid of a base some metres beside the pole. It floats, so that no hill is in its rooms.</summary>
    public static PieceGrid GridAt(Planet planet, double x, double z) =>
        new(Vertical.Above(planet.Surface(WorldPosition.FromMetres(x, planet.RadiusMetres, z)), 15), (ushort)(x * 7 + z));

    /// <summary>Five storeys of rooms of one cell, by four builders. A third of the sides each are walls, windows and doorways.</summary>
    public static IEnumerable<Piece> Base(PieceGrid grid)
    {
        string[] sides = ["wall", "window", "doorway"];
        return (
            from y in Enumerable.Range(0, 6)
            from x in Enumerable.Range(-Cells / 2, Cells)
            from z in Enumerable.Range(-Cells / 2, Cells)
            from part in Enumerable.Range(0, y < 5 ? 3 : 1)
            let kind = Content.PieceNamed(part == 0 ? "floor" : sides[(x + 2 * z + y + part + 99) % 3])
            select new Piece(grid, GridSpot.Of(x, y, z, kind.Slot, part & 1)!.Value, kind.Number)
            {
                Builder = new PlayerId((ulong)(1000 + (x + z + Cells) % 4)),
            }).Take(PiecesPerBase);
    }

    /// <summary>Bases in rows of 15, 110 m apart, from a place on and away from the pole.</summary>
    public static IEnumerable<Piece> Bases(Planet planet, int count, double x, double z) => Enumerable.Range(0, count)
        .SelectMany(i => Base(GridAt(planet, x + Math.Sign(x) * (i % 15) * 110, z + Math.Sign(z) * (i / 15) * 110)));

    /// <summary>The rows that a database has of some pieces.</summary>
    public static ChunkEdits[] Rows(IEnumerable<Piece> pieces)
    {
        var buffer = new byte[ChunkDelta.DeltaBytesMax];
        return [.. pieces.GroupBy(piece => piece.Chunk).Select(chunk => new ChunkEdits(chunk.Key, 1, Encode(chunk)))];

        byte[] Encode(IEnumerable<Piece> own) => buffer[..new ChunkDelta { PiecesAndPlants = new ChunkScenery(own, []) }.Encode(buffer)];
    }
}
