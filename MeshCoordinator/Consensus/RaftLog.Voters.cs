using System.Net;
using DotNext.Net.Cluster.Consensus.Raft;
using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.MeshCoordinator.Voting;

namespace PlanetarySurvival.MeshCoordinator.Consensus;

/// <summary>Who votes (rule L7).</summary>
internal sealed partial class RaftLog
{
    private static readonly TimeSpan BetweenIntroductions = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan BetweenLooks = TimeSpan.FromMilliseconds(20);

    // Twice the time that a standby needs to read a snapshot in, on a machine that has other things to do.
    private static readonly TimeSpan VoterChangeTimeout = TimeSpan.FromSeconds(10);

    // The list of a leader may be on its way to this voter while it is asked.
    private static readonly TimeSpan LeftBehindAfter = TimeSpan.FromSeconds(3);

    // The routine introductions of running voters rely on the barriers that game servers' heartbeats cause anyway.
    private static readonly TimeSpan ConfirmedWithin = TimeSpan.FromMilliseconds(250);

    private readonly ICoordinatorPeers _peers;
    private readonly Acquaintances _known;
    private readonly MembershipFolder _folder;
    private readonly Entrance _entrance;
    private readonly Pulse _introduce = new();
    private readonly Invitations _invited = new();
    private VoterFile? _voters;
    private Membership _membership = Membership.None;
    private ulong _beat;
    private TimeSpan? _leftBehindSince;

    private int? HeardLeader => _known.All.Values
        .Where(k => k.Card.Leads && k.Card.Group == _membership.Group && _known.Now - k.HeardAt <= Electorate.FreshWithin)
        .Select(k => (int?)k.Card.Seat).FirstOrDefault();

    private bool IsMajorityRunning() =>
        1 + _known.All.Values.Count(k => k.Card.Standing == Standing.Voting && _known.Now - k.HeardAt <= Electorate.FreshWithin) >=
        Admission.Majority(_options.VotersMax);

    private TimeSpan SilenceOf(EndPoint member) =>
        _known.All.TryGetValue(Array.IndexOf<EndPoint>(_members, member), out var known) ? _known.Now - known.HeardAt : TimeSpan.MaxValue;

    /// <summary>Answers another coordinator that introduces itself.</summary>
    public async Task<Answer> AnswerAsync(Card asker, CancellationToken cancellation)
    {
        // The list has grown, and this process has the one from before. Newcomers must learn that there is a group, or enough of them would begin another.
        if (asker.Voters.Append(asker.Seat).Max() >= _options.Members.Length)
            return new Answer(await CardAsync(cancellation), HeardBeat: 0, Invites: false);

        var heardBeat = _known.Hear(asker);

        // Only the leader changes the voters, so only it wakes early. If standbys did too, two of them would keep waking each other.
        if (asker.Standing is Standing.Empty or Standing.Waiting && _cluster is { LeadershipToken.IsCancellationRequested: false })
            _introduce.Beat();

        var card = await CardAsync(cancellation, isRoutine: asker.Standing == Standing.Voting && !asker.IsStarting);
        return new Answer(card, heardBeat, asker.Standing == Standing.Empty && TryInvite(asker));
    }

    private void Invite(IEnumerable<int> voters)
    {
        lock (_invited)
            _invited.Add(voters);
    }

    // Once somebody has led, the leader gives the votes.
    private bool TryInvite(Card asker)
    {
        lock (_invited)
            return _disk is { LastEntryIndex: 0 } && _cluster is not null && _invited.TryTell(asker.Seat, asker.Process);
    }

    /// <summary>How this coordinator introduces itself now.</summary>
    public async Task<Card> CardAsync(CancellationToken cancellation, bool isRoutine = false)
    {
        if (_cluster is not { } cluster)
            return _entrance.Card;

        // Confirmed before the list is read: a leader that was replaced may know a list that is long past.
        var ended = cluster.LeadershipToken;
        var isConfirmed = isRoutine && _confirmed is { } last && last.Ended == ended && _known.Now - last.BeganAt < ConfirmedWithin;
        var leads = !ended.IsCancellationRequested && (isConfirmed || await TryConfirmAsync(ended, cancellation)) && !ended.IsCancellationRequested;
        var voters = await _voters!.ReadAsync(cancellation);
        var votes = voters.Contains(_options.SelfIndex);
        return new Card
        {
            Seat = _options.SelfIndex,
            Standing = votes ? Standing.Voting : Standing.Waiting,
            Group = _membership.Group,
            Voters = votes ? [.. voters] : _membership.Voters,
            Leads = leads,
            Life = _membership.Life,
            Beat = _beat,
        };
    }

