using System.Diagnostics;
using System.Globalization;
using Microsoft.Extensions.Logging.Abstractions;
using Npgsql;
using PlanetarySurvival.Bots.Reports;
using PlanetarySurvival.Client;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.GameServer.Storage;
using PlanetarySurvival.Integration.Tests.Crashes;
using PlanetarySurvival.Simulation.Directing;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Benchmarks.Aged;

/// <summary>Login, tick, polls and failover of two game servers in an <see cref="AgedWorld"/>, beside one of a tenth its size.</summary>
internal static class AgedFigures
{
    public const int Bots = 20;
    private const int Logins = 21;
    private const int Kills = 15;
    private const double RatioMax = 1.5;

    /// <summary>It has no goal: regions that no player is near open last, on purpose.</summary>
    private const string AllRegions = "last region";

    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(3);

    public static async Task<int> RunAsync()
    {
        var (young, lostYoung) = await MeasureAsync(days: 36.5);
        var (aged, lostAged) = await MeasureAsync(days: 365);
        Console.WriteLine($"\n{"median in ms",-14}{"a tenth",10}{"a year",10}{"ratio",8}");
        foreach (var (name, time) in aged)
        {
            Console.WriteLine(string.Create(
                CultureInfo.InvariantCulture, $"{name,-14}{young[name],10:0.00}{time,10:0.00}{time / young[name],8:0.00}"));
        }

        var worst = aged.Where(figure => figure.Key != AllRegions).Max(figure => figure.Value / young[figure.Key]);
        return Figure.Print([new("the highest ratio", worst, Max: RatioMax), Figure.Loss("inputs lost", lostYoung + lostAged)]);
    }

    private static async Task<(OrderedDictionary<string, double> Figures, long InputsLost)> MeasureAsync(double days)
    {
        await using var mesh = await RunningMesh.StartAsync(ServerPair.Names.Length);
        await using var database = await mesh.OpenDatabaseAsync();
        using var gateway = new GatewayClient(mesh.App.GetEndpoint("gateway", "http"));
        var (world, servers) = (new AgedWorld(days), new ServerPair(mesh));
        for (var i = 1; i <= Logins; i++)
            await gateway.CreateAccountAsync(AgedWorld.NameOf(i), Visitor.Password);

        await world.WriteAsync(database);

        // While the mesh is idle, and the same in both worlds.
        var polls = await PollAsync(database, world);
        await servers.ReopenAsync();

        using var crowd = mesh.Begin(Bots, "good", more: ["--behaviours", "dig=1,wander=1"]);

        // Regions are split, rest for a minute, and are then balanced.
        await UntilCalmAsync(mesh, seconds: 140);
        var figures = new OrderedDictionary<string, double>
        {
            ["polls"] = polls,
            ["login"] = await MedianAsync(Logins, round => Task.Run(() => LogIn(gateway, AgedWorld.NameOf(round + 1)))),
            ["tick"] = await MedianAsync(31, _ => TickAsync(mesh)),
        };

        var kills = new List<(DateTimeOffset At, TimeSpan Regions)>();
        while (kills.Count < Kills)
        {
            await UntilCalmAsync(mesh, seconds: 5);
            kills.Add(await servers.KillBusierAsync(Bots));
        }

        await ArriveAsync(database, gateway, world.BusiestPlace);
        await using var size = database.CreateCommand(
            "SELECT (SELECT count(*) FROM player_mail) || ' grants, ' || (SELECT count(*) FROM region_lumps) || ' entities'");
        Console.WriteLine($"{days:0} days, {await size.ExecuteScalarAsync()}: a newcomer has dropped, built and killed a crawler.");
        crowd.End();
        var report = await crowd.ReportAsync();
        var pauses = kills.ConvertAll(kill => LongestPause(report, kill.At, kill.Regions));
        Console.WriteLine($"The longest pause of each failover: {string.Join(", ", pauses.Select(one => (int)one.TotalMilliseconds))} ms.");
        figures["failover"] = Median(pauses);
        figures[AllRegions] = Median(kills.ConvertAll(kill => kill.Regions));
        return (figures, report.Inputs.Lost + report.Inputs.SafeBroken);
    }

