namespace PlanetarySurvival.Client.Sessions;

/// <summary>
/// The client's own time: it goes on only as long as somebody steps the client. So no time-out ever runs out because the machine slept, the game was
/// suspended or a level took long to load, and that it was so is known.
/// </summary>
internal sealed class AwakeClock(TimeProvider time)
{
    /// <summary>
    /// Servers give up a client that says nothing for five seconds. After a gap this long the old connection is not waited for.
    /// </summary>
    public static readonly TimeSpan SleepMin = TimeSpan.FromSeconds(4);

    // The longest frame that counts in full.
    private static readonly TimeSpan StepMax = TimeSpan.FromMilliseconds(250);

    private long _steppedAt = time.GetTimestamp();
    private DateTimeOffset _dateAt = time.GetUtcNow();

    /// <summary>Time awake since the client was made.</summary>
    public TimeSpan Now { get; private set; }

    /// <summary>The time between two steps: <see cref="Now"/> and what has passed since.</summary>
    public TimeSpan Peek()
    {
        var passed = time.GetElapsedTime(_steppedAt);
        return Now + (passed < StepMax ? passed : StepMax);
    }

    /// <summary>How long the client slept before the last step; zero if it did not.</summary>
    public TimeSpan Slept { get; private set; }

    /// <summary>Somebody steps the client.</summary>
    public void Step()
    {
        var (timestamp, date) = (time.GetTimestamp(), time.GetUtcNow());
        var passed = time.GetElapsedTime(_steppedAt, timestamp);

        // Some machines' monotonic clocks stand still while they sleep; the date does not. Where it was merely set ahead, the old server is heard of
        // at once, and all is as before.
        var gap = date - _dateAt > passed ? date - _dateAt : passed;
        Slept = gap >= SleepMin ? gap : TimeSpan.Zero;
        Now += passed < StepMax ? passed : StepMax;
        (_steppedAt, _dateAt) = (timestamp, date);
    }
}
