using System.Diagnostics;
using System.Globalization;
using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Benchmarks.Capacity;

/// <summary>
/// The CPU time of a server that only carries a crowd's datagrams, over plain sockets or LiteNetLib. The server is a process of its own;
/// this one has the clients.
/// </summary>
internal static class BareTransports
{
    private const int WarmSeconds = 4;

    /// <summary>The server's process: says its port, and then what the measured seconds cost.</summary>
    public static int Serve(string way, Traffic traffic, int seconds)
    {
        using ITransportServer server = way == "plain" ? new PlainServer(traffic) : new LiteNetLibServer();
        Console.WriteLine(server.Port);

        var snapshot = new byte[traffic.SnapshotBytes];
        snapshot[0] = 16;
        Tick(WarmSeconds);
        var (received, sent, cpu) = (server.Received, server.Sent, Process.GetCurrentProcess().TotalProcessorTime);
        Tick(seconds);
        Console.WriteLine(string.Create(
            CultureInfo.InvariantCulture,
            $"{server.Received - received} {server.Sent - sent} {(Process.GetCurrentProcess().TotalProcessorTime - cpu).TotalMicroseconds}"));
        return 0;

        // Snapshots follow the inputs, also where the machine is too busy for the clients to keep up.
        void Tick(int length)
        {
            var answered = server.Received;
            var inputs = traffic.Clients * ProtocolLimits.TickRate / traffic.SnapshotsPerSecond;
            Ticks.Run(TimeSpan.FromSeconds(length), () =>
            {
                for (; server.Received - answered >= inputs; answered += inputs)
                    server.Tick(snapshot);
            });
        }
    }

    /// <summary>Runs one transport. The cost per datagram is scaled to the full rates, which a busy machine may not reach.</summary>
    public static double Cores(string way, Traffic traffic, int seconds)
    {
        var program = Environment.ProcessPath!;
        var start = new ProcessStartInfo(program) { RedirectStandardOutput = true };
        if (Path.GetFileNameWithoutExtension(program) == "dotnet")
            start.ArgumentList.Add(typeof(BareTransports).Assembly.Location);
        int[] numbers = [traffic.Clients, traffic.InputBytes, traffic.SnapshotBytes, traffic.SnapshotsPerSecond, seconds];
        foreach (var argument in (string[])["transport-server", way, .. numbers.Select(number => $"{number}")])
            start.ArgumentList.Add(argument);

        // Code as it is after minutes of play, from the first second on: compiling would count as the transport's time.
        start.Environment["DOTNET_TieredCompilation"] = "0";
        using var server = Process.Start(start)!;
        var port = int.Parse(server.StandardOutput.ReadLine()!, CultureInfo.InvariantCulture);
        using ITransportClients clients = way == "plain" ? new PlainClients(port, traffic) : new LiteNetLibClients(port, traffic);
        var input = new byte[traffic.InputBytes];
        input[0] = 1;
        var figures = server.StandardOutput.ReadLineAsync();
        Ticks.Run(TimeSpan.FromSeconds(WarmSeconds + seconds + 5), () => clients.Tick(input), () => figures.IsCompleted);
        var parts = (figures.GetAwaiter().GetResult() ?? throw new InvalidOperationException($"The server of {way} exited without results."))
            .Split(' ').Select(part => double.Parse(part, CultureInfo.InvariantCulture)).ToArray();
        server.WaitForExit();
        return parts[2] / (parts[0] + parts[1]) * traffic.Clients * (ProtocolLimits.TickRate + traffic.SnapshotsPerSecond) / 1e6;
    }
}

/// <summary>Clients, and the payload of their datagrams. Plain sockets add as many bytes as our encryption does.</summary>
internal sealed record Traffic(int Clients, int InputBytes, int SnapshotBytes, int SnapshotsPerSecond);

/// <summary>A server's end: takes what comes, and sends a snapshot to everybody in each tick.</summary>
internal interface ITransportServer : IDisposable
{
    int Port { get; }

    long Received { get; }

    long Sent { get; }

    void Tick(ReadOnlySpan<byte> snapshot);
}

/// <summary>The clients' ends, each with a socket of its own.</summary>
internal interface ITransportClients : IDisposable
{
    void Tick(ReadOnlySpan<byte> input);
}

/// <summary>Ninety times a second; a late tick is not caught up.</summary>
internal static class Ticks
{
    public static void Run(TimeSpan duration, Action tick, Func<bool>? isOver = null)
    {
        var clock = Stopwatch.StartNew();
        var due = TimeSpan.Zero;
        while (clock.Elapsed < duration && isOver?.Invoke() != true)
        {
            tick();
            due += TimeSpan.FromSeconds(1 / 90.0);
            if (due > clock.Elapsed)
                Thread.Sleep(due - clock.Elapsed);
            else
                due = clock.Elapsed;
        }
    }
}
