using System.Diagnostics;
using System.Globalization;
using System.Numerics;
using PlanetarySurvival.Bots.Pacing;
using PlanetarySurvival.Client;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Game;
using PlanetarySurvival.Integration.Tests.Crashes;
using PlanetarySurvival.Testing;
using PlanetarySurvival.World;

namespace PlanetarySurvival.Benchmarks.Clients;

/// <summary>
/// The C library beside the managed SDK, in two processes at the same time. Each runs around the pole among 50 players, at 90 frames
/// a second, and keeps the terrain's meshes at the default distances. Both follow one point, which the wall clock moves, so that they
/// rebuild the same meshes.
/// </summary>
internal static class NativeFigures
{
    private const int Others = 50;
    private const int Seconds = 60;
    private const int LapSeconds = 20;
    private const int RadiusMetres = 20;

    /// <summary>The last two laps. By then, both must have meshed the terrain up to the horizon.</summary>
    private const int SteadySeconds = 2 * LapSeconds;

    /// <summary>These updates count like those while meshing. Without them, the 99th percentile would rest on one or two frames.</summary>
    private const int JoinSeconds = 10;

    /// <summary>Also runs <see cref="EyeFigures"/>.</summary>
    public static async Task<int> RunAsync()
    {
        var host = await NativeHost.CompileAsync("Clients/native");
        var eye = EyeFigures.Measure(new Planet(seed: 20261123, radiusMetres: 8000));

        // The mesh and the bots inherit these cores. The last one stands for a player's device, which runs neither. Shared cores differ
        // in speed by up to a factor of two, so all clients get the same one. An affinity mask names only the first 64.
        var device = Math.Min(Environment.ProcessorCount, 64) - 1;
        string[] core = ["taskset", "-c", $"{device}"];
        await ChildProcess.RunAsync(SourceRoot.Find(), ["taskset", "-apc", $"0-{Math.Max(0, device - 1)}", $"{Environment.ProcessId}"]);
        Environment.SetEnvironmentVariable("Simulation__PlayersPerServerMax", $"{2 * Others}");
        await using var mesh = await RunningMesh.StartAsync(servers: 1);
        return Figure.Print([.. eye, .. await CompareSdkAsync(mesh, core, host)]);
    }

    private static async Task<Figure[]> CompareSdkAsync(RunningMesh mesh, string[] core, string host)
    {
        using var crowd = mesh.Begin(1, "good", more: ["--light", $"{Others - 1}", "--relay", "0", "--behaviours", "wander=1"]);
        if (!await mesh.UntilPlayingAsync(Others, TimeSpan.FromMinutes(2)))
            throw new TimeoutException($"Fewer than {Others} bots are playing.");

        var gateway = $"{mesh.App.GetEndpoint("gateway", "http")}";
        var manifest = SourceRoot.Find("tests", "Ops.Tests", "Golden", "Survival.manifest.json");

        // Without tiers, as the SDK's README advises, the managed code is at its fastest from the start.
        string[] sdk = ["env", "DOTNET_TieredCompilation=0", "dotnet", typeof(NativeFigures).Assembly.Location, "native-managed", gateway];
        string[] cpp = [host, gateway, manifest, $"{Seconds}", $"{LapSeconds}", $"{RadiusMetres}"];
        var both = await Task.WhenAll(MeasureAsync([.. core, .. cpp]), MeasureAsync([.. core, .. sdk]));
        var (native, managed) = (both[0], both[1]);
        Console.WriteLine(FormattableString.Invariant($"""

                                 CPU seconds              joining or meshing, update in ms
                         meshes  in all  steady  peak MB  frames    p50    p99    max
            C library    {native}
            managed SDK  {managed}
            """));

        return
        [
            new("CPU of the C library over the SDK's", native.Cpu / managed.Cpu, Max: 1.2),
            new($"the same in the last {SteadySeconds} s", native.SteadyCpu / managed.SteadyCpu, Max: 1.2),
            new("peak MB of the C library", native.Megabytes, Max: 100),
            new("its update, p99 in ms", native.UpdateAt(percent: 99), Max: 2),
        ];
    }

