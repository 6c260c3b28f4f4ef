using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Simulation.State;

/// <summary>
/// The server's time that a player has not used yet. Time comes in by the server's clock and goes out by inputs, so that no client moves faster than
/// time passes for long, however it makes or sends them. What is saved up while a client is cut off lets it catch up, and dissolves when it has.
/// </summary>
internal struct TimeBudget
{
    /// <summary>An input is a 90th of a second; it costs a thousandth less, so that no honest clock that runs fast is ever short.</summary>
    private const int InputMicroseconds = 11_100;

    /// <summary>What a player has who is not catching up: half a second, for paths that suddenly become shorter.</summary>
    private const int CalmMicroseconds = 500_000;

    /// <summary>All inputs that a client may hold back.</summary>
    private const int MicrosecondsMax = ProtocolLimits.InputsOutstandingMax * 1_000_000 / ProtocolLimits.TickRate;

    private long _clock;

    /// <summary>The budget of somebody who was here before, or comes from another region with what was left there.</summary>
    public TimeBudget(long now, int microseconds) => (_clock, Microseconds) = (now, Math.Clamp(microseconds, 0, MicrosecondsMax));

    /// <summary>What is left.</summary>
    public int Microseconds { get; private set; }

    /// <summary>For who comes into the world.</summary>
    public static TimeBudget Calm(long now) => new(now, CalmMicroseconds);

    /// <summary>For who may have been cut off for as long as anyone can be.</summary>
    public static TimeBudget Full(long now) => new(now, MicrosecondsMax);

    /// <summary>Time has passed.</summary>
    public void Pass(long now)
    {
        Microseconds = (int)Math.Min(Microseconds + now - _clock, MicrosecondsMax);
        _clock = now;
    }

    /// <summary>
    /// Takes the time of a tick's inputs. False if there was not enough and half a second had to be advanced: once, for whoever is short for a reason that
    /// the server does not see; again and again, for whoever makes inputs faster than time passes.
    /// </summary>
    /// <param name="inputs">That are taken, at most <see cref="InputQueue.TakenPerTickMax"/>.</param>
    /// <param name="waiting">That are there, these included.</param>
    public bool TrySpend(int inputs, int waiting)
    {
        var isEnough = Microseconds >= inputs * InputMicroseconds;
        Microseconds += (isEnough ? 0 : CalmMicroseconds) - inputs * InputMicroseconds;

        // Nothing is left to be caught up.
        if (waiting == 1 && Microseconds > CalmMicroseconds)
            Microseconds -= Math.Min(InputMicroseconds / 4, Microseconds - CalmMicroseconds);
        return isEnough;
    }
}
