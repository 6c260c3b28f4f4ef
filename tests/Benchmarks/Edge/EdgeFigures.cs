using System.Diagnostics;
using System.Diagnostics.Metrics;
using System.Globalization;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using PlanetarySurvival.Gateway.Edge;
using PlanetarySurvival.Gateway.Map;
using PlanetarySurvival.ServiceDefaults;
using PlanetarySurvival.Testing;
using Mesh = PlanetarySurvival.Contracts.Mesh;

namespace PlanetarySurvival.Benchmarks.Edge;

/// <summary>
/// What the gateway's relay costs and how long datagrams wait in it, beside nginx as a UDP proxy in the same run. Each is a process of its own; this one has
/// the players and the game server.
/// </summary>
internal static class EdgeFigures
{
    public const string TicketSecret = "the secret of a benchmark";
    public const string ServerName = "game-server-0";

    // Half of the goal, both directions together.
    private const int DatagramsPerSecond = 40_000;

    public static int Run(int seconds)
    {
        using var load = new EdgeLoad();
        Console.WriteLine($"{EdgeLoad.InputBytes} bytes in and {EdgeLoad.SnapshotBytes} out, {seconds} s each; CPU time of the relay process only.");
        Console.WriteLine($"Round trips at {DatagramsPerSecond} datagrams per second, then with as many invalid datagrams added.");
        Console.WriteLine("relay    datagrams/s per core  | p50 us  p99 us  lost | p50 us  p99 us  lost");
        Say("direct", load, load.ServerPort, isRouted: false, seconds, null);

        using (var relay = StartRelay(load.ServerPort, out var port))
            Say("ours", load, port, isRouted: true, seconds, relay);

        if (NginxProxy.Start(load.ServerPort) is not { } nginx)
        {
            Console.WriteLine("nginx    skipped: nginx or its stream module is not installed (Debian: nginx libnginx-mod-stream).");
            return 0;
        }

        using (nginx)
            Say("nginx", load, nginx.Port, isRouted: false, seconds, nginx.Process);
        return 0;
    }

    /// <summary>The relay's process: says its port, and ends when nobody listens any more.</summary>
    public static int Serve(int serverPort)
    {
        using var services = new ServiceCollection().AddMetrics().BuildServiceProvider();
        var board = new MeshBoard(1);
        using var servers = new RelayServers(board, Options.Create(new EndpointOptions()));
        var map = new Mesh.MeshMap { Revision = 1 };
        map.Servers.Add(new Mesh.ServerEntry
        {
            Name = ServerName,
            Incarnation = Google.Protobuf.ByteString.CopyFrom(new byte[16]),
            State = Mesh.ServerState.Ready,
            Addresses = new Mesh.ServerAddresses { GameHost = "127.0.0.1", GamePort = (uint)serverPort },
        });
        board.Post(0, new CoordinatorView(new Mesh.Leadership(), map, null));

        var port = FreePorts.Next();
        using var relay = new Relay(
            Options.Create(new EdgeOptions { AddressDatagramsPerSecond = 10_000_000 }), Options.Create(new EndpointOptions { Edge = port }),
            Options.Create(new TicketOptions { Secret = TicketSecret }), servers, new RelayMetrics(services.GetRequiredService<IMeterFactory>()),
            TimeProvider.System, NullLogger<Relay>.Instance);
        relay.StartAsync(default).GetAwaiter().GetResult();
        Console.WriteLine(port);
        Console.ReadLine();
        return 0;
    }

    private static void Say(string way, EdgeLoad load, int port, bool isRouted, int seconds, Process? relay)
    {
        load.Aim(port, isRouted);
        load.Press(TimeSpan.FromSeconds(1));
        var before = relay?.TotalProcessorTime ?? default;
        var passed = load.Press(TimeSpan.FromSeconds(seconds));
        relay?.Refresh();
        var capacity = relay is null ? "" : (passed / (relay.TotalProcessorTime - before).TotalSeconds).ToString("0", CultureInfo.InvariantCulture);

        var calm = load.Measure(TimeSpan.FromSeconds(seconds), DatagramsPerSecond / 2, garbagePerSecond: 0);
        var flooded = load.Measure(TimeSpan.FromSeconds(seconds), DatagramsPerSecond / 2, garbagePerSecond: DatagramsPerSecond);
        Console.WriteLine($"{way,-8} {capacity,21} | {calm} | {flooded}");
    }

    private static Process StartRelay(int serverPort, out int port)
    {
        var program = Environment.ProcessPath!;
        var start = new ProcessStartInfo(program) { RedirectStandardOutput = true, RedirectStandardInput = true };
        if (Path.GetFileNameWithoutExtension(program) == "dotnet")
            start.ArgumentList.Add(typeof(EdgeFigures).Assembly.Location);
        start.ArgumentList.Add("edge-relay");
        start.ArgumentList.Add(serverPort.ToString(CultureInfo.InvariantCulture));

        // As after minutes of play; compilation would count as the relay's time.
        start.Environment["DOTNET_TieredCompilation"] = "0";
        var process = Process.Start(start)!;
        port = int.Parse(process.StandardOutput.ReadLine()!, CultureInfo.InvariantCulture);
        return process;
    }
}
