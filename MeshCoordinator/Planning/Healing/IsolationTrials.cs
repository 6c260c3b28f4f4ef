using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.MeshCoordinator.Mesh;

namespace PlanetarySurvival.MeshCoordinator.Planning;

/// <summary>
/// Tries isolated regions and players again, after growing pauses and at once on a build that they have not ended (rule F6). A trial runs
/// at the region's owner, which may hold the only copy in memory. That server is emptied first, and it alone lifts the isolation.
/// </summary>
internal sealed class IsolationTrials(MeshReports reports, TimeSpan firstPause, Queue<HealingDecision> decisions)
{
    private const int DoublingsMax = 8;

    /// <summary>After so many first pauses without an isolation, a part begins anew.</summary>
    private const int RememberedPauses = 24 * 60;

    /// <summary>Regions without players get this long to leave the server.</summary>
    private static readonly TimeSpan EmptyingMin = TimeSpan.FromSeconds(2);

    /// <summary>
    /// A trial ends without a result if the server cannot be emptied, the region does not load or the player does not come.
    /// </summary>
    private static readonly TimeSpan TrialMax = TimeSpan.FromSeconds(30);

    private readonly Dictionary<WorldPart, Case> _cases = [];

    // Longer than a server needs to notice that its tick stands still.
    private readonly TimeSpan _passesAfter = TimeSpan.FromSeconds(Math.Clamp(firstPause.TotalSeconds / 12, 1, 10));

    public IEnumerable<Trial> All => _cases.Values.Select(one => one.Trial).OfType<Trial>();

    public bool Remembers(WorldPart part) => _cases.ContainsKey(part);

    /// <summary>Whether a server may run a part although it is isolated.</summary>
    public bool IsLifted(WorldPart part, IncarnationId server) =>
        _cases.GetValueOrDefault(part)?.Trial is { IsLifted: true } trial && trial.Server.Incarnation == server;

    /// <summary>A part is isolated for ending these builds.</summary>
    public void Isolated(WorldPart part, IEnumerable<string> builds, TimeSpan now)
    {
        var one = CaseOf(part, now);
        one.Builds.UnionWith(builds);
        one.Failures++;
        one.PausedAt = now;
        one.Proven = TimeSpan.Zero;
        one.Trial = null;
    }

    public void Forget(WorldPart part) => _cases.Remove(part);

    /// <summary>If the server had trials, those that the fault points to have failed, or else all. The others are due again.</summary>
    public bool TryBlame(TickFault fault, TimeSpan now)
    {
        var tried = _cases.Where(pair => IsLifted(pair.Key, fault.Server.Incarnation)).ToList();
        var players = tried.FindAll(pair => !pair.Key.Player.IsNone && fault.IsAt(pair.Key));
        var located = players.Count > 0 ? players : tried.FindAll(pair => fault.IsAt(new WorldPart(pair.Value.Trial!.Region)));
        foreach (var (part, one) in located.Count > 0 ? located : tried)
            Fail(part, one, $"It ended {fault.Server.Server} in {fault.Place}.", now);
        tried.ForEach(pair => pair.Value.Trial = null);
        return tried.Count > 0;
    }

    /// <summary>Begins, advances and ends trials. Returns the parts that have passed, each with the build that ran it.</summary>
    /// <param name="state">The committed state.</param>
    /// <param name="isolations">All of them.</param>
    /// <param name="mayEmpty">Whether the other servers can take the regions of a trial's server.</param>
    /// <param name="now">The leader's clock.</param>
    public List<(WorldPart Part, string Build)> Step(MeshState state, Isolation[] isolations, Func<Trial, bool> mayEmpty, TimeSpan now)
    {
        var automatic = isolations.Where(isolation => isolation.IsAutomatic).Select(isolation => isolation.Part).ToHashSet();
        foreach (var (part, one) in _cases.Where(pair => !automatic.Contains(pair.Key)).ToArray())
        {
            one.Trial = null;

            // An operator's reopening deletes the case, but a step before the commit creates it again, without a failure.
            var isReopened = one.Failures == 0 && one.Proven < _passesAfter;
            if (isReopened || now - one.PausedAt > RememberedPauses * firstPause || _cases.Count > 4 * MeshLimits.IsolationsMax)
                _cases.Remove(part);
        }

        var passed = new List<(WorldPart, string)>();
        var round = new Round(state, isolations, automatic.Any(part => !part.Player.IsNone) ? Logins(now) : [], now);
        foreach (var part in automatic)
        {
            var one = CaseOf(part, now);
            if (one.Trial is null)
                TryBegin(part, one, round, mayEmpty);
            else if (Advance(part, one, one.Trial, round))
                passed.Add((part, one.Trial.Build));
        }

        return passed;
    }

