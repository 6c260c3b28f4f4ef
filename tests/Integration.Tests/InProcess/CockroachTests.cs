using Npgsql;
using PlanetarySurvival.Bots.Reports;
using PlanetarySurvival.Storage;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Integration.Tests.InProcess;

/// <summary>The mesh on the database that deployments have.</summary>
[Trait("Tier", "2")]
public sealed class CockroachTests
{
    [Fact]
    public async Task The_world_is_written_to_CockroachDB_and_a_player_comes_back_from_it_alone()
    {
        await using var cockroach = await CockroachServer.StartAsync();
        await using var database = NpgsqlDataSource.Create(cockroach.ConnectionString);
        await using var mesh = await InProcessMesh.StartAsync(database: cockroach.ConnectionString);
        await using var bots = StartBots();
        await mesh.UntilAsync(now => now.Players == 8, "eight players");

        var walker = await Walker.EnterAsync(mesh, "settler");
        await using (walker)
        {
            walker.Behaviour = Walker.AroundThePole;
            await walker.UntilAsync(client => client.Inventory.Total >= 2 && client.Statistics.Transfers > 0, "has gathered and crossed a border");
            await walker.SettleAsync();
        }

        await UntilRowAsync($"players WHERE player = {(long)walker.Client.Player.Value} AND online_incarnation IS NULL");
        foreach (var table in (string[])["region_owners", "region_chunks", "region_lumps", "authority_transfers"])
            await UntilRowAsync(table);

        await bots.StopAsync();
        await mesh.RestartAsync(losesDisks: true);
        await using var botsAgain = StartBots();
        await mesh.UntilAsync(now => now.Players == 8, "the eight are back");

        await using var again = await Walker.EnterAsync(mesh, "settler");
        Assert.Equal(walker.Client.Inventory, again.Read(client => client.Inventory));

        again.Behaviour = _ => default;
        var key = await ApiKeyRows.CreateAsync(database, "shop", OperatorRole.Operator, TimeSpan.FromDays(1), default);
        await mesh.OpsAsync("give", "settler", "3 bandage", "--token", key.Text);
        await UntilRowAsync("players WHERE mail_number > 0");

        ChildProcess StartBots() => ChildProcess.Start(
            mesh.Folder, ["dotnet", typeof(CrowdReport).Assembly.Location, "--count", "8", "--gateway", $"{mesh.Gateway.BaseAddress}"]);

        async Task UntilRowAsync(string where)
        {
            await using var count = database.CreateCommand($"SELECT count(*) FROM {where}");
            await Wait.UntilAsync(async () => await count.ExecuteScalarAsync() is > 0L, $"a row in {where}");
        }
    }
}
