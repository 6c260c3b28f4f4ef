using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Terrain;

namespace PlanetarySurvival.Simulation.Replication;

/// <summary>Read the terrain edits and the entities of a region, once its fence is ours; answered with <see cref="RegionLoad"/>.</summary>
public sealed record LoadRegion(RegionId Region, ulong Epoch) : SimulationRequest
{
    /// <summary>If the region has more edited chunks than this, only their ids are read.</summary>
    public int ChunksMax { get; init; } = int.MaxValue;
}

/// <summary>How a <see cref="LoadRegion"/> ended.</summary>
/// <param name="Region">The region.</param>
/// <param name="Epoch">The epoch that asked.</param>
/// <param name="Outcome">As of a save: read, refused by the fence, or failed.</param>
/// <param name="IsNew">Nothing of it was ever written, except of its <see cref="MadeParts"/>.</param>
/// <param name="Chunks">The region's edited chunks.</param>
/// <param name="Entities">Rows of its item drops and structures.</param>
public sealed record RegionLoad(
    RegionId Region, ulong Epoch, SaveOutcome Outcome, bool IsNew, IReadOnlyList<ChunkEdits> Chunks, IReadOnlyList<EntitySave> Entities)
{
    /// <summary>The smaller regions inside it that have received their initial item drops.</summary>
    internal IReadOnlyList<RegionId> MadeParts { get; init; } = [];

    /// <summary>The edited chunks that were not read, because there are more than <see cref="LoadRegion.ChunksMax"/>.</summary>
    internal ChunkSet PagedOut { get; init; } = new();

    /// <summary>What the rows say of themselves: those of this region, and of the regions that had its space when it was split differently.</summary>
    internal IReadOnlyDictionary<RegionId, JournalNote> Notes { get; init; } = new Dictionary<RegionId, JournalNote>();

    /// <summary>The region as a former owner's journal has it, which is newer than the rows; null if the rows are what it opens with.</summary>
    internal Replica? Journaled { get; init; }

    /// <summary>Why a failed load must not be replaced by an older state; null if only the database did not answer.</summary>
    internal RegionClosure? Closure { get; init; }
}
