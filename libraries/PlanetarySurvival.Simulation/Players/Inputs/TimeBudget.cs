namespace PlanetarySurvival.Simulation.Players;

/// <summary>
/// The server's time that a player has not used yet. Time comes in by the server's clock and goes out by inputs, so that no client moves faster than
/// time passes for long, however it makes or sends them. Time is saved only for the inputs that a client can have made;
/// see <see cref="InputBacklog"/>.
/// </summary>
internal struct TimeBudget
{
    /// <summary>An input is a 90th of a second; it costs a thousandth less, so that no honest clock that runs fast is ever short.</summary>
    private const int InputMicroseconds = 11_100;

    /// <summary>What a player has who is not catching up: half a second, for paths that suddenly become shorter.</summary>
    private const int CalmMicroseconds = 500_000;

    /// <summary>All inputs that a client may hold back, on top of that.</summary>
    private const int MicrosecondsMax = CalmMicroseconds + ProtocolLimits.InputsOutstandingMax * 1_000_000 / ProtocolLimits.TickRate;

    /// <summary>On top of a backlog: a client makes up for so much of a long frame.</summary>
    private const int HitchMicroseconds = 250_000;

    /// <summary>Savings go at this many times the speed of time. A single packet that says otherwise than the next costs little.</summary>
    private const int ForfeitedInputsPerTick = 8;

    /// <summary>Advanced time pays for one extra input in so many ticks, so it gives no dash.</summary>
    private const int TicksPerAdvancedInput = 4;

    private const int StampBits = 18;
    private const int StampMilliseconds = 10;

    private long _clock;

    // The part of the budget that was advanced.
    private int _advanced;
    private int _turn;

    private TimeBudget(long now, long microseconds) => (_clock, Microseconds) = (now, (int)Math.Min(microseconds, MicrosecondsMax));

    /// <summary>What is left.</summary>
    public int Microseconds { get; private set; }

    /// <summary>For who comes into the world.</summary>
    public static TimeBudget Calm(long now) => new(now, CalmMicroseconds);

    /// <summary>For who may have been cut off for as long as anyone can be.</summary>
    public static TimeBudget Full(long now) => new(now, MicrosecondsMax);

    /// <summary>The budget from <see cref="Pack"/>, plus the time in transit.</summary>
    public static TimeBudget Unpack(uint packed, long now, DateTimeOffset date)
    {
        // Sign-extended: the sender's clock may be ahead of ours.
        var transit = (int)((Stamp(date) - packed) << (32 - StampBits)) >> (32 - StampBits);
        return new TimeBudget(now, 1000L * ((packed >> StampBits) + Math.Max(transit, 0) * StampMilliseconds));
    }

    /// <summary>The budget for a transfer's commit.</summary>
    /// <remarks>From the top: the milliseconds left (14 bits), and the time of day in hundredths of a second (18 bits).</remarks>
    public readonly uint Pack(DateTimeOffset date) => ((uint)(Microseconds + 999) / 1000 << StampBits) | Stamp(date);

    /// <summary>Time has passed.</summary>
    public void Pass(long now)
    {
        Microseconds = (int)Math.Min(Microseconds + now - _clock, MicrosecondsMax);
        _clock = now;
    }

    /// <summary>Gives up, for one tick, what is saved beyond a backlog of so many microseconds.</summary>
    public void LimitTo(long backlog)
    {
        var surplus = Microseconds - Math.Max(backlog + HitchMicroseconds, CalmMicroseconds);
        var forfeited = (int)Math.Clamp(surplus, 0, ForfeitedInputsPerTick * InputMicroseconds);
        Microseconds -= forfeited;
        _advanced = Math.Max(_advanced - forfeited, 0);
    }

    /// <summary>
    /// Takes the time of a tick's inputs. False if there was not enough and half a second had to be advanced: once, for whoever is short for a reason that
    /// the server does not see; again and again, for whoever makes inputs faster than time passes.
    /// </summary>
    /// <param name="inputs">Those that are due; then those that may be taken.</param>
    public bool TrySpend(ref int inputs)
    {
        _turn = (_turn + 1) % TicksPerAdvancedInput;
        inputs = Math.Min(inputs, Math.Max((Microseconds - _advanced) / InputMicroseconds, _turn == 0 ? 2 : 1));
        var isEnough = Microseconds >= inputs * InputMicroseconds;
        Microseconds += (isEnough ? 0 : CalmMicroseconds) - inputs * InputMicroseconds;
        _advanced = Math.Min(isEnough ? _advanced : CalmMicroseconds, Microseconds);
        return isEnough;
    }

    private static uint Stamp(DateTimeOffset date) => (uint)(date.ToUnixTimeMilliseconds() / StampMilliseconds) % (1 << StampBits);
}
