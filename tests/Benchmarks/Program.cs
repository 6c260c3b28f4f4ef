using System.Globalization;
using PlanetarySurvival.Benchmarks;
using PlanetarySurvival.Benchmarks.Aged;
using PlanetarySurvival.Benchmarks.Building;
using PlanetarySurvival.Benchmarks.Capacity;
using PlanetarySurvival.Benchmarks.Clients;
using PlanetarySurvival.Benchmarks.Comparing;
using PlanetarySurvival.Benchmarks.Creatures;
using PlanetarySurvival.Benchmarks.Crowds;
using PlanetarySurvival.Benchmarks.Links;
using PlanetarySurvival.Benchmarks.Play;
using PlanetarySurvival.Benchmarks.Start;
using PlanetarySurvival.Benchmarks.Trials;
using PlanetarySurvival.Integration.Tests.Crashes;

if (!OperatingSystem.IsLinux())
{
    Console.Error.WriteLine("The benchmarks need Linux (/proc and signals): run them in WSL, a virtual machine or a container.");
    return 1;
}

return args switch
{
    [.. var benchmark, "beside", var checkout] => await Comparison.RunAsync(benchmark, checkout),
    ["start"] => await StartFigures.RunAsync(busyLoopsPerCore: 0),
    ["start", var loops] when IsNumber(loops, out var number) => await StartFigures.RunAsync(number),
    ["reload"] => await ReloadFigures.RunAsync(rounds: 3),
    ["reload", var rounds] when IsNumber(rounds, out var number) => await ReloadFigures.RunAsync(number),
    ["logins"] => await LoginFigures.RunAsync(),
    ["capacity", .. var more] when Capacity(more) is { } run => await CapacityFigures.RunAsync(run),
    ["overload"] => await OverloadFigures.RunAsync(players: 600, seconds: 150),
    ["overload", .. var more] when Numbers(more) is [var players, var seconds] => await OverloadFigures.RunAsync(players, seconds),
    ["native"] => await NativeFigures.RunAsync(),
    ["native-managed", var gateway] => await NativeFigures.PlayAsync(new Uri(gateway)),
    ["play"] => await PlayFigures.RunAsync(50, "good", 60),
    ["play", var bots, var network] when IsNumber(bots, out var number) => await PlayFigures.RunAsync(number, network, 60),
    ["play", var bots, var network, var seconds] when IsNumber(bots, out var number) && IsNumber(seconds, out var time) =>
        await PlayFigures.RunAsync(number, network, time),
    ["play", var bots, var network, "among", var light] when IsNumber(bots, out var number) && IsNumber(light, out var others) =>
        await PlayFigures.RunAsync(number, network, 60, others),
    ["trials", var name] when Trial.Named(name) is { Count: > 0 } trials => await TrialFigures.RunAsync(trials, rounds: 10, bots: 24, servers: 3),
    ["trials", var name, var rounds, var bots, var servers, .. var network] when Trial.Named(name) is { Count: > 0 } trials &&
        IsNumber(rounds, out var number) && IsNumber(bots, out var crowd) && IsNumber(servers, out var count) && network.Length < 2 =>
        await TrialFigures.RunAsync(trials, number, crowd, count, network.FirstOrDefault("good")),
    ["moves", .. var phases] when phases.All(MoveFigures.Phases.Contains) => await MoveFigures.RunAsync(phases is [] ? MoveFigures.Phases : phases),
    ["update", var checkout] => await RollingUpdate.RunAsync(checkout),
    ["links"] => LinkFigures.Run(seeds: 4),
    ["links", var seeds] when IsNumber(seeds, out var number) => LinkFigures.Run(number),
    ["voice"] => VoiceFigures.Run(seeds: 4),
    ["crowd"] => CrowdFigures.Run(),
    ["crowd", var mode and ("real" or "cpu"), var players] when IsNumber(players, out var number) =>
        await RealCrowdFigures.RunAsync(number, grows: mode == "real"),
    ["creatures"] => CreatureFigures.Run(seconds: 60),
    ["creatures", var seconds] when IsNumber(seconds, out var number) => CreatureFigures.Run(number),
    ["building"] => Figure.Print([.. BuildingFigures.Measure(), .. await TownFailover.MeasureAsync()]),
    ["building", "alone"] => Figure.Print(BuildingFigures.Measure()),
    ["building", "native"] => await TownHost.RunAsync(),
    ["commands"] => await TownCommands.RunAsync(),
    ["timers"] => TimerFigures.Run(),
    ["transport-server", var way, .. var more] when Numbers(more) is [var clients, var input, var snapshot, var rate, var seconds] =>
        BareTransports.Serve(way, new Traffic(clients, input, snapshot, rate), seconds),
    ["aged"] => await AgedFigures.RunAsync(),
    _ => Help(),
};

