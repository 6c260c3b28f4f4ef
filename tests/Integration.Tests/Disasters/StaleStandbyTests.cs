using System.Numerics;
using Npgsql;
using PlanetarySurvival.Client;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Storage;
using PlanetarySurvival.Testing;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Integration.Tests.Disasters;

/// <summary>Rule C2 with a real PostgreSQL standby.</summary>
[Collection("whole mesh")]
[Trait("Run", "Soak")]
public sealed class StaleStandbyTests
{
    [Fact]
    public async Task An_item_that_was_picked_up_after_replication_stopped_exists_once_after_the_promotion()
    {
        await using var primary = await PostgresServer.StartAsync(isWatched: false);
        await using var standby = await PostgresServer.StartAsync(isWatched: false);
        await standby.StopAsync();
        var world = $"{await primary.CreateDatabaseAsync("world")};Host=127.0.0.1:{primary.Port},127.0.0.1:{standby.Port}";
        await using var database = NpgsqlDataSource.Create($"{world};Target Session Attributes=primary;Host Recheck Seconds=0;Pooling=false");
        await using var mesh = new MeshApplication { Lease = null, Servers = 2, Database = world };
        await mesh.InitializeAsync();
        var walker = await Walker.EnterAsync(mesh, "collector", spawn: Spawn.At(30, 30));
        ulong drop;
        await using (walker)
        {
            drop = await DigAndDropAsync(walker);
            await Wait.UntilAsync(IsDropSavedAsync, "the primary has the drop");
            await standby.BecomeStaleStandbyAsync(primary);
            Assert.Equal(ActionOutcome.Done, (await walker.DoAsync(client => client.Take(new BodyId(drop)))).Outcome);
            await Wait.UntilAsync(async () => !await IsDropSavedAsync(), "the primary has deleted the drop");

            await primary.StopAsync();
            await standby.PromoteAsync();

            await Wait.UntilAsync(async () => !await IsDropSavedAsync(), "the standby has deleted the drop");
            await Wait.UntilAsync(
                () => mesh.Members.SelectMany(mesh.Logs.Of).Any(line => line.Text.Contains("has lost the committed checkpoint", StringComparison.Ordinal)),
                "the owner reports the loss");
            await walker.SettleAsync();
        }

        await mesh.RestartAsync();

        await using var again = await Walker.EnterAsync(mesh, "collector");
        again.Behaviour = _ => default;
        Assert.NotEqual(ActionOutcome.Done, (await again.DoAsync(client => client.Take(new BodyId(drop)))).Outcome);
        Assert.Equal(walker.Client.Inventory, again.Read(client => client.Inventory));

        async Task<bool> IsDropSavedAsync() =>
            await database.ReadRowsAsync("SELECT 1 FROM region_lumps WHERE lump = $1", [(long)drop], _ => true, default) is [_];
    }

    private static async Task<ulong> DigAndDropAsync(Walker walker)
    {
        walker.Behaviour = _ => default;
        var dug = await walker.DoAsync(client => client.Dig(client.Feet + new Vector3(2, -0.5f, 0), 0.75f));
        var material = (Material)Enumerable.Range(0, Inventory.MaterialCount).MaxBy(i => dug.Gained[i]);
        var dropped = await walker.DoAsync(client => client.Drop(client.Feet + new Vector3(0, 0.5f, 1), material, 64));
        Assert.Equal((ActionOutcome.Done, ActionRefusal.None), (dropped.Outcome, dropped.Refusal));
        return dropped.Body;
    }
}
