using System.Collections.Immutable;

namespace PlanetarySurvival.MeshCoordinator.Voting;

/// <summary>What a coordinator that has just started does next.</summary>
internal enum AdmissionStep
{
    /// <summary>Ask again in a moment.</summary>
    Wait,

    /// <summary>Go on with the own log.</summary>
    Resume,

    /// <summary>The own log must not vote any more: leave it, and be without one.</summary>
    Forget,

    /// <summary>Listen with an empty log, until the leader gives this one a vote.</summary>
    Join,

    /// <summary>Take the place among the first voters of a new group that its founder has kept for this one.</summary>
    Accept,

    /// <summary>Begin the next group.</summary>
    Found,
}

/// <summary>
/// Rule L7: whoever lost its log, or was restored from a copy, comes in as somebody new, after the others have committed that its old self is
/// gone; and a log is begun only when at least half of the voters have none. Pure.
/// </summary>
internal static class Admission
{
    /// <summary>Decides by the own card and the answers of the others, whoever gave one. <paramref name="seats"/> is how many there are in all.</summary>
    public static AdmissionStep Judge(Card self, IReadOnlyCollection<Answer> answers, int seats)
    {
        var cards = answers.Select(a => a.Card).Append(self).ToArray();
        var group = Newest(cards);
        var leader = cards.FirstOrDefault(c => c.Leads && c.Group == group);

        if (self.Standing == Standing.Voting)
        {
            if (group.Replaces(self.Group) || answers.Any(a => a.HeardBeat >= self.Beat) || leader?.Voters.Contains(self.Seat) == false)
                return AdmissionStep.Forget;

            // With fewer logs nothing can be decided; and whoever has none may be about to begin another.
            return leader is not null || HasQuorum(cards, group) ? AdmissionStep.Resume : AdmissionStep.Wait;
        }

        if (answers.Any(a => a.Invites && a.Card.Group == group))
            return AdmissionStep.Accept;

        if (leader is not null)
            return leader.Voters.Contains(self.Seat) ? AdmissionStep.Wait : AdmissionStep.Join;

        return MayFound(cards, group, seats) ? AdmissionStep.Found : AdmissionStep.Wait;
    }

    /// <summary>How many of so many are more than half.</summary>
    public static int Majority(int count) => count / 2 + 1;

    /// <summary>The group that has replaced all others among these.</summary>
    public static MeshGroup Newest(IEnumerable<Card> cards) =>
        cards.Aggregate(MeshGroup.None, (newest, card) => card.Group.Replaces(newest) ? card.Group : newest);

    /// <summary>The voters of a group that were named last: those of a log before those that a coordinator without one remembers.</summary>
    public static ImmutableArray<int> VotersOf(MeshGroup group, IEnumerable<Card> cards) => group.IsNone
        ? []
        : cards.Where(c => c.Group == group && c.Voters.Length > 0).OrderByDescending(c => (c.Leads, c.Standing)).FirstOrDefault()?.Voters ?? [];

    private static bool MayFound(Card[] cards, MeshGroup group, int seats)
    {
        if (cards.Any(c => c.Standing == Standing.Founding))
            return false;

        var known = VotersOf(group, cards);
        var voters = known.IsEmpty ? [.. Enumerable.Range(0, seats)] : known;
        var answered = cards.Where(c => voters.Contains(c.Seat)).ToArray();
        var empty = answered.Count(c => c.Standing == Standing.Empty);

        // With an even number of voters, neither half is a majority, and both would wait for ever.
        return empty >= Majority(voters.Length) || (2 * empty == voters.Length && answered.Length == voters.Length && !HasQuorum(cards, group));
    }

    // By anybody's list, because a coordinator may have stopped before it stored the last change.
    private static bool HasQuorum(Card[] cards, MeshGroup group)
    {
        var logs = cards.Where(c => c.Standing == Standing.Voting && c.Group == group).ToArray();
        return logs.Any(list => logs.Count(c => list.Voters.Contains(c.Seat)) >= Majority(list.Voters.Length));
    }
}
