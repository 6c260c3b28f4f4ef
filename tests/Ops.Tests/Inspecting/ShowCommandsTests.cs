using System.Text.Json;
using PlanetarySurvival.Ops.Inspecting;
using PlanetarySurvival.Ops.Tests.Backups;
using PlanetarySurvival.Ops.Tests.Structures;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Storage;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Ops.Tests.Inspecting;

public sealed class ShowCommandsTests(BackedUpWorld worlds) : IClassFixture<BackedUpWorld>
{
    [Fact]
    public async Task A_player_is_shown_with_the_names_that_the_world_has_stored()
    {
        await using var world = await FarmAsync();

        // No mail and no teleport, a bag with 7 of item 256, the engine's component 0, and Cold.
        await world.Source.ChangeRowsAsync(
            "INSERT INTO players (player, epoch, session, inventory, updated_at, extension) VALUES (1, 1, 1, '', now(), $1)",
            [Convert.FromHexString("000000000000000000" + "0100000107000000" + "0001ff" + "0304fbffffff")], default);

        var run = await world.OpsAsync("show", "player", "@ADA");

        Assert.Equal((0, ""), (run.Code, run.Errors));
        Assert.Matches(@"(?s)name\W+Ada\W.*items\W+7 wool\W+Cold\.Degrees[^\w-]+-5\W+\z", run.Output);
        Assert.Equal("Ben has not played yet.\n", (await world.OpsAsync("show", "player", "ben")).Errors);
    }

    [Theory]
    [InlineData("00000000000000a7")]
    [InlineData("entity", "00000000000000A7")]
    [InlineData(" 0xa7 ")]
    public async Task An_entity_is_shown_by_its_id_and_its_text_cannot_command_the_terminal(params string[] id)
    {
        await using var world = await FarmAsync();

        var run = await world.OpsAsync(["show", "entity", .. id]);

        Assert.Equal((0, ""), (run.Code, run.Errors));
        Assert.Matches(@"(?s)sheep \(walking\)\W+place\W+-20,7990,5\W.*Fleece\.Wool\W+5\W+Fleece\.Mood\W+Tame\W+Fleece\.Label", run.Output);
        Assert.Contains(" [red] ", run.Output, StringComparison.Ordinal);
        Assert.Matches(@"#9\.bytes\W+2A", run.Output);
    }

    [Theory]
    [InlineData("a7 a8 a9")]
    [InlineData("a7 a8", "--type", " Sheep")]
    [InlineData("a8 a7", "--near", "-31,7990,5", "--radius", "12")]
    [InlineData("a7", "--top", "1")]
    [InlineData("01 03", "--type", "storage")]
    public async Task Entities_are_listed_by_type_and_place(string ids, params string[] selection)
    {
        await using var world = await FarmAsync();

        var run = await world.OpsAsync(["show", "entities", .. selection, "--json"]);

        var listed = JsonSerializer.Deserialize<IReadOnlyList<StoredState>>(run.Output, OpsJson.Options)!;
        Assert.Equal(ids, string.Join(' ', listed.Select(one => one.Id[^2..])));
    }

    [Fact]
    public async Task The_list_has_the_components_and_a_drop_has_its_items()
    {
        await using var world = await FarmAsync();

        Assert.Contains("Fleece (Wool = 5, Mood = Tame, ", (await world.OpsAsync("show", "entities")).Output, StringComparison.Ordinal);
        Assert.Matches(@"items\W+64 stone", (await world.OpsAsync("show", "entity", "2")).Output);
    }

    [Theory]
    [InlineData("167", "--id", "entity", "00000000000000a7")]
    [InlineData("3", "--id", "3")]
    [InlineData("167 168", "--type", "sheep")]
    [InlineData("168", "--type", "sheep", "--near", "-30,7990,5", "--radius", "1")]
    [InlineData("1", "--type", "storage", "--owner", "ben")]
    public async Task Entities_are_removed_by_id_and_type(string ids, params string[] selection)
    {
        await using var world = await FarmAsync();

        var run = await world.OpsAsync(["remove", .. selection, "--yes", "--wait", "0"]);

        Assert.Equal((0, "", ids), (run.Code, run.Errors, string.Join(' ', await world.OrderedAsync())));
    }

    [Theory]
    [InlineData("No checkpoint has the entity 00000000000000ff", "show", "entity", "ff")]
    [InlineData("id must be up to 16 hexadecimal digits", "show", "entity", "player 7")]
    [InlineData("Player 00000000000000ff does not exist", "show", "player", "00000000000000ff")]
    [InlineData("It has sheep, wolf, storage", "show", "entities", "--type", "goat")]
    [InlineData("no such type", "remove", "--type", "", "--yes")]
    [InlineData("no such type", "remove", "--type", "sheep", "--only", "structures", "--yes")]
    [InlineData("--only asks for entities", "remove", "--type", "storage", "--only", "entities", "--yes")]
    [InlineData("--type applies only to", "remove", "--type", "sheep", "--only", "drops", "--yes")]
    public async Task A_wrong_selection_is_refused_with_the_cause(string cause, params string[] command)
    {
        await using var world = await FarmAsync();

        var run = await world.OpsAsync(command);

        Assert.Contains(cause, run.Errors, StringComparison.Ordinal);
        Assert.NotEqual(0, run.Code);
        Assert.Empty(await world.OrderedAsync());
    }

    // Adds two sheep and a wolf. The first sheep has a Fleece, and a component that no build has recorded.
    private async Task<LitteredWorld> FarmAsync()
    {
        var world = await LitteredWorld.FillAsync(await worlds.CreateAsync());
        await world.ScalarAsync("""
            INSERT INTO world_content (kind, number, name) VALUES ('item', 256, 'wool'),
                ('entity type', 1, 'sheep (walking)'), ('entity type', 2, 'wolf (walking)'),
                ('component', 1, 'Fleece'), ('component 1 field', 1, 'Wool: UInt32'), ('component 1 field', 2, 'Mood: Byte'),
                ('component 1 field 2 member', 1, 'Tame'), ('component 1 field', 3, 'Label: Text'),
                ('component', 3, 'Cold'), ('component 3 field', 1, 'Degrees: Int32'), ('of a later release', 1, 'anything')
            """);
        byte[] components = [1, 11, 5, 0, 0, 0, 1, .. "\e[red]"u8, 9, 1, 42];
        await world.SaveAsync([Walker(0xa7, 1, -20, components), Walker(0xa8, 1, -30), Walker(0xa9, 2, -90)]);
        return world;
    }

    private static EntitySave Walker(ulong id, ushort type, double x, byte[]? components = null) => LitteredWorld.Row(
        EntityRecord.AtRest(new BodyId(id), default, 1, x, 7990, 5) with
        {
            Kind = RecordKind.Walker,
            Type = type,
            Components = new EntityComponents(components),
        });
}
