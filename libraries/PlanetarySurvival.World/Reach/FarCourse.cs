using PlanetarySurvival.World.Space;

namespace PlanetarySurvival.World.Reach;

/// <summary>
/// Where a client shows a player of the far tier. Its walk is extrapolated from its last states (dead reckoning), and the error fades at
/// each new one. It moves only by <see cref="RoughWalk"/>. The server runs the same code on the states that it has sent, to judge a shot.
/// </summary>
/// <remarks>Places are metres from the planet's centre, and times are ticks.</remarks>
internal struct FarCourse
{
    /// <summary>A longer jump is shown as a teleport. A runner who turns back is this far from its extrapolated place.</summary>
    private const float LeapMetres = 20;

    /// <summary>Over a shorter time, the 5 cm steps of positions would distort the velocity.</summary>
    public const int VelocityTicksMin = 20;

    /// <summary>An error fades to a third in this time. Any faster would carry a player over a few metres faster than it can run.</summary>
    public const int FadeTicks = 27;

    /// <summary>After so many ticks without a state the player stops. It is longer than the server's longest round.</summary>
    private const double BeyondTicksMax = 150;

    private const double RestTicks = 12 * FadeTicks;
    private const double StepTicks = 18;

    /// <summary>What fades of an error in one step: 1 - exp(-StepTicks / FadeTicks).</summary>
    private const double FadeShare = 0.486583;

    /// <summary>Less than the distance between two bodies on opposite sides of a wall.</summary>
    private const double NearMetres = 0.6;

    private DoubleVector _place;
    private DoubleVector _velocity;
    private (DoubleVector Place, double Time) _earlier;
    private (DoubleVector Way, double Time) _error;
    private bool _hasLeapt;

    // The step that is being shown.
    private (DoubleVector Place, double Time) _from;
    private (DoubleVector Place, double Time) _to;

    /// <param name="place">Where the player was last heard of.</param>
    /// <param name="time">When that was.</param>
    /// <param name="velocity">Metres a tick.</param>
    public FarCourse(DoubleVector place, double time, DoubleVector velocity)
    {
        _earlier = _from = _to = (place, time);
        _place = place;
        _velocity = velocity;
        _error.Time = time;
        Time = time;
    }

    /// <summary>Of its newest state.</summary>
    public double Time { get; private set; }

    /// <summary>Takes a newer state. It counts from its own time on, unless a later moment has been shown already.</summary>
    public void Add(DoubleVector place, double time, double shown, Obstacles? obstacles)
    {
        shown = Math.Max(shown, time - FadeTicks);
        var start = Math.Max(time, shown);
        var from = At(shown, obstacles);
        var to = At(start, obstacles);
        Follow(place, time);
        if (!Leads(to, place, obstacles))
            from = to = place;

        _from = (from, shown);
        _to = (to, start);
        _error = (to - Extrapolated(start), start);
    }

    /// <summary>The place of the feet at a moment. An earlier moment than the last one goes back by one step at most.</summary>
    public DoubleVector At(double moment, Obstacles? obstacles)
    {
        while (_to.Time < Math.Min(moment, _error.Time + RestTicks))
        {
            _from = _to;
            _to.Time += StepTicks;
            var faded = _error.Way * FadeShare;
            _error.Way -= faded;
            _to.Place = RoughWalk.Move(_from.Place, Extrapolated(_to.Time) - Extrapolated(_from.Time) - faded, obstacles);
        }

        return moment >= _to.Time ? _to.Place
            : moment <= _from.Time ? _from.Place
            : _from.Place + (_to.Place - _from.Place) * ((moment - _from.Time) / (_to.Time - _from.Time));
    }

    /// <summary>Whether a player may be shown to glide from one place to another. Otherwise the change is a cut.</summary>
    public static bool Leads(DoubleVector from, DoubleVector to, Obstacles? obstacles)
    {
        // The second walk comes down from a rise that the first one has crossed.
        for (var walks = 0; walks < 2 && (to - from).Length is > NearMetres and <= LeapMetres; walks++)
            from = RoughWalk.Move(from, to - from, obstacles);
        return (to - from).Length <= NearMetres;
    }

    private void Follow(DoubleVector place, double time)
    {
        // One leap is a teleport, and two in a row are a flight.
        var leaps = (place - Extrapolated(time)).Length > LeapMetres;
        if (leaps || time - _earlier.Time >= VelocityTicksMin)
        {
            _velocity = leaps && !_hasLeapt ? default : (place - _earlier.Place) * (1 / Math.Max(time - _earlier.Time, VelocityTicksMin));
            _earlier = (place, time);
            _hasLeapt = leaps;
        }

        _place = place;
        Time = time;
    }

    private readonly DoubleVector Extrapolated(double time) => _place + _velocity * Math.Min(time - Time, BeyondTicksMax);
}
