namespace PlanetarySurvival.Gossip.Membership;

/// <summary>What one member knows of another.</summary>
internal sealed class KnownMember(GossipRecord record, TimeSpan since)
{
    /// <summary>The newest that was said.</summary>
    public GossipRecord Record { get; private set; } = record;

    /// <summary>When its state became what it is.</summary>
    public TimeSpan Since { get; private set; } = since;

    /// <summary>How often the record was passed on. It is news until it has made its rounds.</summary>
    public int Told { get; set; }

    /// <summary>Replaces the record, which is news then.</summary>
    public void Become(GossipRecord record, TimeSpan now)
    {
        if (record.State != Record.State || record.Objections != Record.Objections)
            Since = now;

        Record = record;
        Told = 0;
    }

    /// <summary>Adds accusers that are not known yet, up to the bound: each is news.</summary>
    public void Accuse(IEnumerable<Guid> accusers)
    {
        var all = Record.Accusers.Union(accusers).Take(GossipLimits.AccusersMax).ToArray();
        if (all.Length > Record.Accusers.Length)
            Become(Record with { Accusers = all }, Since);
    }
}
