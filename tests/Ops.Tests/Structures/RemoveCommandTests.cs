using PlanetarySurvival.Ops.Tests.Backups;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Testing;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Ops.Tests.Structures;

public sealed class RemoveCommandTests(BackedUpWorld worlds) : IClassFixture<BackedUpWorld>
{
    [Fact]
    public async Task Without_confirmation_it_only_lists()
    {
        await using var world = await LitteredWorld.FillAsync(await worlds.CreateAsync());

        var run = await world.OpsAsync("remove", "--owner", "Ben");

        Assert.Equal((1, "Nothing was removed. Removing 1 structure and 1 item drop cannot be undone; pass --yes to confirm it.\n"), (run.Code, run.Errors));
        Assert.Matches(@"(?s)structure\W+storage\W+1\W+-10,7990,5.*item drop\W+stone\W+1\W+-20,7990,5", run.Output);
        Assert.Empty(await world.OrderedAsync());
        Assert.Equal(0L, await world.ScalarAsync("SELECT count(*) FROM audit_log"));
    }

    [Theory]
    [InlineData("1 2", "--owner", " @BEN ")]
    [InlineData("1 2", "--owner", "0000000000000002")]
    [InlineData("3", "--owner", "ada", "--only", "structures")]
    [InlineData("4", "--owner", "ada", "--only", "Drops")]
    [InlineData("2", "--owner", "ben", "--near", "-25,7990,5", "--radius", "5,5")]
    [InlineData("5", "--ownerless", "--near", "(-35,", "7990,", "5)")]
    [InlineData("5 6", "--ownerless", "--near", "30 8010 -5", "--radius", "100")]
    public async Task It_orders_what_was_selected_and_nothing_else(string ids, params string[] selection)
    {
        await using var world = await LitteredWorld.FillAsync(await worlds.CreateAsync());

        var run = await world.OpsAsync(["remove", .. selection, "--yes", "--wait", "0"]);

        Assert.Equal((0, ""), (run.Code, run.Errors));
        Assert.Contains("Gone: 0 structures and 0 item drops.\nWaiting: ", run.Output, StringComparison.Ordinal);
        Assert.Equal(ids, string.Join(' ', await world.OrderedAsync()));
        Assert.Equal(1L, await world.ScalarAsync("SELECT count(*) FROM audit_log WHERE did LIKE 'remove %'"));
    }

    [Fact]
    public async Task It_reports_what_a_checkpoint_has_deleted()
    {
        await using var world = await LitteredWorld.FillAsync(await worlds.CreateAsync());

        var running = world.OpsAsync("remove", "--owner", "Ben", "--yes", "--wait", "600");
        await Wait.UntilAsync(async () => await world.OrderedAsync() is [1, 2], "the orders");
        await world.SaveAsync([new EntitySave(1, null, default), new EntitySave(2, null, default)]);

        Assert.EndsWith("Gone: 1 structure and 1 item drop.\n", (await running).Output, StringComparison.Ordinal);
        Assert.Equal("Found nothing to remove.\n", (await world.OpsAsync("remove", "--owner", "Ben")).Output);
    }

    [Theory]
    [InlineData("Say what to remove")]
    [InlineData("only one of --owner", "--owner", "ben", "--ownerless")]
    [InlineData("Say what to remove", "--ownerless")]
    [InlineData("--region must be a region such as", "--region", "north")]
    [InlineData("--abandoned must be a duration with a unit", "--abandoned", "90")]
    [InlineData("--radius needs --near", "--owner", "ben", "--radius", "5")]
    [InlineData("--only must be structures, drops, entities or pieces", "--owner", "ben", "--only", "all")]
    [InlineData("--near must be x,y,z", "--ownerless", "--near", "1,2")]
    [InlineData("Player '; -- does not exist", "--owner", "'; --")]
    [InlineData("does not exist", "--owner", "")]
    public async Task A_wrong_selection_is_refused_with_the_cause(string cause, params string[] selection)
    {
        await using var world = await LitteredWorld.FillAsync(await worlds.CreateAsync());

        var run = await world.OpsAsync(["remove", .. selection, "--yes"]);

        Assert.Contains(cause, run.Errors, StringComparison.Ordinal);
        Assert.Empty(await world.OrderedAsync());
    }

    [Theory]
    [InlineData("3 4", "", "--abandoned", "90d")]
    [InlineData("", "", "--abandoned", "3650d")]
    [InlineData("", "INSERT INTO friends VALUES (1, 2)", "--abandoned", "90d")]
    [InlineData("1 3", "DELETE FROM players", "--abandoned", "90d", "--only", "structures")]
    [InlineData("2 5", "", "--unchanged", "30d")]
    [InlineData("5", "", "--unchanged", "30d", "--ownerless")]
    [InlineData("1 2 3", "", "--near", "-20,7990,5", "--radius", "11")]
    [InlineData("7", "", "--region", "@region", "--only", "entities")]
    public async Task It_selects_by_age_and_area(string ids, string change, params string[] selection)
    {
        await using var world = await LitteredWorld.FillAsync(await worlds.CreateAsync());
        var creature = EntityRecord.AtRest(new BodyId(7), default, 1, -20, 7990, 5) with { Kind = RecordKind.Walker, Type = 1 };
        await world.SaveAsync([LitteredWorld.Row(creature)]);
        await world.ScalarAsync($"""
            INSERT INTO players (player, epoch, session, inventory, updated_at) VALUES (1, 1, 1, '', '2020-01-01'), (2, 1, 1, '', now());
            UPDATE region_lumps SET saved_at = '2020-01-01' WHERE lump IN (2, 5, 7); {change}
            """);

        var words = selection.Select(word => word == "@region" ? $"{LitteredWorld.Region}" : word);
        var run = await world.OpsAsync(["remove", .. words, "--yes", "--wait", "0"]);

        Assert.Equal((0, "", ids), (run.Code, run.Errors, string.Join(' ', await world.OrderedAsync())));
    }
}
