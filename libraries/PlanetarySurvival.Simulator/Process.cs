namespace PlanetarySurvival.Simulator;

/// <summary>
/// A process with a clock that is up to a tenth too fast or too slow. While it is stopped (SIGSTOP, a long collection) nothing happens in it, and all that
/// reached it happens when it wakes; once it is dead, nothing ever does.
/// </summary>
internal abstract class Process(Timeline time, string name)
{
    private readonly double _rate = time.Between(1 - time.ClockError, 1 + time.ClockError);
    private long _offset = time.Between(1_000 * Timeline.Second, 2_000 * Timeline.Second);
    private readonly Queue<Action> _waiting = new();

    public string Name { get; } = name;

    public bool IsAlive { get; private set; } = true;

    public bool IsStopped { get; private set; }

    /// <summary>Whether it can answer now.</summary>
    public bool IsRunning => IsAlive && !IsStopped;

    /// <summary>Microseconds by its own clock, which goes on while it is stopped.</summary>
    public long Clock => _offset + (long)(Time.Now * _rate);

    protected Timeline Time { get; } = time;

    /// <summary>Its clock, and its machine's time of day.</summary>
    protected TimeProvider Machine => new MachineTime(this);

    /// <summary>Something happens in the process as soon as it runs.</summary>
    public void Do(Action action)
    {
        if (IsStopped)
            _waiting.Enqueue(action);
        else if (IsAlive)
            action();
    }

    /// <summary>Stops it for a while.</summary>
    public void Stop(long microseconds)
    {
        if (!IsRunning)
            return;

        Time.Tell($"{Name} is stopped for {microseconds / 1000} ms");
        IsStopped = true;
        Time.After(microseconds, Resume);
    }

    /// <summary>It ends without a last word.</summary>
    public virtual void Die()
    {
        IsAlive = IsStopped = false;
        _waiting.Clear();
    }

    /// <summary>Its clock goes forward, as after a pause that nobody else has noticed.</summary>
    protected void SkipClock(long microseconds) => _offset += microseconds;

    /// <summary>After a time by its own clock.</summary>
    protected void Later(long microseconds, Action action) => Time.After((long)(microseconds / _rate) + 1, () => Do(action));

    private void Resume()
    {
        if (!IsStopped)
            return;

        Time.Tell($"{Name} goes on");
        IsStopped = false;
        while (IsRunning && _waiting.TryDequeue(out var action))
            action();
    }

    private sealed class MachineTime(Process process) : TimeProvider
    {
        public override long TimestampFrequency => Timeline.Second;

        public override long GetTimestamp() => process.Clock;

        public override DateTimeOffset GetUtcNow() => process.Time.Date + process.Time.DateErrors.GetValueOrDefault(process.Name);
    }
}
