using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.Regions;

namespace PlanetarySurvival.GameServer.Storage;

/// <summary>
/// Decides what one serializable transaction does with a checkpoint whose writer holds the fence. It is written only if the database has what it builds
/// on (rule C2), and only after or together with all checkpoints that it depends on (rule C1). Two regions may each depend on the other, so a
/// checkpoint that cannot be written is held in the database, where the save that completes the group finds it.
/// </summary>
internal static class CheckpointCommit
{
    public static async Task<SaveResult> RunAsync(Checkpoint own, ICheckpointTables tables)
    {
        var save = own.Save;
        var committed = await tables.ReadCommittedAsync([save.Region, .. save.Bases.Select(Region), .. Spaces(save.Needs)]);

        // A save that timed out can still reach the database after its repetition and the next one.
        if (committed.Any(position => position.Region == save.Region && position.Epoch == save.Epoch && position.Number > save.Number))
            return Result(SaveOutcome.Committed);
        if (Lost(save.Bases, committed) is [_, ..] lost)
            return Result(SaveOutcome.DatabaseBehind) with { Missing = lost };

        var (group, missing) = await GroupAsync(own, committed, tables);
        if (missing.Count == 0)
            return Result(SaveOutcome.Committed) with { Stale = await tables.WriteAsync(group) };

        await tables.HoldAsync(own);
        return Result(SaveOutcome.Held) with { Missing = missing };

        SaveResult Result(SaveOutcome outcome) => new(save.Region, save.Epoch, save.Number, outcome, []);
    }

    /// <summary>Those of some committed checkpoints that the database no longer has.</summary>
    public static async Task<IReadOnlyList<LogPosition>> FindLostAsync(IReadOnlyList<LogPosition> checkpoints, ICheckpointTables tables) =>
        Lost(checkpoints, await tables.ReadCommittedAsync([.. checkpoints.Select(Region)]));

    // The row of a region only ever advances, also after the region was split or merged.
    private static List<LogPosition> Lost(IEnumerable<LogPosition> bases, List<LogPosition> committed) =>
        [.. bases.Where(known => !committed.Any(position => position.Region == known.Region && position.Includes(known)))];

    /// <summary>The checkpoint, the held ones that it needs directly or not, and the needs that none of them meets.</summary>
    private static async Task<(List<Checkpoint> Group, List<LogPosition> Missing)> GroupAsync(
        Checkpoint own, List<LogPosition> committed, ICheckpointTables tables)
    {
        List<Checkpoint> group = [own];
        var missing = new List<LogPosition>();
        for (var i = 0; i < group.Count; i++)
        {
            foreach (var need in group[i].Save.Needs)
            {
                if (committed.Concat(group.Select(member => member.Save.Position)).Any(position => position.Includes(need)))
                    continue;

                if (await tables.ReadHeldAsync(need) is not { } held || group.Exists(member => member.Save.Region.Overlaps(held.Save.Region)))
                {
                    missing.Add(need);
                    continue;
                }

                committed.AddRange(await tables.ReadCommittedAsync([.. Spaces(held.Save.Needs)]));
                group.Add(held);
            }
        }

        return (group, missing);
    }

    private static RegionId Region(LogPosition position) => position.Region;

    private static IEnumerable<RegionId> Spaces(IEnumerable<LogPosition> needs) => needs.SelectMany(need => SharedSpace.Of(need.Region));
}

/// <summary>A save and the process that made it.</summary>
internal sealed record Checkpoint(SaveRegion Save, string Server, Guid Incarnation);

/// <summary>The tables within one transaction. The mesh simulator has its own.</summary>
internal interface ICheckpointTables
{
    /// <summary>The last committed checkpoints of those regions that have one.</summary>
    Task<List<LogPosition>> ReadCommittedAsync(IReadOnlyCollection<RegionId> regions);

    /// <summary>A held checkpoint that includes an entry, and whose writer still holds the fence; null if there is none.</summary>
    Task<Checkpoint?> ReadHeldAsync(LogPosition entry);

    /// <summary>Replaces the region's held checkpoint, unless that is a later one.</summary>
    Task HoldAsync(Checkpoint checkpoint);

    /// <summary>Writes checkpoints, and deletes the held ones of their regions. Returns the first one's players whose rows have a higher epoch.</summary>
    Task<IReadOnlyList<PlayerId>> WriteAsync(IReadOnlyList<Checkpoint> group);
}
