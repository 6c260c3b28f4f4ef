using System.Text;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Ops.Tests.Backups;
using PlanetarySurvival.Ops.Tests.Pieces;
using PlanetarySurvival.Ops.Tests.Structures;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Ops.Tests;

/// <summary>A game's content file, compared with a world by the same code that a starting game server runs.</summary>
public sealed class ContentCheckTests(BackedUpWorld worlds) : IClassFixture<BackedUpWorld>
{
    [Fact]
    public async Task A_mistake_is_refused_with_its_cause_and_line()
    {
        await using var world = await LitteredWorld.FillAsync(await worlds.CreateAsync());
        (byte[] File, string Cause)[] cases =
        [
            (Encoding.Latin1.GetBytes(Item("épée")), "Line 3: .* not UTF-8"),
            (Encoding.Unicode.GetBytes(Item("wool")), "UTF-16 without a byte order mark"),
            (Utf8("wool "), "Line 3: .* white space"),
            (Utf8("wo\u200Bol"), @"Line 3: .* invisible character U\+200B"),
            (Utf8(new string('a', 300)), "Line 3: .* 300 characters: the limit is 200"),
            (Utf8("Brick"), "Line 3: .* differs from 'brick' only in case"),
            (Utf8(@"\ud800"), "a text that cannot be read"),
            (Utf8("wool", "1"), "Line 4: .* has 1 as 'number': expected 8 to 15 for a material"),
            (Utf8("wool", "\"256\""), "Line 4: .* has \"256\" as 'number'"),
            (Utf8("wool", "256.0"), "Line 4: .* has 256.0 as 'number'"),
            (Utf8("wool", "256, \"number\": 256"), "Line 4: .* duplicate field 'number'"),
            (Utf8("wool", "256 7"), "Line 4: The content is not valid JSON"),
        ];

        foreach (var (file, cause) in cases)
            Assert.Matches(cause, (await CheckAsync(world, file)).Errors);
        Assert.Contains("Adds item 256 'épée'", (await CheckAsync(world, [0xFF, 0xFE, .. Encoding.Unicode.GetBytes(Item("épée"))])).Output);
    }

    [Fact]
    public async Task A_stored_name_stays_valid_and_its_item_cannot_go_while_mail_with_it_waits()
    {
        await using var world = await LitteredWorld.FillAsync(await worlds.CreateAsync());
        await world.ScalarAsync("INSERT INTO world_content VALUES ('item', 256, '\uFFFDp\uFFFDe')");
        await world.Source.ChangeRowsAsync(MailSql.Add, [1L, 5L, "order", OneOfItem(256)], default);

        Assert.Equal("", (await CheckAsync(world, Encoding.Latin1.GetBytes(Item("épée")))).Errors);
        Assert.Contains("The world still uses item 256", (await CheckAsync(world, [.. "{}"u8])).Errors);

        await world.ScalarAsync("INSERT INTO players (player, epoch, session, inventory, updated_at) VALUES (1, 1, 1, '', now())");
        await world.ScalarAsync("UPDATE players SET mail_number = 5");
        Assert.Contains("Removes item 256", (await CheckAsync(world, [.. "{}"u8])).Output);
    }

    [Fact]
    public async Task A_piece_cannot_go_while_one_is_stored_and_a_plant_not_once_it_grows()
    {
        await using var world = await LitteredWorld.FillAsync(await worlds.CreateAsync());
        var floorsOnly = Encoding.UTF8.GetBytes($$"""{ "pieces": [{{BuiltWorld.FloorKind}}] }""");
        var floors = BuiltWorld.Row(LitteredWorld.Ben, 100, 100, 3);

        Assert.Matches(
            "2 pieces and 1 plants.\nAdds piece 1 'floor'.\nAdds piece 32 'low wall'.\nAdds plant 1 'pine', which grows after .*\nGame",
            (await CheckAsync(world, Encoding.UTF8.GetBytes(BuiltWorld.Json))).Output);

        await world.BuildAsync(floors);
        Assert.Matches(
            "plants.\nRemoves piece 32 'low wall', .*\nRemoves plant 1 'pine', .*\nGame", (await CheckAsync(world, floorsOnly)).Output);

        await world.BuildAsync([.. floors, BuiltWorld.WallOn(floors[0])]);
        await world.ScalarAsync("UPDATE world_settings SET plants = 2");
        Assert.Matches(
            "world grows plant 1 'pine', which is missing from items.json.*\nThe world still uses piece 32 'low wall', which is missing",
            (await CheckAsync(world, floorsOnly)).Errors);
    }

    [Theory]
    [InlineData("side", "inside", "piece 32 'low wall' with the slot 'side', but items.json gives it 'inside'")]
    [InlineData(": 40", ": 41", "habitat of plant 1 'pine' as \"40 per hectare.* has \"41 per hectare")]
    [InlineData("low wall", "fence", "piece 32 as 'low wall', but items.json calls it 'fence'")]
    public async Task A_changed_piece_or_plant_is_refused_with_one_cause(string before, string after, string cause)
    {
        await using var world = await LitteredWorld.FillAsync(await worlds.CreateAsync());
        await world.BuildAsync();

        var run = await CheckAsync(world, Encoding.UTF8.GetBytes(BuiltWorld.Json.Replace(before, after, StringComparison.Ordinal)));

        Assert.Matches($@"\AGame servers would not start .*\n.*{cause}.*\n\z", run.Errors);
    }

    private static string Item(string name, string number = "256") => $$"""
        {
          "items": [
            { "name": "{{name}}", "grams": 1, "stack": 1,
              "number": {{number}} }
          ]
        }
        """;

    private static byte[] Utf8(string name, string number = "256") => Encoding.UTF8.GetBytes(Item(name, number));

    private static byte[] OneOfItem(ushort number)
    {
        var bytes = new byte[256];
        var writer = new WireWriter(bytes);
        new Stock { [new ItemId(number)] = 1 }.Write(ref writer);
        return bytes[..writer.Length];
    }

    private async Task<OpsRun> CheckAsync(LitteredWorld world, byte[] content)
    {
        var file = Path.Combine(worlds.NewPlace(), "items.json");
        await File.WriteAllBytesAsync(file, content);
        return await world.OpsAsync("content", "check", file);
    }
}
