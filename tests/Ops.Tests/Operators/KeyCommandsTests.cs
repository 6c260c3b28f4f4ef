using Npgsql;
using PlanetarySurvival.Ops.Operators;
using PlanetarySurvival.Ops.Tests.Backups;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Ops.Tests.Operators;

/// <summary>The first key is made where the database is.</summary>
public sealed class KeyCommandsTests(BackedUpWorld world) : IClassFixture<BackedUpWorld>
{
    [Fact]
    public async Task A_key_is_made_shown_once_changed_and_taken_away()
    {
        var database = await world.CreateAsync();
        await using var source = NpgsqlDataSource.Create(database);

        var made = await OpsAsync("create", "Ada", "--role", "operator", "--database", database);
        var key = ApiKey.Of(made.Output.TrimEnd());
        Assert.Equal((0, "", ("Ada", OperatorRole.Operator)), (made.Code, made.Errors, await ApiKeyRows.UseAsync(source, key!, default)));

        var listed = await OpsAsync("list", "--database", database);
        Assert.Contains(key!.Id, listed.Output, StringComparison.Ordinal);
        Assert.DoesNotContain(key.Text, listed.Output, StringComparison.Ordinal);
        Assert.StartsWith("[", (await OpsAsync("list", "--json", "--database", database)).Output);
        var rotated = await OpsAsync("rotate", key.Id, "--database", database);
        Assert.NotEqual(made.Output, rotated.Output);
        Assert.Equal(0, (await OpsAsync("remove", key.Id, "--database", database)).Code);
        Assert.Null(await ApiKeyRows.UseAsync(source, ApiKey.Of(rotated.Output.TrimEnd())!, default));
        Assert.Equal((3, 3), ((await OpsAsync("remove", key.Id, "--database", database)).Code, (await OpsAsync("rotate", "x", "--database", database)).Code));
        Assert.Equal(1, (await OpsAsync("create", "Ada", "--role", "operator", "--days", "366", "--database", database)).Code);
        Assert.Equal(1, (await OpsAsync("create", "Ada", "--role", "god", "--database", database)).Code);
    }

    private static Task<OpsRun> OpsAsync(params string[] args) => OpsRun.OfAsync((output, errors) => [KeyCommands.Create(output, errors)], ["key", .. args]);
}
