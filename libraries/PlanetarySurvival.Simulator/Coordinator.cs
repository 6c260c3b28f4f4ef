using System.Diagnostics.Metrics;
using Google.Protobuf;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using PlanetarySurvival.Gossip;
using PlanetarySurvival.MeshCoordinator.Leadership;
using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.MeshCoordinator.Planning;
using PlanetarySurvival.MeshCoordinator.Registration;
using PlanetarySurvival.MeshCoordinator.Telemetry;
using PlanetarySurvival.ServiceDefaults;

namespace PlanetarySurvival.Simulator;

/// <summary>
/// A coordinator: its desk, planner, leases and fences are the real ones. Here is only what its loops and its gRPC service do around them, with a timeline
/// instead of tasks.
/// </summary>
internal sealed class Coordinator : Process
{
    private const long PlanEvery = 50 * Timeline.Millisecond;
    private const long FenceEvery = Timeline.Second;
    private const long FenceRetry = 250 * Timeline.Millisecond;

    private static readonly IOptions<PlanningOptions> Planning = Options.Create(new PlanningOptions { SettleFor = TimeSpan.FromMilliseconds(300) });
    private static readonly IOptions<PlanetOptions> Planet = Options.Create(new PlanetOptions { RadiusMetres = ThinWorld.RadiusMetres });

    private readonly WholeMesh _mesh;
    private readonly AgreedLog.Member _log;
    private readonly Database _database;
    private readonly LeaderDesk _desk;
    private readonly MeshLeader _leader;
    private readonly FenceLoop _fences;
    private readonly MeshMapView _maps = new();
    private TimeSpan _plannedAt;
    private bool _planning;
    private bool _fencing;
    private bool _planSoon;
    private bool _fenceSoon;

    public Coordinator(WholeMesh mesh, Timeline time, AgreedLog.Member log, Database database) : base(time, log.Name)
    {
        (_mesh, _log, _database) = (mesh, log, database);
        log.Open(this);
        _desk = new LeaderDesk(log, new ProcessTime(this), Planning);
        _leader = new MeshLeader(
            log, _desk, new GossipView(), new MeshMetrics(UnseenMeters.Factory, log),
            new OwnerTraces(new SharedTraces(new ConfigurationBuilder().Build()), TimeProvider.System), Planning, Planet, NullLogger<MeshLeader>.Instance);

        // It has no store: this class asks the simulated database.
        _fences = new FenceLoop(log, _desk, store: null!, NullLogger<FenceLoop>.Instance);
        log.Changed += Wake;
        log.Changed += () => _maps.Note(log.Applied);
        _desk.Learned += Wake;
        PlanInTime();
        FenceInTime();
    }

    public AgreedLog.Member Log => _log;

    public TimeSpan NextRoundAfter => _leader.NextRoundAfter;

    /// <summary>Until then the other coordinators do not hear it.</summary>
    public long PartedUntil { get; set; }

    /// <summary>As far as this coordinator knows, which may be long past.</summary>
    public MeshState Known => _log.Applied;

    /// <summary>A game server wants to be known.</summary>
    public void Register(Holder holder, int playersMax, Action<(bool Ok, bool IsRetired, int? Leader)> answer)
    {
        var replaced = default(ServerCounters);
        var leads = _desk.TryLead((state, memory, _) =>
        {
            if (state.Servers.GetValueOrDefault(holder.Server) is { } known && known.Incarnation != holder.Incarnation)
                replaced = memory.Reports.Of(known.Incarnation)?.Counters ?? default;
        });
        if (!leads)
        {
            answer((false, false, _log.LeaderIndex));
            return;
        }

        var addresses = new ServerAddresses("127.0.0.1", 7777, "https://127.0.0.1:9190", "http://127.0.0.1:8180");
        var command = new MeshCommand.Register(holder, addresses, (uint)playersMax, 0, replaced);
        _log.Propose([command], ok => answer(
            (ok && _log.Applied.IsLive(holder.Incarnation), ok && _log.Applied.Retired.Contains(holder.Incarnation), _log.LeaderIndex)));
    }

