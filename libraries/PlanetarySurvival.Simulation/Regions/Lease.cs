namespace PlanetarySurvival.Simulation.Regions;

/// <summary>How long a server's leases last (rule L1). Clocks run within 0.9 to 1.1 of true time, so it stops early and coordinators wait longer.</summary>
/// <param name="Length">As it is named to the coordinators.</param>
public readonly record struct Lease(TimeSpan Length)
{
    /// <summary><see cref="HeldMicroseconds"/> of the longest lease, 3 s.</summary>
    public const long HeldMicrosecondsMax = 2_700_000;

    /// <summary>Counted from the sending of the granted request.</summary>
    public long HeldMicroseconds => (long)Length.TotalMicroseconds * 9 / 10;

    /// <summary>The same for a renewal by the database (rule L3).</summary>
    public long ProlongedMicroseconds => HeldMicroseconds / 3;

    /// <summary>A leader that has not answered for this long is not there, and the database is asked.</summary>
    public TimeSpan ProlongAfter => Length * 7 / 30;

    /// <summary>Between two questions to the database: four of them in the time that an answer lasts.</summary>
    public TimeSpan ProlongEvery => Length / 15;
}
