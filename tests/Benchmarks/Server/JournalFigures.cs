using System.Diagnostics;
using System.Diagnostics.Metrics;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Contracts.Tickets;
using PlanetarySurvival.GameServer.Journals;
using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.Simulation.State;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.World;

namespace PlanetarySurvival.Benchmarks.Server;

/// <summary>
/// A server at its real pace whose players change in every tick, with its journal on the disk of the temporary files: from handing a tick's entries out
/// until the journal answers for them.
/// </summary>
internal static class JournalFigures
{
    private const long MicrosecondsPerTick = 1_000_000 / ProtocolLimits.TickRate;

    public static async Task<int> RunAsync(int players, int seconds)
    {
        var folder = Directory.CreateTempSubdirectory("journal-figures-").FullName;
        var options = Options.Create(new JournalOptions { Folder = folder });
        await using var services = new ServiceCollection().AddMetrics().BuildServiceProvider();
        var files = new JournalFiles(options);
        using var journal = new Journal(
            files, options, new ServerMetrics(services.GetRequiredService<IMeterFactory>()), TimeProvider.System, NullLogger<Journal>.Instance);
        await journal.StartAsync(default);
        try
        {
            var (waits, bytes) = Play(journal, files, players, seconds);
            Console.WriteLine(FormattableString.Invariant(
                $"{players} players, {seconds} s: {bytes / 1024.0 / seconds:0} KiB/s written to the journal;"));
            Print("flush latency of a tick's entries", waits);
            Print("baseline, an 8 KB write and flush on the same disk", Flushes(folder));
            return 0;
        }
        finally
        {
            await journal.StopAsync(default);
            Directory.Delete(folder, recursive: true);
        }
    }

    private static void Print(string what, List<double> milliseconds)
    {
        milliseconds.Sort();
        Console.WriteLine(FormattableString.Invariant($"{what}: median {At(0.5):0.0} ms, p99 {At(0.99):0.0}, max of {milliseconds.Count} {At(1):0.0}"));

        double At(double part) => milliseconds[(int)(part * (milliseconds.Count - 1))];
    }

    private static List<double> Flushes(string folder)
    {
        var block = new byte[8192];
        var times = new List<double>();
        using var handle = File.OpenHandle(Path.Combine(folder, "alone"), FileMode.CreateNew, FileAccess.Write);
        for (var i = 0; i < 500; i++)
        {
            Thread.Sleep(20);
            var began = Stopwatch.GetTimestamp();
            RandomAccess.Write(handle, block, (long)i * block.Length);
            RandomAccess.FlushToDisk(handle);
            times.Add(Stopwatch.GetElapsedTime(began).TotalMilliseconds);
        }

        return times;
    }

    private static (List<double> Milliseconds, long Bytes) Play(Journal journal, JournalFiles files, int players, int seconds)
    {
        var planet = new Planet(7, 8000);
        var place = planet.SpawnPlace(new PlayerId(1));
        var incarnation = Guid.NewGuid();
        var simulation = new Simulation.Simulation("a", incarnation, planet, new SimulationOptions { PlayersPerServerMax = players }, new TerrainOptions());
        simulation.MapChanged(new MeshView(
            1, [new ServerView("a", incarnation, true, true, "", 1, "")],
            [new RegionView(RegionId.At(place), 1, "a", incarnation, null, default, BackupSynced: false, Open: true, Moving: false)]));
        var region = simulation.World.Regions.Single();

        var waits = new List<double>();
        var waiting = new Queue<(ulong Number, long Since)>();
        var (connected, before) = (0, 0L);
        var schedule = new TickSchedule(MonotonicClock.NowMicroseconds, ProtocolLimits.TickRate);
        for (var tick = 0; tick < (seconds + 2) * ProtocolLimits.TickRate;)
        {
            journal.DrainInto(simulation);
            while (waiting.TryPeek(out var oldest) && region.Log.Journaled >= oldest.Number)
                waits.Add(Stopwatch.GetElapsedTime(waiting.Dequeue().Since).TotalMilliseconds);
            var now = MonotonicClock.NowMicroseconds;
            if (!schedule.TryBegin(now))
            {
                Thread.Sleep(TimeSpan.FromMicroseconds(50));
                continue;
            }

            // Two seconds to become warm.
            if (++tick == 2 * ProtocolLimits.TickRate)
            {
                waits.Clear();
                before = files.Bytes;
            }

            simulation.LeaseAnswered(new LeaseGrant(region.Id, 1, LeaseAnswer.Granted, now));
            while (region.IsAuthoritative && connected < players)
            {
                var ticket = new Ticket(new PlayerId((ulong)++connected), 1, DateTimeOffset.MaxValue, Guid.NewGuid(), default, false, "a", "x");
                simulation.ClientConnected(connected, ticket, ConnectReason.Join);
            }

            foreach (var player in region.Players)
                player.Changed = true;
            var number = region.Log.Number;
            simulation.Step(now, DateTimeOffset.UnixEpoch);
            HandOut(simulation, journal, place);
            if (region.Log.Number > number)
                waiting.Enqueue((region.Log.Number, Stopwatch.GetTimestamp()));
        }

        return (waits, files.Bytes - before);
    }

    private static void HandOut(Simulation.Simulation simulation, Journal journal, WorldPosition place)
    {
        var output = simulation.Output;
        foreach (var entry in output.Entries)
        {
            if (entry.Connection == OutputEntry.Journal)
                journal.Add(output.Bytes(entry));
        }

        var requests = output.Requests.ToArray();
        output.Clear();
        journal.Wake();
        foreach (var request in requests)
        {
            if (request is LoadRegion region)
                simulation.RegionLoaded(new RegionLoad(region.Region, region.Epoch, SaveOutcome.Committed, IsNew: false, [], []));
            else if (request is LoadPlayer load)
                simulation.PlayerLoaded(
                    new PlayerLoad(load.Connection, load.Player, load.Session, LoadOutcome.Claimed, 1, RegionId.At(place), place, default));
            else if (request is SaveRegion save)
                simulation.RegionSaved(new SaveResult(save.Region, save.Epoch, save.Number, SaveOutcome.Committed, []));
        }
    }
}
