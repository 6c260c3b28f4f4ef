namespace PlanetarySurvival.Client.Views;

/// <summary>
/// Says which moment of the past is shown now: late enough that nearly all snapshots have come by then, and no later. How late that is, it learns from
/// when they come; it drifts there by a few hundredths of the time that passes, which nobody sees, and jumps only where the difference is beyond that.
/// </summary>
/// <remarks>
/// Times are ticks (1/90 s) as doubles. Servers count their own: at a change of the server the new one's first snapshot is taken to be as late as the
/// former's usually were, and what that is wrong by is drifted away like everything else. Thereby one line of time goes on over borders.
/// </remarks>
internal sealed class PlaybackClock
{
    /// <summary>The part of the snapshots that comes before its moment is shown.</summary>
    public const float PunctualPart = 0.96f;

    /// <summary>How much faster or slower than the world the shown time runs while it drifts.</summary>
    public const double DriftMax = 0.05;

    /// <summary>What is farther off is not drifted to: it would take ten seconds.</summary>
    public const double JumpTicksMin = 45;

    private const int LatenessKept = 128;
    private const int LooksEvery = 8;
    private const int KnownFrom = 16;

    private readonly float[] _lateness = new float[LatenessKept];
    private readonly float[] _sorted = new float[LatenessKept];
    private int _arrivals;
    private double _shift;
    private bool _restarts = true;
    private double _now;
    private double _delay;
    private float _median;

    /// <summary>The moment that is shown.</summary>
    public double Shown => _now - _delay;

    /// <summary>How much longer the shown moment is waited for than for half of the snapshots, ticks.</summary>
    public double Delay => _delay - _median;

    /// <summary>How far the later half of the snapshots is spread, ticks.</summary>
    public double Jitter => Target - _median;

    /// <summary>Times that the shown moment jumped.</summary>
    public int Jumps { get; private set; }

    /// <summary>Whether <see cref="TickOf"/> knows the ticks of the acting server.</summary>
    public bool HasServer => !_restarts;

    private double Target { get; set; }

    /// <summary>Another server speaks from now on, and counts other ticks.</summary>
    public void Restart() => _restarts = true;

    /// <summary>A snapshot came, or another message that bears a tick. Returns when its moment is on this clock's line.</summary>
    public double Arrived(uint tick, double now)
    {
        if (_restarts)
        {
            _restarts = false;
            _shift = now - _median - tick;
        }

        var time = tick + _shift;
        _lateness[_arrivals++ % LatenessKept] = (float)(now - time);
        if (_arrivals <= KnownFrom || _arrivals % LooksEvery == 0)
            Look();
        return time;
    }

    /// <summary>The server's tick at a moment of this clock's line.</summary>
    public double TickOf(double moment) => moment - _shift;

    /// <summary>Time passes.</summary>
    public void Advance(double now)
    {
        var passed = Math.Max(0, now - _now);
        _now = now;
        var off = Target - _delay;
        if (_arrivals <= KnownFrom)
        {
            _delay = Target;
        }
        else if (Math.Abs(off) > JumpTicksMin)
        {
            _delay = Target;
            Jumps++;
        }
        else
        {
            _delay += Math.Clamp(off, -DriftMax * passed, DriftMax * passed);
        }
    }

    private void Look()
    {
        var known = _sorted.AsSpan(0, Math.Min(_arrivals, LatenessKept));
        _lateness.AsSpan(0, known.Length).CopyTo(known);
        known.Sort();
        _median = known[known.Length / 2];
        Target = known[(int)((known.Length - 1) * PunctualPart)];
    }
}
