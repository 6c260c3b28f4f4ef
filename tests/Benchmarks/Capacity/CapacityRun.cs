using System.Globalization;
using System.Text.RegularExpressions;
using PlanetarySurvival.Bots.Reports;
using PlanetarySurvival.Integration.Tests.Crashes;

namespace PlanetarySurvival.Benchmarks.Capacity;

/// <summary>A crowd that plays through the relay. Most players are light bots; a few SDK bots report what a player experiences.</summary>
internal sealed partial record CapacityRun(int Players, int Servers, int Seconds, string? Game)
{
    public const int SdkBots = 4;

    public async Task<CapacityResult> PlayAsync(RunningMesh mesh)
    {
        string[] options = ["--light", $"{Players - SdkBots}", "--relay", "100", "--behaviours", "wander=1"];
        var failovers = await FailoversAsync(mesh);
        using var crowd = mesh.Begin(SdkBots, "good", Seconds, Game is null ? options : [.. options, "--game", Game]);
        var (report, load) = await ServerLoad.MeasureAsync(mesh, Servers, crowd);
        failovers = await FailoversAsync(mesh) - failovers;
        mesh.KeepsFolder |= failovers > 0;
        if (failovers > 0)
            Console.WriteLine($"A server has failed over. The logs stay in {mesh.Folder}.");
        return new CapacityResult(this, report, load, failovers);
    }

    // The servers that the leader has given up. Its counter of takeovers includes planned migrations, which a crowd causes.
    private static async Task<double> FailoversAsync(RunningMesh mesh)
    {
        var failovers = 0.0;
        for (var i = 0; i < 3; i++)
        {
            using var coordinator = mesh.App.CreateHttpClient(MeshMap.CoordinatorName(i), "http");
            var counters = LostServers.Matches(await coordinator.GetStringAsync("/metrics"));
            if (counters.Count == 0)
                throw new InvalidOperationException($"{MeshMap.CoordinatorName(i)} does not count silent servers.");

            failovers += counters.Sum(counter => double.Parse(counter.Groups[1].Value, CultureInfo.InvariantCulture));
        }

        return failovers;
    }

    [GeneratedRegex("""^coordinator_changes_total\{.*reason="(?:silence|vanished)".*\} (\S+)""", RegexOptions.Multiline)]
    private static partial Regex LostServers { get; }
}

/// <summary>What a <see cref="CapacityRun"/> has cost, and what its players saw.</summary>
internal sealed record CapacityResult(CapacityRun Run, CrowdReport Report, ServerLoad Load, double Failovers)
{
    public LightReport Light => Report.Light!;

    public SightReport Seen => Light.Seen!;

    public int Players => Report.Players + Light.Players;

    public long InputsLost => Report.Inputs.Lost + Report.Inputs.SafeBroken + Light.InputsLost;

    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"""
        players {Players} of {Run.Players}, game servers {Run.Servers}, in view {Light.InView:0}, measured for {Report.SecondsMeasured:0} s
        per player and second: {Light.InputsAppliedPerSecond:0.0} inputs applied, {Light.SnapshotsPerSecond:0.0} snapshots received
        {Report.Transfers + Light.Transfers} transfers, {Report.Disconnects + Light.Disconnects} sessions lost, {Failovers} failovers
        cores: game servers {Load.Cores:0.000}, coordinators {Load.CoordinatorCores:0.000}, relay {Load.RelayCores:0.000}
        cores of the bots: {Report.Cost.ProcessorPercent / 100:0.000}
        game servers: {Load.Megabytes:0} MB, tick p99 {Load.TickMillisecondsP99:0.0} ms; by thread: {Threads}
        SDK bots: download {Report.KilobitsPerSecond.Down.P50:0} kbit/s, upload {Report.KilobitsPerSecond.Up.P50:0} kbit/s
        input lag: mean {Report.Age.MillisecondsMean:0.0} ms, p99 {Report.Age.Milliseconds.P99:0} ms
        head error of all who are shown, median / p99: {Text(Seen.HeadMetres)}
        within 5 m: heads {Text(Seen.NearHeadMetres)}, hands {Text(Seen.NearHandMetres)}
        """);

    private string Threads =>
        string.Join(", ", Load.Threads.Select(thread => FormattableString.Invariant($"{thread.Name} {thread.Cores:0.000}")));

    private static string Text(Quantiles metres) => FormattableString.Invariant($"{100 * metres.P50:0.0} / {100 * metres.P99:0} cm");
}
