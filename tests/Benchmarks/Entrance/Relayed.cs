using System.Globalization;
using System.Text.RegularExpressions;
using PlanetarySurvival.Integration.Tests.Crashes;

namespace PlanetarySurvival.Benchmarks.Entrance;

/// <summary>A crowd that plays through the relay: the CPU time of its two threads for a player's datagram, and the input lag.</summary>
internal sealed partial record Relayed(double Microseconds, double DatagramsPerSecond, double LagMilliseconds)
{
    private const int Players = 100;
    private const int SdkBots = 4;
    private const int Seconds = 5;

    public static Figure[] Compare((Relayed Old, Relayed New)[] rounds) =>
    [
        new("relay's CPU a datagram, over the old build's", rounds.Average(r => r.New.Microseconds / r.Old.Microseconds), Max: 0.75),
        new("median input lag beyond the old build's, ms", rounds.Average(r => r.New.LagMilliseconds - r.Old.LagMilliseconds)),
    ];

    public static async Task<Relayed> MeasureAsync(RunningMesh mesh)
    {
        using var crowd = mesh.Begin(SdkBots, "good", more: ["--light", $"{Players - SdkBots}", "--relay", "100", "--litenetlib", "0"]);
        await Task.Delay(TimeSpan.FromSeconds(2));
        if (!await mesh.UntilPlayingAsync(Players, TimeSpan.FromMinutes(2)))
            throw new TimeoutException("The crowd has not come in.");

        await Task.Delay(TimeSpan.FromSeconds(2));
        var before = await SampleAsync(mesh);
        await Task.Delay(TimeSpan.FromSeconds(Seconds));
        var after = await SampleAsync(mesh);
        crowd.End();
        var datagrams = after.Datagrams - before.Datagrams;
        var lag = (await crowd.ReportAsync()).Age.Milliseconds.P50;
        return new(1e6 * (after.Seconds - before.Seconds) / datagrams, datagrams / Seconds, lag);
    }

    public override string ToString() => FormattableString.Invariant(
        $"{Microseconds:0.00} µs for each of {DatagramsPerSecond:0} datagrams a second; lag {LagMilliseconds:0.0} ms");

    private static async Task<(double Seconds, double Datagrams)> SampleAsync(RunningMesh mesh)
    {
        using var gateway = mesh.App.CreateHttpClient("gateway", "http");
        var counts = Passed().Matches(await gateway.GetStringAsync("/metrics"));
        var threads = mesh.Threads("gateway").Where(thread => thread.Name is "To servers" or "To players").ToList();
        var datagrams = counts.Sum(count => double.Parse(count.Groups[1].Value, CultureInfo.InvariantCulture));
        return (threads.Sum(thread => thread.Seconds), datagrams);
    }

    [GeneratedRegex("""^gateway_relay_datagrams_total\{.*fate="to_(?:server|player)".*\} (\S+)""", RegexOptions.Multiline)]
    private static partial Regex Passed();
}
