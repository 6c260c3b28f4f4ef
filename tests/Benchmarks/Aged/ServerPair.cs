using System.Diagnostics;
using System.Text.Json;
using PlanetarySurvival.Integration.Tests.Crashes;

namespace PlanetarySurvival.Benchmarks.Aged;

/// <summary>The game servers of a mesh that has two.</summary>
internal sealed class ServerPair(RunningMesh mesh)
{
    public static readonly string[] Names = ["game-server-0", "game-server-1"];

    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(2);

    /// <summary>A server renews its status no more often, and each request takes CPU time from the failover.</summary>
    private static readonly TimeSpan PollEvery = TimeSpan.FromMilliseconds(100);

    /// <summary>Restarts both. An orderly stop leaves no journal, so the regions open from the database.</summary>
    public Task ReopenAsync() =>
        Task.WhenAll(Names.Select(server => mesh.UntilReplacedAsync(server, mesh.Signal(server, "TERM"), Patience)));

    /// <summary>Kills the server with more players and waits until it is back.</summary>
    /// <param name="players">How many there are.</param>
    /// <param name="inspect">Called with the survivor's name once it has all regions.</param>
    /// <returns>When it was killed, and how soon the other simulated all regions.</returns>
    public async Task<(DateTimeOffset At, TimeSpan Regions)> KillBusierAsync(int players, Func<string, Task>? inspect = null)
    {
        var map = await MeshMap.UntilAsync(MeshMap.Coordinators(mesh.App, 3), map => map.IsSettled, Patience);
        using var first = mesh.App.CreateHttpClient(Names[0], "http");
        var victim = Names[2 * PlayersIn(await ActingAsync(first)) >= players ? 0 : 1];
        var survivor = Names.Single(server => server != victim);
        using var status = mesh.App.CreateHttpClient(survivor, "http");
        await ActingAsync(status);

        var at = DateTimeOffset.UtcNow;
        var since = Stopwatch.StartNew();
        var process = mesh.Signal(victim, "KILL");
        do
        {
            await Task.Delay(since.Elapsed < Patience ? PollEvery : throw new TimeoutException($"{survivor} does not open all regions."));
        }
        while ((await ActingAsync(status)).Length < map.Regions.Count);

        var regions = since.Elapsed;
        await (inspect?.Invoke(survivor) ?? Task.CompletedTask);
        await mesh.UntilReplacedAsync(victim, process, Patience);
        await mesh.App.ResourceNotifications.WaitForResourceHealthyAsync(victim).WaitAsync(Patience);
        return (at, regions);
    }

    private static int PlayersIn(JsonElement[] regions) => regions.Sum(region => region.GetProperty("players").GetInt32());

    private static async Task<JsonElement[]> ActingAsync(HttpClient server) =>
    [
        .. JsonElement.Parse(await server.GetStringAsync("/v1/server")).GetProperty("regions").EnumerateArray()
            .Where(region => region.GetProperty("acting").GetBoolean()),
    ];
}
