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

        await ops.WaitForExitAsync(TimeSpan.FromMinutes(3));

        Assert.True(ops.ExitCode == 0, ops.Output);
        Assert.Matches(@"Entered region (\S+) on .*\nCrossed the border into region (?!\1 )", ops.Output);
        await using var count = database.CreateCommand("SELECT count(*) FROM accounts WHERE name LIKE 'smoke-%'");
        Assert.Equal(0L, await count.ExecuteScalarAsync());
    }
}
