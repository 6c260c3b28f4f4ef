using System.Globalization;
using PlanetarySurvival.Benchmarks;
using PlanetarySurvival.Benchmarks.Aged;
using PlanetarySurvival.Benchmarks.Capacity;
using PlanetarySurvival.Benchmarks.Clients;
using PlanetarySurvival.Benchmarks.Creatures;
using PlanetarySurvival.Benchmarks.Edge;
using PlanetarySurvival.Benchmarks.Images;
using PlanetarySurvival.Benchmarks.Planner;
using PlanetarySurvival.Benchmarks.Play;
using PlanetarySurvival.Benchmarks.Scale;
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
    ["local", var bots, var seconds, .. { Length: <= 1 } checkout] when Numbers([bots, seconds]) is [var crowd, var time] =>
        await LocalFigures.RunAsync(crowd, time, checkout.FirstOrDefault(".")),
    ["idle", .. var others] => await IdleFigures.RunAsync(others),
    ["reload"] => await ReloadFigures.RunAsync(rounds: 3),
    ["reload", var rounds] when IsNumber(rounds, out var number) => await ReloadFigures.RunAsync(number),
    ["capacity"] => await CapacityFigures.RunAsync(players: 200, servers: 1, seconds: 60),
    ["capacity", .. var more] when Numbers(more) is [var players, var servers] => await CapacityFigures.RunAsync(players, servers, seconds: 60),
    ["capacity", .. var more] when Numbers(more) is [var players, var servers, var seconds] => await CapacityFigures.RunAsync(players, servers, seconds),
    ["overload"] => await OverloadFigures.RunAsync(players: 600, seconds: 150),
    ["overload", .. var more] when Numbers(more) is [var players, var seconds] => await OverloadFigures.RunAsync(players, seconds),
    ["sdk"] => await SdkFigures.RunAsync(),
    ["sdk-client", var gateway] => await SdkFigures.PlayAsync(new Uri(gateway)),
    ["native"] => await NativeFigures.RunAsync(),
    ["native-managed", var gateway] => await NativeFigures.PlayAsync(new Uri(gateway)),
    ["reconnect"] => await ReconnectFigures.RunAsync(players: 1000),
    ["reconnect", var players] when IsNumber(players, out var number) => await ReconnectFigures.RunAsync(number),
    ["play"] => await PlayFigures.RunAsync(50, "good", 60),
    ["play", var bots, var network] when IsNumber(bots, out var number) => await PlayFigures.RunAsync(number, network, 60),
    ["play", var bots, var network, var seconds] when IsNumber(bots, out var number) && IsNumber(seconds, out var time) =>
        await PlayFigures.RunAsync(number, network, time),
    ["trials", var name] when Trial.Named(name) is { Count: > 0 } trials => await TrialFigures.RunAsync(trials, rounds: 10, bots: 24, servers: 3),
    ["trials", var name, var rounds, var bots, var servers] when Trial.Named(name) is { Count: > 0 } trials && IsNumber(rounds, out var number) &&
        IsNumber(bots, out var crowd) && IsNumber(servers, out var count) => await TrialFigures.RunAsync(trials, number, crowd, count),
    ["moves", .. var phases] when phases.All(MoveFigures.Phases.Contains) => await MoveFigures.RunAsync(phases is [] ? MoveFigures.Phases : phases),
    ["transfers"] => await TransferFigures.RunAsync(100_000),
    ["transfers", var count] when IsNumber(count, out var number) => await TransferFigures.RunAsync(number),
    ["upgrade", var checkout] => await RollingUpgrade.RunAsync(checkout, rollsBack: false),
    ["rollback", var checkout] => await RollingUpgrade.RunAsync(checkout, rollsBack: true),
    ["terrain"] => TerrainFigures.Run(),
    ["voxels"] => Voxels(),
    ["voxels", var hours] when IsNumber(hours, out var number) => VoxelHours.Run(number),
    ["queries"] => Figures.Run(typeof(QuerySamples), typeof(QueryRays), typeof(QuerySweeps)),
    ["meshes"] => Figures.Run(typeof(ChunkMeshes)),
    ["movement"] => MovementFigures.Run(),
    ["bodies", .. var more] => BodyFigures.Run(more),
    ["creatures"] => CreatureFigures.Run(seconds: 60),
    ["creatures", var seconds] when IsNumber(seconds, out var number) => CreatureFigures.Run(number),
    ["snapshots"] => SnapshotFigures.Run(),
    ["transport"] => TransportFigures.Run(seconds: 10),
    ["transport", var seconds] when IsNumber(seconds, out var number) => TransportFigures.Run(number),
    ["transport-server", var way, .. var more] when Numbers(more) is [var clients, var input, var snapshot, var seconds] =>
        TransportFigures.Serve(way, new Traffic(clients, input, snapshot), seconds),
    ["edge"] => EdgeFigures.Run(seconds: 10),
    ["edge", var seconds] when IsNumber(seconds, out var number) => EdgeFigures.Run(number),
    ["edge-relay", var port] when IsNumber(port, out var number) => EdgeFigures.Serve(number),
    ["region"] => RegionFigures.Run(ticks: 6_000),
    ["region", var ticks] when IsNumber(ticks, out var number) => RegionFigures.Run(number),
    ["edits"] => EditFigures.Run(),
    ["journal"] => await JournalFigures.RunAsync(players: 50, seconds: 30),
    ["journal", var players] when IsNumber(players, out var number) => await JournalFigures.RunAsync(number, seconds: 30),
    ["storage"] => await StorageFigures.RunAsync(),
    ["aged"] => await AgedFigures.RunAsync(),
    ["paging"] => await PagingFigures.RunAsync(),
    ["planner"] => PlannerFigures.Run(),
    ["planner", var days] when IsNumber(days, out var number) => PlannerFigures.RunDays(number),
    ["scale"] => ScaleFigures.Run(),
    ["maps"] => MapFigures.Run(),
    ["images"] => await ImageFigures.RunAsync(),
    ["seeing"] => await new SeeingFigures(bots: 30, servers: 3).RunAsync(),
    ["seeing", var bots, var servers] when IsNumber(bots, out var crowd) && IsNumber(servers, out var count) =>
        await new SeeingFigures(crowd, count).RunAsync(),
    _ => Help(),
};