static bool IsNumber(string text, out int number) => int.TryParse(text, CultureInfo.InvariantCulture, out number) && number > 0;

static int[]? Numbers(string[] texts) =>
    Array.TrueForAll(texts, text => IsNumber(text, out _)) ? Array.ConvertAll(texts, text => int.Parse(text, CultureInfo.InvariantCulture)) : null;

static CapacityRun? Capacity(string[] words, string? game = null) => Numbers(words) switch
{
    [] => new CapacityRun(Players: 200, Servers: 1, Seconds: 60, game),
    [> CapacityRun.SdkBots and var players, var servers] => new CapacityRun(players, servers, Seconds: 60, game),
    [> CapacityRun.SdkBots and var players, var servers, var seconds] => new CapacityRun(players, servers, seconds, game),
    null when game is null && words is [.. var numbers, "survival"] => Capacity(numbers, "Survival"),
    _ => null,
};

static int Help()
{
    Console.Error.WriteLine("""
        A benchmark prints its figures and their goals, and fails only if data is lost. Append "beside <folder>" to compare it with a built
        checkout of the baseline, 3f13dab5. It then also fails if a cost has grown by more than its noise.

        start [loops]      seconds from "dotnet run" until the bots play, with this many busy loops per core (default: none)
        reload [rounds]    seconds from saving a rule in the template's game until the world runs it (3 rounds, three minutes)
        logins             password logins a second, with eight clients (a minute)
        capacity [players servers [seconds]] [survival]
                           CPU, memory, download, errors and lag of five or more relayed players with 50 in view, beside bare UDP sockets
                           and LiteNetLib (200 players, 1 server, 60 s, without the game)
        overload [players seconds]
                           one server is offered more players than it can carry (600, 150 s)
        native             the C library beside the managed SDK with 50 players in view, and the terrain in an eye's view (three minutes)
        play [bots network [seconds]]
                           latency and prediction error in a full mesh; network is one of the bots' profiles (50 bots, good, 60 s)
        play <bots> <network> among <light bots>
                           the same in a crowd that gathers at the spawn
        trials kill-server|stop-server|drain-server|kill-leader|stop-leader|kill-database|hang-database|kill-cache|kill-all|all|calm
               [rounds bots servers [network]]
                           chaos experiments: recovery time, player pauses and data loss, while players keep crossing region boundaries
                           with 2 % packet loss (10 rounds, 24 bots, 3 servers); a calm round lasts a minute, injects no fault
                           and reports the CPU usage of a game server
        moves [transfers] [drains] [restart] [vanish] [vanish-with-leader]
                           the gap between applied inputs in transfers, drains, a rolling restart and the loss of a server's machine,
                           on loopback and with a round trip of 60 ms (all five: six minutes)
        update <folder>    a rolling update from another build of this release, whose services are built in <folder>; it has no costs to
                           compare (three minutes)
        links [seeds]      lag, bandwidth, hand motion and hits on narrow, distant and jittery links, in simulated time (4 seeds)
        voice              latency, missed frames, input lag and the tick with speakers (two minutes)
        crowd              in one process: what 100 to 1000 players in a 100 m square see and cost (one minute)
        crowd cpu <players>
                           real processes: the CPU time of a crowd on one server (three minutes)
        crowd real <players>
                           the same, and then the crowd grows in steps of 50 until the server no longer holds it (ten minutes from 200)
        creatures [seconds]
                           a server's tick with 1000 hunting creatures, and with 10000 sleeping ones (60 s)
        building [alone]   a step inside a base, a base's download, and the tick with 100000 pieces; without "alone" also a failover of real
                           servers (one minute, or nine)
        building native    the C library's calls for pieces, plants and voice, without bases and among 16 (four minutes)
        commands           the commands of ops that read or change a world, among 5000 and 650000 pieces (ten minutes)
        timers             a server's tick with 100000 waiting timers, and when all of them are overdue (20 s)
        aged               login, tick, polls and failover in a world of one year, beside one of a tenth its size (17 minutes)
        """);
    return 1;
}
