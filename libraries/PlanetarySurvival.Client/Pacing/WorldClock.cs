using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Client.Pacing;

/// <summary>Follows the world's time between the servers' messages.</summary>
internal sealed class WorldClock
{
    /// <summary>
    /// A message that seems older by more than this shows that the world's clock was held back, and not that it came late.
    /// </summary>
    private static readonly TimeSpan LateMax = TimeSpan.FromSeconds(3);

    // The world's time when the client's was 0.
    private TimeSpan? _start;

    public DateTimeOffset? At(TimeSpan now) => DateTimeOffset.UnixEpoch + _start + now;

    public void Hear(ServerTime time, TimeSpan now, TimeSpan roundTrip)
    {
        // No calendar reaches further.
        var start = TimeSpan.FromMilliseconds(Math.Clamp(time.Milliseconds, 0, 1L << 47)) + roundTrip / 2 - now;
        if (_start is not { } known || start > known || known - start > LateMax)
            _start = start;
    }
}
