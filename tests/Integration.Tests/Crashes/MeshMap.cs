using System.Diagnostics;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace PlanetarySurvival.Integration.Tests.Crashes;

/// <summary>What a coordinator answers to GET /v1/mesh/map, as far as trials care.</summary>
internal sealed record MeshMap(
    string Self, bool Leads, ulong Term, IReadOnlyList<MeshMap.Server> Servers, IReadOnlyList<MeshMap.Region> Regions)
{
    /// <summary>Whether every region has an owner that may act and a backup that could go on.</summary>
    public bool IsSettled => Regions.Count > 0 && Regions.All(region => region is { Open: true, BackupSynced: true, Moving: false });

    public int ReadyServers => Servers.Count(server => server.State == "ready");

    /// <summary>Asks the coordinators until one that leads satisfies.</summary>
    public static async Task<MeshMap> UntilAsync(IReadOnlyList<HttpClient> coordinators, Func<MeshMap, bool> satisfies, TimeSpan patience)
    {
        MeshMap? last = null;

        // Polling backs off to leave CPU time for the recovery. That adds up to 1 % to a measured time.
        for (var since = Stopwatch.StartNew(); since.Elapsed < patience; await Task.Delay(5 + (int)since.ElapsedMilliseconds / 100))
        {
            foreach (var coordinator in coordinators)
            {
                if (await TryGetAsync(coordinator) is { Leads: true } map && satisfies(last = map))
                    return map;
            }
        }

        throw new TimeoutException($"The mesh did not reach the expected state. The last map from a leader: {JsonSerializer.Serialize(last)}");
    }

    /// <summary>The resource of a coordinator.</summary>
    public static string CoordinatorName(int index) => $"mesh-coordinator-{index}";

    /// <summary>One way to each coordinator. None waits long for one that is stopped.</summary>
    public static IReadOnlyList<HttpClient> Coordinators(DistributedApplication application, int count) =>
    [
        .. Enumerable.Range(0, count).Select(i =>
        {
            var client = application.CreateHttpClient(CoordinatorName(i), "http");
            client.Timeout = TimeSpan.FromMilliseconds(100);
            return client;
        }),
    ];

    /// <summary>What one coordinator knows; null if it does not answer.</summary>
    public static async Task<MeshMap?> TryGetAsync(HttpClient coordinator)
    {
        try
        {
            return await coordinator.GetFromJsonAsync<MeshMap>("/v1/mesh/map");
        }
        catch (Exception exception) when (exception is HttpRequestException or OperationCanceledException)
        {
            return null; // dead, stopped or starting: others are asked
        }
    }

    /// <summary>A start of a game server.</summary>
    internal sealed record Server(string Name, string Incarnation, string State);

    /// <summary>A region.</summary>
    internal sealed record Region(
        string Id, ulong Epoch, string Owner, [property: JsonPropertyName("backup_synced")] bool BackupSynced, bool Open, bool Moving);
}
