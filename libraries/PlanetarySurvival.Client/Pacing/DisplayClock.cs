namespace PlanetarySurvival.Client.Pacing;

/// <summary>
/// Maps a host's display times to the client's clock. A display shows frames at even times, however unevenly they are computed, so the
/// result advances as the display times do. It is pulled towards the client's clock, which decides how many inputs a server accepts.
/// </summary>
internal sealed class DisplayClock
{
    /// <summary>Beyond this distance from the client's clock, the display times are taken for wrong: paused, scaled or restarted.</summary>
    private const double OffSecondsMax = 0.02;

    /// <summary>The time constant of the pull. It is long, because the pull passes a share of the calls' jitter on.</summary>
    private const double PullSeconds = 2;

    private double? _displayed;
    private double _mapped;

    /// <summary>Returns the frame's time on the client's clock. All times are seconds.</summary>
    public double Map(double display, double now)
    {
        var passed = display - _displayed;
        _displayed = display;
        if (passed is not { } seconds)
            return _mapped = now;

        var off = Math.Clamp(_mapped + seconds - now, -OffSecondsMax, OffSecondsMax);
        return _mapped = now + off * Math.Exp(-Math.Max(seconds, 0) / PullSeconds);
    }
}
