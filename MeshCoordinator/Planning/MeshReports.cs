using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Gossip;
using PlanetarySurvival.MeshCoordinator.Leases;
using PlanetarySurvival.MeshCoordinator.Mesh;

namespace PlanetarySurvival.MeshCoordinator.Planning;

/// <summary>
/// What a leader has heard since its election: the newest heartbeat of each incarnation and when each region was last wanted. Volatile; the
/// next leader hears it again. Time is given, as everywhere in the core.
/// </summary>
internal sealed class MeshReports(TimeSpan electedAt, int playersPerRegionMax = PlanRules.PlayersPerRegionUsually)
{
    private readonly Dictionary<IncarnationId, ServerReport> _servers = [];
    private readonly Dictionary<IncarnationId, TimeSpan> _metAt = [];
    private readonly Dictionary<IncarnationId, (double Strain, double TickMilliseconds)> _averages = [];
    private readonly Dictionary<IncarnationId, TimeSpan> _changedAt = [];
    private readonly Dictionary<RegionId, HeardRegion> _regions = [];

    // Servers whose newest heartbeat has frames to pass on: usually none.
    private readonly HashSet<IncarnationId> _relaying = [];

    // The revision at which this leader first saw each region's present replica.
    private readonly Dictionary<RegionId, ulong> _replicaSince = [];

    // By the region that is divided: when its parts last had many players together, or were new.
    private readonly Dictionary<RegionId, TimeSpan> _crowdedAt = [];

    /// <summary>When this leader began to listen.</summary>
    public TimeSpan ElectedAt { get; } = electedAt;

    /// <summary>Silence before this moment says nothing: the leader was not elected yet, or was asleep itself.</summary>
    public TimeSpan ListeningSince { get; private set; } = electedAt;

    /// <summary>When the newest incarnation was first heard.</summary>
    public TimeSpan NewestServerAt { get; private set; } = electedAt;

    /// <summary>Whether the last attempt to raise a fence reached the database.</summary>
    public bool FencesWritable { get; set; } = true;

    /// <summary>Whether that attempt is too old to tell: a hung database fails nothing until a request times out.</summary>
    public bool IsDatabaseInDoubt { get; set; }

    /// <summary>Includes what this coordinator heard before its election.</summary>
    public NamedLeases NamedLeases { get; init; } = new();

    public Witnesses Witnesses => field ??= new(this);

    /// <summary>Which servers reach the database.</summary>
    public DatabaseContacts Database { get; } = new();

    /// <summary>Regions that players are in or near, or are about to enter.</summary>
    public WishBook PlayerWishes { get; } = new();

    /// <summary>The other sides of open transfers. A region may be unable to retire without them.</summary>
    public WishBook TransferWishes { get; } = new();

    /// <summary>Regions with a message or deadline.</summary>
    public WishBook WorkWishes { get; } = new();

    /// <summary>A view of the book that <see cref="Healer"/> keeps.</summary>
    public IFaults Faults { get; init; } = new FaultBook();

    /// <summary>The result of the last <see cref="Healer.Step"/>.</summary>
    public HealingMeasures Measures { get; set; } = HealingMeasures.None;

    /// <summary>The names of the handlers in the games of the servers.</summary>
    public SortedSet<string> Handlers { get; } = new(StringComparer.Ordinal);

    /// <summary>The replicas that are about to be replaced.</summary>
    public ReplicaChanges Changes { get; private set; } = ReplicaChanges.None;

    /// <summary>What the programs of the mesh say of each other, by incarnation: a hint beside the heartbeats.</summary>
    public IReadOnlyDictionary<Guid, GossipOpinion> Gossip { get; set; } = new Dictionary<Guid, GossipOpinion>();

    /// <summary>Names of servers that the mesh can spare: they are emptied like those that operators drain.</summary>
    public IReadOnlySet<string> Surplus { get; set; } = new HashSet<string>();

    /// <summary>The newest heartbeats, of incarnations that may be gone by now.</summary>
    public IReadOnlyDictionary<IncarnationId, ServerReport> Servers => _servers;

    /// <summary>The leader itself did not run for a while, so that no server could be heard.</summary>
    public void SleptUntil(TimeSpan now) => ListeningSince = now;

