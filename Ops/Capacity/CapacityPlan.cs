namespace PlanetarySurvival.Ops.Capacity;

/// <summary>What a number of players needs, with pods of the chart's standard sizes.</summary>
/// <param name="GameServers">Those that carry them, and one to take over.</param>
/// <param name="Gateways">Likewise.</param>
/// <param name="Cores">What all pods ask for.</param>
/// <param name="CoresBusy">What game servers and relays were measured to use for so many.</param>
/// <param name="MemoryGibibytes">What all pods ask for.</param>
/// <param name="StorageGibibytes">All their volumes.</param>
/// <param name="Nodes">Of eight cores and 16 GiB, and one to take over.</param>
/// <param name="MegabitsOut">A second, when all are there.</param>
/// <param name="TerabytesOut">A month.</param>
/// <param name="Dollars">A month.</param>
/// <param name="MegabitsBetweenServers">A second, to replicas and neighbours.</param>
/// <param name="DatabaseRows">Written in a second.</param>
internal sealed record CapacityPlan(
    int GameServers, int Gateways, double Cores, double CoresBusy, double MemoryGibibytes, int StorageGibibytes, int Nodes, double MegabitsOut,
    double TerabytesOut, MonthlyCost Dollars, double MegabitsBetweenServers, double DatabaseRows)
{
    // From "capacity 100 3 110 survival" on 2.0 GHz Xeon cores, where the game servers take 0.71 cores without the JIT compiler. Faster
    // cores need less. A relay forwards an estimated 155,000 datagrams a second on one such core.
    private const double CoresPerServer = 0.1;
    private const double CoresPerPlayer = 0.0041;
    private const double RelayCoresPerPlayer = (90 + SnapshotsPerSecond) / 155_000.0;

    // In that benchmark: the payload, and 28 bytes of IP and UDP for each snapshot.
    private const double SnapshotsPerSecond = 51;
    private const double KilobitsPerPlayer = 121 + 12;

    // About the busiest phase of the run with 1,000 players on 25 servers (docs/benchmarks.md).
    private const double PeerKilobitsPerPlayer = 41;
    private const double RowsPerPlayer = 1.04;

    // Three each of coordinators, CockroachDB and Redis; Prometheus and Grafana.
    private const double OtherCores = 3 * (1 + 2 + 0.5) + 1 + 0.5;
    private const double OtherMemory = 3 * (2 + 8 + 2) + 4 + 1;
    private const int OtherStorage = 3 * (10 + 100 + 20) + 100 + 10;

    // Of a node, what its own programs leave.
    private const double NodeCores = 7.5;
    private const double NodeMemory = 14;

    // Autoscalers add a pod above this share of what one asks for.
    private const double BusyShareMax = 0.7;
    private const int HoursPerMonth = 720;

    /// <param name="players">At the same time, at most.</param>
    /// <param name="playersPerServer">At which the autoscaler adds a server.</param>
    /// <param name="presence">The share of them that is there on average. Only traffic follows it.</param>
    /// <param name="prices">In dollars.</param>
    public static CapacityPlan Of(int players, int playersPerServer, double presence, Prices prices)
    {
        var servers = WithSpare(Math.Max((double)players / playersPerServer, players * CoresPerPlayer / (2 * BusyShareMax - CoresPerServer)), least: 3);
        var gateways = WithSpare(players * RelayCoresPerPlayer / (0.5 * BusyShareMax), least: 2);
        var (cores, memory, storage) = (2 * servers + 0.5 * gateways + OtherCores, 4 * servers + 0.5 * gateways + OtherMemory, 50 * servers + OtherStorage);
        var nodes = WithSpare(Math.Max(cores / NodeCores, memory / NodeMemory), least: 3);
        var busy = servers * CoresPerServer + players * (CoresPerPlayer + RelayCoresPerPlayer);
        var megabits = players * KilobitsPerPlayer / 1000;
        var gigabytes = presence * megabits / 8000 * 3600 * HoursPerMonth;

        return new CapacityPlan(servers, gateways, cores, Math.Round(busy, 1), memory, storage, nodes, megabits, Math.Round(gigabytes / 1000, 1), new(
            Math.Round(nodes * HoursPerMonth * prices.NodeHour), Math.Round(storage * prices.StorageMonth), Math.Round(gigabytes * prices.Gigabyte),
            Math.Round(2 * prices.BalancerMonth)), players * PeerKilobitsPerPlayer / 1000, Math.Round(players * RowsPerPlayer));
    }

    private static int WithSpare(double needed, int least) => Math.Max(least, (int)Math.Ceiling(needed) + 1);
}

/// <summary>Dollars for a node an hour, a GiB of storage a month, a GB that is sent, and a load balancer a month.</summary>
internal sealed record Prices(double NodeHour, double StorageMonth, double Gigabyte, double BalancerMonth);

/// <summary>Dollars a month, by what they are for.</summary>
internal sealed record MonthlyCost(double Nodes, double Storage, double Traffic, double Balancers)
{
    public double Total => Nodes + Storage + Traffic + Balancers;
}
