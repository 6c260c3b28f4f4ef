using System.Diagnostics;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Integration.Tests;

[Collection("whole mesh")]
[Trait("Tier", "2")]
public sealed class SideBySideTests
{
    [Fact]
    public async Task Two_whole_applications_run_side_by_side_and_leave_nothing_behind()
    {
        var first = new MeshApplication { Servers = 1 };
        var second = new MeshApplication { Servers = 1 };

        List<int> processes;

        try
        {
            await Task.WhenAll(first.InitializeAsync().AsTask(), second.InitializeAsync().AsTask());

            Assert.NotEqual(first.App.GetEndpoint("gateway", "http"), second.App.GetEndpoint("gateway", "http"));
            Assert.NotEqual(await first.App.GetConnectionStringAsync("world"), await second.App.GetConnectionStringAsync("world"));
            Assert.Single((await first.MeshAsync()).Servers);
            Assert.Single((await second.MeshAsync()).Servers);

            // What a program says arrives a moment after it has said it.
            await Wait.UntilAsync(
                () => first.Logs.Of("game-server-0").Any(line => line.Text.Contains("game-server-0", StringComparison.Ordinal)),
                "the log of the game server says its name");

            processes = [.. first.Processes.Values, .. second.Processes.Values];
        }
        finally
        {
            await first.DisposeAsync();
            await second.DisposeAsync();
        }

        Assert.True(processes.Count >= 12, $"{processes.Count} processes ran");
        Assert.All(processes, process => Assert.Throws<ArgumentException>(() => Process.GetProcessById(process)));
    }
}