    /// <summary>Takes in a heartbeat of a registered incarnation. A player in a region wants it, too.</summary>
    public void Observe(ServerReport report)
    {
        if (_servers.TryGetValue(report.Incarnation, out var before))
        {
            var share = Math.Clamp((report.At - before.At) / PlanRules.StrainOver, 0, 1);
            var (strain, tick) = _averages.GetValueOrDefault(report.Incarnation);
            _averages[report.Incarnation] = (strain + share * (report.Load.Strain - strain), tick + share * (report.Load.TickMillisecondsP99 - tick));
        }
        else
        {
            NewestServerAt = report.At;
        }

        _servers[report.Incarnation] = report;
        Database.Observe(report);
        Handlers.UnionWith(report.Handlers.Take(MeshLimits.HandlersMax - Handlers.Count));
        if (report.Relay.IsEmpty)
            _relaying.Remove(report.Incarnation);
        else
            _relaying.Add(report.Incarnation);
        foreach (var region in report.Wanted)
            PlayerWishes.Note(region, report.At);
        foreach (var region in report.WantedForTransfers)
            TransferWishes.Note(region, report.At);
        foreach (var region in report.WantedForWork)
            WorkWishes.Note(region, report.At);

        foreach (var held in report.Held)
        {
            if (held.Players > 0)
                PlayerWishes.Note(held.Region, report.At);
            Hear(report.Incarnation, held, report.At);
        }
    }

    /// <summary>The leader acts on a round that was planned for this state, and is about to propose its commands.</summary>
    public void Adopt(PlannedRound round, MeshState state, TimeSpan now)
    {
        Changes = round.Replicas;

        // The silence of a server that has just registered begins now.
        foreach (var (_, server) in state.Servers)
            _metAt.TryAdd(server.Incarnation, now);
        foreach (var (id, region) in state.Regions)
        {
            if (region is { Open: true, Backup: not null })
                _replicaSince.TryAdd(id, state.Revision);
        }

        // What the owner has reported so far is about a former replica, even if that is the same server.
        foreach (var command in round.Commands.OfType<MeshCommand.SetBackup>())
            _replicaSince.Remove(command.Region);

        foreach (var (command, reason) in round.Changes)
        {
            if (reason == PlanReason.Vanished && command is MeshCommand.SetState suspicion)
                Witnesses.Suspected(state.Names[suspicion.Incarnation], now);
        }

        foreach (var command in round.Commands.OfType<MeshCommand.Deactivate>())
        {
            WorkWishes.Forget(command.Region);
            _regions.Remove(command.Region);
        }
    }

    /// <summary>The last round's commands are applied, and so is whatever was proposed before them and ever will be.</summary>
    public void Committed()
    {
        foreach (var change in Changes.All.Where(change => change.IsProposed))
            Changes = Changes.Without(change);
    }

    /// <summary>Forgets incarnations that the mesh does not know any more, and wishes that are long past.</summary>
    public void Trim(MeshState state, TimeSpan oldest)
    {
        if (_metAt.Count > state.Servers.Count)
        {
            foreach (var incarnation in _metAt.Keys.Where(i => state.Find(i) is null).ToArray())
            {
                _metAt.Remove(incarnation);
                _servers.Remove(incarnation);
                _averages.Remove(incarnation);
                _changedAt.Remove(incarnation);
                _relaying.Remove(incarnation);
                Database.Forget(incarnation);
            }
        }

        foreach (var region in _regions.Keys.Where(region => !state.Regions.ContainsKey(region)).ToArray())
            _regions.Remove(region);

        foreach (var region in _replicaSince.Keys.Where(region => !state.Regions.ContainsKey(region)).ToArray())
            _replicaSince.Remove(region);

        foreach (var region in _crowdedAt.Keys.Where(region => !Parts(region).Any(state.Regions.ContainsKey)).ToArray())
            _crowdedAt.Remove(region);

        PlayerWishes.Trim(state, oldest);
        TransferWishes.Trim(state, oldest);
        WorkWishes.Trim(state, oldest);
    }

    /// <summary>The newest heartbeat of an incarnation; null if it was not heard yet.</summary>
    public ServerReport? Of(IncarnationId incarnation) => _servers.GetValueOrDefault(incarnation);

    /// <summary>Whether an incarnation sent a heartbeat within <see cref="PlanRules.TrustedWithin"/>.</summary>
    public bool IsRecent(IncarnationId incarnation, TimeSpan now) => now - Of(incarnation)?.At <= PlanRules.TrustedWithin;

    /// <summary>False if either server reports that it cannot replicate to the other.</summary>
    public bool AreConnected(Holder one, Holder other) =>
        Of(one.Incarnation)?.Unreachable.Contains(other.Server) != true && Of(other.Incarnation)?.Unreachable.Contains(one.Server) != true;

