using System.Net;
using Npgsql;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Storage;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Integration.Tests.Disasters;

/// <summary>All programs die and lose their disks, and no standby takes over. Only the database and the secrets remain.</summary>
[Collection("whole mesh")]
[Trait("Tier", "2")]
[Trait("Run", "Soak")]
public sealed class LostCloudRegionTests : IAsyncDisposable
{
    private const string Emigrant = "emigrant";

    private static readonly Dictionary<string, Spawn> Players = new()
    {
        [Emigrant] = Spawn.At(-20, -20),
        ["north"] = Spawn.At(20, 20),
        ["south"] = Spawn.Below(500, -8000, 500),
        ["east"] = Spawn.Below(8000, 900, 700),
        ["west"] = Spawn.Below(-5600, -700, 5600),
    };

    private readonly MeshApplication _mesh = new() { HasPlay = false };

    public ValueTask DisposeAsync() => _mesh.DisposeAsync();

    [Fact]
    public async Task The_world_stays_closed_until_a_forfeit_and_then_players_all_over_the_planet_have_what_their_checkpoints_hold()
    {
        await _mesh.InitializeAsync();
        await _mesh.UntilSettledAsync();
        var programs = _mesh.Members;
        var carried = await PlayAndKillAsync(programs);
        Assert.True(carried[Emigrant].Total >= 2);

        // The worst order: one server gets every region and can open none.
        await _mesh.RestartAsync(lostDisks: programs, firstServer: "game-server-2");
        await _mesh.UntilAsync(
            now => now.Regions.All(region => region.Open || region.Closed is not null) &&
                now.Regions.Any(region => region.Closed?.Reason == "journal_damaged"),
            "all regions have owners, and one says that its journal is lost");

        await ForfeitOneAsync(Players[Emigrant].Region.ToString());
        var output = await _mesh.OpsAsync("forfeit", "--all", "--by", "ada");

        Assert.All(Players.Where(one => one.Key != Emigrant), one => Assert.Contains($"for region {one.Value.Region}.", output));
        await _mesh.UntilAsync(
            now => now.Regions.All(region => region.Open) && now.Servers.Count(server => server is { State: "ready", Regions: > 0 }) == 3,
            "all regions are open, on three servers");
        await Task.WhenAll(Players.Keys.Select(async name =>
        {
            await using var again = await Walker.EnterAsync(_mesh, name);
            Assert.Equal(carried[name], again.Read(client => client.Inventory));
        }));
        await using var database = await _mesh.OpenDatabaseAsync();
        Assert.Single(await database.ReadRowsAsync("SELECT 1 FROM audit_log WHERE did LIKE '%/v1/mesh/forfeit%'", [], _ => true, default));
    }

    private async Task ForfeitOneAsync(string region)
    {
        using var coordinator = _mesh.CreateCoordinatorClient();
        using var answer = await coordinator.PutAsync($"/v1/mesh/regions/{region}/forfeit?by=ada", null);
        Assert.Equal(HttpStatusCode.NoContent, answer.StatusCode);
        await _mesh.UntilAsync(now => now.Regions.Any(one => one.Id == region && one.Open), $"{region} is open");
    }

    private async Task<Dictionary<string, Inventory>> PlayAndKillAsync(List<string> programs)
    {
        await using var database = await _mesh.OpenDatabaseAsync();
        var walkers = await Task.WhenAll(Players.Select(async player =>
        {
            var walker = await Walker.EnterAsync(_mesh, player.Key, spawn: player.Value);
            walker.Behaviour = _ => new(0, 0, 0, 0, PlayerButtons.Gather);
            await walker.UntilAsync(client => client.Statistics.InputsSafe > 180, "has played for two seconds");
            if (player.Key == Emigrant)
                await walker.UntilAsync(client => client.Inventory.Total >= 2, "has gathered something");
            await walker.SettleAsync();
            await Wait.UntilAsync(() => IsSavedAsync(database, walker, player.Value), $"{player.Key} is saved, and its region needs a journal");
            return walker;
        }));

        // Halted first, so that none takes over from another.
        programs.ForEach(program => _mesh.Signal(program, "STOP"));
        await Task.WhenAll(walkers.Select(walker => walker.DisposeAsync().AsTask()));
        programs.ForEach(program => _mesh.Signal(program, "KILL"));
        return walkers.ToDictionary(walker => walker.Client.Name, walker => walker.Client.Inventory);
    }

    private static async Task<bool> IsSavedAsync(NpgsqlDataSource database, Walker walker, Spawn spawn) => await database.ReadRowsAsync(
        "SELECT 1 FROM players, region_journals AS j WHERE player = $1 AND inventory = $2 AND j.region = $3 AND journal = 2",
        [(long)walker.Client.Player.Value, Spawn.Stored(walker.Read(client => client.Inventory)), (long)spawn.Region.Packed],
        _ => true, default) is [_];
}
