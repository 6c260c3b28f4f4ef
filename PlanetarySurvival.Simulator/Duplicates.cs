using PlanetarySurvival.Simulation.State;

namespace PlanetarySurvival.Simulator;

/// <summary>
/// The entities that a forfeit has duplicated (rule R2). Two copies can merge: if one arrives while the other's transfer out of that region is
/// unanswered, the region treats it as the same entity returning. One copy always remains.
/// </summary>
/// <param name="entities">All entities after the forfeit.</param>
internal sealed class Duplicates(IEnumerable<EntityRecord> entities)
{
    private readonly EntityRecord[][] _copies =
        [.. entities.GroupBy(entity => entity.Body.Id).Select(copies => copies.ToArray()).Where(copies => copies.Length > 1)];

    /// <summary>An upper bound on how far merges have lowered a sum. It also counts spare copies that were picked up or despawned.</summary>
    /// <param name="now">The entities that exist now.</param>
    /// <param name="amount">What an entity adds to the sum.</param>
    public long MergedMax(IEnumerable<EntityRecord> now, Func<EntityRecord, long> amount) => _copies.Sum(copies =>
        Math.Max(0, copies.Length - Math.Max(1, now.Count(entity => entity.Body.Id == copies[0].Body.Id))) * copies.Max(amount));
}
