using Microsoft.Extensions.Options;
using PlanetarySurvival.MeshCoordinator.Consensus;
using PlanetarySurvival.MeshCoordinator.Leases;
using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.MeshCoordinator.Planning;

namespace PlanetarySurvival.MeshCoordinator.Leadership;

/// <summary>
/// Where heartbeats, the planner and the fences meet: one lock around the leader's memory. Nothing inside waits. A confirmation is judged
/// and noted under it, and a take-over is opened under it, so that no confirmation can slip between the two.
/// </summary>
internal sealed class LeaderDesk(IMeshLog log, TimeProvider time, IOptions<PlanningOptions> planning)
{
    private readonly Lock _gate = new();
    private readonly ReadBarriers _barriers = new(log, time);
    private readonly NamedLeases _namedLeases = new();
    private LeaderMemory? _memory;

    /// <summary>Raised when something was learned that the planner should look at now.</summary>
    public event Action? Learned;

    /// <summary>Monotonic time of this process.</summary>
    public TimeSpan Now => time.GetElapsedTime(0);

    /// <summary>Reads a monotonic clock that counts while the machine is suspended; null if <see cref="Now"/> does.</summary>
    public Func<TimeSpan>? Uptime { get; set; }

    /// <summary>Runs something under the lock with the committed state and the leader's memory. False, and not run, if this coordinator
    /// does not lead.</summary>
    public bool TryLead(Action<MeshState, LeaderMemory, TimeSpan> act)
    {
        lock (_gate)
        {
            if (Recall(log.Leading) is not { } memory)
                return false;

            act(log.Applied, memory, Now);
            return true;
        }
    }

    /// <summary>Commits that the exit of an incarnation was seen (rule L5). False if that is not certain.</summary>
    public Task<bool> DeclareDeadAsync(IncarnationId incarnation, CancellationToken cancellation)
    {
        var counters = default(ServerCounters);
        TryLead((_, memory, _) => counters = memory.Reports.Of(incarnation)?.Counters ?? default);
        return log.ProposeAsync([new MeshCommand.DeclareDead(incarnation, counters)], cancellation);
    }

    /// <summary>Notes where a server's tick has ended, if that is known and this coordinator leads.</summary>
    public void Note(TickFault? fault)
    {
        if (fault is not null && TryLead((state, memory, now) => memory.Healer.Note(fault, state, now)))
            Nudge();
    }

    /// <summary>The mesh's time of day in Unix milliseconds; 0 unless this coordinator leads and knows it.</summary>
    public long MeshTime()
    {
        var agreed = 0L;
        TryLead((state, memory, now) => agreed = memory.Clock.Read(state, memory.Reports, now, time.GetUtcNow()));
        return agreed;
    }

    /// <summary>Advances the world's clock and reads it; null while it is not known. Call it within <see cref="TryLead"/>.</summary>
    public WorldTime? ReadWorldTime(MeshState state, LeaderMemory memory)
    {
        var now = Now;
        var agreed = memory.Clock.Read(state, memory.Reports, now, time.GetUtcNow());
        return memory.WorldClock.Advance(
            state, memory.Reports, now, Uptime?.Invoke() ?? now, agreed == 0 ? null : DateTimeOffset.FromUnixTimeMilliseconds(agreed));
    }

    /// <summary>Makes the planner look now.</summary>
    public void Nudge() => Learned?.Invoke();

    /// <summary>
    /// Takes in a heartbeat and answers its requests for permission by the state after a read barrier begun after they arrived (rule L2).
    /// Null if this coordinator does not lead.
    /// </summary>
    public async Task<HeartbeatAnswer?> HeartbeatAsync(ServerReport report, bool isUrgent, CancellationToken cancellation) =>
        TryHear(report) && await (isUrgent ? _barriers.WaitAsync(cancellation) : _barriers.ShareAsync(cancellation)) is { } term
            ? Answer(term, report)
            : null;

    /// <summary>Takes in a heartbeat. False if this coordinator does not lead.</summary>
    public bool TryHear(ServerReport report)
    {
        lock (_gate)
            _namedLeases.Note(report.Incarnation, report.Lease, Now);

        return TryLead((state, memory, _) =>
        {
            if (state.Find(report.Incarnation) is not { State: not ServerState.Dead } server)
                return;

            memory.Healer.Hear(server.Name, report);
            memory.Support.Hear(server.Name, report);
            memory.HasNews |= !report.Repeats(memory.Reports.Of(report.Incarnation));
            memory.Reports.Observe(report);
            if (memory is { HasNews: true, IsPlannerIdle: true } || !report.SilentOwners.IsEmpty)
                Nudge();
        });
    }

