using System.Globalization;
using System.Text.RegularExpressions;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Ops.Tests.Backups;
using PlanetarySurvival.World.Pieces;
using PlanetarySurvival.World.Structures;
using static PlanetarySurvival.Ops.Tests.Structures.LitteredWorld;

namespace PlanetarySurvival.Ops.Tests.Pieces;

public sealed partial class PieceExportTests(BackedUpWorld worlds) : IClassFixture<BackedUpWorld>
{
    private readonly string _file = Path.Combine(worlds.NewPlace(), "ruin.txt");

    [Fact]
    public async Task The_printed_call_puts_the_blueprint_where_the_pieces_stand()
    {
        var row = BuiltWorld.Row(Ben, -2.123, 100.457, 6, yaw: 40_001);
        Piece[] built = [.. row, BuiltWorld.WallOn(row[2]), .. BuiltWorld.Row(Ben, 9, 110, 2, yaw: 77)];
        await using var world = await FillAsync(await worlds.CreateAsync());
        await world.BuildAsync([.. built, .. BuiltWorld.Row(Ada, -2, 90, 9), .. BuiltWorld.Row(Ben, -2, 200, 9)]);

        var run = await world.OpsAsync("pieces", "export", _file, "--near", "0,7990,100", "--radius", "40", "--owner", "@Ben");

        Assert.StartsWith("Wrote 9 pieces", run.Errors + run.Output, StringComparison.Ordinal);
        var call = Call().Match(run.Output).Groups.Values.Skip(1)
            .Select(one => double.Parse(one.Value, CultureInfo.InvariantCulture)).ToArray();
        var placed = new Blueprint(await File.ReadAllTextAsync(_file), BuiltWorld.Content)
            .At(WorldPosition.FromMetres(call[0], call[1], call[2]), Blueprint.YawOf(call[3])).ToList();
        Assert.Equal(built.Length, placed.Count);
        Assert.Equal(row[0].Grid, placed[0].Grid);
        Assert.All(
            built, piece => Assert.Contains(placed, one => one.Kind == piece.Kind && one.Centre.DistanceMetres(piece.Centre) < 0.01));
    }

    [Fact]
    public async Task A_file_is_replaced_only_on_request_and_never_by_a_refused_export()
    {
        await using var world = await FillAsync(await worlds.CreateAsync());
        await world.BuildAsync([.. BuiltWorld.Row(Ben, 0, 100, 3), .. BuiltWorld.Row(Ben, 0, 450, 1)]);
        await File.WriteAllTextAsync(_file, "mine");
        (string Cause, string[] Arguments)[] cases =
        [
            ("exists. Choose another name", ["--near", "0,7990,100"]),
            ("with --near", ["--overwrite"]),
            ("no pieces within 20 m of 0,7990,-100", ["--overwrite", "--near", "0,7990,-100"]),
            ("reaches at most 300 m", ["--overwrite", "--near", "0,7990,100", "--radius", "500"]),
        ];

        foreach (var (cause, arguments) in cases)
            Assert.Contains(cause, (await world.OpsAsync(["pieces", "export", _file, .. arguments])).Errors, StringComparison.Ordinal);
        Assert.Equal("mine", await File.ReadAllTextAsync(_file));

        await world.OpsAsync("pieces", "export", _file, "--near", "0,7990,100", "--overwrite");
        Assert.EndsWith("2 0 0 0 floor\n", await File.ReadAllTextAsync(_file), StringComparison.Ordinal);
    }

    [GeneratedRegex(@"c\.Place\(""ruin.txt"", WorldPosition.FromMetres\((.+), (.+), (.+)\), degrees: (.+), owner")]
    private static partial Regex Call();
}
