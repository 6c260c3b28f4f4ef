using PlanetarySurvival.MeshCoordinator.Consensus;
using PlanetarySurvival.MeshCoordinator.Leases;
using PlanetarySurvival.MeshCoordinator.Planning;

namespace PlanetarySurvival.MeshCoordinator.Leadership;

/// <summary>What a leader knows beside the log, for one time of leading. Guarded by the lock of <see cref="LeaderDesk"/>.</summary>
internal sealed class LeaderMemory(LeadingTerm term, TimeSpan electedAt, PlanningOptions planning, NamedLeases namedLeases)
{
    private readonly FaultBook _faults = new();

    public LeadingTerm Term { get; } = term;

    public MeshReports Reports => field ??= new(electedAt, planning.PlayersPerRegionMax) { NamedLeases = namedLeases, Faults = _faults };

    public Healer Healer => field ??= new(Reports, _faults, planning);

    public SupportBook Support { get; } = new();

    public ClockVote Clock { get; } = new();

    public WorldClock WorldClock { get; } = new();

    public LeaseBook Leases { get; } = new(electedAt);

    /// <summary>When the database last confirmed a transaction of the <see cref="FenceLoop"/>; null before the first.</summary>
    public TimeSpan? DatabaseAnsweredAt { get; set; }

    /// <summary>Whether a heartbeat has brought news since the planner's last round.</summary>
    public bool HasNews { get; set; }

    /// <summary>Whether the planner has slowed down, and has to be woken for news.</summary>
    public bool IsPlannerIdle { get; set; }
}
