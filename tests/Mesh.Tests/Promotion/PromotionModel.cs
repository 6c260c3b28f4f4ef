namespace PlanetarySurvival.Mesh_Tests.Promotion;

/// <summary>
/// An exhaustive, untimed model of rule L10. Server A owns a region at epoch 1, B is its in-sync replica, D may replace B (T8), and C may
/// recover the region cold. Any suspicion may be false, and any message late. A logs two entries: the intent to transfer X to a
/// neighbour, and the arrival of Y from there. The promoted replica may split the region, retire it, stop or crash. Raft is not modelled.
/// </summary>
internal sealed class PromotionModel(Weakening weakening)
{
    private const int Intent = 1;
    private const int Arrival = 2;

    private enum Server : byte { None, A, B, C, D }

    private enum Answer : byte { None, Arrived, Refused }

    /// <summary>The number of reachable states, and the shortest way to a violation if there is one.</summary>
    public (int States, string? Violation) Check()
    {
        var start = new State { HasLease = true, AwaitsB = true, InSync = Server.B, Owner = Server.A, Token = 1, SavedBy = 1 };
        var ways = new Dictionary<State, (State Before, string Step)?> { [start] = null };
        var queue = new Queue<State>([start]);
        while (queue.TryDequeue(out var state))
        {
            if (Wrong(state) is { } wrong)
                return (ways.Count, $"{wrong}: {string.Join("; ", WayTo(state).Reverse())}");

            foreach (var (step, next) in OfOldOwner(state).Concat(OfReplicas(state)).Concat(OfLeader(state)).Concat(OfSuccessors(state)))
            {
                if (ways.TryAdd(next, (state, step)))
                    queue.Enqueue(next);
            }
        }

        return (ways.Count, null);

        IEnumerable<string> WayTo(State state)
        {
            for (var way = ways[state]; way is var (before, step); way = ways[before])
                yield return step;
        }
    }

    private static string? Wrong(in State s)
    {
        var newest = s.ColdBase ?? s.PromotedBase;
        var durable = Math.Max(s.Acknowledged, s.SavedBy == 1 ? s.Saved : 0);
        return s.IsOverwritten ? "A overwrites a later checkpoint"
            : durable > newest || s.Acknowledged > s.PromotedBase && s.IsPromotedDurable ? "a durable entry is lost"
            : s.X == Answer.Arrived && (s.IsXResumed || newest < Intent) ? "X is doubled"
            : s.IsYConfirmed && newest < Arrival ? "Y is lost"
            : null;
    }

    private IEnumerable<(string, State)> OfOldOwner(State s)
    {
        var awaitsD = s.AwaitsD && weakening != Weakening.NextReplicaIsNotAwaited;
        var replicated = Math.Min(s.AwaitsB ? s.AnsweredByB : Arrival, awaitsD ? s.AnsweredByD : Arrival);
        var durable = weakening == Weakening.JournalAlone ? s.Journaled
            : s.AwaitsB || s.AwaitsD ? Math.Min(replicated, s.Journaled)
            : s.SavedBy == 1 ? s.Saved : 0;
        if (s.HasLease)
        {
            yield return ("A logs", s with { Logged = (byte)Math.Min(s.Logged + 1, Arrival) });
            yield return ("A sends its log", s with { Sent = s.Logged });
            yield return ("A acknowledges", s with { Acknowledged = (byte)Math.Max(s.Acknowledged, durable) });
            yield return ("A's lease ends", s with { HasLease = false });
            if ((weakening == Weakening.CommitAhead ? s.Logged : durable) >= Intent)
                yield return ("A commits X", s with { IsXCommitted = true });
            if ((weakening == Weakening.AnswerAhead ? s.Logged : durable) >= Arrival)
                yield return ("A confirms Y", s with { IsYConfirmed = true });
        }

        yield return ("A flushes", s with { Journaled = s.Logged });
        yield return ("A gets B's answer", s with { AnsweredByB = s.HeldByB });
        yield return ("A gets D's answer", s with { AnsweredByD = s.HeldByD });
        var number = (byte)(weakening == Weakening.SaveAhead ? s.Journaled : Math.Min(replicated, s.Journaled));
        if (s.Token == 1 && (number > s.Saved || s.SavedBy > 1))
            yield return ("A saves", s with { Saved = number, SavedBy = 1, IsOverwritten = s.SavedBy > 1 });
        if (s.AwaitsB && !s.AwaitsD && s.AnsweredByD == s.Logged)
            yield return ("A reports D as in sync", s with { AwaitsD = true });
        if (s.InSync != Server.B || (s.AwaitsD && weakening == Weakening.ReplicaIsLeftEarly))
            yield return ("A goes on without B", s with { AwaitsB = false });

        // If B has opened the region, its last frames first tell A to stop.
        if (s is { Promoted: Server.B, HasPromotedExited: true } && (s.PromotedBase is null || weakening == Weakening.StopHidesPromotion))
            yield return ("A goes on because B has stopped", s with { AwaitsB = false });
        if (s is { IsXCommitted: true, X: Answer.None })
            yield return ("the neighbour takes X", s with { X = Answer.Arrived });
        if (s is { IsXCommitted: true, X: Answer.Refused } && weakening == Weakening.RefusalIsForgotten)
            yield return ("the neighbour takes X after all", s with { X = Answer.Arrived });
    }

