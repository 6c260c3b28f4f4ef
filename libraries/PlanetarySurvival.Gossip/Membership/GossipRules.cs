namespace PlanetarySurvival.Gossip.Membership;

/// <summary>
/// The times and counts of the protocol. Numbers of sections are those of <i>SWIM</i> (Das, Gupta, Motivala 2002); names of components (LHA-Probe,
/// LHA-Suspicion, Buddy System) are those of <i>Lifeguard</i> (Dadgar, Phillips, Currey 2017).
/// </summary>
internal sealed record GossipRules
{
    /// <summary>One member is probed in each (SWIM 3.1).</summary>
    public TimeSpan Period { get; init; } = TimeSpan.FromMilliseconds(500);

    /// <summary>Who has not answered by then is asked through others.</summary>
    public TimeSpan AnswerTime { get; init; } = TimeSpan.FromMilliseconds(150);

    /// <summary>How many others are asked to try (k in SWIM 3.1).</summary>
    public int ProxiesMax { get; init; } = 3;

    /// <summary>The shortest time to object, in periods, for up to ten members (alpha of LHA-Suspicion).</summary>
    public double SuspicionFactorMin { get; init; } = 3;

    /// <summary>How many times longer a suspicion lasts that nobody confirms (beta of LHA-Suspicion).</summary>
    public double SuspicionFactorMax { get; init; } = 6;

    /// <summary>The worst local health: all times for answers are this many times longer, plus one (S of LHA-Probe).</summary>
    public int HealthMax { get; init; } = 8;

    /// <summary>Between two rounds of news to a few members, while there are any.</summary>
    public TimeSpan NewsInterval { get; init; } = TimeSpan.FromMilliseconds(100);

    /// <summary>Members that are told in a round.</summary>
    public int NewsFanOut { get; init; } = 3;

    /// <summary>News is passed on this many times the logarithm of the members (lambda in SWIM 4.1).</summary>
    public int RetellFactor { get; init; } = 4;

    /// <summary>Between two comparisons of the whole list with somebody else's.</summary>
    public TimeSpan CompareInterval { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>Who is dead or has left is remembered for this long.</summary>
    public TimeSpan ForgetAfter { get; init; } = TimeSpan.FromMinutes(10);

    /// <summary>
    /// Unless it is idle, the core is called at least this often. Time beyond it between two calls is time in which this process did not run: others
    /// cannot be blamed for answers that nobody was there to hear.
    /// </summary>
    public TimeSpan CallInterval { get; init; } = TimeSpan.FromMilliseconds(50);

    /// <summary>How often a piece of news is passed on among so many members (SWIM 4.1).</summary>
    public int Retellings(int members) => RetellFactor * (int)Math.Ceiling(Math.Log10(members + 1));

    /// <summary>
    /// How long a suspect may object: long while one member alone accuses it, shorter with each that confirms it independently (LHA-Suspicion).
    /// </summary>
    public TimeSpan SuspicionTime(int members, int accusers)
    {
        var shortest = SuspicionFactorMin * Math.Max(1, Math.Log10(members)) * Period;
        // The suspect itself and the first accuser cannot confirm.
        var confirmationsMax = Math.Min(GossipLimits.AccusersMax - 1, members - 2);
        if (confirmationsMax <= 0)
            return shortest;

        var certainty = Math.Min(1, Math.Log(accusers) / Math.Log(confirmationsMax + 1));
        return shortest * (SuspicionFactorMax - (SuspicionFactorMax - 1) * certainty);
    }
}
