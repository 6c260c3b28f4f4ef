using System.Text.Json;
using PlanetarySurvival.Ops.Capacity;

namespace PlanetarySurvival.Ops.Tests;

public sealed class CapacityCommandTests
{
    [Theory]
    [InlineData("0", "40", 3)]
    [InlineData("1000", "40", 26)]
    [InlineData("1001", "40", 27)]
    [InlineData("1000", "500", 5)]
    public async Task There_are_servers_for_the_players_or_for_their_cores_and_one_more(string players, string perServer, int servers)
    {
        var run = await RunAsync("--players", players, "--players-per-server", perServer, "--json");

        Assert.Equal(servers, JsonSerializer.Deserialize<CapacityPlan>(run.Output, OpsJson.Options)!.GameServers);
    }

    /// <summary>Half of 133 Mbit/s for 720 hours are 21,546 GB.</summary>
    [Fact]
    public async Task Traffic_is_paid_for_those_who_are_there() =>
        Assert.Contains("$21,546", (await RunAsync("--presence", "0.5", "--traffic-price", "1")).Output, StringComparison.Ordinal);

    [Theory]
    [InlineData("--players", "-1")]
    [InlineData("--players-per-server", "0")]
    [InlineData("--presence", "2")]
    [InlineData("--node-price", "NaN")]
    public async Task Numbers_that_make_no_sense_are_refused(string option, string value)
    {
        var run = await RunAsync(option, value);

        Assert.Equal(ExitCode.Usage, run.Code);
        Assert.Contains(option, run.Errors, StringComparison.Ordinal);
    }

    private static Task<OpsRun> RunAsync(params string[] args) =>
        OpsRun.OfAsync((output, errors) => [CapacityCommand.Create(output, errors)], ["capacity", .. args]);
}
