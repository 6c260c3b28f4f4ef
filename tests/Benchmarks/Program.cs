using System.Globalization;
using PlanetarySurvival.Benchmarks;
using PlanetarySurvival.Benchmarks.Edge;
using PlanetarySurvival.Benchmarks.Images;
using PlanetarySurvival.Benchmarks.Planner;
using PlanetarySurvival.Benchmarks.Play;
using PlanetarySurvival.Benchmarks.Seeing;
using PlanetarySurvival.Benchmarks.Server;
using PlanetarySurvival.Benchmarks.Snapshots;
using PlanetarySurvival.Benchmarks.Start;
using PlanetarySurvival.Benchmarks.Transport;
using PlanetarySurvival.Benchmarks.Trials;
using PlanetarySurvival.Benchmarks.World;
using PlanetarySurvival.Integration.Tests.Crashes;

if (!OperatingSystem.IsLinux())
{
    Console.Error.WriteLine("The benchmarks need Linux (/proc, signals and thread clocks): run them in WSL, a virtual machine or a container.");
    return 1;
}

return args switch
{
    ["start"] => await StartFigures.RunAsync(busyLoopsPerCore: 0),
    ["start", var loops] when IsNumber(loops, out var number) => await StartFigures.RunAsync(number),
    ["play"] => await PlayFigures.RunAsync(50, "good", 60),
    ["play", var bots, var network] when IsNumber(bots, out var number) => await PlayFigures.RunAsync(number, network, 60),
    ["play", var bots, var network, var seconds] when IsNumber(bots, out var number) && IsNumber(seconds, out var time) =>
        await PlayFigures.RunAsync(number, network, time),
    ["trials", var name] when Trial.Named(name) is { Count: > 0 } trials => await TrialFigures.RunAsync(trials, rounds: 10, bots: 24, servers: 3),
    ["trials", var name, var rounds, var bots, var servers] when Trial.Named(name) is { Count: > 0 } trials && IsNumber(rounds, out var number) &&
        IsNumber(bots, out var crowd) && IsNumber(servers, out var count) => await TrialFigures.RunAsync(trials, number, crowd, count),
    ["upgrade", var checkout] => await RollingUpgrade.RunAsync(checkout),
    ["terrain"] => TerrainFigures.Run(),
    ["voxels"] => Voxels(),
    ["voxels", var hours] when IsNumber(hours, out var number) => VoxelHours.Run(number),
    ["queries"] => Figures.Run(typeof(QuerySamples), typeof(QueryRays), typeof(QuerySweeps)),
    ["meshes"] => Figures.Run(typeof(ChunkMeshes)),
    ["movement"] => MovementFigures.Run(),
    ["bodies", .. var more] => BodyFigures.Run(more),
    ["snapshots"] => SnapshotFigures.Run(),
    ["transport"] => TransportFigures.Run(seconds: 10),
    ["transport", var seconds] when IsNumber(seconds, out var number) => TransportFigures.Run(number),
    ["transport-server", var way, var seconds] when IsNumber(seconds, out var number) => TransportFigures.Serve(way, number),
    ["edge"] => EdgeFigures.Run(seconds: 10),
    ["edge", var seconds] when IsNumber(seconds, out var number) => EdgeFigures.Run(number),
    ["edge-relay", var port] when IsNumber(port, out var number) => EdgeFigures.Serve(number),
    ["region"] => RegionFigures.Run(ticks: 6_000),
    ["region", var ticks] when IsNumber(ticks, out var number) => RegionFigures.Run(number),
    ["edits"] => EditFigures.Run(),
    ["journal"] => await JournalFigures.RunAsync(players: 50, seconds: 30),
    ["journal", var players] when IsNumber(players, out var number) => await JournalFigures.RunAsync(number, seconds: 30),
    ["storage"] => await StorageFigures.RunAsync(),
    ["planner"] => PlannerFigures.Run(),
    ["planner", var days] when IsNumber(days, out var number) => PlannerFigures.RunDays(number),
    ["maps"] => MapFigures.Run(),
    ["images"] => await ImageFigures.RunAsync(),
    ["seeing"] => await new SeeingFigures(bots: 30, servers: 3).RunAsync(),
    ["seeing", var bots, var servers] when IsNumber(bots, out var crowd) && IsNumber(servers, out var count) =>
        await new SeeingFigures(crowd, count).RunAsync(),
    _ => Help(),
};

static bool IsNumber(string text, out int number) => int.TryParse(text, CultureInfo.InvariantCulture, out number) && number > 0;

static int Voxels()
{
    VoxelEditTimes.Print();
    return Figures.Run(typeof(VoxelReads), typeof(VoxelEdits), typeof(VoxelDeltas), typeof(VoxelDemand));
}

static int Help()
{
    Console.Error.WriteLine("""
        start [loops]      seconds from "dotnet run" until the bots play, with so many busy loops on each core (none)
        play [bots network [seconds]]
                           what players feel in a whole mesh, beside the goals: 50 bots, network good, home, mobile or awful, for a minute
        trials kill-server|stop-server|drain-server|kill-leader|stop-leader|kill-database|hang-database|kill-cache|kill-all|all|calm [rounds bots servers]
                           how long until others act, how long players stand still, and what is lost, while players cross borders all the time and 2 % of
                           their datagrams get lost (10 rounds, 24 bots, 3 servers); a calm round is a minute,
                           of which it says what a game server takes of a core
        upgrade <folder>   a rolling upgrade from the checkout that is built there to this build, while its bots play; fails if a session or anything
                           acknowledged is lost (three minutes)
        transport [seconds]
                           a server's processor time for 500 clients at 90 Hz: ours, plain sockets and LiteNetLib in one run (10 s each)
        edge [seconds]     datagrams a second that a core passes on in the gateway's relay, what it adds to a round trip, also under a flood of garbage;
                           beside nginx, if that is there (10 s each)
        terrain            how fast the planet is made: chunks a second, noise, classification (half a minute)
        voxels             reads and edits of voxels
        voxels <hours>     that many simulated hours of edits and chunks that come and go, and the memory they hold
        queries            samples, rays and sweeps of the ground
        meshes             a chunk's mesh, against plain surface nets
        movement           a player's step, by what the player does and by how many there are
        bodies [ticks]     thread time of a tick of 250 to 2000 bodies that do not sleep, and of 4096 that do (6000 ticks)
        snapshots          what a client is told of 50 others: bits, time to write it for 500 clients, and how right the picture is over a bad link
        region [ticks]     thread time of a tick with everything, for 50 to 500 players and four bodies each at equal density (6000 ticks)
        edits              what an edit costs a server from input to output, and its bytes in the log, to clients and in the database
        journal [players]  how long an acknowledgement waits for the disk, and how many bytes a second that is (50 players, half a minute)
        storage            a region with 100000 edits in a PostgreSQL with fsync: edits a second, and how long until they are back
        planner            what a leading coordinator computes for 1000 servers, 20000 regions and 50000 players
        planner <days>     that many simulated days of moving crowds: how their load is spread, and how often they are moved
        maps               what a change of the map costs that 1000 servers are told of, with 20000 regions: bytes, and time of both sides
        images             size and start-up time of what ./build images made, each run in a mesh on a read-only root (as root)
        seeing [bots servers]
                           what a player costs a game server, and what metrics, traces and the live map do (30 bots, 3 servers)
        """);
    return 1;
}
