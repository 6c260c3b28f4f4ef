namespace PlanetarySurvival.Simulator;

/// <summary>How long messages take, and who cannot reach whom. Links are cut in one direction or in both.</summary>
internal sealed class Network(Timeline time, Script? script)
{
    private readonly Dictionary<(string From, string To), int> _cuts = [];

    /// <summary>Whether some messages, those of Raft included, are held up for tens of milliseconds.</summary>
    public bool HasSpikes { get; set; } = script is null;

    /// <summary>Added to the time that each frame between two game servers takes.</summary>
    public long PeerDelay { get; set; }

    /// <summary>Between machines of one place: mostly well under a millisecond, now and then held up.</summary>
    public long Near() => IsSpike(0.01) ? time.Between(5 * Timeline.Millisecond, 80 * Timeline.Millisecond) : time.Between(50L, 600);

    public long BetweenPeers() =>
        Near() + PeerDelay + (script is null ? 0 : Math.Max(0, time.Pick(script.LinkTicksMax + 1) - 1) * Script.TickLength);

    public bool HasCuts => _cuts.Count > 0;

    public bool IsCut(string from, string to) => HasCuts && _cuts.ContainsKey((from, to));

    /// <summary>In either direction.</summary>
    public bool IsAnyCut(string one, string other) => IsCut(one, other) || IsCut(other, one);

    /// <summary>Nothing gets from one to the other for a while.</summary>
    public void Cut(string from, string to, long microseconds)
    {
        time.Tell($"{from} does not reach {to} for {microseconds / 1000} ms");
        Cut(from, to);
        time.After(microseconds, () => Heal(from, to));
    }

    public void CutBoth(string one, string other, long microseconds)
    {
        Cut(one, other, microseconds);
        Cut(other, one, microseconds);
    }

    /// <summary>Nothing gets from one to the other until <see cref="Heal"/>.</summary>
    public void Cut(string from, string to) => _cuts.Tally((from, to), 1);

    public void Heal(string from, string to) => _cuts.Tally((from, to), -1);

    public bool IsSpike(double probability) => HasSpikes && time.Chance(probability);
}
