using Microsoft.Extensions.Options;
using PlanetarySurvival.Gossip;
using PlanetarySurvival.MeshCoordinator.Consensus;
using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.MeshCoordinator.Planning;
using PlanetarySurvival.MeshCoordinator.Telemetry;

namespace PlanetarySurvival.MeshCoordinator.Leadership;

/// <summary>While this coordinator leads: plans, proposes, and opens what the lease rules let open.</summary>
internal sealed partial class MeshLeader(
    IMeshLog log, LeaderDesk desk, GossipView gossip, MeshMetrics metrics, OwnerTraces owners, IOptions<PlanningOptions> planning,
    IOptions<PlanetOptions> planet, PlannerWatch watch, HealingLog healing, ILogger<MeshLeader> logger) : BackgroundService
{
    private static readonly TimeSpan BetweenRounds = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan BetweenIdleRounds = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan BetweenFollowerRounds = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan LongRound = TimeSpan.FromMilliseconds(5);
    private static readonly TimeSpan BetweenCounts = TimeSpan.FromSeconds(2);

    // After a gap like this between two rounds the process itself did not run, and the silence of others proves nothing.
    private static readonly TimeSpan Sleep = TimeSpan.FromMilliseconds(700);

    // Longer than a request may hang, and than game servers need to report an outage.
    private static readonly TimeSpan DatabaseSilenceMax = TimeSpan.FromSeconds(7);

    // If no coordinator reaches the database, each new election only delays failovers.
    private static readonly TimeSpan BetweenResignations = TimeSpan.FromMinutes(1);

    private readonly PlanRules _rules = PlanRules.From(planning.Value, planet.Value);
    private readonly Pulse _pulse = new();
    private TimeSpan _lastRound;
    private TimeSpan _lastCount;
    private TimeSpan? _resignedAt;

    /// <summary>From the last round to the next, unless something happens before.</summary>
    public TimeSpan NextRoundAfter { get; private set; } = BetweenRounds;

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        log.Changed += _pulse.Beat;
        desk.Learned += _pulse.Beat;
        try
        {
            while (true)
            {
                await _pulse.WaitAsync(log.Leading is null ? BetweenFollowerRounds : NextRoundAfter, stoppingToken);
                watch.Progressed();
                var began = desk.Now;
                var commands = Round();
                var took = desk.Now - began;
                if (commands.Count > 0 && await log.ProposeAsync(commands, stoppingToken))
                    Committed(commands);
                watch.Progressed();
                if (ShouldResign())
                    await log.ResignAsync(stoppingToken);

                // In a large mesh there is always news. Half of the time belongs to the heartbeats, which wait while a round is made.
                if (took > LongRound)
                    await Task.Delay(took, stoppingToken);
            }
        }
        catch (OperationCanceledException) when (stoppingToken.IsCancellationRequested)
        {
            // The program stops.
        }
        finally
        {
            log.Changed -= _pulse.Beat;
            desk.Learned -= _pulse.Beat;
        }
    }

    /// <summary>What this coordinator wants to have committed now; nothing if it does not lead.</summary>
    public List<MeshCommand> Round()
    {
        var commands = new List<MeshCommand>();
        desk.TryLead((state, memory, now) =>
        {
            if (now - _lastRound > Sleep)
                memory.Reports.SleptUntil(now);
            _lastRound = now;
            memory.Reports.Gossip = gossip.Members;
            memory.Reports.IsDatabaseInDoubt = !(now - memory.DatabaseAnsweredAt <= FenceLoop.AnswerFreshFor);

            foreach (var (_, region) in state.Regions)
            {
                if (!region.IsUncontested && commands.Count < MeshLimits.CommandsPerEntryMax / 2 &&
                    memory.Leases.MayOpen(region, now, memory.Reports.LeaseOf))
                    commands.Add(region.Open ? Expired(region) : new MeshCommand.Open(region.Id, region.Epoch));
            }

            (memory.Reports.Measures, var healingCommands) = memory.Healer.Step(state, now);
            commands.AddRange(healingCommands);
            healing.Report(memory);

            var opened = state.Apply(commands);
            var round = MeshPlanner.Plan(opened, memory.Reports, _rules, now);
            memory.Reports.Adopt(round, opened, now);
            var changes = round.Changes.Take(MeshLimits.CommandsPerEntryMax - commands.Count).ToArray();
            foreach (var (command, reason) in changes)
            {
                commands.Add(command);
                metrics.Change(reason);
            }

            commands.AddRange(OpenAtOnce(opened, changes).Take(MeshLimits.CommandsPerEntryMax - commands.Count));
            owners.Planned(opened, changes, memory.Reports, now);

            if (now - _lastCount >= BetweenCounts)
            {
                commands.AddRange(MeshPlanner.Count(state, memory.Reports).Take(MeshLimits.CommandsPerEntryMax - commands.Count));
                memory.Reports.Trim(state, oldest: now - _rules.QuietAfter);
                foreach (var (id, _) in state.Regions)
                    metrics.RegionHas(memory.Reports.PlayersIn(id));
                _lastCount = now;
            }

            memory.IsPlannerIdle = changes.Length == 0 && !memory.HasNews && IsSettled(state, memory.Reports, now);
            memory.HasNews = false;
            NextRoundAfter = memory.IsPlannerIdle ? BetweenIdleRounds : BetweenRounds;
            metrics.Planned(desk.Now - now);
        });
        return commands;
    }

    // An expired lease is as good as a released one.
    private static MeshCommand.Release Expired(RegionRecord region)
    {
        var (epoch, former) = region.FormerOwners[0];
        return new(former, [new RegionEpochPair(region.Id, epoch)], Leaving: false, default);
    }

    // A promoted replica waits for neither its fencing token nor a former owner's lease (rules L4, L10). This takes a separate command,
    // because a TakeOver in a stored log must be applied with the same result as when it was written.
    private static IEnumerable<MeshCommand> OpenAtOnce(MeshState state, PlannedChange[] changes)
    {
        var commands = changes.Select(change => change.Command);
        var planned = commands.Any(command => command is MeshCommand.TakeOver) ? state.Apply(commands) : state;
        return from takeOver in commands.OfType<MeshCommand.TakeOver>()
               where planned.Regions.GetValueOrDefault(takeOver.Region) is { Open: false, Cold: false } region &&
                   (region.FormerOwners.IsEmpty || state.Regions[region.Id].OpensEarlyFor(takeOver.Owner))
               select new MeshCommand.OpenEarly(takeOver.Region, takeOver.Epoch, takeOver.Owner);
    }

    // Nothing that players wait for can become due by time alone. A large mesh is planned in turns, which need every round.
    private bool IsSettled(MeshState state, MeshReports reports, TimeSpan now) =>
        !state.Regions.IsEmpty && reports.Changes.Count == 0 && state.Servers.Count <= _rules.ServersPerRound &&
        state.Regions.Values.All(region => region.Open) &&
        state.Servers.Values.All(server => server.State == ServerState.Dead || reports.IsRecent(server.Incarnation, now));

    /// <summary>
    /// Whether the database has not answered this leader for long, but answers game servers (rule D1). No region can fail over under such a leader.
    /// </summary>
    public bool ShouldResign()
    {
        var resigns = false;
        desk.TryLead((_, memory, now) =>
        {
            var silence = now - (memory.DatabaseAnsweredAt ?? memory.Reports.ElectedAt);
            resigns = silence > DatabaseSilenceMax && now - memory.Reports.ListeningSince > DatabaseSilenceMax &&
                !(now - _resignedAt < BetweenResignations) && memory.Reports.Database.IsReachedByAny(now);
            if (!resigns)
                return;

            _resignedAt = now;
            Log.Resigns(logger, silence.TotalSeconds);
        });
        return resigns;
    }

    /// <summary>The commands of the last <see cref="Round"/> are committed and applied.</summary>
    public void Committed(List<MeshCommand> commands)
    {
        desk.TryLead((_, memory, _) => memory.Reports.Committed());
        foreach (var command in commands)
        {
            switch (command)
            {
                case MeshCommand.TakeOver c:
                    metrics.TakeOver();
                    Log.TakeOver(logger, c.Region.ToString(), c.Owner, c.Epoch);

                    // A promoted replica is open with this entry.
                    if (log.Applied.Regions.GetValueOrDefault(c.Region) is { Open: true } region && region.Epoch == c.Epoch)
                        owners.Opened(c.Region, c.Epoch);
                    break;
                case MeshCommand.OpenEarly c:
                    Log.Open(logger, c.Region.ToString(), c.Epoch);
                    break;
                case MeshCommand.Open c:
                    owners.Opened(c.Region, c.Epoch);
                    Log.Open(logger, c.Region.ToString(), c.Epoch);
                    break;
                case MeshCommand.Move c:
                    Log.Move(logger, c.Region.ToString(), c.Epoch);
                    break;
                case MeshCommand.Stay c:
                    owners.Stayed(c.Region);
                    break;
                case MeshCommand.ReplaceByParts c:
                    Log.Divided(logger, c.Region.ToString(), c.Epoch);
                    break;
                case MeshCommand.ReplaceByWhole c:
                    Log.United(logger, c.Region.ToString(), c.Epoch);
                    break;
                case MeshCommand.Isolate { Isolation: var (part, detail) }:
                    Log.Isolated(logger, part.Kind, part.Name, detail);
                    break;
                case MeshCommand.SetState c:
                    Log.State(logger, c.Incarnation, c.State);
                    break;
            }
        }
    }

    // Regions are passed as text: the logging source generator follows the public members of records and never comes back from
    // RegionId.Parent, which stops dotnet format with a stack overflow.
    private static partial class Log
    {
        [LoggerMessage(3140, LogLevel.Information, "Assigned region {Region} to the new owner incarnation {Owner} at epoch {Epoch}.")]
        public static partial void TakeOver(ILogger logger, string region, IncarnationId owner, ulong epoch);

        [LoggerMessage(3141, LogLevel.Information, "Opened region {Region} at epoch {Epoch}.")]
        public static partial void Open(ILogger logger, string region, ulong epoch);

        [LoggerMessage(3142, LogLevel.Information, "Migrating region {Region} at epoch {Epoch} to its replica.")]
        public static partial void Move(ILogger logger, string region, ulong epoch);

        [LoggerMessage(3143, LogLevel.Information, "Split region {Region} at epoch {Epoch} into eight regions.")]
        public static partial void Divided(ILogger logger, string region, ulong epoch);

        [LoggerMessage(3144, LogLevel.Information, "Merged eight regions into region {Region}; their highest epoch was {Epoch}.")]
        public static partial void United(ILogger logger, string region, ulong epoch);

        [LoggerMessage(3145, LogLevel.Information, "Server incarnation {Incarnation} is now {State}.")]
        public static partial void State(ILogger logger, IncarnationId incarnation, ServerState state);

        [LoggerMessage(3147, LogLevel.Error, "Isolated the {Kind} {Name}. {Detail} See StateIsolated in the runbook.")]
        public static partial void Isolated(ILogger logger, string kind, string name, string detail);

        [LoggerMessage(3146, LogLevel.Error,
            "The database has not answered this coordinator for {Seconds:0} s, although game servers reach it. Resigning as the Raft leader.")]
        public static partial void Resigns(ILogger logger, double seconds);
    }
}
