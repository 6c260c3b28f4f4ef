namespace PlanetarySurvival.Integration.Tests.Crashes;

/// <summary>Game servers that the coordinators took for dead although nobody had touched them.</summary>
internal sealed class FalseAlarms(IReadOnlyList<HttpClient> coordinators, Action<string> report)
{
    private static readonly TimeSpan Every = TimeSpan.FromMilliseconds(250);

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
            foreach (var coordinator in coordinators)
            {
                if (await MeshMap.TryGetAsync(coordinator) is not { Leads: true } map)
                    continue;

                foreach (var server in map.Servers.Where(server => server.State is "suspect" or "dead" && _accused.Add(server.Incarnation)))
                {
                    if (_hit.Contains(server.Incarnation))
                        continue;

                    Count++;
                    report($"{DateTimeOffset.Now:HH:mm:ss} {server.Name} is alive but was declared {server.State}.");
                }
            }

            await Task.Delay(Every, CancellationToken.None);
        }
    }
}
