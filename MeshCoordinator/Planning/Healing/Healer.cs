using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.MeshCoordinator.Mesh;

namespace PlanetarySurvival.MeshCoordinator.Planning;

/// <summary>
/// Acts on servers, builds and state that are half broken, and takes each measure back by itself (rules F3, F6, F7 and F9). It keeps
/// the books on them, and only reads <see cref="MeshReports"/>. Of its results, only isolations are in the Raft log.
/// </summary>
internal sealed class Healer
{
    private static readonly Exclusion ForTrial =
        new(ExclusionReason.Trial, "It is emptied to try an isolated region or player.", Strikes: 0, TimeSpan.MaxValue);

    private readonly MeshReports _reports;
    private readonly FaultBook _faults;
    private readonly bool _excludesServers;
    private readonly ExclusionBook _exclusions;
    private readonly IsolationTrials _trials;
    private readonly DelayBook _delays;
    private readonly CostBook _costs;

    // By name, so that a server which has just restarted keeps its exclusion until its first heartbeat.
    private readonly Dictionary<string, string> _builds = [];
    private TimeSpan? _steppedAt;

    public Healer(MeshReports reports, FaultBook faults, PlanningOptions options)
    {
        _reports = reports;
        _faults = faults;
        _excludesServers = options.ExcludeServers;
        _exclusions = new ExclusionBook(options.RetryAfter, Decisions);
        _trials = new IsolationTrials(reports, options.RetryAfter, Decisions);
        _delays = new DelayBook(warmAfter: options.RetryAfter / 2);
        _costs = new CostBook(options.RetryAfter, Decisions);
    }

    /// <summary>The reader takes them out.</summary>
    public Queue<HealingDecision> Decisions { get; } = new();

    /// <summary>What a server must not run.</summary>
    public IEnumerable<Isolation> IsolationsFor(IncarnationId server, MeshState state) =>
        _faults.Isolations(state).Where(isolation => !isolation.IsAutomatic || !_trials.IsLifted(isolation.Part, server));

    /// <summary>Takes in a heartbeat, before <see cref="MeshReports.Observe"/> does.</summary>
    public void Hear(string name, ServerReport report)
    {
        if (_builds.TryGetValue(name, out var former) && former != report.Build)
        {
            _exclusions.Lift((subject, _) => subject == Subject.Server(name), "It runs another build now.");
            _delays.Forget(other => other == name);
        }

        _builds[name] = report.Build;
        _faults.Heard(report.Incarnation, report.At);
        _delays.Hear(name, report, _costs);
        if (_excludesServers && report.Exclusion is { Reason: not ExclusionReason.Trial } kept && _reports.Of(report.Incarnation) is null)
            _exclusions.Adopt(kept.Reason == ExclusionReason.BadBuild ? Subject.Build(report.Build) : Subject.Server(name), kept);
    }

    /// <summary>Only the first report about a process counts.</summary>
    public void Note(TickFault fault, MeshState state, TimeSpan now)
    {
        if (_faults.IsDown(fault.Server.Incarnation))
            return;

        fault = fault with { Build = BuildOf(fault.Server.Server) };
        var (part, subject) = _trials.TryBlame(fault, now) ? default : Blame(state, now).For(fault);
        _faults.Add(fault, part, now);
        if (subject is { } guilty)
            ExcludeForFaults(guilty, now);
        if (part is null)
            return;

        _trials.Isolated(part, _faults.All.Where(other => other.IsAt(part)).Select(other => other.Build), now);
        var blame = Blame(state, now);
        _exclusions.Lift(
            (other, exclusion) => exclusion is { Reason: ExclusionReason.Crashes or ExclusionReason.BadBuild, Strikes: 1 } &&
                _faults.All.Any(one => one.IsAt(part) && other.Includes(one)) && blame.Against(other).Count() < 2,
            $"The {part} explains its faults.");
    }

    /// <summary>An operator reopens a part: its count of faults starts again.</summary>
    public void Forgive(WorldPart part)
    {
        _faults.Forgive(part);
        _trials.Forget(part);
    }

    /// <summary>An operator trusts a server and its build again, or all of them if the name is null.</summary>
    public void Readmit(string? server)
    {
        _exclusions.Lift(
            (subject, _) => server is null || subject.Includes(server, BuildOf(server)), "An operator has ended the exclusion.");
        _delays.Forget(name => server is null || name == server);
    }

    /// <summary>Runs before each round of the planner. The commands reopen at most one part, and isolate at most one.</summary>
    public (HealingMeasures Measures, IReadOnlyList<MeshCommand> Commands) Step(MeshState state, TimeSpan now)
    {
        var findings = _delays.Step(state, IsExplained, server => _reports.Witnesses.IsOnlySuspected(server, now), name => HasRoom(name, state), now);
        foreach (var finding in findings)
        {
            if (CanSpare(Subject.Server(finding.Server), state, now))
                _exclusions.Exclude(Subject.Server(finding.Server), finding.Reason, finding.Evidence, now, atLeast: 2 * finding.Interval);
        }

        _exclusions.Step(now, now - _steppedAt ?? TimeSpan.Zero, build => HasPlayers(build, state));
        _steppedAt = now;
        var passed = _trials.Step(state, [.. _faults.Isolations(state)], trial => MayEmpty(trial, state, now), now);
        foreach (var (part, build) in passed)
            Acquit(part, build, state, now);
        if (_builds.Count > 2 * state.Servers.Count)
            _builds.Keys.Where(name => !state.Servers.ContainsKey(name)).ToList().ForEach(name => _builds.Remove(name));

        _costs.Trim(now);
        var measures = Measures(state, now);
        var reopened = passed.Select(one => one.Part).Where(part => state.Isolations.Any(isolation => isolation.Part == part));
        return (measures,
        [
            .. reopened.Take(1).Select(part => new MeshCommand.Reopen(part)),
            .. _faults.Due(state, now).Take(1).Select(verdict => new MeshCommand.Isolate(verdict)),
        ]);
    }

