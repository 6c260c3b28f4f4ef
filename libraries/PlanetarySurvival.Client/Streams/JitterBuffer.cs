using PlanetarySurvival.Game;

namespace PlanetarySurvival.Client.Streams;

/// <summary>
/// Orders one speaker's frames, and plays each at a fixed delay after the time that its number stands for. The delay covers the usual
/// jitter, but not a stall: the frames of a stall are dropped, and the conversation stays quick. All times are in frame periods.
/// </summary>
internal sealed class JitterBuffer(GameStream stream)
{
    private const int FramesKept = 64;
    private const int LatenessKept = 50;

    /// <summary>The delay is the lateness that this share of the arrivals stays within, plus <see cref="MarginSeconds"/>.</summary>
    private const double PunctualShare = 0.8;

    private const double MarginSeconds = 0.025;
    private const double GapSecondsMax = 0.1;

    /// <summary>During speech, a shorter delay costs a frame. So the delay shrinks only when it has been too long for this time.</summary>
    private const double ShrinkSeconds = 2;

    /// <summary>The delay counts as too long once it exceeds its target by so many frame periods.</summary>
    private const double ExcessMax = 1.1;

    /// <summary>A frame that the game has not taken this long after it was due is skipped.</summary>
    private const double OverdueSecondsMax = 0.25;

    /// <summary>A number that lies further back is no old frame: the speaker has logged in again, and counts anew.</summary>
    private const double StaleSecondsMax = 10;

    /// <summary>The last frames of a speaker's former login can come after the first ones of its next.</summary>
    private static readonly TimeSpan RestartAfter = TimeSpan.FromSeconds(0.5);

    private readonly byte[] _bytes = new byte[FramesKept * stream.FrameBytesMax];
    private readonly (long Number, int Length)[] _frames = new (long, int)[FramesKept];
    private readonly double[] _lateness = new double[LatenessKept];
    private readonly int _gapsMax = (int)Math.Ceiling(GapSecondsMax * stream.FramesPerSecond);
    private long _arrivals;
    private double _arrivedAt;
    private double _delay;
    private double _tooLongSince;
    private long _newest;
    private long _played;
    private long _next;
    private int _gaps;

    /// <summary>When the last frame came.</summary>
    public TimeSpan HeardAt { get; private set; }

    private bool IsSilent => _gaps >= _gapsMax;

    public void Add(ushort wrapped, ReadOnlySpan<byte> bytes, TimeSpan time)
    {
        var now = Periods(time.TotalSeconds);
        var number = _newest + (short)(wrapped - (ushort)_newest);
        var isOtherLogin = number < _played - Periods(StaleSecondsMax) || number + _delay - now >= FramesKept;
        if (_arrivals == 0 || (isOtherLogin && time - HeardAt > RestartAfter))
            Restart(number);
        else if (isOtherLogin || number <= _played || number <= _newest - FramesKept || Has(number))
            return;

        HeardAt = time;
        _newest = Math.Max(_newest, number);
        _frames[IndexOf(number)] = (number, bytes.Length);
        bytes.CopyTo(_bytes.AsSpan(IndexOf(number) * stream.FrameBytesMax));
        Adapt(Measure(now - number, now), isLate: number < _next, now);
    }

    /// <summary>Returns the next frame that is due, which is empty for a gap.</summary>
    public bool TryTake(TimeSpan time, out ReadOnlyMemory<byte> frame)
    {
        var due = Periods(time.TotalSeconds) - _delay;
        for (_next = Math.Max(_next, (long)(due - Periods(OverdueSecondsMax))); _next <= due;)
        {
            var number = _next++;
            if (Has(number))
            {
                _played = number;
                _gaps = 0;
                frame = _bytes.AsMemory(IndexOf(number) * stream.FrameBytesMax, _frames[IndexOf(number)].Length);
                return true;
            }

            if (!IsSilent)
            {
                _gaps++;
                frame = default;
                return true;
            }
        }

        frame = default;
        return false;
    }

    private static int IndexOf(long number) => (int)(number & (FramesKept - 1));

    private double Periods(double seconds) => seconds * stream.FramesPerSecond;

    private bool Has(long number) => _frames[IndexOf(number)] is { Length: > 0 } kept && kept.Number == number;

    private void Restart(long number)
    {
        Array.Clear(_frames);
        _arrivals = 0;
        _newest = number;
        _played = number - FramesKept;
        _gaps = _gapsMax;
    }

    /// <summary>Returns the delay to aim at. Frames that come together count once, so that a stall weighs little.</summary>
    private double Measure(double lateness, double now)
    {
        if (_arrivals == 0 || now != _arrivedAt)
            _lateness[_arrivals++ % LatenessKept] = lateness;
        _arrivedAt = now;

        Span<double> sorted = stackalloc double[(int)Math.Min(_arrivals, LatenessKept)];
        _lateness.AsSpan(0, sorted.Length).CopyTo(sorted);
        sorted.Sort();
        return sorted[(int)(sorted.Length * PunctualShare)] + Periods(MarginSeconds);
    }

    // During speech the delay changes by whole frames, so that they stay evenly spaced.
    private void Adapt(double target, bool isLate, double now)
    {
        var change = IsSilent ? target - _delay
            : (isLate && target > _delay) || now - _tooLongSince > Periods(ShrinkSeconds) ? Math.Ceiling(target - _delay)
            : 0;
        _delay += change;
        if (_delay - target < ExcessMax)
            _tooLongSince = now;
        if (IsSilent || change > 0)
            _next = Math.Max(_played + 1, (long)Math.Floor(now - _delay));
        else
            _next -= (long)change;
    }
}
