using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Replication;

namespace PlanetarySurvival.Simulation.Ownership;

/// <summary>What a region is being loaded from.</summary>
internal sealed class RegionOpening
{
    /// <summary>The previous owner, until the takeover has been reported.</summary>
    public Inheritance? PreviousOwner { get; set; }

    /// <summary>The earliest tick of the next load from the database; null while one is in flight or none is needed.</summary>
    public uint? LoadAtTick { get; set; }

    /// <summary>Loaded terrain edits that are still being applied.</summary>
    public TerrainLoad? LoadingTerrain { get; set; }

    /// <summary>The replica that the region is loading from. If the region is lost meanwhile, this is still its only state here.</summary>
    public Replica? LoadingReplica { get; set; }

    /// <summary>The replica that it will load from when it is no longer held, and has its turn.</summary>
    public Replica? HeldReplica { get; set; }
}

/// <summary>
/// A region's previous owner, the tick at which the map reassigned the region, the tick of that owner's last log frame, and whether it gave the region up
/// for a migration.
/// </summary>
internal readonly record struct Inheritance(string Server, uint GivenTick, uint? HeardTick, bool HasReleased);

internal static class RegionOpeningPart
{
    private static readonly Part<OwnedRegion, RegionOpening> Part = new(_ => new());

    extension(OwnedRegion region)
    {
        public RegionOpening Opening => Part.Of(region);

        /// <summary>Whether the region will open from a replica shortly, without the database.</summary>
        public bool IsBeingPromoted =>
            region.Lifecycle.Closure is null && (region.Opening.LoadingReplica ?? region.Opening.HeldReplica) is not null;
    }
}
