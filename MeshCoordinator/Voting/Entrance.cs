namespace PlanetarySurvival.MeshCoordinator.Voting;

/// <summary>How a coordinator goes on after its start.</summary>
/// <param name="Membership">Its group, its log, and who votes as far as it knows.</param>
/// <param name="Beat">The last beat of the log; 0 if the log is new.</param>
/// <param name="Founds">It has begun the group: the other voters wait for its invitation.</param>
internal sealed record Entry(Membership Membership, ulong Beat, bool Founds);

/// <summary>Asks the other coordinators, before the Raft port is opened, until it is clear with which log this one may come in (rule L7).</summary>
internal sealed partial class Entrance(
    int self, int seats, int votersMax, MembershipFolder folder, ICoordinatorPeers peers, IGenerations generations, Standby standby,
    TimeProvider time, ILogger logger)
{
    private static readonly TimeSpan BetweenQuestions = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan BetweenQuestionsOfStandby = TimeSpan.FromMilliseconds(500);

    // Where there was a mesh before, somebody who is only slow to answer may have its log.
    private static readonly TimeSpan ColdStartPatience = TimeSpan.FromSeconds(3);

    private readonly Guid _process = Guid.NewGuid();
    private Membership _membership = folder.Read();
    private ulong _beat;
    private volatile bool _founding;

    /// <summary>
    /// What others are told meanwhile. It has the beat of the last completed question: a peer that learned the next one from an answer would report it as
    /// already heard, which reads as a restored log.
    /// </summary>
    public Card Card => new()
    {
        Seat = self,
        Standing = _founding ? Standing.Founding : _membership.Life == Guid.Empty ? Standing.Empty : Standing.Voting,
        Group = _membership.Group,
        Voters = _membership.Voters,
        Life = _membership.Life,
        Beat = _beat,
        Process = _process,
    };

    public async Task<Entry> EnterAsync(CancellationToken cancellation)
    {
        if (_membership.Life != Guid.Empty)
            _beat = folder.ReadBeat(_membership.Life);

        var next = default(ulong?);
        var since = 0L;
        while (true)
        {
            if (standby.CollectTakeover() is { } heir)
                Remember(new Membership(heir, Guid.Empty, []));

            var isWatchingDatabase = next is not null;
            var answers = await (isWatchingDatabase ? AskAndWatchAsync(cancellation) : AskAsync(cancellation));
            var step = Admission.Judge(Card, answers, seats);
            if (step != AdmissionStep.Found)
                standby.End();

            switch (step)
            {
                case AdmissionStep.Resume:
                    return new Entry(_membership, _beat, Founds: false);

                case AdmissionStep.Forget:
                    Log.Forgets(logger, _membership.Group.Generation);
                    Remember(_membership with { Life = Guid.Empty });
                    _beat = 0;
                    continue;

                case AdmissionStep.Accept:
                    return Follow(answers.First(a => a.Invites).Card);

                case AdmissionStep.Join:
                    return Follow(answers.First(a => a.Card.Leads && a.Card.Group == Admission.Newest(answers.Select(b => b.Card))).Card);

                // The generation counts only if it was read before the others were asked: whoever founds meanwhile has then taken it.
                case AdmissionStep.Found:
                    var cards = answers.Select(a => a.Card).Append(Card).ToArray();
                    var known = Admission.Newest(cards);
                    var read = await generations.ReadAsync(cancellation);
                    var mayBegin = read is not null && Judge(read, known) == Claim.Begin;
                    var isFirstLog = next == 0 || (!known.IsNone && Admission.VotersOf(known, cards).IsEmpty);
                    if (next is null || next != read?.NextGeneration)
                    {
                        next = read?.NextGeneration;
                        since = time.GetTimestamp();
                    }
                    else if (mayBegin && (isFirstLog || time.GetElapsedTime(since) >= ColdStartPatience))
                    {
                        var group = new MeshGroup(known.IsNone ? Guid.NewGuid() : known.Id, next.Value);
                        if (await FoundAsync(group, answers, cancellation) is { } entry)
                            return entry;

                        next = null;
                    }

                    break;

                default:
                    next = null;
                    break;
            }

            await Task.Delay(standby.IsStandingBy ? BetweenQuestionsOfStandby : BetweenQuestions, time, cancellation);
        }
    }

    private Claim Judge(ActiveMesh active, MeshGroup known)
    {
        var stoodBy = standby.IsStandingBy;
        var claim = standby.Judge(active, known, folder.HasStoodDown(known));
        if (claim == Claim.StandDown)
            folder.StandDown(known);
        if (standby.IsStandingBy && !stoodBy)
            Log.StandsBy(logger);
        return claim;
    }

    // A peer that does not answer would leave gaps in the readings, and the silence of a lost mesh would never be certain.
    private async Task<IReadOnlyCollection<Answer>> AskAndWatchAsync(CancellationToken cancellation)
    {
        var asking = AskAsync(cancellation);
        while (await Task.WhenAny(asking, Task.Delay(BetweenQuestionsOfStandby, time, cancellation)) != asking)
        {
            cancellation.ThrowIfCancellationRequested();
            if (await generations.ReadAsync(cancellation) is { } active)
                standby.Observe(active);
        }

        return await asking;
    }

    private async Task<IReadOnlyCollection<Answer>> AskAsync(CancellationToken cancellation)
    {
        if (_membership.Life == Guid.Empty)
            return await peers.IntroduceAsync(Card, cancellation);

        var beat = _beat + 1;
        folder.WriteBeat(_membership.Life, beat);
        var answers = await peers.IntroduceAsync(Card with { Beat = beat }, cancellation);
        _beat = beat;
        return answers;
    }

    private async Task<Entry?> FoundAsync(MeshGroup group, IEnumerable<Answer> answers, CancellationToken cancellation)
    {
        _founding = true;
        try
        {
            if (!await generations.TryBeginAsync(group, cancellation))
                return null;

            Log.Founds(logger, group.Generation);
            var empty = answers.Select(a => a.Card).Where(c => c.Standing == Standing.Empty).Select(c => c.Seat).Order().Take(votersMax - 1);
            return Begin(new Membership(group, Guid.Empty, [.. empty.Append(self).Order()]), founds: true);
        }
        finally
        {
            _founding = false;
        }
    }

    private Entry Follow(Card card) => Begin(new Membership(card.Group, Guid.Empty, card.Voters), founds: false);

    private Entry Begin(Membership membership, bool founds)
    {
        Remember(membership with { Life = folder.BeginLife() });
        return new Entry(_membership, Beat: 0, founds);
    }

    private void Remember(Membership membership)
    {
        folder.Write(membership);
        _membership = membership;
    }

    private static partial class Log
    {
        [LoggerMessage(3260, LogLevel.Warning,
            "Discarding this coordinator's Raft log of generation {Generation}: the other coordinators continued without it, or it was rolled back. " +
            "The coordinator rejoins with an empty log.")]
        public static partial void Forgets(ILogger logger, ulong generation);

        [LoggerMessage(3261, LogLevel.Information, "Bootstrapping generation {Generation} of the mesh: no majority of the coordinators has a Raft log.")]
        public static partial void Founds(ILogger logger, ulong generation);

        [LoggerMessage(3263, LogLevel.Warning, "This cluster is a standby: another mesh has the world. 'ops takeover' moves it here.")]
        public static partial void StandsBy(ILogger logger);
    }
}
