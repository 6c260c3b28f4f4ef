using System.Diagnostics;

namespace PlanetarySurvival.Integration.Tests.Crashes;

/// <summary>
/// Game servers that the coordinators took for dead although nobody had touched them. An early suspicion that ends before the usual
/// silence is only reported: any stall of 250 ms causes one, as when all processes start at once (rule L10). So is one on a machine
/// without spare CPU time, where a server can really stall for longer than its lease.
/// </summary>
internal sealed class FalseAlarms(IReadOnlyList<HttpClient> coordinators, Action<string> report)
{
    private static readonly TimeSpan Every = TimeSpan.FromMilliseconds(250);

    /// <summary>From an early suspicion to the usual one, with the default lease.</summary>
    private static readonly TimeSpan EarlyBy = TimeSpan.FromMilliseconds(750);

    private readonly SpareCpu _spare = new();
    private readonly Dictionary<string, long> _suspectSince = [];
    private readonly HashSet<string> _accused = [];
    private readonly HashSet<string> _hit = [];

    /// <summary>How many, each start of a process once. One that is killed later still counts.</summary>
    public int Count { get; private set; }

    /// <summary>These starts of servers are killed or stopped now.</summary>
    public void Expect(IEnumerable<MeshMap.Server> servers) => _hit.UnionWith(servers.Select(server => server.Incarnation));

    /// <summary>Asks all the time.</summary>
    public async Task WatchAsync(CancellationToken stop)
    {
        while (!stop.IsCancellationRequested)
        {
            _spare.Sample();
            foreach (var coordinator in coordinators)
            {
                if (await MeshMap.TryGetAsync(coordinator) is not { Leads: true } map)
                    continue;

                foreach (var server in map.Servers.Where(server => !_hit.Contains(server.Incarnation)))
                    Watch(server);
            }

            await Task.Delay(Every, CancellationToken.None);
        }
    }

    private void Watch(MeshMap.Server server)
    {
        if (server.State is not ("suspect" or "dead"))
        {
            _suspectSince.Remove(server.Incarnation);
            return;
        }

        if (_suspectSince.TryAdd(server.Incarnation, Stopwatch.GetTimestamp()))
        {
            var cause = _spare.HasRunOut ? ", while the machine was saturated" : "";
            report($"{DateTimeOffset.Now:HH:mm:ss} {server.Name} is alive but was declared {server.State}{cause}.");
        }

        var isBeyondEarly = server.State == "dead" || Stopwatch.GetElapsedTime(_suspectSince[server.Incarnation]) >= EarlyBy;
        Count += isBeyondEarly && !_spare.HasRunOut && _accused.Add(server.Incarnation) ? 1 : 0;
    }
}
