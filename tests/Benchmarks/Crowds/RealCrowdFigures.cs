using System.Globalization;
using PlanetarySurvival.Benchmarks.Capacity;
using PlanetarySurvival.Bots.Reports;
using PlanetarySurvival.Integration.Tests.Crashes;

namespace PlanetarySurvival.Benchmarks.Crowds;

/// <summary>
/// A crowd of light bots in one region, on a real game server with a replica. Two meshes run, one with all services of another build.
/// The crowd visits them in turn, because the cores' speed drifts within minutes, and grows until neither holds it.
/// </summary>
internal static class RealCrowdFigures
{
    private const int Servers = 2;
    private const int Seconds = 15;
    private const int Rounds = 3;
    private const int PlayersStep = 50;

    /// <summary>The square lies this far from the pole along both axes, which keeps it clear of every boundary.</summary>
    private const int MiddleMetres = 750;

    /// <summary>Inputs a second at which a server counts as keeping up.</summary>
    private const double RateMin = 88;

    /// <param name="checkout">Of the other build.</param>
    /// <param name="playersFirst">The smallest crowd.</param>
    /// <param name="grows">False compares only the CPU time of that crowd.</param>
    public static async Task<int> RunAsync(string checkout, int playersFirst, bool grows)
    {
        if (!Checkout.HasBuilt(checkout, Checkout.Services))
            return 1;

        Environment.SetEnvironmentVariable("Simulation__PlayersPerServerMax", "2000");
        Environment.SetEnvironmentVariable("Simulation__SpawnPoints__0", $"{MiddleMetres},7930,{MiddleMetres}");
        Environment.SetEnvironmentVariable("Planning__DivideRegions", "false");
        await using var oldMesh = await Checkout.StartAsync(checkout, Servers);
        await using var newMesh = await RunningMesh.StartAsync(Servers);
        var (old, current) = (new Build("old", oldMesh), new Build("new", newMesh));

        // The first crowd only gives the compiler time.
        await old.PlayAsync(playersFirst);
        await current.PlayAsync(playersFirst);
        old.Rungs.Clear();
        current.Rungs.Clear();
        return grows ? await GrowAsync(old, current, playersFirst) : await CompareAsync(old, current, playersFirst);
    }

    private static async Task<int> GrowAsync(Build old, Build current, int playersFirst)
    {
        for (var players = playersFirst; old.HoldsAll || current.HoldsAll; players += PlayersStep)
        {
            foreach (var build in new[] { old, current }.Where(build => build.HoldsAll))
                await build.PlayAsync(players);
        }

        if (!old.Rungs[0].IsHeld || !current.Rungs[0].IsHeld)
        {
            Console.Error.WriteLine($"The builds do not both hold {playersFirst} players. Begin with fewer.");
            return 1;
        }

        var largest = (double)current.Rungs.Last(rung => rung.IsHeld).Players / old.Rungs.Last(rung => rung.IsHeld).Players;
        var figure = new Figure("the largest crowd held, over the old build's", largest, Min: 1 / Figure.OverBaselineMax);
        return await CompareAsync(old, current, playersFirst, figure);
    }

    private static async Task<int> CompareAsync(Build old, Build current, int players, params Figure[] more)
    {
        var ratios = new List<double>();
        for (var round = 0; round < Rounds; round++)
        {
            var cores = (await old.PlayAsync(players)).Load.Cores;
            ratios.Add((await current.PlayAsync(players)).Load.Cores / cores);
        }

        Console.WriteLine("\nbuild  players  inputs  snapshots  cores  tick threads  generator  tick p99, ms   MB");
        old.Rungs.Concat(current.Rungs).ToList().ForEach(Console.WriteLine);
        return Figure.Print(
        [
            new($"CPU for {players} players, over the old build's", ratios.Order().ElementAt(Rounds / 2), Max: Figure.OverBaselineMax),
            .. more,
            new("memory beyond 1 MB a player, MB", current.Rungs.Max(rung => rung.Load.Megabytes - rung.Players), Max: 400),
            new("acknowledged inputs lost", current.Rungs.Sum(rung => rung.Light.InputsLost), Max: 0),
        ]);
    }

    private sealed class Build(string name, RunningMesh mesh)
    {
        public List<Rung> Rungs { get; } = [];

        public bool HoldsAll => Rungs.TrueForAll(rung => rung.IsHeld);

        public async Task<Rung> PlayAsync(int players)
        {
            string[] options =
                ["--light", $"{players - 1}", "--gather", $"{MiddleMetres}", "--loss", "1", "--relay", "0", "--behaviours", "crowd=1"];
            using var crowd = mesh.Begin(bots: 1, "good", Seconds, options);
            var (report, load) = await ServerLoad.MeasureAsync(mesh, Servers, crowd);
            Rungs.Add(new Rung(name, players, report.Light!, load, report.Cost.ProcessorPercent / 100));
            Console.WriteLine(Rungs[^1]);
            return Rungs[^1];
        }
    }

    private sealed record Rung(string Build, int Players, LightReport Light, ServerLoad Load, double GeneratorCores)
    {
        public bool IsHeld => Light.Players == Players - 1 && Light.InputsAppliedPerSecond >= RateMin;

        public override string ToString() => string.Create(
            CultureInfo.InvariantCulture,
            $"{Build,-5}{Light.Players + 1,9}{Light.InputsAppliedPerSecond,8:0.0}{Light.SnapshotsPerSecond,11:0.0}{Load.Cores,7:0.000}" +
            $"{Load.Threads.FirstOrDefault(thread => thread.Name == "Tick").Cores,14:0.000}{GeneratorCores,11:0.00}" +
            $"{Load.TickMillisecondsP99,14:0.0}{Load.Megabytes,5:0}");
    }
}
