using System.Diagnostics;
using System.Globalization;
using System.Runtime;
using PlanetarySurvival.Bots.Pacing;
using PlanetarySurvival.Client;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Integration.Tests.Crashes;

namespace PlanetarySurvival.Benchmarks.Clients;

/// <summary>What the SDK costs a game: one client in a new process with the runtime's default settings, among 50 other players.</summary>
internal static class SdkFigures
{
    private const int Others = 50;
    private const int WarmSeconds = 20;
    private const int MeasuredSeconds = 20;

    public static async Task<int> RunAsync()
    {
        Environment.SetEnvironmentVariable("Simulation__PlayersPerServerMax", $"{2 * Others}");
        await using var mesh = await RunningMesh.StartAsync(servers: 1);
        using var crowd = mesh.Begin(1, "good", more: ["--light", $"{Others - 1}", "--relay", "0", "--behaviours", "wander=1"]);
        if (!await mesh.UntilPlayingAsync(Others, TimeSpan.FromMinutes(2)))
            throw new TimeoutException($"Fewer than {Others} bots are playing.");

        using var game = Process.Start("dotnet", [typeof(SdkFigures).Assembly.Location, "sdk-client", $"{mesh.App.GetEndpoint("gateway", "http")}"]);
        await game.WaitForExitAsync();
        return game.ExitCode;
    }

    /// <summary>The game's process. Times are those of its thread's CPU clock, so that the busy machine does not count.</summary>
    public static async Task<int> PlayAsync(Uri address)
    {
        const string name = "bot-sdk", password = "measured on its own";
        using var gateway = new GatewayClient(address);
        await gateway.CreateAccountAsync(name, password);
        using var client = new GameClient(new PlayerLogin(gateway, name, password));
        var pacer = new TickPacer(ProtocolLimits.TickRate);

        client.Connect();
        var joining = Play(client, pacer, WarmSeconds);
        var warm = Play(client, pacer, MeasuredSeconds);
        Console.WriteLine(string.Create(CultureInfo.InvariantCulture, $"""

            in view: {client.Others.Length}
            Step and Frame at 90 Hz: {Cores(step => step.Step + step.Frame):0.0000} cores, of which Step {Cores(step => step.Step):0.0000}
            longest Steps in the first {WarmSeconds} s, in ms (methods compiled): {Longest(joining)}
            longest Steps in the next {MeasuredSeconds} s: {Longest(warm)}
            """));
        return client.State == ClientState.Playing && client.Others.Length >= Others * 9 / 10 ? 0 : 1;

        double Cores(Func<Cost, double> milliseconds) => warm.Sum(milliseconds) / 1000 / MeasuredSeconds;
    }

    private static string Longest(Cost[] steps) => string.Join(
        ", ", steps.OrderByDescending(step => step.Step).Take(5).Select(step => FormattableString.Invariant($"{step.Step:0.0} ({step.Compiled})")));

    // Walks in a circle of about 10 m.
    private static Cost[] Play(GameClient client, TickPacer pacer, int seconds)
    {
        var steps = new Cost[seconds * ProtocolLimits.TickRate];
        for (var i = 0; i < steps.Length; i++)
        {
            pacer.Wait();
            var (input, compiled, start) = (new PlayerInput(0, 127, (ushort)(i * 73), 0, 0), JitInfo.GetCompiledMethodCount(true), ThreadClock.Nanos);
            client.Step(input);
            (compiled, var stepped) = (JitInfo.GetCompiledMethodCount(true) - compiled, ThreadClock.Nanos);
            client.Frame();
            steps[i] = new Cost((stepped - start) / 1e6, (ThreadClock.Nanos - stepped) / 1e6, compiled);
        }

        return steps;
    }

    private readonly record struct Cost(double Step, double Frame, long Compiled);
}
