using System.Globalization;

namespace PlanetarySurvival.Bots.Reports;

/// <summary>A report as text for people: a table for a terminal, or one line.</summary>
public static class CrowdTable
{
    private const int LabelWidth = 20;
    private const int NumberWidth = 10;

    /// <summary>One line.</summary>
    public static string Line(CrowdReport r) => string.Create(
        CultureInfo.InvariantCulture,
        $"{r.Seconds,5:0} s  {r.Players}/{r.Bots} players  {r.Transfers} transfers  {r.Disconnects} disconnects  " +
        $"age {r.Age.Ticks.P50:0}/{r.Age.Ticks.P99:0} ticks  correction {r.CorrectionMetres.P99:0.000} m  " +
        $"down {r.KilobitsPerSecond.Down.P50:0} up {r.KilobitsPerSecond.Up.P50:0} kbit/s each  bots {r.Cost.ProcessorPercent:0} % cpu" +
        $"{(r.Light is { } light ? "  " + Line(light) : "")}");

    /// <summary>The whole table, with the newest events below it.</summary>
    public static IReadOnlyList<string> Lines(CrowdReport r, IReadOnlyCollection<string> events) =>
    [
        Text($"{r.Players} of {r.Bots} players joined, {TimeSpan.FromSeconds(r.Seconds):hh\\:mm\\:ss}, network {r.Network}"),
        Text($"{r.Transfers} transfers, {r.Disconnects} disconnects, {r.Failures} client failures, {r.Inputs.Lost + r.Inputs.SafeBroken} inputs lost"),
        Text($"{r.Items.Checks} inventory checks ({r.Relogs} after a logout), {r.Items.Lost} units lost, {r.Items.Doubled} duplicated"),
        Text($"{r.Structures.Checks} structure checks, {r.Structures.Lost} units lost, {r.Structures.Doubled} duplicated"),
        Text($"{r.Pauses.Count} pauses, the longest {r.Pauses.Select(pause => pause.Milliseconds).DefaultIfEmpty().Max():0} ms"),
        .. r.Light is { } light ? [Line(light)] : (string[])[],
        "",
        .. Counts("servers", r.Servers),
        .. Counts("behaviours", r.Behaviours),
        "",
        $"{"",-LabelWidth}{"p50",NumberWidth}{"p99",NumberWidth}{"max",NumberWidth}",
        Row("down kbit/s", r.KilobitsPerSecond.Down, "0"),
        Row("up kbit/s", r.KilobitsPerSecond.Up, "0"),
        Row("input age ticks", r.Age.Ticks, "0"),
        Row("input age ms", r.Age.Milliseconds, "0.0"),
        Row("correction m", r.CorrectionMetres, "0.000"),
        Row("transfer ms", r.TransferMilliseconds, "0"),
        Row("missed snapshots/s", r.SnapshotsMissedPerSecond, "0"),
        Row("remote delay ms", r.Others.LateMilliseconds, "0"),
        Row("remote head error m", r.Others.HeadMetres, "0.000"),
        Row("remote hand error m", r.Others.HandMetres, "0.000"),
        "",
        .. r.Actions.Select(action => Text($"{action.Key,-LabelWidth}{string.Join(", ", action.Value.Select(pair => $"{pair.Value} {pair.Key}"))}")),
        Text($"{"bot process CPU",-LabelWidth}{r.Cost.ProcessorPercent:0} %, {r.Cost.AllocatedKilobytesPerSecond:0} kB/s, {r.Cost.StepsSkipped} steps skipped"),
        "",
        .. events,
    ];

    private static string Line(LightReport r) =>
        Text($"{r.Players}/{r.Bots} light bots: {r.InputsAppliedPerSecond:0} inputs/s, {r.SnapshotsPerSecond:0} snapshots/s, {r.InView:0} in view");

    private static IEnumerable<string> Counts(string label, IReadOnlyDictionary<string, int> counts) =>
        [$"{label,-LabelWidth}{string.Join("  ", counts.Select(pair => Text($"{pair.Key} {pair.Value}")))}"];

    private static string Row(string label, Quantiles q, string format) => q.Count == 0
        ? $"{label,-LabelWidth}{"-",NumberWidth}{"-",NumberWidth}{"-",NumberWidth}"
        : $"{label,-LabelWidth}{Number(q.P50, format)}{Number(q.P99, format)}{Number(q.Max, format)}";

    private static string Number(double value, string format) => value.ToString(format, CultureInfo.InvariantCulture).PadLeft(NumberWidth);

    private static string Text(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);
}
