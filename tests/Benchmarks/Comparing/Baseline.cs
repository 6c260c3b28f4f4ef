namespace PlanetarySurvival.Benchmarks.Comparing;

/// <summary>
/// What each benchmark is compared in with the baseline: release 2.0, commit 3f13dab5. That build's output cannot change, so this one keeps
/// the form of the lines that are matched here. docs/benchmarks.md lists the same noise.
/// </summary>
internal static class Baseline
{
    /// <summary>CPU time and durations.</summary>
    private static readonly Noise Time = new(25);

    /// <summary>Bytes, memory, and all that is measured in simulated time.</summary>
    private static readonly Noise Amount = new(10);

    /// <summary>A pause or a recovery in ms, which depends on where in a heartbeat the fault falls.</summary>
    private static readonly Noise Pause = new(50, Absolute: 100);

    /// <summary>A lag or a gap in ms, which comes in steps of a snapshot.</summary>
    private static readonly Noise Lag = new(25, Absolute: 22);

    /// <summary>The baseline's <c>native</c> would first build the C library of release 1.3, which needs .NET 10. It gets its own instead.</summary>
    public static void LinkOwnNativeLibrary(string folder)
    {
        var earlier = new DirectoryInfo(Path.Combine(Directory.CreateDirectory(Path.Combine(folder, "artifacts")).FullName, "native-3d4dd7ab"));
        if (!earlier.Exists && earlier.LinkTarget is null)
            earlier.CreateAsSymbolicLink(Path.Combine("engines", "c"));
    }

    /// <summary>The baseline's command for a benchmark, and the costs; null if there are none.</summary>
    /// <param name="benchmark">This build's command.</param>
    /// <param name="folder">The baseline's checkout. Some of its benchmarks need another build to run beside, and are given their own.</param>
    public static (string[] Command, Cost[] Costs)? Of(string[] benchmark, string folder) => benchmark switch
    {
        ["start", ..] => (benchmark, [new("s until all bots play", @"^ *# s  (\d+) of \1 bots play", Time)]),
        ["reload", .. var rounds] => (["reload", folder, .. rounds], [new("s until a saved rule is live", "^ *# s$", Time)]),
        ["logins"] => (["entrance", folder], [new("logins a second and core", "logins a second, # for each core", Time) { IsRate = true }]),
        ["capacity", ..] => (benchmark, Capacity),
        ["overload", ..] => (benchmark, [new("players admitted", "players offered: # play", Time) { IsRate = true }]),
        ["native"] => (benchmark, Native),
        ["play", ..] => (benchmark, Play),
        ["trials", ..] => (benchmark, Trials),
        ["moves", ..] => (benchmark, Moves(benchmark[1..] is [_, ..] phases ? phases : Benchmarks.Trials.MoveFigures.Phases)),
        ["links", ..] => (benchmark, Links),
        ["voice"] => (benchmark, Voice),
        ["crowd"] => (["crowd", folder], Crowd),
        ["crowd", "real" or "cpu", var players] =>
            (["crowd", folder, "cpu", players], [new("cores of the game servers", $"^(?:old|new)? +{players} +~ +~ +#", Time)]),
        ["creatures", ..] => (benchmark, Creatures),
        ["timers"] => (benchmark, Timers),
        ["building", "alone"] => (benchmark, Building),
        ["building"] => (benchmark, [.. Building, Cost.OfFigure("among the towns, over that", Time)]),
        ["building", "native"] => (benchmark, [new("p99, us", @"^(?<row>\d+ bases: \w+), p99, us *#", new(50, Absolute: 20))]),
        ["commands"] => (benchmark, [new("s", "^(?<row>ops .* pieces), s *#", Time with { Absolute = 0.5 })]),
        ["aged"] => (benchmark, Aged),
        _ => null,
    };

    private static Cost[] Capacity =>
    [
        new("cores of the game servers", "^cores: game servers #", Time),
        new("cores of the coordinators", "^cores: .* coordinators #", Time with { Absolute = 0.01 }),
        new("cores of the relay", "^cores: .* relay #", Time with { Absolute = 0.01 }),
        new("MB of a game server", "^game servers: # MB", Amount),
        new("download, kbit/s", "^SDK bots: download #", Amount),
        new("upload, kbit/s", "^SDK bots: .* upload #", Amount),
        new("mean input lag, ms", "^input lag: mean #", Time),
        new("median head error, cm", "^head error of all who are shown, median / p99: #", Time),
    ];

