using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Ops.Tests.Structures;
using PlanetarySurvival.Storage;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Pieces;

namespace PlanetarySurvival.Ops.Tests.Pieces;

/// <summary>Gives a <see cref="LitteredWorld"/> kinds of pieces and plants, and stored pieces.</summary>
internal static class BuiltWorld
{
    public const byte Floor = 1;

    /// <summary>Also the number of the structure 'storage'.</summary>
    public const byte Wall = 32;

    public const string Boxes = """ "boxes": [{ "size": [50, 20, 50], "at": [0, 10, 0], "colour": "#5c4027" }] """;

    public const string FloorKind = $$"""{ "number": 1, "name": "floor", "slot": "floor", "takes": { "brick": 1 }, {{Boxes}} }""";
    public const string WallKind = $$"""{ "number": 32, "name": "low wall", "slot": "side", "takes": { "brick": 1 }, {{Boxes}} }""";

    public const string PineKind =
        $$"""{ "number": 1, "name": "pine", "perHectare": 40, "gives": { "brick": 1 }, "regrowsSeconds": 600, {{Boxes}} }""";

    public const string Json = $$"""{ "pieces": [{{FloorKind}}, {{WallKind}}], "plants": [{{PineKind}}] }""";

    public static GameContent Content { get; } = GameContent.Standard.Extend(Json);

    /// <summary>Floors in a row that begins at x, 7990, z, 4 m apart.</summary>
    public static Piece[] Row(PlayerId builder, double x, double z, int count, ushort yaw = 0)
    {
        var grid = new PieceGrid(WorldPosition.FromMetres(x, 7990, z), yaw);
        return
        [
            .. Enumerable.Range(0, count)
                .Select(i => new Piece(grid, GridSpot.Of(i, 0, 0, PieceSlot.Floor, 0)!.Value, Floor) { Builder = builder }),
        ];
    }

    public static Piece WallOn(Piece floor) =>
        new(floor.Grid, GridSpot.Of(floor.Spot.X, 0, 0, PieceSlot.Side, 0)!.Value, Wall) { Builder = floor.Builder };

    /// <summary>Replaces all stored chunks, and adds one that has only terrain edits.</summary>
    public static async Task BuildAsync(this LitteredWorld world, params IEnumerable<Piece> pieces)
    {
        foreach (var (kind, number, name) in Content.Names.Except(GameContent.Standard.Names))
        {
            await world.Source.ChangeRowsAsync(
                "INSERT INTO world_content VALUES ($1, $2, $3) ON CONFLICT (kind, number) DO NOTHING", [kind, number, name], default);
        }

        await world.ScalarAsync("DELETE FROM region_chunks WHERE true");
        await world.StoreAsync(new ChunkId(-1, 300, 0), [1, 1, 0, 0, 0, 0, 0]);
        foreach (var chunk in pieces.GroupBy(piece => piece.Chunk))
        {
            var scenery = new ChunkScenery(chunk, []).Bytes;
            await world.StoreAsync(chunk.Key, [2, 1, 0, 0, 0, 0, 0, .. BitConverter.GetBytes((ushort)scenery.Length), .. scenery]);
        }
    }

    public static Task StoreAsync(this LitteredWorld world, ChunkId chunk, byte[] delta) => world.Source.ChangeRowsAsync(
        "INSERT INTO region_chunks VALUES ($1, $2, 1, $3)", [(long)chunk.Region().Packed, (long)chunk.Packed, delta], default);
}
