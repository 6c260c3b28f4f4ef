using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Edits;
using PlanetarySurvival.World.Pieces;
using PlanetarySurvival.World.Plants;
using PlanetarySurvival.World.Space;
using PlanetarySurvival.World.Structures;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.World.Tests.Pieces;

public sealed class SceneryFormatTests
{
    private const string Wall = """{ "number": 1, "name": "wall", "slot": "side", "takes": { "brick": 1 }, "boxes": [BOX] }""";
    private const string Box = """{ "size": [400, 300, 20], "at": [0, 150, 0] }""";

    private const string Stored =
        "02" + "01000000" + "0000" + "3600" + "0100" + "0500000000000080" + "E8030000" + "0100" +
        "00040000" + "00007D00" + "00FCFFFF" + "0040" + "0700000000000000" + "0900000000000000" + "0100" + "11461701" + "2C01";

    private static readonly Planet Planet = new(7, 8000);

    private static readonly GameContent Content = GameContent.Standard.Extend($$"""
        {
          "pieces": [{{Wall.Replace("BOX", Box, StringComparison.Ordinal)}}],
          "plants": [{ "number": 1, "name": "fir", "perHectare": 100, "gives": { "coal": 1 }, "regrowsSeconds": 9, "boxes": [{{Box}}] }]
        }
        """);

    private static readonly Piece Piece =
        new(new PieceGrid(new WorldPosition(1024, 8000 * 1024, -1024), 16384), GridSpot.Of(1, 1, 0, PieceSlot.Side, 1)!.Value, 1)
        {
            Builder = new PlayerId(7),
            Clan = new BodyId(9),
            Damage = 300,
        };

    [Fact]
    public void The_stored_bytes_never_change()
    {
        var field = new VoxelField(Planet);
        new TerrainChanges().Apply(field, Piece.Chunk, new ChunkScenery([Piece], [new Stump(1UL << 63 | 5, 1000)]));
        var bytes = new byte[ChunkDelta.DeltaBytesMax];

        Assert.Equal(Stored, Convert.ToHexString(bytes, 0, field.EncodeDelta(Piece.Chunk, bytes)));

        var read = new ChunkDelta();
        Assert.True(read.TryDecode(Convert.FromHexString(Stored)));
        Assert.Equal([Piece], read.PiecesAndPlants!.Pieces);
    }

    [Fact]
    public void Damaged_bytes_are_refused_or_read_but_never_throw()
    {
        var (stored, random) = (Convert.FromHexString(Stored), new Random(1));
        for (var length = 0; length < stored.Length; length++)
            Assert.False(new ChunkDelta().TryDecode(stored.AsSpan(0, length)));

        var field = new VoxelField(Planet);
        var solids = new SolidStructures { Scenery = new World.Structures.Scenery(field, Content, 0) };
        var taken = 0;
        for (var round = 0; round < 5000; round++)
        {
            byte[] bytes = [.. stored];
            bytes[random.Next(bytes.Length)] = (byte)random.Next(256);
            taken += (round % 2 == 0 ? field.LoadDelta(Piece.Chunk, bytes) : field.ApplyChange(Piece.Chunk, bytes)) == DeltaOutcome.Taken ? 1 : 0;
            solids.IsOccupied(Piece.Centre);
        }

        Assert.InRange(taken, 1000, 4900);
    }

    // Worlds store which plants are harvested, and clients predict their collisions.
    [Fact]
    public void Where_plants_grow_never_changes()
    {
        var plants = new List<Plant>();
        new PlantSites(new VoxelField(Planet), [.. Content.Plants]).AddNear(DoubleVector.From(Planet.Surface(default)), 100, plants);

        var hash = plants.Aggregate(0UL, (sum, plant) => sum * 31 + plant.Id + (ulong)plant.Foot.Y + plant.Yaw);
        Assert.Equal("393 d7381f19e8c74927", $"{plants.Count} {hash:x}");
        Assert.All(plants, plant => Assert.InRange(Planet.Density(plant.Foot, default), -0.06, 0.06));
    }

