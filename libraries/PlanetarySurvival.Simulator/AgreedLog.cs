using PlanetarySurvival.MeshCoordinator.Consensus;
using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.MeshCoordinator.Voting;

namespace PlanetarySurvival.Simulator;

/// <summary>
/// The coordinators' log without Raft, but with all that Raft allows: leaders that are deposed and still believe, proposals of which nobody knows whether
/// they will be committed, and that are committed by the next leader or never, members that lag.
/// </summary>
internal sealed class AgreedLog(Timeline time, Network network, Rule without, ulong generation)
{
    private readonly List<MeshState> _states = [MeshState.Empty.Apply(new MeshCommand.Begin(generation))];
    private readonly List<long> _agreedAt = [0];
    private readonly List<Proposal> _open = [];
    private readonly List<Member> _members = [];
    private Member? _leader;
    private ulong _term;
    private ulong _generation = generation;
    private long _lastCommit;

    /// <summary>After everything that was committed.</summary>
    public MeshState Committed => _states[^1];

    /// <summary>Raised with the state after each entry.</summary>
    public event Action<MeshState>? Agreed;

    /// <summary>The mesh that this log is of.</summary>
    public Guid Mesh { get; set; } = new(1, 0, 0, new byte[8]);

    /// <summary>Whether something is about to be committed.</summary>
    public bool IsBusy => _open.Count > 0;

    /// <summary>
    /// Whether the agreed state was so at some moment between a question and its answer. If that holds for all answers, they and the commits have an order in
    /// which each answer is true, and which nobody who asked can tell from the real one: they are linearizable (Herlihy and Wing, 1990).
    /// </summary>
    public bool WasEver(long askedAt, Func<MeshState, bool> so)
    {
        for (var i = _states.Count - 1; i >= 0; i--)
        {
            if (so(_states[i]))
                return true;
            if (_agreedAt[i] <= askedAt)
                return false;
        }

        return false;
    }

    /// <summary>The log of a coordinator; it outlives its process.</summary>
    public Member Add(string name)
    {
        var member = new Member(this, name, _members.Count);
        _members.Add(member);
        return member;
    }

    /// <summary>Whom a majority follows now, if anybody.</summary>
    public Member? Leader => _leader;

    /// <summary>A majority votes for another, or for nobody.</summary>
    /// <param name="next">The new leader.</param>
    /// <param name="formerHearsAfter">How long the former one believes that it still leads; by chance if not given.</param>
    public void Elect(Member? next, long? formerHearsAfter = null)
    {
        _term++;
        time.Tell($"term {_term}: {next?.Name ?? "nobody"} is elected; {_open.Count} proposals are open");

        // What reached a member of the new majority is committed by the new leader, in its order; the rest never.
        var kept = time.Pick(_open.Count + 1);
        foreach (var proposal in _open.Take(kept))
            Append(proposal.Commands);
        foreach (var proposal in _open)
            time.After(time.Between(1L, 400 * Timeline.Millisecond), () => proposal.End(false));
        _open.Clear();

        var former = _leader;
        _leader = next;
        if (former is not null && former != next)
            time.After(formerHearsAfter ?? time.Between(1L, time.Chance(0.5) ? 20 * Timeline.Millisecond : 2 * Timeline.Second), former.HearOfDeposition);
        else
            former?.HearOfDeposition();

        if (next is null)
            return;

        // It leads when an entry of its own term is applied.
        var term = _term;
        time.After(time.Between(2 * Timeline.Millisecond, 60 * Timeline.Millisecond), () =>
        {
            if (_term == term)
                next.Lead(term);
        });
    }

    /// <summary>Most members have lost what they had: whoever leads next begins another generation, above everything that was (rule L7).</summary>
    public void BeginAnew()
    {
        Elect(null);
        _states.Add(MeshState.Empty.Apply(new MeshCommand.Begin(without == Rule.NewGeneration ? _generation : ++_generation)));
        _agreedAt.Add(time.Now);
        foreach (var member in _members)
            member.Forget();
    }

    /// <summary>This log is what the disks of another's coordinators held.</summary>
    public void CopyFrom(AgreedLog other)
    {
        _states.Add(other.Committed);
        _agreedAt.Add(time.Now);
        Mesh = other.Mesh;
        _members.ForEach(member => member.Forget());
    }

    /// <summary>A restore raises the generation in the database, which the next log begins above.</summary>
    public ulong RaiseGeneration() => _generation += 16;

    /// <summary>Commits at once, for a directed test.</summary>
    public void Impose(params IReadOnlyCollection<MeshCommand> commands)
    {
        Append(commands);
        _leader?.CatchUp(_states.Count - 1);
    }

