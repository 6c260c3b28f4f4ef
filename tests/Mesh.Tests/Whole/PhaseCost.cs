using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Mesh_Tests.Whole;

/// <summary>What a phase of a <see cref="LargeRun"/> cost. Rates are per second of simulated time; pairs are the median and the highest server.</summary>
internal sealed class PhaseCost
{
    public const string Heading =
        "| phase | seconds | regions | players | tick p50, ms | tick p99, ms | links | to peers, Mbit/s | to clients, Mbit/s | journal, Mbit/s " +
        "| database requests | rows written | map changes | longest pause, ms |";

    private readonly string _row;

    /// <param name="seconds">How long it lasted.</param>
    /// <param name="players">In the mesh.</param>
    /// <param name="regions">Active at its end.</param>
    /// <param name="mapChanges">In all.</param>
    /// <param name="pauses">At changes of a player's server, in ticks.</param>
    /// <param name="servers">Those that run at its end.</param>
    public PhaseCost(double seconds, int players, int regions, ulong mapChanges, long[] pauses, (int Players, int Links, ServerUsage Usage)[] servers)
    {
        var used = servers.Select(server => server.Usage).ToArray();
        var (requests, rows) = (used.Sum(usage => usage.Requests.Values.Sum()) / seconds, used.Sum(usage => usage.Rows) / seconds);
        PeerBytesPerPlayer = used.Sum(usage => usage.BytesToPeers.Values.Sum()) / seconds / players;
        (RequestsPerPlayer, RowsPerPlayer) = (requests / players, rows / players);
        LongestPause = TimeSpan.FromSeconds(pauses.DefaultIfEmpty().Max() / (double)ProtocolLimits.TickRate);

        var frames = used.SelectMany(usage => usage.BytesToPeers).GroupBy(kind => kind.Key, kind => kind.Value).OrderByDescending(kind => kind.Sum()).Take(4);
        var asked = used.SelectMany(usage => usage.Requests).GroupBy(kind => kind.Key, kind => kind.Value).OrderByDescending(kind => kind.Sum());
        _row = $"{seconds:0} | {regions} | {Pair(servers.Select(server => (double)server.Players), "0")} | {Ticks(0.5)} | {Ticks(0.99)} " +
            $"| {Pair(servers.Select(server => (double)server.Links), "0")} | {Megabits(usage => usage.BytesToPeers.Values.Sum())} " +
            $"| {Megabits(usage => usage.BytesToClients)} | {Megabits(usage => usage.BytesToJournal)} | {requests:0} | {rows:0} | {mapChanges / seconds:0.0} " +
            $"| {LongestPause.TotalMilliseconds:0} |\n" +
            $"  kB to peers: {string.Join(", ", frames.Select(kind => $"{kind.Key} {kind.Sum() / seconds / 1000:0}"))}; " +
            $"requests: {string.Join(", ", asked.Select(kind => $"{kind.Key} {kind.Sum() / seconds:0.#}"))}; " +
            $"tick time per player: {used.Sum(usage => usage.Ticks.Sum(tick => tick.TotalMicroseconds)) / seconds / players / ProtocolLimits.TickRate:0.0} µs";

        string Ticks(double share) => Pair(used.Select(usage => usage.Ticks.Order().ElementAt((int)(share * usage.Ticks.Count)).TotalMilliseconds), "0.0");

        string Megabits(Func<ServerUsage, long> bytes) => Pair(used.Select(usage => bytes(usage) * 8e-6 / seconds), "0.0");
    }

    public double PeerBytesPerPlayer { get; }

    public double RequestsPerPlayer { get; }

    public double RowsPerPlayer { get; }

    public TimeSpan LongestPause { get; }

    public string Row(string phase) => $"| {phase} | {_row}";

    private static string Pair(IEnumerable<double> values, string format)
    {
        var sorted = values.Order().ToArray();
        return $"{sorted[sorted.Length / 2].ToString(format)} / {sorted[^1].ToString(format)}";
    }
}
