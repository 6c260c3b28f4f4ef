namespace PlanetarySurvival.Simulation.Rules;

/// <summary>
/// How often and for how long each of a game's handlers has run, by <see cref="Handler.Index"/>. Other threads may read it.
/// </summary>
/// <param name="handlers">Their number.</param>
/// <param name="clock">In microseconds. No decision depends on it.</param>
internal sealed class HandlerTimes(int handlers, Func<long> clock)
{
    public long[] Calls { get; } = new long[handlers];

    public long[] Microseconds { get; } = new long[handlers];

    public void Run(Handler handler, GameContext context)
    {
        var began = clock();
        try
        {
            handler.Run(context);
        }
        finally
        {
            Calls[handler.Index]++;
            Microseconds[handler.Index] += clock() - began;
        }
    }
}
