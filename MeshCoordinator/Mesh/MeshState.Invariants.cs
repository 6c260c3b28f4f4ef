namespace PlanetarySurvival.MeshCoordinator.Mesh;

// What every command keeps. Only the regions that it changes are checked, so the cost does not grow with the map.
internal sealed partial record MeshState
{
    /// <summary>The only way in which a command changes regions: some records take the place of others.</summary>
    /// <exception cref="InvalidOperationException">An invariant is broken.</exception>
    internal MeshState Replace(RegionRecord[] gone, RegionRecord[] added)
    {
        foreach (var region in gone)
        {
            var isSucceeded = Array.Exists(added, next => next.Id.Overlaps(region.Id));
            Assert(isSucceeded || region.Epoch <= EpochFloor, "the epoch floor covers every region that has ended", region);
        }

        var state = this with { Regions = Regions.RemoveRange(gone.Select(region => region.Id).Except(added.Select(region => region.Id))) };
        foreach (var region in added)
        {
            var former = Array.FindAll(gone, before => before.Id.Overlaps(region.Id));
            var isInPlace = former is [var only] && only.Id == region.Id;
            var keepsEpoch = isInPlace && former[0].Epoch == region.Epoch;
            var floor = former.Length == 0 ? EpochFloor : former.Max(before => before.Epoch);
            Assert(isInPlace || !state.Overlaps(region.Id), "active regions do not overlap", region);
            Assert(keepsEpoch || region.Epoch > floor, "epochs only rise", region);
            Assert(!keepsEpoch || former[0].Owner == region.Owner, "an epoch has one owner", region);
            Assert(region.Backup?.Server != region.Owner.Server, "a replica is never its region's owner", region);
            Assert(region.Backup is not null || !region.BackupSynced, "only a replica can be in sync", region);
            Assert(!(region.Reservation?.Epoch <= region.Epoch), "a reserved epoch is a later one", region);
            state = state with { Regions = state.Regions.SetItem(region.Id, region) };
        }

        return state;
    }

    private static void Assert(bool isTrue, string rule, RegionRecord region)
    {
        if (!isTrue)
        {
            throw new InvalidOperationException(
                $"Broken invariant: {rule}, but region {region.Id} has epoch {region.Epoch}, " +
                $"owner {region.Owner} and replica {region.Backup}.");
        }
    }
}
