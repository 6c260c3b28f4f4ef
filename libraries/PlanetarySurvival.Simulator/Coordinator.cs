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
using PlanetarySurvival.MeshCoordinator.Voting;
using PlanetarySurvival.ServiceDefaults;
using Wire = PlanetarySurvival.Contracts.Mesh;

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

    private readonly WholeMesh _mesh;
    private readonly AgreedLog.Member _log;
    private readonly Database _database;
    private readonly LeaderDesk _desk;
    private readonly MeshLeader _leader;
    private readonly FenceLoop _fences;
    private readonly WorldClockLoop _clock;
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
        var planning = Options.Create(mesh.Planning);
        _desk = new LeaderDesk(log, Machine, planning);
        _leader = new MeshLeader(
            log, _desk, new GossipView(), new MeshMetrics(UnseenMeters.Factory, log),
            new OwnerTraces(new SharedTraces(new ConfigurationBuilder().Build()), TimeProvider.System), planning,
            Options.Create(new PlanetOptions { RadiusMetres = mesh.Planet.RadiusMetres }),
            new PlannerWatch(log, UnseenMeters.Factory, NullLogger<PlannerWatch>.Instance),
            new HealingLog(UnseenMeters.Factory, log, new StoryLog<HealingLog>(mesh)), NullLogger<MeshLeader>.Instance);

        // They have no stores: this class asks the simulated database.
        _clock = new WorldClockLoop(log, _desk, store: null!, UnseenMeters.Factory, NullLogger<WorldClockLoop>.Instance);
        _fences = new FenceLoop(log, _desk, store: null!, NullLogger<FenceLoop>.Instance);
        log.Changed += Wake;
        log.Changed += () => _maps.Note(log.Applied);
        _desk.Learned += Wake;
        PlanInTime();
        FenceInTime();
        KeepWorldTime();
    }

    public AgreedLog.Member Log => _log;

    public LeaderDesk Desk => _desk;

    public TimeSpan NextRoundAfter => _leader.NextRoundAfter;

    /// <summary>Until then the other coordinators do not hear it.</summary>
    public long PartedUntil { get; set; }

    /// <summary>As far as this coordinator knows, which may be long past.</summary>
    public MeshState Known => _log.Applied;

    /// <summary>It has found its mesh replaced, and has started again without a log.</summary>
    public bool IsStandingBy { get; private set; }

    private Wire.Leadership Leadership => IsStandingBy
        ? new() { Standby = true }
        : new() { LeaderAddress = _log.LeaderIndex is { } index ? _mesh.Coordinators[index].Name : "" };

    /// <summary>As <see cref="ReplacementWatch"/>.</summary>
    public void WatchForReplacement() => _database.Ask(this, () => _database.Active, active =>
    {
        if (active?.Replaces(_log.Group) != true)
        {
            Later((long)ReplacementWatch.Interval.TotalMicroseconds, WatchForReplacement);
            return;
        }

        Time.Tell($"{Name} of the replaced mesh stands down");
        IsStandingBy = true;
        _mesh.Resign(this);
    });

    /// <summary>As the gRPC service. With the reply to a heartbeat comes what it was made from, for the oracles.</summary>
    public void Serve(IMessage request, Action<IMessage, HeartbeatAnswer?> answer)
    {
        switch (request)
        {
            case Wire.RegisterRequest register:
                var holder = MeshRequests.Holder(register.Server, register.Incarnation);
                Commit(
                    [MeshRequests.Register(register, _desk)],
                    (ok, _) => answer(MeshReplies.Register(holder, ok ? Known : null, Leadership), null));
                break;
            case Wire.ReleaseRequest release:
                _desk.Note(MeshRequests.Fault(release));
                Commit(
                    MeshRequests.Release(release, MeshRequests.Incarnation(release.Incarnation)),
                    (ok, _) => answer(new Wire.ReleaseReply { Ok = ok, Leadership = Leadership }, null));
                break;
            case Wire.HeartbeatRequest heartbeat:
                Hear(heartbeat, judged => answer(MeshReplies.Heartbeat(heartbeat, judged, _maps, Leadership), judged));
                break;
        }
    }

    /// <summary>Releases, reports of exits: what is only to be committed.</summary>
    public void Commit(IReadOnlyList<MeshCommand> commands, Action<bool, int?> answer)
    {
        if (_log.Leading is null)
            answer(false, _log.LeaderIndex);
        else
            _log.Propose(commands, ok => answer(ok, _log.LeaderIndex));
    }

    // As ReadBarriers.ShareAsync does, a routine heartbeat waits for the next shared round.
    private void Hear(Wire.HeartbeatRequest request, Action<HeartbeatAnswer?> answer)
    {
        var report = MeshRequests.Report(request, MeshRequests.Incarnation(request.Incarnation), _desk.Now);
        var shared = (long)ReadBarriers.SharedInterval.TotalMicroseconds;
        var wait = request.Urgent ? 0 : shared - Clock % shared;
        if (_desk.TryHear(report))
            Later(wait, () => _log.Barrier(term => answer(term is null ? null : _desk.Answer(term, report))));
        else
            answer(null);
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
        _desk.TryLead((state, memory, now) =>
        {
            LeaderMutations.Apply(_mesh, commands, state, memory.Reports, now);
            foreach (var suspicion in commands.OfType<MeshCommand.SetState>().Where(command => command.State == ServerState.Suspect))
                _mesh.Observer.Promotions.Suspects(memory.Reports, state.Find(suspicion.Incarnation)!, now);
        });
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

    private void KeepWorldTime()
    {
        var (reads, saves) = _clock.Next();
        if (!reads && saves is null)
        {
            Later(PlanEvery, KeepWorldTime);
            return;
        }

        _database.Ask(this, () => _database.KeepWorldTime(saves), rows =>
        {
            if (reads && rows is not null)
                _clock.Learn(rows is [var row] ? row : null);
            Later(PlanEvery, KeepWorldTime);
        });
    }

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
        _database.Ask(this, () => _database.Raise(_log.Group, regions), rows =>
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
