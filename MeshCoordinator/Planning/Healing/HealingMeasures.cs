using System.Collections.Frozen;
using PlanetarySurvival.Contracts.Space;

namespace PlanetarySurvival.MeshCoordinator.Planning;

/// <summary>The servers and regions that <see cref="Healer"/> wants the planner to treat differently.</summary>
/// <param name="Exclusions">The exclusions that are in force, by the names of their servers.</param>
/// <param name="RegionsOnTrial">The regions that stay where they are, although their servers are emptied.</param>
/// <param name="CostlyRegions">The regions that cost their owners ticks (rule F9), each with whether the delay has followed it.</param>
/// <param name="SetAside">The names of the servers that are emptied of all but their costly regions.</param>
internal sealed record HealingMeasures(
    IReadOnlyDictionary<string, Exclusion> Exclusions, IReadOnlySet<RegionId> RegionsOnTrial,
    IReadOnlyDictionary<RegionId, bool> CostlyRegions, IReadOnlySet<string> SetAside)
{
    public static readonly HealingMeasures None = new(
        FrozenDictionary<string, Exclusion>.Empty, FrozenSet<RegionId>.Empty, FrozenDictionary<RegionId, bool>.Empty,
        FrozenSet<string>.Empty);
}
