using System.Globalization;

namespace PlanetarySurvival.Benchmarks;

/// <summary>A measured value, and the range that is its goal. A missed goal is printed, and fails nothing.</summary>
internal sealed record Figure(string Name, double Value, double Min = double.MinValue, double Max = double.MaxValue)
{
    private bool IsLoss { get; init; }

    private string Verdict => IsLoss ? (Value > 0 ? "  LOST" : "")
        : (Min, Max) is (double.MinValue, double.MaxValue) ? ""
        : $"  goal {(Min > double.MinValue ? $"at least {Text(Min)}" : $"at most {Text(Max)}")}{(Value >= Min && Value <= Max ? "" : ", missed")}";

    /// <summary>A count of lost or doubled data. Any fails the benchmark.</summary>
    public static Figure Loss(string name, long count) => new(name, count) { IsLoss = true };

    /// <summary>Returns a benchmark's exit code: 1 if data was lost.</summary>
    public static int Print(IReadOnlyList<Figure> figures)
    {
        foreach (var figure in figures)
            Console.WriteLine($"{figure.Name,-60}{Text(figure.Value),9}{figure.Verdict}");
        return figures.Any(figure => figure is { IsLoss: true, Value: > 0 }) ? 1 : 0;
    }

    public static string Text(double value) => value.ToString("0.###", CultureInfo.InvariantCulture);
}
