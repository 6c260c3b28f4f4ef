using Npgsql;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Integration.Tests;

/// <summary><c>ops smoke</c>, which <c>helm test</c> runs, against a real mesh.</summary>
[Collection(SharedMesh.Name)]
[Trait("Tier", "2")]
public sealed class SmokeTests(MeshApplication mesh)
{
    [Fact]
    public async Task A_temporary_player_crosses_a_border_and_its_account_is_deleted()
    {
        await using var database = NpgsqlDataSource.Create((await mesh.App.GetConnectionStringAsync("world"))!);
        await using var ops = ChildProcess.Start(
            "/", ["dotnet", Path.Combine(AppContext.BaseDirectory, "Ops.dll"), "smoke", "--relay-host", "localhost", "--data", mesh.Folder]);

        // An account can be deleted a minute after its last ticket. The test does not wait for that.
        await using var age = database.CreateCommand("UPDATE accounts SET ticket_at = now() - INTERVAL '1 hour' WHERE name LIKE 'smoke-%'");
        var exit = ops.WaitForExitAsync(TimeSpan.FromMinutes(3));
        while (await Task.WhenAny(exit, Task.Delay(200)) != exit)
            await age.ExecuteNonQueryAsync();
        await exit;

        Assert.True(ops.ExitCode == 0, ops.Output);
        Assert.Matches(@"Entered region (\S+) on .*\nCrossed the border into region (?!\1 )", ops.Output);
        Assert.Equal(0, await age.ExecuteNonQueryAsync());
    }
}
