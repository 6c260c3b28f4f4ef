using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.World;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Edits;
using PlanetarySurvival.World.Pieces;
using PlanetarySurvival.World.Plants;
using PlanetarySurvival.World.Space;
using PlanetarySurvival.World.Structures;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.Native.Hashes;

/// <summary>The hash of where plants grow at the pole, and of a walk there among them and some ramps.</summary>
internal static class SceneryBits
{
    private const string Kinds = """
        {
          "pieces": [{
            "number": 1, "name": "ramp", "slot": "inside", "takes": { "soil": 1 }, "strength": 1,
            "boxes": [{ "size": [300, 20, 400], "at": [0, 60, 0], "colour": "#808080", "tilt": 30 }]
          }],
          "plants": [{
            "number": 1, "name": "tree", "perHectare": 300, "gives": { "soil": 1 }, "regrowsSeconds": 1200,
            "boxes": [{ "size": [80, 700, 80], "at": [0, 280, 0], "colour": "#808080" }]
          }]
        }
        """;

    public static string Hash()
    {
        var field = new VoxelField(new Planet(20261123, 8000));
        var content = GameContent.Standard.Extend(Kinds);
        var scenery = new Scenery(field, content, content.AllPlants);
        var start = field.Planet.SpawnPlace(new PlayerId(1));
        var grid = new PieceGrid(start, yaw: 12345);
        for (var i = 0; i < 36; i++)
        {
            var piece = new Piece(grid, GridSpot.Of(i % 6 * 2 - 5, 0, i / 6 * 2 - 5, PieceSlot.Inside, i % 4)!.Value, kind: 1);
            new TerrainChanges().Apply(field, piece.Chunk, new ChunkScenery([piece], []));
        }

        var hash = new Digest();
        var plants = new List<Plant>();
        scenery.Plants!.AddNear(DoubleVector.From(start), 100, plants);
        foreach (var plant in plants)
        {
            hash.Add(plant.Id);
            hash.Add(plant.Foot);
            hash.Add(plant.Yaw);
        }

        Walk.AddTo(hash, field, new SolidStructures { Scenery = scenery }, ticks: 10_000, start);
        return hash.ToString();
    }
}