    [Theory]
    [InlineData(0, 1, 0)]
    [InlineData(1, 1, 1)]
    [InlineData(-3, 0.2, 1)]
    public void Plants_are_as_dense_as_declared_and_follow_their_field_anywhere(double x, double y, double z)
    {
        var level = new World.Terrain.PlanetBuilder(2000) { Height = 0, Caves = null, SeaLevel = null };
        level.Fields["half"] = 0.5;
        var field = new VoxelField(new Planet(3, level));
        var centre = new DoubleVector(x, y, z).NormalizedOr(default) * 2000;

        Assert.InRange(PerHectare(Content.Plants[0]), 90, 110);
        Assert.InRange(PerHectare(Content.Plants[0] with { Field = "half" }), 43, 57);

        double PerHectare(PlantKind kind)
        {
            var plants = new List<Plant>();
            new PlantSites(field, [kind]).AddNear(centre, 180, plants);
            return plants.Count(plant => (DoubleVector.From(plant.Foot) - centre).Length < 180) / (Math.PI * 1.8 * 1.8);
        }
    }

    [Theory]
    [InlineData("""{ "size": [400, 300] }""", "box 1, must have three numbers in 'size'")]
    [InlineData("""{ "size": [400, 300, 2] }""", "at least 10 cm thick")]
    [InlineData("""{ "size": [400, 300, 20], "at": [100, 150, 0] }""", "within 230 cm beside the foot")]
    [InlineData("""{ "size": [400, 300, 20], "solid": false }""", "needs a solid box")]
    [InlineData("""{ "size": [400, 300, 20], "tilt": "steep" }""", "expected a number from -90 to 90")]
    [InlineData("""{ "size": [400, 300, 20], "color": "#ffffff" }""", "unexpected field 'color'")]
    public void A_wrong_box_is_named(string box, string cause)
    {
        var json = $$"""{ "pieces": [{{Wall.Replace("BOX", box, StringComparison.Ordinal)}}] }""";

        var message = Assert.Throws<FormatException>(() => GameContent.Standard.Extend(json)).Message;

        Assert.Contains("Piece 'wall'", message);
        Assert.Contains(cause, message);
    }

    [Fact]
    public void A_blueprint_gives_back_what_was_exported_also_after_an_editor_has_saved_it()
    {
        var other = new Piece(new PieceGrid(Piece.Grid.Origin.Offset(9000, 500, 3000), 5000), Piece.Spot, 1);
        var text = Blueprint.Write([Piece, new Piece(Piece.Grid, GridSpot.Of(-16, 47, 15, PieceSlot.Side, 2)!.Value, 1), other], _ => "wall");
        var saved = '\uFEFF' + text.Replace(" ", " \t", StringComparison.Ordinal).Replace("\n", " \r\n\r\n", StringComparison.Ordinal);

        var placed = new Blueprint(saved, Content).At(Piece.Grid.Origin, Piece.Grid.Yaw).ToArray();

        Assert.Equal(3, placed.Length);
        Assert.Contains(placed, piece => piece.Id == Piece.Id);
        Assert.Contains(placed, piece => piece.Centre.DistanceMetres(other.Centre) < 0.01);
    }

    [Theory]
    [InlineData("0 0 0 0 wall", "Line 1: a piece needs a line 'grid")]
    [InlineData("grid 0,5 0 0 0", "Line 1: a grid needs three distances")]
    [InlineData("grid 0 0 0 0\n0 0 0 0 wal", "Line 2: the content has no piece 'wal'")]
    [InlineData("grid 0 0 0 0\n16 0 0 0 wall", "Line 2: expected integers")]
    [InlineData("grid 0 0 0 0\n0 0 0 0 wall\n0 0 0 2 wall", "Line 3: an earlier piece has the same slot")]
    [InlineData("# nothing", "It has no pieces")]
    public void A_wrong_blueprint_is_named(string text, string cause) =>
        Assert.StartsWith(cause, Assert.Throws<FormatException>(() => new Blueprint(text, Content)).Message);
}