    private IEnumerable<(string, State)> OfReplicas(State s)
    {
        if (Follows(Server.B))
            yield return ("B takes entries", s with { HeldByB = s.Sent });
        if (Follows(Server.D))
            yield return ("D takes entries", s with { HeldByD = s.Sent });

        bool Follows(Server replica) =>
            s.Promoted != replica || (!s.HasPromotedExited && (s.PromotedBase is null || weakening == Weakening.ReplicaAnswersOn));
    }

    private IEnumerable<(string, State)> OfLeader(State s)
    {
        if (s.Owner == Server.A)
        {
            if (s.InSync == Server.B)
                yield return ("B is dropped", s with { InSync = Server.None });
            if (s is { InSync: Server.B, AwaitsD: true })
                yield return ("D replaces B", s with { InSync = Server.D });
            var replica = s.InSync == Server.None && weakening == Weakening.UnsyncedIsPromoted ? Server.B : s.InSync;
            yield return replica == Server.None
                ? ("C is named, cold", s with { Owner = Server.C, IsAListed = weakening != Weakening.ColdOpensAtOnce })
                : ("the replica is promoted",
                    s with { Owner = replica, Promoted = replica, IsAListed = weakening != Weakening.FormerOwnerIsForgotten });
            yield break;
        }

        yield return ("the leader raises the token", s with { Token = Math.Max(s.Token, (byte)2) });
        if (s is { HasLease: false, Token: > 1 })
            yield return ("A is taken off the list", s with { IsAListed = false });
        if (s.Owner != s.Promoted)
            yield break;

        // A split, merge or deactivation replaces the region's record, and with it the list.
        if (s.HasPromotedExited)
            yield return ("the exit is proven, and C is named, cold", s with { Owner = Server.C });
        if (!s.IsAListed || weakening == Weakening.ReshapedWhileListed)
            yield return ("the region is split or retired, and goes to C", s with { Owner = Server.C, IsAListed = false, HasPromotedExited = true });
    }

    private IEnumerable<(string, State)> OfSuccessors(State s)
    {
        if (s is { Promoted: not Server.None, HasPromotedExited: false })
        {
            yield return ("the promoted replica exits", s with { HasPromotedExited = true });
            if (s.PromotedBase is not { } opened)
            {
                yield return ("it opens", s with { PromotedBase = s.Promoted == Server.B ? s.HeldByB : s.HeldByD });
            }
            else
            {
                var token = weakening == Weakening.SaveWithoutToken ? s.Token : (byte)2;
                yield return ("it writes its journal", s with { IsPromotedDurable = true });
                yield return ("it saves", s with { Token = token, Saved = opened, SavedBy = 2, IsPromotedDurable = true });
            }
        }

        if (s is { Owner: Server.C, ColdBase: null, IsAListed: false })
            yield return ("C recovers", s with { Token = 3, ColdBase = s.IsPromotedDurable ? s.PromotedBase : Math.Max(s.Saved, s.Journaled) });
        if ((s.ColdBase ?? s.PromotedBase) >= Intent && s.X == Answer.None)
            yield return ("the next owner asks about X, and resumes it", s with { X = Answer.Refused, IsXResumed = true });
    }

    /// <summary>
    /// Numbers are log indexes. A <c>Base</c> is the index from which a later owner has opened. <c>InSync</c> is the replica in the
    /// committed map, and <c>Awaits</c> says whose answers A still needs.
    /// </summary>
    private readonly record struct State(
        byte Logged, byte Journaled, byte Sent, byte Acknowledged, bool HasLease, bool AwaitsB, bool AwaitsD,
        byte HeldByB, byte AnsweredByB, byte HeldByD, byte AnsweredByD, Server InSync, Server Owner, bool IsAListed,
        Server Promoted, byte? PromotedBase, bool IsPromotedDurable, bool HasPromotedExited, byte? ColdBase,
        byte Token, byte Saved, byte SavedBy, bool IsOverwritten, bool IsXCommitted, Answer X, bool IsXResumed, bool IsYConfirmed);
}

/// <summary>One rule that the model runs without.</summary>
internal enum Weakening
{
    None,
    FormerOwnerIsForgotten,
    JournalAlone,
    ReplicaAnswersOn,
    ColdOpensAtOnce,
    SaveAhead,
    SaveWithoutToken,
    UnsyncedIsPromoted,
    StopHidesPromotion,
    CommitAhead,
    AnswerAhead,
    RefusalIsForgotten,
    ReshapedWhileListed,
    NextReplicaIsNotAwaited,
    ReplicaIsLeftEarly,
}