    /// <summary>Of any player, among the gaps between applied inputs that overlap a failover.</summary>
    /// <remarks>A report has only the longest gap that ends in each second, which may be one that began after the failover.</remarks>
    public static TimeSpan LongestPause(CrowdReport report, DateTimeOffset from, TimeSpan length) => TimeSpan.FromMilliseconds(
        report.LongestGaps.Where(gap => gap.From < from + length + TimeSpan.FromSeconds(1))
            .Where(gap => gap.From.AddMilliseconds(gap.Milliseconds) > from).Max(gap => gap.Milliseconds));

    public static async Task UntilCalmAsync(RunningMesh mesh, int seconds)
    {
        if (!await mesh.UntilPlayingAsync(Bots, Patience))
            throw new TimeoutException("The bots do not all play.");

        await Task.Delay(TimeSpan.FromSeconds(seconds));
        await MeshMap.UntilAsync(MeshMap.Coordinators(mesh.App, 3), map => map.IsSettled, Patience);
    }

    private static async Task<double> MedianAsync(int rounds, Func<int, Task<TimeSpan>> measure)
    {
        var times = new List<TimeSpan>();
        for (var round = 0; round < rounds; round++)
            times.Add(await measure(round));

        return Median(times);
    }

    private static double Median(List<TimeSpan> times) => times.Order().ElementAt(times.Count / 2).TotalMilliseconds;

    private static TimeSpan LogIn(GatewayClient gateway, string name)
    {
        using var visitor = new Visitor(gateway, name);
        var time = visitor.Enter();
        visitor.Leave();
        return time;
    }

    /// <summary>All that a server with 100 regulars asks the database for periodically.</summary>
    private static async Task<double> PollAsync(NpgsqlDataSource database, AgedWorld world)
    {
        PlayerId[] players = [.. Enumerable.Range(1, 100).Select(i => new PlayerId((ulong)(i * AgedWorld.Regulars / 100)))];
        PlayerId[] owners = [.. players, .. world.Neighbours];
        var directives = new DirectiveTables(database);
        using var removals = new RemovalOrders(database, new MigrationGate(), TimeProvider.System, NullLogger<RemovalOrders>.Instance);
        removals.Follow([new RegionId(0, 0, 3, 0)]);
        return await MedianAsync(3001, async _ =>
        {
            var since = Stopwatch.StartNew();
            await directives.ReadAsync(new LoadDirectives(players, owners, []), default);
            await removals.PollAsync(default);
            return since.Elapsed;
        });
    }

    /// <summary>The mean processor time of a tick over one second, of both servers together.</summary>
    private static async Task<TimeSpan> TickAsync(RunningMesh mesh)
    {
        var (before, since) = (Seconds(), Stopwatch.StartNew());
        await Task.Delay(TimeSpan.FromSeconds(1));
        return TimeSpan.FromSeconds((Seconds() - before) / (since.Elapsed.TotalSeconds * ProtocolLimits.TickRate));

        double Seconds() => ServerPair.Names.Sum(server => mesh.Threads(server).Single(thread => thread.Name == "Tick").Seconds);
    }

    private static async Task ArriveAsync(NpgsqlDataSource database, GatewayClient gateway, WorldPosition busiest)
    {
        var (place, items) = (AgedWorld.Planet.Surface(busiest.Offset(0, 0, -6 * WorldPosition.UnitsPerMetre)), new Inventory());
        items[(int)Material.Soil] = 512;
        items[(int)Material.Stone] = 16;
        await gateway.CreateAccountAsync(AgedWorld.NameOf(0), Visitor.Password);
        await database.ChangeRowsAsync(
            """
            INSERT INTO players (player, epoch, session, x, y, z, region, inventory, updated_at)
            SELECT player, 1, 0, $1, $2, $3, $4, $5, now() FROM accounts WHERE name = $6
            """,
            [place.X, place.Y, place.Z, (long)RegionId.At(place, 0).Packed, PlayerTable.Bytes(items), AgedWorld.NameOf(0)],
            default);

        using var newcomer = new Visitor(gateway, AgedWorld.NameOf(0));
        newcomer.Enter();
        newcomer.DropBuildAndKill();
        newcomer.Leave();
    }
}