    private void TryBegin(WorldPart part, Case one, Round round, Func<Trial, bool> mayEmpty)
    {
        if (round.RegionOf(part) is not { Open: true, OwnerGone: false, IsAsked: false } region ||
            round.State.Find(region.Owner.Incarnation) is not { IsLive: true } server ||
            reports.Of(server.Incarnation) is not { Build: [_, ..] build, Draining: false } || reports.Faults.IsDown(server.Incarnation) ||
            (reports.Measures.Exclusions.GetValueOrDefault(server.Name) is { Reason: not ExclusionReason.Trial } own &&
                own.Until > round.Now))
            return;

        // Nobody can be moved out of a player's own region, so that trial waits as long again for the region to be empty.
        var isNewBuild = !one.Builds.Contains(build);
        var pause = PauseOf(one) * (!part.Player.IsNone && reports.PlayersIn(region.Id) > 0 ? 2 : 1);
        if ((!isNewBuild && round.Now - one.PausedAt < pause) || (one.Postponed.Build == build && round.Now < one.Postponed.Until))
            return;

        var trial = new Trial(server.Holder, build, region.Id, round.Now)
        {
            IsOnNewBuild = isNewBuild,
            CanEmpty = !isNewBuild || round.State.Servers.Count > 1,
        };
        if (trial.CanEmpty && Others(trial, round).Any(HasPlayers) && !mayEmpty(trial))
            return;

        one.Trial = trial;
        var why = isNewBuild ? $"Build {build} has not failed on it" : $"{pause.TotalSeconds:0} s have passed";
        decisions.Enqueue(new(HealingAction.TrialBegun, part.ToString(), $"{why}, so {server.Name} is emptied for it."));
    }

    private bool Advance(WorldPart part, Case one, Trial trial, Round round)
    {
        var server = round.State.Find(trial.Server.Incarnation);
        var region = round.State.Regions.GetValueOrDefault(trial.Region);
        var report = reports.Of(trial.Server.Incarnation);
        if (one.Proven >= _passesAfter)
            return true;

        if (trial.IsLifted && server is not { IsLive: true } && report is { Draining: false })
            Fail(part, one, $"{trial.Server.Server} has stopped while it ran it.", round.Now);
        else if (server is not { IsLive: true } || report is not { Draining: false } || region?.Owner != trial.Server ||
            (round.RegionOf(part) ?? region) != region)
            one.Trial = null;
        else if (round.Now - trial.BegunAt > TrialMax)
            Postpone(part, one, trial, round.Now);
        else if (!trial.IsLifted)
            trial.IsLifted = !trial.CanEmpty ||
                !Others(trial, round).Any(other => HasPlayers(other) || round.Now - trial.BegunAt < EmptyingMin);
        else if (report.At != trial.SeenAt)
            Prove(part, one, trial, report);
        return false;
    }

    private void Prove(WorldPart part, Case one, Trial trial, ServerReport report)
    {
        var runs = !report.IsStalled && report.Held.Any(held => held.Region == trial.Region && held.IsRunning) &&
            (part.Player.IsNone || report.Playing.Contains(part.Player.Value));
        one.Proven += runs ? report.At - trial.SeenAt ?? TimeSpan.Zero : TimeSpan.Zero;
        trial.SeenAt = runs ? report.At : null;
        if (one.Proven >= _passesAfter)
            decisions.Enqueue(
                new(HealingAction.TrialPassed, part.ToString(), $"{trial.Server.Server} has run it for {one.Proven.TotalSeconds:0} s."));
    }

