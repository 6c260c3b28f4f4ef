using Npgsql;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Storage;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Integration.Tests.Disasters;

/// <summary>Follows "A cloud region is lost" in docs/recovery.md with two meshes on one database.</summary>
[Collection("whole mesh")]
[Trait("Tier", "2")]
public sealed class LostCloudRegionTests
{
    private static readonly Dictionary<string, Spawn> Players = new()
    {
        ["north"] = Spawn.At(20, 20),
        ["south"] = Spawn.Below(500, -8000, 500),
        ["east"] = Spawn.Below(8000, 900, 700),
        ["west"] = Spawn.Below(-5600, -700, 5600),
    };

    [Fact]
    public async Task After_one_command_players_all_over_the_planet_log_in_with_what_their_checkpoints_hold()
    {
        await using var postgres = await PostgresServer.StartAsync();
        var world = await postgres.CreateDatabaseAsync("world");
        await using var database = NpgsqlDataSource.Create(world);
        var (carried, secrets) = await PlayAndLoseEverythingAsync(world, database);

        // The standby cluster has the same secrets, and nothing else.
        await using var standby = new MeshApplication { Servers = 2, HasOneCoordinator = true, Database = world };
        foreach (var (name, secret) in secrets)
            await File.WriteAllTextAsync(Path.Combine(Directory.CreateDirectory(Path.Combine(standby.Folder, "secrets")).FullName, name), secret);
        await standby.InitializeAsync();
        await standby.UntilAsync(now => now.Regions.Any(region => region.Closed is not null), "regions at the pole are closed");
        await using var ops = ChildProcess.Start(
            "/", ["dotnet", Path.Combine(AppContext.BaseDirectory, "Ops.dll"), "forfeit", "--all", "--by", "ada", "--data", standby.Folder]);
        await ops.WaitForExitAsync(TimeSpan.FromMinutes(1));

        Assert.Contains(carried.Values, inventory => inventory.Total > 0);
        Assert.True(ops.ExitCode == 0, ops.Output);
        Assert.All(Players.Values, spawn => Assert.Contains($"for region {spawn.Region}.", ops.Output));
        await Task.WhenAll(Players.Keys.Select(async name =>
        {
            await using var again = await Walker.EnterAsync(standby, name);
            Assert.Equal(carried[name], again.Read(client => client.Inventory));
        }));
        Assert.Single(await database.ReadRowsAsync("SELECT 1 FROM audit_log WHERE did LIKE '%/v1/mesh/forfeit%'", [], _ => true, default));
    }

    private static async Task<(Dictionary<string, Inventory> Carried, Dictionary<string, string> Secrets)> PlayAndLoseEverythingAsync(
        string world, NpgsqlDataSource database)
    {
        await using var primary = new MeshApplication { Servers = 2, HasOneCoordinator = true, Database = world };
        await primary.InitializeAsync();
        var secrets = Directory.GetFiles(Path.Combine(primary.Folder, "secrets")).ToDictionary(file => Path.GetFileName(file), File.ReadAllText);

        var walkers = await Task.WhenAll(Players.Select(async player =>
        {
            var walker = await Walker.EnterAsync(primary, player.Key, spawn: player.Value);
            walker.Behaviour = _ => new(0, 0, 0, 0, PlayerButtons.Gather);
            await walker.UntilAsync(client => client.Statistics.InputsSafe > 180, "has played for two seconds");
            await walker.SettleAsync();
            await Wait.UntilAsync(() => IsSavedAsync(database, walker, player.Value), $"{player.Key} is saved, and its region needs a journal");
            return walker;
        }));

        // Halted first, so that none takes over from another.
        var programs = primary.Members;
        programs.ForEach(program => primary.Signal(program, "STOP"));
        await Task.WhenAll(walkers.Select(walker => walker.DisposeAsync().AsTask()));
        programs.ForEach(program => primary.Signal(program, "KILL"));
        return (walkers.ToDictionary(walker => walker.Client.Name, walker => walker.Client.Inventory), secrets);
    }

    private static async Task<bool> IsSavedAsync(NpgsqlDataSource database, Walker walker, Spawn spawn) => await database.ReadRowsAsync(
        "SELECT 1 FROM players, region_journals AS j WHERE player = $1 AND inventory = $2 AND j.region = $3 AND journal = 2",
        [(long)walker.Client.Player.Value, RestartTests.Stored(walker.Read(client => client.Inventory)), (long)spawn.Region.Packed], _ => true, default) is [_];
}
