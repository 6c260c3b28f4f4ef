namespace PlanetarySurvival.GameServer.Mesh;

/// <summary>
/// Decides when a server that has just started can carry regions. Until its network and database code is compiled, it is too slow on busy
/// cores to keep a lease. So it first runs trials, each a heartbeat and a transaction, until enough in a row are quick.
/// </summary>
/// <param name="lease">The length of the server's leases.</param>
internal sealed class Probation(TimeSpan lease)
{
    public const int Trials = 10;

    /// <summary>Between two trials.</summary>
    public static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(25);

    private int _passed;

    public bool IsOver => _passed >= Trials;

    /// <summary>Why the last failed trial failed.</summary>
    public string Problem { get; private set; } = "too few trials have ended";

    /// <summary>Notes a trial that has got its answers.</summary>
    /// <param name="duration">The time since the previous trial ended.</param>
    /// <param name="ticks">The ticks that ran in that time.</param>
    public void Note(TimeSpan duration, long ticks)
    {
        // Half of the silence that causes a failover.
        if (duration > lease / 3)
            Fail($"a heartbeat and a transaction took {duration.TotalMilliseconds:0} ms");
        else if (ticks > 0)
            _passed++;
    }

    public void Fail(string problem)
    {
        _passed = 0;
        Problem = problem;
    }
}
