using System.Globalization;
using PlanetarySurvival.Benchmarks.Capacity;
using PlanetarySurvival.Bots.Reports;
using PlanetarySurvival.Integration.Tests.Crashes;

namespace PlanetarySurvival.Benchmarks.Crowds;

/// <summary>
/// A crowd of light bots in one region, on a real game server with a replica. It grows until the server no longer holds it: first on the
/// game servers of another build, then on this one's.
/// </summary>
internal static class RealCrowdFigures
{
    private const int Servers = 2;
    private const int Seconds = 20;
    private const int Rounds = 3;
    private const int PlayersStep = 50;

    /// <summary>The square lies this far from the pole along both axes, which keeps it clear of every boundary.</summary>
    private const int MiddleMetres = 750;

    /// <summary>Inputs a second, and snapshots before the 1 % loss, at which a server counts as keeping up.</summary>
    private const double RateMin = 88;

    public static async Task<int> RunAsync(string checkout, int playersFirst)
    {
        var program = Path.GetFullPath(Path.Combine(checkout, "GameServer/bin/Release/net10.0/GameServer"));
        if (!File.Exists(program))
        {
            Console.Error.WriteLine($"GameServer is not built in {checkout}. Run 'dotnet build GameServer -c Release' there.");
            return 1;
        }

        Environment.SetEnvironmentVariable("Simulation__PlayersPerServerMax", "2000");
        Environment.SetEnvironmentVariable("Simulation__StandbyClientsMax", "4096");
        Environment.SetEnvironmentVariable("Simulation__SpawnPoints__0", $"{MiddleMetres},7930,{MiddleMetres}");
        Environment.SetEnvironmentVariable("Planning__DivideRegions", "false");
        var old = await GrowAsync(program, playersFirst);
        var held = (await GrowAsync(program: null, playersFirst)).FindAll(rung => rung.IsHeld);
        if (old.FindLast(rung => rung.IsUnshed) is not { Players: var players } || held is [])
        {
            Console.Error.WriteLine($"The builds do not both hold {playersFirst} players without shedding load. Begin with fewer.");
            return 1;
        }

        var pairs = await CompareAsync(program, players);
        Console.WriteLine("\nbuild  players  inputs  snapshots  cores  tick threads  generator  tick p99, ms   MB");
        foreach (var rung in old.Concat(held).Concat(pairs.SelectMany(pair => new[] { pair.Old, pair.New })))
            Console.WriteLine(rung);
        var ratios = pairs.Select(pair => pair.New.Load.Cores / pair.Old.Load.Cores).Order();
        return Figure.Print(
        [
            new($"CPU for {players} players, over the old build's", ratios.ElementAt(Rounds / 2), Max: 0.75),
            new("the largest crowd held, over the old build's", (double)held[^1].Players / old.Last(rung => rung.IsHeld).Players, Min: 1.3),
            new("memory beyond 1 MB a player, MB", held.Max(rung => rung.Load.Megabytes - rung.Players), Max: 400),
            new("acknowledged inputs lost", held.Sum(rung => rung.Light.InputsLost), Max: 0),
        ]);
    }

    private static async Task<List<Rung>> GrowAsync(string? program, int players)
    {
        await using var mesh = await StartAsync(program);

        // The first crowd only gives the compiler time.
        await PlayAsync(mesh, program, players);
        var rungs = new List<Rung>();
        for (; rungs is [] or [.., { IsHeld: true }]; players += PlayersStep)
            rungs.Add(await PlayAsync(mesh, program, players));
        return rungs;
    }

    // The cores' speed drifts within minutes, so the builds take turns. The first turn gives the compiler time.
    private static async Task<List<(Rung Old, Rung New)>> CompareAsync(string program, int players)
    {
        await using var old = await StartAsync(program);
        await using var current = await StartAsync(program: null);
        var pairs = new List<(Rung, Rung)>();
        for (var round = 0; round <= Rounds; round++)
            pairs.Add((await PlayAsync(old, program, players), await PlayAsync(current, program: null, players)));
        return pairs[1..];
    }

    private static Task<RunningMesh> StartAsync(string? program) => RunningMesh.StartAsync(Servers, configure: resources =>
    {
        foreach (var server in resources.Where(resource => resource.Name.StartsWith("game-server-", StringComparison.Ordinal)))
        {
            var executable = server.Annotations.OfType<ExecutableAnnotation>().Last();
            executable.Command = program ?? executable.Command;
        }
    });

    private static async Task<Rung> PlayAsync(RunningMesh mesh, string? program, int players)
    {
        string[] options = ["--light", $"{players - 1}", "--gather", $"{MiddleMetres}", "--loss", "1", "--relay", "0", "--behaviours", "crowd=1"];
        using var crowd = mesh.Begin(bots: 1, "good", Seconds, options);
        var (report, load) = await ServerLoad.MeasureAsync(mesh, Servers, crowd);
        var rung = new Rung(program is null ? "new" : "old", players, report.Light!, load, report.Cost.ProcessorPercent / 100);
        Console.WriteLine(rung);
        return rung;
    }

    private sealed record Rung(string Build, int Players, LightReport Light, ServerLoad Load, double GeneratorCores)
    {
        public bool IsHeld => Light.Players == Players - 1 && Light.InputsAppliedPerSecond >= RateMin;

        public bool IsUnshed => IsHeld && Light.SnapshotsPerSecond >= 0.99 * RateMin;

        public override string ToString() => string.Create(
            CultureInfo.InvariantCulture,
            $"{Build,-5}{Light.Players + 1,9}{Light.InputsAppliedPerSecond,8:0.0}{Light.SnapshotsPerSecond,11:0.0}{Load.Cores,7:0.000}" +
            $"{Load.Threads.FirstOrDefault(thread => thread.Name == "Tick").Cores,14:0.000}{GeneratorCores,11:0.00}" +
            $"{Load.TickMillisecondsP99,14:0.0}{Load.Megabytes,5:0}");
    }
}
