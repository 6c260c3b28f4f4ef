using System.ComponentModel.DataAnnotations;
using PlanetarySurvival.MeshCoordinator.Mesh;

namespace PlanetarySurvival.MeshCoordinator.Planning;

/// <summary>When servers are given up and regions come and go.</summary>
internal sealed class PlanningOptions
{
    public const string Section = "Planning";

    /// <summary>A region that nobody wants for this long is retired.</summary>
    public TimeSpan QuietAfter { get; set; } = TimeSpan.FromSeconds(60);

    /// <summary>The first regions of a world wait until no new server has come for this long, so that each gets its share at once.</summary>
    internal TimeSpan SettleFor { get; set; } = TimeSpan.FromSeconds(1);

    /// <summary>Cooldown before a region is balanced, split or merged again.</summary>
    internal TimeSpan RestFor { get; set; } = TimeSpan.FromSeconds(60);

    /// <summary>
    /// The first pause before an isolated region or player, or an excluded server or build, is tried again. It doubles each time.
    /// </summary>
    [Range(typeof(TimeSpan), "00:00:01", "01:00:00")]
    public TimeSpan RetryAfter { get; set; } = TimeSpan.FromMinutes(1);

    /// <summary>Whether servers and builds that crash, flap or are slow lose their regions.</summary>
    public bool ExcludeServers { get; set; } = true;

    /// <summary>Regions that are active at once; wishes for more are not granted.</summary>
    [Range(8, MeshLimits.RegionsMax)]
    public int RegionsMax { get; set; } = 512;

    /// <summary>After so many changes of owners within a minute no region is moved for a better balance. Draining and deaths know no such limit.</summary>
    [Range(1, 100_000)]
    public int MovesPerMinute { get; set; } = 60;

    /// <summary>Crowded regions are divided into eight, down to 500 m, and quiet ones united again.</summary>
    public bool DivideRegions { get; set; } = true;

    /// <summary>Players in a region before it is crowded.</summary>
    [Range(2, 100_000)]
    public int PlayersPerRegionMax { get; set; } = PlanRules.PlayersPerRegionUsually;
}