    /// <summary>The answer after a read barrier that was begun after the heartbeat was heard; null if its term is over.</summary>
    public HeartbeatAnswer? Answer(LeadingTerm term, ServerReport report)
    {
        lock (_gate)
        {
            if (term.IsOver || Recall(log.Leading) is not { } memory || memory.Term != term)
                return null;

            return Answer(log.Applied, memory, report);
        }
    }

    private HeartbeatAnswer Answer(MeshState state, LeaderMemory memory, ServerReport report)
    {
        if (state.Find(report.Incarnation) is not { State: not ServerState.Dead } server)
            return new HeartbeatAnswer(state, IsKnown: false, []);

        var leases = new List<LeaseJudgement>(report.Held.Length + report.Expected.Length);
        foreach (var held in report.Held)
            Judge(new RegionEpochPair(held.Region, held.Epoch));
        foreach (var expected in report.Expected)
            Judge(expected);
        return new HeartbeatAnswer(state, IsKnown: true, leases)
        {
            Relayed = memory.Reports.RelayedTo(server.Name, state, Now),
            ReplicaChanges = memory.Reports.Changes.For(server.Incarnation),
            Isolations = [.. memory.Healer.IsolationsFor(server.Incarnation, state)],
            Exclusion = memory.Reports.Measures.Exclusions.GetValueOrDefault(server.Name) is { Reason: not ExclusionReason.Trial } exclusion
                ? exclusion with { Until = exclusion.Until - Now }
                : null,
            Suspects = [.. memory.Reports.Faults.Suspects],
            MeshTime = memory.Clock.Read(state, memory.Reports, Now, time.GetUtcNow()),
            WorldTime = ReadWorldTime(state, memory),
            GameSupport = memory.Support.OfAll(state, memory.Reports, Now),
            OthersReachDatabase = memory.Reports.Database.HasLostAlone(server.Incarnation, Now),
        };

        void Judge(RegionEpochPair asked)
        {
            var decision = LeaseRules.Judge(state, report.Incarnation, asked.Region, asked.Epoch);
            if (decision is LeaseDecision.Granted)
                memory.Leases.Confirm(asked.Region, asked.Epoch, Now);
            else if (decision is LeaseDecision.Reserved)
                memory.Leases.Reserve(asked.Region, new FormerOwner(asked.Epoch, report.Incarnation), Now);
            leases.Add(new LeaseJudgement(asked, decision));
        }
    }

    private LeaderMemory? Recall(LeadingTerm? leading)
    {
        if (leading is null)
            return null;

        // The moment of first use is later than the election, so waits that are counted from it are long enough.
        if (_memory?.Term != leading)
            _memory = new LeaderMemory(leading, Now, planning.Value, _namedLeases);

        return _memory;
    }
}

/// <summary>The answer to a heartbeat.</summary>
/// <param name="State">The state that it was judged by.</param>
/// <param name="IsKnown">False: the incarnation has to register.</param>
/// <param name="Leases">One for each region that was asked for.</param>
internal sealed record HeartbeatAnswer(MeshState State, bool IsKnown, IReadOnlyList<LeaseJudgement> Leases)
{
    /// <summary>Frames of other servers for the asker, each with its sender.</summary>
    public IReadOnlyList<RelayFrame> Relayed { get; init; } = [];

    /// <summary>The changes that the asker takes part in.</summary>
    public IReadOnlyList<ReplicaChange> ReplicaChanges { get; init; } = [];

    /// <summary>The asker has lost the database, and others have not.</summary>
    public bool OthersReachDatabase { get; init; }

    public IReadOnlyList<Isolation> Isolations { get; init; } = [];

    public IReadOnlyList<WorldPart> Suspects { get; init; } = [];

    /// <inheritdoc cref="LeaderDesk.MeshTime"/>
    public long MeshTime { get; init; }

    public WorldTime? WorldTime { get; init; }

    public GameSupport? GameSupport { get; init; }

    /// <summary>The asker's, with its end counted from now.</summary>
    public Exclusion? Exclusion { get; init; }
}

/// <summary>Whether an incarnation may act for what it asked for.</summary>
internal readonly record struct LeaseJudgement(RegionEpochPair Asked, LeaseDecision Decision);
