using System.Collections.Immutable;
using PlanetarySurvival.Contracts.Space;

namespace PlanetarySurvival.MeshCoordinator.Planning;

/// <summary>What a plan follows: the always active regions, and the options as values.</summary>
internal sealed record PlanRules(ImmutableSortedSet<RegionId> Spawn, TimeSpan QuietAfter, TimeSpan SettleFor, int RegionsMax)
{
    /// <summary>A settling mesh gets its first regions at the latest after this.</summary>
    public static readonly TimeSpan SettleMax = TimeSpan.FromSeconds(5);

    /// <summary>A dead server that does not come back leaves the map after this long.</summary>
    public static readonly TimeSpan ForgetDeadAfter = TimeSpan.FromMinutes(10);

    /// <summary>A heartbeat shows for this long that its server is alive.</summary>
    public static readonly TimeSpan TrustedWithin = TimeSpan.FromMilliseconds(500);

    /// <summary>A heartbeat reaches the leader within its deadline of 2.7 s or not at all. The rest is margin.</summary>
    public static readonly TimeSpan HeartbeatDelayMax = TimeSpan.FromSeconds(3);

    /// <summary>The part of its lease for which a server may be silent. The rest goes to the wait after fencing.</summary>
    public const double SuspectAfterLeases = 2.0 / 3;

    /// <summary>A silent server that still answers others by gossip becomes suspect this much later: when it stops acting by itself (rule L1).</summary>
    public const double HeardByOthersGraceLeases = 0.9 - SuspectAfterLeases;

    /// <summary>A synced backup that is silent is waited for so long before a region without an owner goes to somebody else.</summary>
    public static readonly TimeSpan BackupBackWithin = TimeSpan.FromSeconds(10);

    /// <summary>A wish is fresh for this long: at least ten heartbeats.</summary>
    public static readonly TimeSpan WishFor = TimeSpan.FromSeconds(2);

    /// <summary>A busy region without players stays at least this long. That is longer than a deadline wakes it in advance.</summary>
    public static readonly TimeSpan WakingTurn = TimeSpan.FromSeconds(15);

    /// <summary>How busy a server is, is averaged over about this time.</summary>
    public static readonly TimeSpan StrainOver = TimeSpan.FromSeconds(20);

    /// <summary>Each turn other servers of a large mesh are looked at.</summary>
    public static readonly TimeSpan Turn = TimeSpan.FromMilliseconds(50);

    /// <summary>A region from a stopping server rests only this long, or a rolling update would pile the players up on a few servers.</summary>
    public static readonly TimeSpan RestAfterDrain = TimeSpan.FromSeconds(3);

    /// <summary>What <see cref="MovesPerMinute"/> counts.</summary>
    public static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);

    /// <summary>A server whose ticks take longer, at the 99th percentile, has its fullest region divided if another server is calm.</summary>
    public const double TickMillisecondsMax = 10;

    /// <summary>A server whose ticks take no longer is calm: only there are parts united.</summary>
    public const double TickMillisecondsCalm = TickMillisecondsMax / 2;

    /// <summary>What <see cref="PlayersPerRegionMax"/> is if nobody says otherwise.</summary>
    public const int PlayersPerRegionUsually = 40;

    /// <summary>Regions that leave a draining server at once.</summary>
    public const int DrainingMovesMax = 4;

    /// <summary>The size of a server that has no wish.</summary>
    public const int PlayersPerServer = 50;

    /// <summary>A region that got another owner is not moved again for so long, except away from a server that drains.</summary>
    public TimeSpan RestFor { get; init; } = TimeSpan.FromSeconds(60);

    /// <summary>After so many changes of owners within a minute nothing is moved for balance.</summary>
    public int MovesPerMinute { get; init; } = 60;

    /// <summary>Whether crowded regions are divided, and quiet ones united.</summary>
    public bool DividesRegions { get; init; }

    /// <summary>
    /// A region with more players is divided; eight parts that have no more than half of them together, for as long as a region rests, are united.
    /// </summary>
    public int PlayersPerRegionMax { get; init; } = PlayersPerRegionUsually;

    /// <summary>Servers whose regions are looked at in one round.</summary>
    public int ServersPerRound { get; init; } = 32;

    /// <summary>Whether a region's players are more than a whole server is planned for. It then gets its server to itself.</summary>
    public static bool IsCrowd(uint players) => players > PlayersPerServer;

    public static PlanRules From(PlanningOptions planning, PlanetOptions planet) => new(
        SpawnRegions.Around(planet.RadiusMetres), planning.QuietAfter, planning.SettleFor, planning.RegionsMax)
    {
        RestFor = planning.RestFor,
        MovesPerMinute = planning.MovesPerMinute,
        DividesRegions = planning.DivideRegions,
        PlayersPerRegionMax = planning.PlayersPerRegionMax,
    };
}
