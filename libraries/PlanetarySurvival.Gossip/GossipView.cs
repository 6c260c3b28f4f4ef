using System.Collections.Frozen;

namespace PlanetarySurvival.Gossip;

/// <summary>
/// What this process hears of the others. All of it is a hint: silence is never a proof of death (rule L5). Safe to read from any thread.
/// </summary>
public sealed class GossipView
{
    private volatile FrozenDictionary<Guid, GossipOpinion> _opinions = FrozenDictionary<Guid, GossipOpinion>.Empty;

    /// <summary>By incarnation, everybody that is known now, this process included; empty if it does not gossip. Never changes once it was read.</summary>
    public IReadOnlyDictionary<Guid, GossipOpinion> Members => _opinions;

    /// <summary>Takes the newest opinions and returns those that changed, with what was said before.</summary>
    internal IEnumerable<(GossipOpinion Now, GossipState? Before)> Update(IEnumerable<GossipOpinion> opinions)
    {
        var before = _opinions;
        _opinions = opinions.ToFrozenDictionary(opinion => opinion.Member.Incarnation);
        return _opinions.Values.Select(now => (now, before.GetValueOrDefault(now.Member.Incarnation)?.State)).Where(change => change.now.State != change.State);
    }
}

/// <summary>What is said of a member.</summary>
/// <param name="Member">Who.</param>
/// <param name="State">What.</param>
public sealed record GossipOpinion(GossipMember Member, GossipState State);