    /// <summary>Introduces this coordinator each second, and as the leader gives and takes votes. Returns when the others went on without it.</summary>
    private async Task KeepAcquaintedAsync(CancellationToken stoppingToken)
    {
        var listeningSince = _known.Now;
        while (true)
        {
            // Written first: an answer on another thread may tell the beat just before the process is killed.
            _folder.WriteBeat(_membership.Life, _beat + 1);
            _beat++;
            var card = await CardAsync(stoppingToken, isRoutine: true);
            foreach (var answer in await _peers.IntroduceAsync(card, stoppingToken))
                _known.Hear(answer.Card);

            if (IsLeftBehind(card))
            {
                Log.LeftBehind(_logger, Admission.Newest(_known.All.Values.Select(k => k.Card)).Generation);
                _program.StopApplication();
                return;
            }

            Remember(card);
            if (!card.Leads)
                listeningSince = _known.Now;
            else if (Electorate.Next(
                card.Voters, card.Seat, _known.All, _options.VotersMax, _options.ReplaceVoterAfter, listeningSince, _known.Now) is { } change)
                await ChangeAsync(change, stoppingToken);

            await _introduce.WaitAsync(BetweenIntroductions, stoppingToken);
        }
    }

    private bool IsLeftBehind(Card self)
    {
        var cards = _known.All.Values.Select(k => k.Card).ToArray();
        if (Admission.Newest(cards).Replaces(self.Group))
            return true;

        var isMissed = self.Standing == Standing.Voting && !self.Leads &&
            cards.Any(c => c.Leads && c.Group == self.Group && !c.Voters.Contains(self.Seat));
        _leftBehindSince = isMissed ? _leftBehindSince ?? _known.Now : null;
        return _known.Now - _leftBehindSince >= LeftBehindAfter;
    }

    /// <summary>Stores the leader's list of voters for the next start. A former leader's last card may still say that it leads.</summary>
    private void Remember(Card self)
    {
        var cards = _known.All.Values.OrderByDescending(k => k.HeardAt).Select(k => k.Card).Prepend(self);
        var leader = cards.FirstOrDefault(c => c.Leads && c.Group == _membership.Group);
        if (leader is null || leader.Voters.SequenceEqual(_membership.Voters))
            return;

        _membership = _membership with { Voters = leader.Voters };
        _folder.Write(_membership);
    }

    /// <summary>
    /// Logs the list now and at each change. A follower uses a new list only once it learns of the commit, which is later than the leader
    /// does. Until then, the added member cannot help to replace a lost leader.
    /// </summary>
    private async Task LogVotersAsync(CancellationToken cancellation)
    {
        Write((await _voters!.ReadAsync(cancellation)).Select(seat => _options.Members[seat]));
        _voters.ConfigurationChanged += (list, _) =>
        {
            Write(_options.Members.Where((_, seat) => list.Members.Contains(_members[seat])));
            return ValueTask.CompletedTask;
        };

        void Write(IEnumerable<string> members) => Log.CountsVotes(_logger, string.Join(", ", members));
    }

    private async Task ChangeAsync(VoterChange change, CancellationToken cancellation)
    {
        var member = _options.Members[change.Seat];
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        limit.CancelAfter(VoterChangeTimeout);
        try
        {
            if (change.Votes && await _cluster!.AddMemberAsync(_members[change.Seat], limit.Token))
                Log.GivesVote(_logger, member);
            else if (!change.Votes && await _cluster!.RemoveMemberAsync(_members[change.Seat], limit.Token))
                Log.TakesVote(_logger, member);
            else
                Log.VoteUnchanged(_logger, member, "the member did not catch up, or another membership change is in progress.");
        }
        catch (Exception exception) when (exception is RaftProtocolException || IsLossOfQuorum(exception, cancellation))
        {
            Log.VoteUnchanged(_logger, member, exception.Message);
        }

        _introduce.Beat();
    }

    /// <summary>
    /// Waits until a majority of those that are to vote can, and sees that the state has begun its generation. Until then nothing is decided,
    /// so that a founder's disk alone never holds anything.
    /// </summary>
    private async Task<bool> IsBegunAsync(CancellationToken ended, CancellationToken cancellation)
    {
        while ((await _voters!.ReadAsync(cancellation)).Length < Admission.Majority(_options.VotersMax))
        {
            if (ended.IsCancellationRequested)
                return false;

            await Task.Delay(BetweenLooks, cancellation);
        }

        var generation = _membership.Group.Generation;
        return Applied.Generation >= generation || await TryAppendAsync([new MeshCommand.Begin(generation)], ended, cancellation);
    }
}