    /// <summary>The frames for a server in recent heartbeats of the others, each with its sender.</summary>
    public RelayFrame[] RelayedTo(string server, MeshState state, TimeSpan now) => _relaying.Count == 0 ? [] :
    [
        .. from incarnation in _relaying
           let report = _servers[incarnation]
           where IsRecent(incarnation, now) && state.Names.ContainsKey(incarnation)
           from frame in report.Relay
           where frame.Server == server
           select frame with { Server = state.Names[incarnation] },
    ];

    /// <summary>Whether the owner's newest heartbeat is about the region's present replica.</summary>
    public bool KnowsReplica(RegionRecord region, ulong committedRevision) =>
        Of(region.Owner.Incarnation)?.AppliedRevision >= _replicaSince.GetValueOrDefault(region.Id, committedRevision);

    /// <summary>False for an incarnation that has registered since the last round and was not heard yet.</summary>
    public bool HasMet(IncarnationId incarnation) => _metAt.ContainsKey(incarnation) || _servers.ContainsKey(incarnation);

    /// <summary>How long an incarnation has been silent while this leader listened.</summary>
    public TimeSpan SilenceOf(IncarnationId incarnation, TimeSpan now)
    {
        var heard = Of(incarnation)?.At ?? _metAt.GetValueOrDefault(incarnation, TimeSpan.MinValue);
        return now - (heard > ListeningSince ? heard : ListeningSince);
    }

    /// <summary>
    /// Whether an incarnation has been silent for so long that its regions are taken over. One that still answers the others is not gone: it keeps
    /// them while its lease may last, and has the time of the longest lease to find a new leader.
    /// </summary>
    public bool IsMissed(IncarnationId incarnation, TimeSpan now)
    {
        var silence = SilenceOf(incarnation, now);
        var lease = LeaseOf(incarnation);
        if (Faults.IsDown(incarnation) || (silence > SuspectAfter(lease) && !AnswersOthers(incarnation, now)))
            return true;

        var longest = Of(incarnation) is null ? LeaseRules.LeaseMax : lease;
        return silence > SuspectAfter(longest) + longest * PlanRules.HeardByOthersGraceLeases;

        static TimeSpan SuspectAfter(TimeSpan length) => length * PlanRules.SuspectAfterLeases;
    }

    /// <summary>How long the leases of an incarnation last at most.</summary>
    public TimeSpan LeaseOf(IncarnationId incarnation) => Of(incarnation)?.Lease ?? NamedLeases.Of(incarnation);

    /// <summary>What the owner of a region said last about its current epoch.</summary>
    public HeldReport? Held(RegionRecord region)
    {
        foreach (var held in Of(region.Owner.Incarnation)?.Held ?? [])
        {
            if (held.Region == region.Id && held.Epoch == region.Epoch)
                return held;
        }

        return null;
    }

    /// <summary>Whether the owner of a region was heard since it got it. Before that, players and rest are those of the former one.</summary>
    public bool IsHeard(RegionRecord region) => _regions.TryGetValue(region.Id, out var heard) && heard.Epoch == region.Epoch;

    /// <summary>How busy a server was over the last while; 0 if nothing is known. A short moment of it says little.</summary>
    public double StrainOf(IncarnationId incarnation) => _averages.GetValueOrDefault(incarnation).Strain;

    /// <summary>The 99th percentile of a server's ticks in milliseconds, over the last while; 0 if nothing is known.</summary>
    public double TickMillisecondsOf(IncarnationId incarnation) => _averages.GetValueOrDefault(incarnation).TickMilliseconds;

    /// <summary>Whether a server has had the same regions since a moment, so that <see cref="StrainOf"/> speaks of them.</summary>
    public bool HasKeptSince(IncarnationId incarnation, TimeSpan moment) => !_changedAt.TryGetValue(incarnation, out var changed) || changed <= moment;

    /// <summary>
    /// Players in a region, as its newest owner said. It stays so while the region is on its way to the next one. Those of a region that was just divided
    /// or united are guessed by what it was made of.
    /// </summary>
    public uint PlayersIn(RegionId region)
    {
        if (_regions.TryGetValue(region, out var heard))
            return heard.Players;

        if (region.Level > 0 && _regions.TryGetValue(region.Parent, out var whole))
            return (whole.Players + 7) / 8;

        return PlayersInParts(region);
    }

    /// <summary>Whether the region has not been divided or united, nor begun, since a moment.</summary>
    public bool HasKeptShapeSince(RegionId region, TimeSpan moment) => !_regions.TryGetValue(region, out var heard) || heard.BeganAt <= moment;

