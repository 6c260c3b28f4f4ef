namespace PlanetarySurvival.Integration.Tests.InProcess;

/// <summary><c>ops smoke</c>, which <c>helm test</c> runs.</summary>
[Trait("Tier", "2")]
public sealed class SmokeTests
{
    [Fact]
    public async Task A_temporary_player_crosses_a_border_and_its_account_is_deleted()
    {
        await using var mesh = await InProcessMesh.StartAsync();
        await using var database = await mesh.OpenDatabaseAsync();

        var output = await mesh.OpsAsync("smoke", "--relay-host", "localhost");

        Assert.Matches(@"Entered region (\S+) on .*\nCrossed the border into region (?!\1 )", output);
        await using var count = database.CreateCommand("SELECT count(*) FROM accounts WHERE name LIKE 'smoke-%'");
        Assert.Equal(0L, await count.ExecuteScalarAsync());
    }
}
