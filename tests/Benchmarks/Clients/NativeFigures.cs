using System.Diagnostics;
using System.Globalization;
using System.Numerics;
using System.Runtime.InteropServices;
using PlanetarySurvival.Bots.Pacing;
using PlanetarySurvival.Client;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Game;
using PlanetarySurvival.Integration.Tests.Crashes;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Benchmarks.Clients;

/// <summary>
/// The C library beside the managed SDK, in two processes at the same time. Each runs around the pole among 50 players, at 90 frames
/// a second, and keeps the terrain's meshes at the default distances.
/// </summary>
internal static class NativeFigures
{
    private const int Others = 50;
    private const int Seconds = 80;

    /// <summary>CPU time counts from here, when both have the first meshes.</summary>
    private const int WarmSeconds = 30;

    public static async Task<int> RunAsync()
    {
        var library = SourceRoot.Find("artifacts", "engines", "c", "lib", RuntimeInformation.RuntimeIdentifier);
        var host = SourceRoot.Find("artifacts", "native", "benchmark");
        await ChildProcess.RunAsync(SourceRoot.Find(), ["./build", "native"]);
        await ChildProcess.RunAsync(SourceRoot.Find(), [
            "c++", "-O2", "tests/Benchmarks/Clients/native.cpp", "-Iartifacts/engines/c/include", $"-L{library}", "-lplanetary",
            $"-Wl,-rpath,{library}", "-o", host]);

        Environment.SetEnvironmentVariable("Simulation__PlayersPerServerMax", $"{2 * Others}");
        await using var mesh = await RunningMesh.StartAsync(servers: 1);
        using var crowd = mesh.Begin(1, "good", more: ["--light", $"{Others - 1}", "--relay", "0", "--behaviours", "wander=1"]);
        if (!await mesh.UntilPlayingAsync(Others, TimeSpan.FromMinutes(2)))
            throw new TimeoutException($"Fewer than {Others} bots are playing.");

        var gateway = $"{mesh.App.GetEndpoint("gateway", "http")}";
        var manifest = SourceRoot.Find("tests", "Ops.Tests", "Golden", "Survival.manifest.json");

        // Shared cores differ in speed by up to a factor of two, so both get the same one.
        string[] core = ["taskset", "-c", $"{Environment.ProcessorCount - 1}"];

        // Without tiers, as the SDK's README advises, the managed code is at its fastest from the start.
        string[] sdk = ["env", "DOTNET_TieredCompilation=0", "dotnet", typeof(NativeFigures).Assembly.Location, "native-managed", gateway];
        var both = await Task.WhenAll(MeasureAsync([.. core, host, gateway, manifest, $"{Seconds}"]), MeasureAsync([.. core, .. sdk]));
        var (native, managed) = (both[0], both[1]);
        Console.WriteLine(FormattableString.Invariant($"""

                                         ps_update or Update while meshing, ms: p50, p99, max
                         in view  cores  peak MB  frames  on the clock         less waiting for a core
            C library    {native}
            managed SDK  {managed}

            CPU of the C library over that of the managed SDK: {native.Cores / managed.Cores:0.00}
            """));

        // The server, the bots and the other client take the core from the game's thread. A player's device runs none of them.
        return native is { InView: >= Others * 0.9, Megabytes: < 100 } && native.Cores <= 1.2 * managed.Cores && native.Own[1] < 2 ? 0 : 1;
    }