    /// <summary>A heartbeat. The map is null if the asker has it already; the whole answer, if this coordinator does not lead.</summary>
    public void Heartbeat(ServerReport report, bool isUrgent, ulong knownRevision, ulong knownMark, Action<HeartbeatAnswer?, byte[]?, int?> answer)
    {
        report = report with { At = _desk.Now };
        if (!_desk.TryHear(report))
        {
            answer(null, null, _log.LeaderIndex);
            return;
        }

        // As ReadBarriers.ShareAsync does, a routine heartbeat waits for the next shared round.
        var shared = (long)ReadBarriers.SharedInterval.TotalMicroseconds;
        Later(isUrgent ? 0 : shared - Clock % shared, () => _log.Barrier(term =>
        {
            var reply = term is null ? null : _desk.Answer(term, report);
            answer(reply, reply is null ? null : _maps.IfNewer(reply.State, knownRevision, knownMark)?.ToByteArray(), _log.LeaderIndex);
        }));
    }

    /// <summary>Releases, reports of exits: what is only to be committed.</summary>
    public void Commit(IReadOnlyList<MeshCommand> commands, Action<bool, int?> answer)
    {
        if (_log.Leading is null)
            answer(false, _log.LeaderIndex);
        else
            _log.Propose(commands, ok => answer(ok, _log.LeaderIndex));
    }

    private void Wake()
    {
        if (!_planSoon)
        {
            _planSoon = true;
            Later(100, Plan);
        }

        if (!_fenceSoon)
        {
            _fenceSoon = true;
            Later(100, Fence);
        }
    }

    private void PlanInTime()
    {
        if (_desk.Now - _plannedAt + TimeSpan.FromMilliseconds(PlanEvery / Timeline.Millisecond) > _leader.NextRoundAfter)
            Plan();
        Later(PlanEvery, PlanInTime);
    }

    private void Plan()
    {
        _planSoon = false;
        if (_planning)
            return;

        _plannedAt = _desk.Now;
        if (_leader.ShouldResign())
            _mesh.Resign(this);
        var commands = _leader.Round();
        if (_mesh.Lacks(Rule.WaitBeforeOpening) && _log.Leading is not null)
            commands.AddRange(_log.Applied.Regions.Values.Where(region => !region.Open).Select(region => new MeshCommand.Open(region.Id, region.Epoch)));
        if (_mesh.Lacks(Rule.ReservedEpochIsSkipped))
            commands = commands.ConvertAll(command => command is MeshCommand.TakeOver next ? AtNextEpoch(next) : command);
        if (commands.Count == 0)
            return;

        _planning = true;
        _log.Propose(commands, ok =>
        {
            if (ok)
                _leader.Committed(commands);
            _planning = false;
            Wake();
        });
    }

    private MeshCommand.TakeOver AtNextEpoch(MeshCommand.TakeOver command) => command with { Epoch = Known.Regions[command.Region].Epoch + 1, Stranger = null };

    private void FenceInTime()
    {
        Fence();
        Later(FenceEvery, FenceInTime);
    }

    private void Fence()
    {
        _fenceSoon = false;
        if (_fencing || _fences.AskedFor() is not { } regions)
            return;

        _fencing = true;
        _database.Ask(this, () => _database.Raise(regions), rows =>
        {
            if (rows is null)
            {
                _fences.LearnFailure();
                Later(FenceRetry, Again);
            }
            else if (_fences.Learn(regions, rows) is { Count: > 0 } learned)
            {
                _log.Propose(learned, _ => Again());
            }
            else
            {
                Again();
            }
        });

        void Again()
        {
            _fencing = false;
            Wake();
        }
    }

    private sealed class ProcessTime(Process process) : TimeProvider
    {
        public override long TimestampFrequency => Timeline.Second;

        public override long GetTimestamp() => process.Clock;
    }
}

/// <summary>Meters that nobody listens to, so that thousands of meshes leave nothing behind.</summary>
internal sealed class UnseenMeters : IMeterFactory
{
    public static readonly UnseenMeters Factory = new();

    public Meter Create(MeterOptions options)
    {
        var meter = new Meter(options.Name);
        meter.Dispose();
        return meter;
    }

    public void Dispose()
    {
    }
}