    private void Fail(WorldPart part, Case one, string evidence, TimeSpan now)
    {
        Isolated(part, [one.Trial!.Build], now);
        decisions.Enqueue(new(HealingAction.TrialFailed, part.ToString(), evidence, PauseOf(one)));
    }

    // A trial without a result says nothing about the part or the build.
    private void Postpone(WorldPart part, Case one, Trial trial, TimeSpan now)
    {
        one.Trial = null;
        one.Postponed = (trial.Build, now + firstPause);
        var evidence = $"It did not run on {trial.Server.Server} within {TrialMax.TotalSeconds:0} s.";
        decisions.Enqueue(new(HealingAction.TrialInconclusive, part.ToString(), evidence, firstPause));
    }

    private TimeSpan PauseOf(Case one) => firstPause * (1 << Math.Clamp(one.Failures - 1, 0, DoublingsMax));

    // A new leader does not know which builds have failed, so it tries each part once.
    private Case CaseOf(WorldPart part, TimeSpan now) =>
        _cases.TryGetValue(part, out var one) ? one : _cases[part] = new() { PausedAt = now };

    /// <summary>The regions that would fail with the trial's server.</summary>
    private IEnumerable<RegionRecord> Others(Trial trial, Round round) => round.State.Regions.Values.Where(region =>
        region.Owner == trial.Server && region.Id != trial.Region && !All.Any(other => other.Region == region.Id) &&
        !Array.Exists(round.Isolations, isolation => isolation.Covers(region.Id)));

    private bool HasPlayers(RegionRecord region) => reports.PlayersIn(region.Id) > 0;

    private Dictionary<PlayerId, RegionId> Logins(TimeSpan now) => reports.Servers.Values
        .Where(report => !report.IsolatedLogins.IsEmpty && reports.IsRecent(report.Incarnation, now))
        .SelectMany(report => report.IsolatedLogins).DistinctBy(login => login.Player).ToDictionary();

    private sealed record Round(MeshState State, Isolation[] Isolations, Dictionary<PlayerId, RegionId> Logins, TimeSpan Now)
    {
        /// <summary>A player is tried only when it wants to play.</summary>
        public RegionRecord? RegionOf(WorldPart part) =>
            (part.Player.IsNone ? part.Region : Logins.GetValueOrDefault(part.Player)) is { IsNone: false } space
                ? SharedSpace.Of(space).Select(State.Regions.GetValueOrDefault).FirstOrDefault(region => region is not null)
                : null;
    }

    private sealed class Case
    {
        /// <summary>Those that have failed on it.</summary>
        public HashSet<string> Builds { get; } = [];

        public int Failures { get; set; }

        public TimeSpan PausedAt { get; set; }

        /// <summary>The build of the last trial without a result, and when it may be tried again.</summary>
        public (string? Build, TimeSpan Until) Postponed { get; set; }

        /// <summary>How long it has run since its last failure. A player who crosses a border needs several trials.</summary>
        public TimeSpan Proven { get; set; }

        public Trial? Trial { get; set; }
    }
}

/// <summary>One try of an isolated part, in a region that stays at its server meanwhile.</summary>
internal sealed record Trial(Holder Server, string Build, RegionId Region, TimeSpan BegunAt)
{
    /// <summary>Whether the part is not known to have ended that build.</summary>
    public bool IsOnNewBuild { get; init; }

    /// <summary>False for a new build on the only server, which has to try it beside everything else.</summary>
    public bool CanEmpty { get; init; }

    public bool IsLifted { get; set; }

    /// <summary>The last heartbeat, if that showed the part running.</summary>
    public TimeSpan? SeenAt { get; set; }
}
