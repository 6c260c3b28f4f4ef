using Npgsql;

namespace PlanetarySurvival.Integration.Tests.InProcess;

/// <summary>What a player finds after a logout.</summary>
[Trait("Tier", "2")]
public sealed class ReturningTests
{
    [Fact]
    public async Task Who_comes_back_finds_what_was_left_behind()
    {
        await using var mesh = await InProcessMesh.StartAsync();
        var walker = await Walker.EnterAsync(mesh, "returner");
        await using (walker)
        {
            walker.Behaviour = Walker.AroundThePole;
            await walker.UntilAsync(client => client.Inventory.Total >= 2, "has gathered something");
            await walker.SettleAsync();
        }

        var (place, inventory) = (walker.Client.Position, walker.Client.Inventory);
        await using var again = await Walker.EnterAsync(mesh, "returner");
        Assert.True(again.Read(client => client.Position).DistanceMetres(place) < 0.01);
        Assert.Equal(inventory, again.Read(client => client.Inventory));
    }

    [Fact]
    public async Task Who_logs_out_and_straight_back_in_has_exactly_what_was_acknowledged()
    {
        await using var mesh = await InProcessMesh.StartAsync();
        await using var database = await mesh.OpenDatabaseAsync();
        await using var walker = await Walker.EnterAsync(mesh, "hasty");

        foreach (var saveIsSlow in (bool[])[false, true, false, true])
        {
            var before = walker.Read(client => client.Inventory.Total);
            walker.Behaviour = Walker.AroundThePole;
            await walker.UntilAsync(client => client.Inventory.Total > before, "has gathered something");
            await walker.SettleAsync();
            var acknowledged = walker.Read(client => client.Inventory);

            await (saveIsSlow ? RejoinWhileSavesWaitAsync() : walker.RejoinAsync());

            Assert.Equal(acknowledged, walker.Read(client => client.Inventory));
        }

        Assert.Equal((0, 0), walker.Read(client => (client.Statistics.InputsSafeBroken, client.Statistics.SessionsLost)));

        // Every save reads this table first and a login does not, so the login overtakes the save of the logout unless the server makes it wait.
        async Task RejoinWhileSavesWaitAsync()
        {
            await using var holder = await database.OpenConnectionAsync();
            await using var transaction = await holder.BeginTransactionAsync();
            await using var hold = new NpgsqlCommand("LOCK TABLE region_journals", holder);
            await hold.ExecuteNonQueryAsync();
            var rejoining = walker.RejoinAsync();
            await Task.WhenAny(rejoining, Task.Delay(TimeSpan.FromSeconds(0.5)));
            await transaction.RollbackAsync();
            await rejoining;
        }
    }
}