    private void Propose(Member member, IReadOnlyCollection<MeshCommand> commands, Action<bool> done)
    {
        if (_leader != member || member.Leading is not { } leading || leading.Term != _term)
        {
            // A deposed leader hears nothing from the others until it gives up.
            time.After(time.Between(1L, 400 * Timeline.Millisecond), () => member.Tell(() => done(false)));
            return;
        }

        var proposal = new Proposal(commands, ok => member.Tell(() => done(ok)));
        _open.Add(proposal);
        var latency = network.IsSpike(0.05) ? time.Between(10 * Timeline.Millisecond, 200 * Timeline.Millisecond) : time.Between(300L, 4_000);
        _lastCommit = Math.Max(_lastCommit + 1, time.Now + latency);
        time.At(_lastCommit, () =>
        {
            if (!_open.Remove(proposal))
                return;

            Append(commands);
            member.CatchUp(_states.Count - 1);
            proposal.End(true);
        });
    }

    private void Append(IReadOnlyCollection<MeshCommand> commands)
    {
        var before = Committed;
        _states.Add(before.Apply(commands));
        _agreedAt.Add(time.Now);
        Agreed?.Invoke(Committed);
        if (time.Story is not null && !ReferenceEquals(before, Committed))
            time.Tell($"committed, revision {Committed.Revision}: {string.Join("; ", commands)}");

        var index = _states.Count - 1;
        foreach (var member in _members.Where(member => member != _leader))
            time.After(time.Between(1_000L, 50 * Timeline.Millisecond), () => member.CatchUp(index));
    }

    // The majority is asked half way; by the time of the answer the leader may be another one.
    private void Barrier(Member member, Action<LeadingTerm?> done)
    {
        var latency = network.IsSpike(0.03) ? time.Between(5 * Timeline.Millisecond, 300 * Timeline.Millisecond) : time.Between(100L, 1_000);
        time.After(latency / 2, () =>
        {
            var leading = without == Rule.ReadBarrier || (_leader == member && member.Leading?.Term == _term) ? member.Leading : null;
            time.After(latency / 2, () => member.Tell(() => done(leading)));
        });
    }

    private sealed record Proposal(IReadOnlyCollection<MeshCommand> Commands, Action<bool> End);

    /// <summary>One coordinator's copy.</summary>
    internal sealed class Member(AgreedLog log, string name, int index) : IMeshLog
    {
        private CancellationTokenSource? _leading;
        private Process? _process;
        private int _applied;

        public event Action? Changed;

        public string Name => name;

        public int Index => index;

        public MeshState Applied => log._states[_applied];

        public MeshGroup Group => new(log.Mesh, Applied.Generation);

        public long EntriesApplied => _applied;

        public LeadingTerm? Leading { get; private set; }

        public ulong Term => log._term;

        public int? LeaderIndex => Leading is null ? log._leader?.Index : index;

        public bool IsCaughtUp => _applied == log._states.Count - 1;

        /// <summary>The process that has it open from now on.</summary>
        public void Open(Process process)
        {
            _process = process;
            Changed = null;
            EndLeading();
        }

        public void Propose(IReadOnlyCollection<MeshCommand> commands, Action<bool> done) => log.Propose(this, commands, done);

        public void Barrier(Action<LeadingTerm?> done) => log.Barrier(this, done);

        public Task<bool> ProposeAsync(IReadOnlyCollection<MeshCommand> commands, CancellationToken cancellation) =>
            throw new NotSupportedException("One thread has nobody to wait: use Propose.");

        public Task<LeadingTerm?> ReadBarrierAsync(CancellationToken cancellation) =>
            throw new NotSupportedException("One thread has nobody to wait: use Barrier.");

        public Task ResignAsync(CancellationToken cancellation) => throw new NotSupportedException("One thread has nobody to wait: use WholeMesh.Resign.");

        public void Tell(Action action) => _process?.Do(action);

        public void Lead(ulong term) => Tell(() =>
        {
            if (log._term != term)
                return;

            _applied = log._states.Count - 1;
            _leading = new CancellationTokenSource();
            Leading = new LeadingTerm(term, _leading.Token);
            log.Say($"{name} leads in term {term}");
            Changed?.Invoke();
        });

        public void HearOfDeposition() => Tell(() =>
        {
            if (log._leader == this && Leading?.Term == log._term)
                return;

            EndLeading();
            Changed?.Invoke();
        });

        // Whoever believes that it leads takes no entries from others.
        public void CatchUp(int to) => Tell(() =>
        {
            if (to <= _applied || (Leading is not null && log._leader != this))
                return;

            _applied = to;
            Changed?.Invoke();
        });

        public void Forget() => _applied = log._states.Count - 1;

        private void EndLeading()
        {
            _leading?.Cancel();
            _leading = null;
            Leading = null;
        }
    }

    private void Say(string line) => time.Tell(line);
}