    /// <summary>When this leader first heard of the region; null if it has not yet.</summary>
    public TimeSpan? BeganAt(RegionId region) => _regions.TryGetValue(region, out var heard) ? heard.BeganAt : null;

    /// <summary>Whether the region was simulated, or was new, at or after a moment.</summary>
    public bool HasRunSince(RegionId region, TimeSpan moment) => !_regions.TryGetValue(region, out var heard) || heard.RanAt >= moment;

    /// <summary>How long the parts of a region have had so few players that they can be united, as far as this leader knows.</summary>
    public TimeSpan CalmFor(RegionId region, TimeSpan now)
    {
        var crowded = _crowdedAt.GetValueOrDefault(region, TimeSpan.MinValue);
        return now - (crowded > ListeningSince ? crowded : ListeningSince);
    }

    /// <summary>Whether the region has had the same owner since a moment.</summary>
    public bool HasRestedSince(RegionId region, TimeSpan moment) => !_regions.TryGetValue(region, out var heard) || heard.MovedAt <= moment;

    /// <summary>
    /// Whether its last move took the region off a stopping server, or followed within a minute, while that server may have been away.
    /// </summary>
    public bool WasDisplaced(RegionId region) =>
        _regions.TryGetValue(region, out var heard) && heard.MovedAt - heard.DisplacedAt < PlanRules.Minute;

    /// <summary>Regions that got another owner at or after a moment, for whatever reason.</summary>
    public int MovedSince(TimeSpan moment)
    {
        var moved = 0;
        foreach (var (_, region) in _regions)
            moved += region.MovedAt >= moment ? 1 : 0;

        return moved;
    }

    /// <summary>How long nobody has wanted a region, as far as this leader knows.</summary>
    public TimeSpan UnwantedFor(RegionId region, TimeSpan now)
    {
        var wanted = WantedAt(region);
        return now - (wanted > ListeningSince ? wanted : ListeningSince);
    }

    /// <summary>When a region was last wanted for any reason.</summary>
    public TimeSpan WantedAt(RegionId region) =>
        new(Math.Max(PlayerWishes.LastOf(region).Ticks, Math.Max(TransferWishes.LastOf(region).Ticks, WorkWishes.LastOf(region).Ticks)));

    // Gossip can take seconds to probe a member, so the replicas of its regions know better.
    private bool AnswersOthers(IncarnationId incarnation, TimeSpan now) =>
        Gossip.GetValueOrDefault(incarnation.Value) is { State: GossipState.Alive } && !Witnesses.Against(incarnation, now).Any();

    private void Hear(IncarnationId owner, HeldReport held, TimeSpan at)
    {
        // What a leader hears first may have been so for long.
        if (!_regions.TryGetValue(held.Region, out var heard))
        {
            var beganAt = at - ElectedAt > PlanRules.WishFor ? at : TimeSpan.MinValue;
            if (_regions.Count < MeshLimits.RegionsMax)
                _regions.Add(held.Region, new HeardRegion(held.Epoch, owner, held.Players, TimeSpan.MinValue, beganAt, RanAt: at));
            if (held.Region.Level > 0)
                _crowdedAt[held.Region.Parent] = at;
        }
        else if (held.Epoch == heard.Epoch)
        {
            _regions[held.Region] = heard with { Players = held.Players, RanAt = held.IsRunning ? at : heard.RanAt };
        }
        else if (held.Epoch > heard.Epoch)
        {
            var displacedAt = Of(heard.Owner) is { Draining: true } ? at : heard.DisplacedAt;
            _regions[held.Region] =
                heard with { Epoch = held.Epoch, Owner = owner, Players = held.Players, MovedAt = at, DisplacedAt = displacedAt };
            _changedAt[heard.Owner] = _changedAt[owner] = at;
        }

        if (held.Region.Level > 0 && PlayersInParts(held.Region.Parent) > playersPerRegionMax / 2)
            _crowdedAt[held.Region.Parent] = at;
    }

    private uint PlayersInParts(RegionId region) => (uint)Parts(region).Sum(part => _regions.GetValueOrDefault(part).Players);

    private static IEnumerable<RegionId> Parts(RegionId region) => region.Level == RegionId.LevelMax ? [] : Enumerable.Range(0, 8).Select(region.Child);

    /// <summary>What the owner of the newest epoch said.</summary>
    private readonly record struct HeardRegion(
        ulong Epoch, IncarnationId Owner, uint Players, TimeSpan MovedAt, TimeSpan BeganAt, TimeSpan RanAt, TimeSpan? DisplacedAt = null);
}