    /// <summary>The managed process, which prints what native.cpp does.</summary>
    public static async Task<int> PlayAsync(Uri address)
    {
        const string name = "bot-sdk", password = "measured on its own";
        using var gateway = new GatewayClient(address);
        await gateway.CreateAccountAsync(name, password);
        using var client = new GameClient(new PlayerLogin(gateway, name, password), new() { Game = GameDefinition.Of<Samples.Survival>() });
        using var terrain = new TerrainMeshes(client);
        using var schedule = File.OpenHandle("/proc/thread-self/schedstat");
        var pacer = new TickPacer(ProtocolLimits.TickRate);
        var frames = new List<Frame>(Seconds * ProtocolLimits.TickRate);
        client.Connect();
        while (frames.Count < frames.Capacity && client.State != ClientState.Failed)
        {
            pacer.Wait();
            var place = client.Position.RelativeTo(default) with { Y = 0 };
            var look = new Vector3(-place.Z, 0, place.X) - (place.Length() - 20) / 5 * place;
            var (yaw, _) = client.Region.IsNone ? default : client.Heading(look);
            var queued = QueuedMilliseconds();
            var began = Stopwatch.GetTimestamp();
            client.Update(new PlayerInput(0, 127, yaw, 0, PlayerButtons.Run));
            terrain.Update();
            var took = Stopwatch.GetElapsedTime(began).TotalMilliseconds;
            var waited = QueuedMilliseconds() - queued;
            if (client.State == ClientState.Playing)
                frames.Add(new(took, waited, !terrain.IsComplete, client.Others.Length, Environment.CpuUsage.TotalTime.TotalSeconds, 0));
        }

        using var self = Process.GetCurrentProcess();
        var kilobytes = self.PeakWorkingSet64 / 1024;
        foreach (var frame in frames)
        {
            Console.WriteLine(FormattableString.Invariant(
                $"{frame.Took} {frame.Waited} {(frame.IsMeshing ? 1 : 0)} {frame.InView} {frame.CpuSeconds} {kilobytes}"));
        }

        return client.State == ClientState.Playing ? 0 : 1;

        double QueuedMilliseconds()
        {
            Span<byte> line = stackalloc byte[128];
            line = line[..RandomAccess.Read(schedule, line, 0)];
            return long.Parse(line[(line.IndexOf((byte)' ') + 1)..line.LastIndexOf((byte)' ')], CultureInfo.InvariantCulture) / 1e6;
        }
    }

    private static async Task<Row> MeasureAsync(string[] command)
    {
        using var process = Process.Start(new ProcessStartInfo(command[0], command[1..]) { RedirectStandardOutput = true })!;
        var lines = (await process.StandardOutput.ReadToEndAsync()).Split('\n', StringSplitOptions.RemoveEmptyEntries);
        await process.WaitForExitAsync();
        if (process.ExitCode != 0)
            throw new InvalidOperationException($"{string.Join(' ', command)} has exited with {process.ExitCode}.");

        var frames = Array.ConvertAll(lines, Frame.Parse);
        var meshing = Array.FindAll(frames, frame => frame.IsMeshing);
        var warm = frames[(WarmSeconds * ProtocolLimits.TickRate)..];
        return new Row(
            warm.Average(frame => frame.InView), (warm[^1].CpuSeconds - warm[0].CpuSeconds) / (Seconds - WarmSeconds),
            frames.Max(frame => frame.PeakKilobytes) / 1024, meshing.Length,
            Quantiles(meshing.Select(frame => frame.Took)), Quantiles(meshing.Select(frame => Math.Max(0, frame.Took - frame.Waited))));
    }

    private static double[] Quantiles(IEnumerable<double> values)
    {
        double[] sorted = [.. values.Order()];
        return [sorted[sorted.Length / 2], sorted[sorted.Length * 99 / 100], sorted[^1]];
    }

    private readonly record struct Frame(double Took, double Waited, bool IsMeshing, double InView, double CpuSeconds, double PeakKilobytes)
    {
        public static Frame Parse(string line)
        {
            var values = Array.ConvertAll(line.Split(' '), value => double.Parse(value, CultureInfo.InvariantCulture));
            return new Frame(values[0], values[1], values[2] != 0, values[3], values[4], values[5]);
        }
    }

    private sealed record Row(double InView, double Cores, double Megabytes, int Frames, double[] Clock, double[] Own)
    {
        public override string ToString() => string.Create(
            CultureInfo.InvariantCulture,
            $"{InView,7:0}  {Cores,5:0.000}  {Megabytes,7:0}  {Frames,6}  {Clock[0],5:0.00} {Clock[1],5:0.00} {Clock[2],6:0.0}   " +
            $"{Own[0],5:0.00} {Own[1],5:0.00} {Own[2],6:0.0}");
    }
}
