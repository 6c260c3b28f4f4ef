namespace PlanetarySurvival.Simulation.Core;

/// <summary>The clock at each of the last ticks. A busy server skips ticks, so their numbers do not measure time.</summary>
internal sealed class TickTimes
{
    private const int Kept = 1024;

    private readonly long[] _times = new long[Kept];
    private uint _newest;

    public void Add(uint tick, long nowMicroseconds) => _times[(_newest = tick) % Kept] = nowMicroseconds;

    /// <summary>Null for a tick that has not run, or is no longer kept.</summary>
    public long? At(uint tick) => tick != 0 && tick <= _newest && _newest - tick < Kept ? _times[tick % Kept] : null;

    /// <summary>How many ticks have run after a time.</summary>
    public int CountSince(long microseconds)
    {
        var count = 0;
        while (At(_newest - (uint)count) > microseconds)
            count++;
        return count;
    }
}