    private static Cost[] Native =>
    [
        new("CPU of the C library, s", "^C library +~ +#", Time),
        new("its peak memory, MB", "^C library +~ +~ +~ +#", Amount),
        new("median draw calls in an eye's view", "^(?<row>default|standalone headset) +~ +#", Amount),
        new("median triangles in an eye's view", "^(?<row>default|standalone headset) +~ +~ +~ +#", Amount),
    ];

    private static Cost[] Play =>
    [
        Cost.OfFigure("input age in its snapshot, p99, ticks", Time with { Absolute = 2 }),
        Cost.OfFigure("prediction correction, p99, m", new(50, Absolute: 0.05)),
        Cost.OfFigure("remote head error, p99, m", new(50, Absolute: 0.05)),
    ];

    private static Cost[] Trials =>
    [
        new("median recovery time, ms", @"^(?<row>\S+), \d+ times\n  recovery time, ms +#", Pause),
        new("median of the longest pauses, ms", @"^(?<row>\S+), \d+ times\n.*\n  longest pause of any player, ms +#", Pause),
    ];

    private static Cost[] Links =>
    [
        Cost.OfFigure("lag before a stall on a 192 kbit/s uplink, s", Amount),
        Cost.OfFigure("median lag among 14 players on a 160 kbit/s downlink, s", Amount),
        Cost.OfFigure("upload at 200 ms, kbit/s", Amount),
        Cost.OfFigure("hand speed error with 40 ms of jitter, m/s", Amount),
        new("hits, %", @"^ *(?:shots that hit a runner|on the profile) (?<row>at \d+ ms|\w+)(?:, %)? +#", Amount) { IsRate = true },
        Cost.OfFigure("loopback lag, s", Amount),
    ];

    private static Cost[] Voice =>
    [
        Cost.OfFigure("from a frame's end to its playing on wifi, median, ms", Amount),
        Cost.OfFigure("frames played, %", Amount) with { IsRate = true },
        Cost.OfFigure("input lag on narrow among four speakers, over that without", Amount),
        Cost.OfFigure("the tick with 300 players and 30 speakers, over none", Time),
    ];

    private static Cost[] Crowd =>
    [
        new("kbit/s among", "^(?<row>300|1000|800 on a corner)  +#", Amount),
        new("Hz of the nearest five among", "^(?<row>300|1000|100 at 64 kbit/s)  +~ +~ +#", Amount) { IsRate = true },
        new("median head error in cm among", "^(?<row>300|1000)  +~ +~ +~ +~ +#", Amount with { Absolute = 1 }),
        new("the tick with 1000 players, ms", "^  the tick, ms +#", Time),
    ];

    private static Cost[] Creatures =>
    [
        new("median tick, us", "^(?<row>10,000 asleep|1,000 awake|1,000 at walls) +~ +~ +#", Time with { Absolute = 5 }),
        new("bytes allocated in plain ticks", "^(?<row>1,000 awake|1,000 at walls) .* % +#", Amount),
    ];

    private static Cost[] Timers =>
    [
        Cost.OfFigure("with 100,000 waiting timers, mean, us", Time with { Absolute = 5 }),
        Cost.OfFigure("after a week: seconds until all have fired", Amount),
        Cost.OfFigure("after a week: median tick, share of its period", Time with { Absolute = 0.02 }),
    ];

    private static Cost[] Building =>
    [
        Cost.OfFigure("a step on open ground, us", Time),
        Cost.OfFigure("a step inside five storeys, over that", Time),
        Cost.OfFigure("their download, kB", Amount),
        Cost.OfFigure("the tick with 50 players and no pieces, us", Time),
        Cost.OfFigure("with those pieces and the players inside, over that", Time),
    ];

    private static Cost[] Aged =>
    [
        new("median in a world of one year, ms", "^(?<row>polls|login|tick) +~ +#", Time),
        new("median pause of a failover there, ms", "^failover +~ +#", Pause),
    ];

    // A row has the figures of both networks, of which the lower counts.
    private static Cost[] Moves(string[] phases) => Array.ConvertAll(phases, phase => phase switch
    {
        "transfers" => new Cost("median gap at a transfer, ms", "^calm: transfers +~ +#", Lag),
        "drains" => new Cost("median gap at a migration, ms", "^drain: moves with a region +~ +#", Lag),
        "restart" => new Cost("longest gap, ms", @"^(?<row>restart \S+): longest of each second +~ +~ +~ +#", Pause),
        "vanish" => new Cost("median pause when a machine vanishes, ms", "^vanish: longest of each round +~ +#", Pause),
        _ => new Cost("the same with the leader, ms", "^vanish with the leader: longest of each round +~ +#", Pause),
    });
}