static bool IsNumber(string text, out int number) => int.TryParse(text, CultureInfo.InvariantCulture, out number) && number > 0;

static int[]? Numbers(string[] texts) =>
    Array.TrueForAll(texts, text => IsNumber(text, out _)) ? Array.ConvertAll(texts, text => int.Parse(text, CultureInfo.InvariantCulture)) : null;

static int Voxels()
{
    VoxelEditTimes.Print();
    return Figures.Run(typeof(VoxelReads), typeof(VoxelEdits), typeof(VoxelDeltas), typeof(VoxelDemand));
}

static int Help()
{
    Console.Error.WriteLine("""
        start [loops]      seconds from "dotnet run" until the bots play, with this many busy loops per core (default: none)
        local <bots> <seconds> [folder]
                           a local run of the Debug build here or in <folder>: start-up, the login in Play, CPU, and garbage collections
        idle [folder]      CPU of game servers and coordinators with nobody playing, 15 s after the start, alternating with the Release
                           build in <folder> (three minutes for each)
        reload [rounds]    seconds from saving a rule in the template's game until the world runs it, beside stop, build and start;
                           fails above half of that (3 rounds, six minutes)
        capacity [players servers [seconds]]
                           CPU, memory and tick time of the game servers for a crowd with 50 players in view, beside bare UDP sockets and LiteNetLib;
                           fails below 88 inputs or snapshots per player and second (200 players, 1 server, 60 s)
        overload [players seconds]
                           one server is offered more players than it can carry; fails if a session is lost or nobody is queued (600, 150 s)
        sdk                CPU time of one SDK client with 50 players in view, and its longest steps while it joins
        native             the C library beside the managed SDK, with 50 players in view and terrain being meshed; fails above 1.2 times
                           its CPU, 100 MB, or 2 ms for an update at p99 (three minutes)
        reconnect [players]
                           seconds until a crowd is back in the world after gateway, coordinators and game servers were killed (1000 players)
        play [bots network [seconds]]
                           latency and prediction error in a full mesh, against the goals; network is good, home, mobile or awful (50 bots, good, 60 s)
        trials kill-server|stop-server|drain-server|kill-leader|stop-leader|kill-database|hang-database|kill-cache|kill-all|all|calm [rounds bots servers]
                           chaos experiments: recovery time, player pauses and data loss, while players keep crossing region boundaries
                           with 2 % packet loss (10 rounds, 24 bots, 3 servers); a calm round lasts a minute, injects no fault
                           and reports the CPU usage of a game server
        moves [transfers] [drains] [restart] [vanish] [vanish-with-leader]
                           the gap between applied inputs in transfers, drains, a rolling restart and the loss of a server's machine,
                           on loopback and with a round trip of 60 ms (all five: six minutes)
        transfers [count]  the gap that players see at a transfer, and what is lost, while the leader is killed once a minute (100000, about an hour)
        upgrade <folder>   a rolling upgrade from the built checkout in <folder> to this build, while the old bots play; fails if a session or
                           acknowledged data is lost (three minutes)
        rollback <folder>  the same, followed by a rolling update back to that checkout (five minutes)
        transport [seconds]
                           server CPU time for 500 clients at 90 Hz: this project's transport, plain sockets and LiteNetLib (10 s each)
        edge [seconds]     the UDP relay's throughput per core and added round-trip time, also under a flood of invalid datagrams;
                           compared with nginx, if installed (10 s each)
        terrain            terrain generation speed: chunks per second, noise, classification (half a minute)
        voxels             reads and edits of voxels
        voxels <hours>     memory use over this many simulated hours of edits and of chunk loading and eviction
        queries            terrain samples, raycasts and sweeps
        meshes             meshing of a chunk, compared with plain surface nets
        movement           cost of a player's movement step, by activity and number of players
        bodies [ticks]     thread time per tick for 250 to 2000 awake bodies, and for 4096 sleeping ones (6000 ticks)
        creatures [seconds]
                           a server's tick with 1000 hunting creatures, and with 10000 sleeping ones (60 s)
        snapshots          state snapshots with 50 players in view: size, encoding time for 500 clients, and interpolation error over a bad link
        region [ticks]     thread time of a complete tick, for 50 to 500 players and four bodies each at equal density (6000 ticks)
        edits              server time per terrain edit from input to output, and its bytes in the log, to clients and in the database
        journal [players]  journal flush latency and bytes per second (50 players, half a minute)
        storage            save rate and load time of a region with 100000 edits, on PostgreSQL with fsync
        aged               login, tick, polls and failover in a world of one year, beside one of a tenth its size (17 minutes)
        paging             failover time and memory of a game server with 204800 edited chunks, beside one in a new world (five minutes)
        planner            the coordinator leader's planning time for 1000 servers, 20000 regions and 50000 players
        planner <days>     load distribution and region migrations over this many simulated days of moving crowds
        scale              one server's tick time and links in meshes of up to 1000 servers and 20000 regions
        maps               size, encoding and decoding time of region map updates, for 1000 servers and 20000 regions
        images             size and start-up time of the images from ./build images, each run in a mesh on a read-only file system (needs root)
        seeing [bots servers]
                           a game server's CPU usage per player, and the overhead of metrics, traces and the live map (30 bots, 3 servers)
        """);
    return 1;
}
