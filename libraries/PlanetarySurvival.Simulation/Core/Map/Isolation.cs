namespace PlanetarySurvival.Simulation.Core;

/// <summary>A region, player or handler that no server may run; see Isolation in mesh.proto.</summary>
internal sealed record Isolation(RegionId Region, PlayerId Player, string Handler, string Detail, bool IsSuspect)
{
    public bool Covers(RegionId region) => !Region.IsNone && Region.Overlaps(region);
}