    // If another build runs a part well, the faults there count against the builds that had them.
    private void Acquit(WorldPart part, string build, MeshState state, TimeSpan now)
    {
        _faults.Forgive(part, stillCounts: fault => fault.Build != build);
        var counts = _faults.All.Where(fault => fault.IsCertain && fault.IsAt(part)).CountBy(fault => fault.Build);
        foreach (var (other, count) in counts)
        {
            if (count >= 2 && other != build && CanSpare(Subject.Build(other), state, now))
                ExcludeForFaults(Subject.Build(other), now);
        }
    }

    private void ExcludeForFaults(Subject subject, TimeSpan now)
    {
        var faults = _faults.All.Where(subject.Includes).ToArray();
        var kind = subject.IsBuild ? "build" : "server";
        var evidence = $"It has crashed or hung {faults.Length} times lately, on state where no other {kind} has. " +
            $"The last time was on {faults[^1].Server.Server} in {faults[^1].Place}.";
        _exclusions.Exclude(
            subject, subject.IsBuild ? ExclusionReason.BadBuild : ExclusionReason.Crashes, MeshFields.Shortened(evidence), now);
    }

    // A server is set aside only while as many others have room, or a few costly players would pile the world up on the rest.
    private HealingMeasures Measures(MeshState state, TimeSpan now)
    {
        var trials = _trials.All.Where(trial => trial.CanEmpty).ToArray();
        var exclusions = ExclusionsInForce(trials, state, now);
        var costly = new Dictionary<RegionId, bool>();
        var setAside = new HashSet<string>();
        foreach (var sighting in _costs.Current(now).Where(_ => _excludesServers))
        {
            if (state.Regions.GetValueOrDefault(sighting.Region) is not { } region || region.Owner.Server != sighting.Server)
                continue;

            costly[region.Id] = sighting.HasFollowed;
            if (sighting.HasFollowed && state.Servers.Values.Count(other => MayTakeFrom(sighting.Server, other)) > setAside.Count)
                setAside.Add(sighting.Server);
        }

        return new(exclusions, trials.Select(trial => trial.Region).ToHashSet(), costly, setAside);

        bool MayTakeFrom(string server, ServerRecord other) => other.Name != server && IsTrusted(other, now) &&
            HasRoom(other.Name, state) && !setAside.Contains(other.Name) && !exclusions.ContainsKey(other.Name);
    }

    // While no other server is ready, an excluded one is better than none.
    private Dictionary<string, Exclusion> ExclusionsInForce(Trial[] trials, MeshState state, TimeSpan now)
    {
        var exclusions = trials.Select(trial => trial.Server.Server).Distinct().ToDictionary(name => name, _ => ForTrial);
        if (_exclusions.IsEmpty || !state.Servers.Values.Any(server => IsTrusted(server, now)))
            return exclusions;

        foreach (var name in state.Servers.Keys)
        {
            if (_exclusions.Of(name, BuildOf(name), now) is { } exclusion)
                exclusions.TryAdd(name, exclusion);
        }

        return exclusions;
    }

    private Blame Blame(MeshState state, TimeSpan now) =>
        new([.. _faults.All], [.. _faults.Isolations(state).Select(isolation => isolation.Part)])
        {
            WasIsolated = _trials.Remembers,
            WasExcluded = _exclusions.Remembers,
            CanSpare = subject => CanSpare(subject, state, now),
        };

    private bool CanSpare(Subject subject, MeshState state, TimeSpan now) => _excludesServers && IsEnough(
        [.. state.Servers.Values], server => IsTrusted(server, now) && !subject.Includes(server.Name, BuildOf(server.Name)));

    // Emptying costs migrations, so few servers are emptied at a time, unless a new build is likely to end the outage. Dead
    // servers do not count, or a mesh that has lost half of them would try nothing until it forgets them.
    private bool MayEmpty(Trial trial, MeshState state, TimeSpan now)
    {
        var emptied = _trials.All.Select(other => other.Server).ToHashSet();
        return !emptied.Add(trial.Server) || ((trial.IsOnNewBuild || emptied.Count <= 1 + state.Servers.Count / 10) &&
            IsEnough([.. state.Servers.Values.Where(one => one.IsLive)], one => !emptied.Contains(one.Holder) && IsTrusted(one, now)));
    }

    /// <summary>A third of the servers must remain, or a rule would pile the whole world on a few.</summary>
    private static bool IsEnough(ServerRecord[] servers, Func<ServerRecord, bool> remains) =>
        3 * servers.Count(remains) >= Math.Max(1, servers.Length);

    private bool IsTrusted(ServerRecord server, TimeSpan now) => server is { State: ServerState.Ready, Leaving: false } &&
        !_faults.IsDown(server.Incarnation) && !(_exclusions.Of(server.Name, BuildOf(server.Name), now)?.Until > now);

    private bool IsExplained(IncarnationId server) =>
        _faults.All.Any(fault => fault.IsCertain && fault.Server.Incarnation == server) ||
        _trials.All.Any(trial => trial.IsLifted && trial.Server.Incarnation == server);

    private bool HasRoom(string name, MeshState state) => _reports.StrainOf(state.Servers[name].Incarnation) < Balance.StrainMax;

    private bool HasPlayers(string build, MeshState state) =>
        state.Servers.Values.Any(
            server => server.IsLive && _reports.Of(server.Incarnation) is { Load.Players: > 0 } one && one.Build == build);

    private string BuildOf(string server) => _builds.GetValueOrDefault(server, "");
}