    /// <summary>The managed process, which prints what native.cpp does.</summary>
    public static async Task<int> PlayAsync(Uri address)
    {
        const string name = "bot-sdk", password = "measured on its own";
        using var gateway = new GatewayClient(address);
        await gateway.CreateAccountAsync(name, password);
        using var client = new GameClient(new PlayerLogin(gateway, name, password), new() { Game = GameDefinition.Of<Samples.Survival>() });
        using var self = Process.GetCurrentProcess();
        using var terrain = new TerrainMeshes(client) { Cores = OperatingSystem.IsLinux() ? (ulong)self.ProcessorAffinity : 0 };
        var pacer = new TickPacer(ProtocolLimits.TickRate);
        var frames = new List<Frame>(Seconds * ProtocolLimits.TickRate);
        var meshes = 0;
        terrain.Added += _ => meshes++;
        client.Connect();
        while (frames.Count < frames.Capacity && client.State != ClientState.Failed)
        {
            pacer.Wait();
            var angle = (DateTime.UtcNow - DateTime.UnixEpoch).TotalSeconds % LapSeconds / LapSeconds * Math.Tau;
            var target = RadiusMetres * new Vector3((float)Math.Cos(angle), 0, (float)Math.Sin(angle));
            var look = target - (client.Position.RelativeTo(default) with { Y = 0 });
            var (yaw, _) = client.Region.IsNone ? default : client.Heading(look);
            var began = Stopwatch.GetTimestamp();
            client.Update(new PlayerInput(0, (sbyte)(Math.Min(look.Length(), 1) * sbyte.MaxValue), yaw, 0, PlayerButtons.Run));
            terrain.Update();
            var took = Stopwatch.GetElapsedTime(began).TotalMilliseconds;
            var seconds = Environment.CpuUsage.TotalTime.TotalSeconds;
            if (client.State == ClientState.Playing)
                frames.Add(new(took, !terrain.IsComplete, client.Others.Length, meshes, seconds, 0));
        }

        self.Refresh();
        var kilobytes = self.PeakWorkingSet64 / 1024;
        foreach (var frame in frames)
        {
            Console.WriteLine(FormattableString.Invariant(
                $"{frame.Took} {(frame.IsMeshing ? 1 : 0)} {frame.InView} {frame.Meshes} {frame.CpuSeconds} {kilobytes}"));
        }

        return client.State == ClientState.Playing ? 0 : 1;
    }

    private static async Task<Row> MeasureAsync(string[] command)
    {
        using var process = Process.Start(new ProcessStartInfo(command[0], command[1..]) { RedirectStandardOutput = true })!;
        var lines = (await process.StandardOutput.ReadToEndAsync()).Split('\n', StringSplitOptions.RemoveEmptyEntries);
        await process.WaitForExitAsync();
        if (process.ExitCode != 0)
            throw new InvalidOperationException($"{string.Join(' ', command)} has exited with {process.ExitCode}.");

        var frames = Array.ConvertAll(lines, Frame.Parse);
        var steady = frames[^(SteadySeconds * ProtocolLimits.TickRate)..];
        if (frames[..^steady.Length].All(frame => frame.IsMeshing) || steady.Average(frame => frame.InView) < Others * 0.9)
            throw new InvalidOperationException($"{string.Join(' ', command)} has not meshed the terrain in time, or not seen the crowd.");

        return new Row(
            frames[^1].Meshes, frames[^1].CpuSeconds - frames[0].CpuSeconds, steady[^1].CpuSeconds - steady[0].CpuSeconds,
            frames.Max(frame => frame.PeakKilobytes) / 1024,
            [.. frames.Where((frame, i) => frame.IsMeshing || i < JoinSeconds * ProtocolLimits.TickRate)
                .Select(frame => frame.Took).Order()]);
    }

    private readonly record struct Frame(double Took, bool IsMeshing, double InView, double Meshes, double CpuSeconds, double PeakKilobytes)
    {
        public static Frame Parse(string line)
        {
            var values = Array.ConvertAll(line.Split(' '), value => double.Parse(value, CultureInfo.InvariantCulture));
            return new Frame(values[0], values[1] != 0, values[2], values[3], values[4], values[5]);
        }
    }

    private sealed record Row(double Meshes, double Cpu, double SteadyCpu, double Megabytes, double[] SortedUpdates)
    {
        public double UpdateAt(int percent) => SortedUpdates[(SortedUpdates.Length - 1) * percent / 100];

        public override string ToString() => string.Create(
            CultureInfo.InvariantCulture,
            $"{Meshes,6:0}  {Cpu,6:0.0}  {SteadyCpu,6:0.00}  {Megabytes,7:0}  {SortedUpdates.Length,6}  " +
            $"{UpdateAt(50),5:0.00}  {UpdateAt(99),5:0.00}  {UpdateAt(100),5:0.0}");
    }
}
