using System.Globalization;
using PlanetarySurvival.Benchmarks.Capacity;
using PlanetarySurvival.Bots.Reports;
using PlanetarySurvival.Integration.Tests.Crashes;

namespace PlanetarySurvival.Benchmarks.Crowds;

/// <summary>A crowd of light bots in one region, on a real game server with a replica.</summary>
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

    /// <param name="players">The smallest crowd.</param>
    /// <param name="grows">Whether it then grows until the server no longer holds it.</param>
    public static async Task<int> RunAsync(int players, bool grows)
    {
        Environment.SetEnvironmentVariable("Simulation__PlayersPerServerMax", "2000");
        Environment.SetEnvironmentVariable("Simulation__SpawnPoints__0", $"{MiddleMetres},7930,{MiddleMetres}");
        Environment.SetEnvironmentVariable("Planning__DivideRegions", "false");
        await using var mesh = await RunningMesh.StartAsync(Servers);

        // The first crowd only gives the compiler time.
        await PlayAsync(mesh, players);
        var rungs = new List<Rung>();
        while (rungs.Count < Rounds || (grows && rungs[^1].IsHeld))
            rungs.Add(await PlayAsync(mesh, rungs.Count < Rounds ? players : rungs[^1].Players + PlayersStep));

        Console.WriteLine("\n  players  inputs  snapshots  cores  tick threads  generator  tick p99, ms   MB");
        rungs.ForEach(Console.WriteLine);
        return Figure.Print(
        [
            new("the largest crowd held", rungs.LastOrDefault(rung => rung.IsHeld)?.Players ?? 0, Min: players),
            new("memory beyond 1 MB a player, MB", rungs.Max(rung => rung.Load.Megabytes - rung.Players), Max: 400),
            Figure.Loss("inputs lost", rungs.Sum(rung => rung.Light.InputsLost)),
        ]);
    }

    private static async Task<Rung> PlayAsync(RunningMesh mesh, int players)
    {
        string[] options = ["--light", $"{players - 1}", "--gather", $"{MiddleMetres}", "--loss", "1", "--relay", "0", "--behaviours", "crowd=1"];
        using var crowd = mesh.Begin(bots: 1, "good", Seconds, options);
        var (report, load) = await ServerLoad.MeasureAsync(mesh, Servers, crowd);
        return new Rung(players, report.Light!, load, report.Cost.ProcessorPercent / 100);
    }

    private sealed record Rung(int Players, LightReport Light, ServerLoad Load, double GeneratorCores)
    {
        public bool IsHeld => Light.Players == Players - 1 && Light.InputsAppliedPerSecond >= RateMin;

        public override string ToString() => string.Create(
            CultureInfo.InvariantCulture,
            $"{Light.Players + 1,9}{Light.InputsAppliedPerSecond,8:0.0}{Light.SnapshotsPerSecond,11:0.0}{Load.Cores,7:0.000}" +
            $"{Load.Threads.FirstOrDefault(thread => thread.Name == "Tick").Cores,14:0.000}{GeneratorCores,11:0.00}" +
            $"{Load.TickMillisecondsP99,14:0.0}{Load.Megabytes,5:0}");
    }
}
