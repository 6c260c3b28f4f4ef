using System.CommandLine;
using System.Diagnostics;

namespace PlanetarySurvival.Ops;

/// <summary>Waits for game servers to carry out an order.</summary>
internal static class Waiting
{
    private const int SecondsDefault = 10;
    private const int SecondsMax = 3600;
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(500);

    public static Option<int?> Option { get; } = new("--wait")
    {
        Description = $"Seconds to wait for the game servers. The order stays in force after that. Defaults to {SecondsDefault}.",
        CustomParser = result => Arguments.Whole(result, 0, SecondsMax),
    };

    /// <summary>Polls until the state is final or the time is over, and returns the last state.</summary>
    public static async Task<T> UntilAsync<T>(ParseResult parsed, Func<Task<T>> read, Func<T, bool> isFinal, CancellationToken cancellation)
    {
        var clock = Stopwatch.StartNew();
        var state = await read();
        while (!isFinal(state) && clock.Elapsed.TotalSeconds < (parsed.GetValue(Option) ?? SecondsDefault))
        {
            await Task.Delay(Interval, cancellation);
            state = await read();
        }

        return state;
    }
}
