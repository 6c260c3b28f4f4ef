using System.Diagnostics.Metrics;

namespace PlanetarySurvival.Storage;

/// <summary>What is measured of transactions. Each is named after the type and method in the code that run it, such as <c>PlayerTable.Save</c>.</summary>
internal static class TransactionMetrics
{
    private static readonly double[] BoundsMilliseconds = [2, 5, 10, 25, 50, 100, 250, 1000, 5000];

    private static readonly Meter Meter = new("PlanetarySurvival.Database");

    private static readonly Histogram<double> Duration = Meter.CreateHistogram(
        "database_transaction_ms", description: "Duration of transactions in milliseconds, including retries and failed transactions.",
        advice: new InstrumentAdvice<double> { HistogramBucketBoundaries = BoundsMilliseconds });

    private static readonly Counter<long> Retries = Meter.CreateCounter<long>(
        "database_retries_total", description: "Transaction retries after a conflict with another transaction.");

    private static readonly Counter<long> Failures = Meter.CreateCounter<long>(
        "database_failures_total", description: "Transactions that failed because the database rejected them or timed out.");

    /// <summary>A transaction is over.</summary>
    public static void Ended(string file, string method, TimeSpan duration, int retries, bool isCommitted)
    {
        // The path is one of the machine that compiled this.
        var type = file[(file.LastIndexOfAny(['/', '\\']) + 1)..].Split('.')[0];
        var name = KeyValuePair.Create("transaction", (object?)$"{type}.{method.Replace("Async", "", StringComparison.Ordinal)}");
        Duration.Record(duration.TotalMilliseconds, name);
        Retries.Add(retries, name);
        Failures.Add(isCommitted ? 0 : 1, name);
    }
}
