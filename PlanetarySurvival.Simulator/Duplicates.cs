using PlanetarySurvival.Simulation.State;

namespace PlanetarySurvival.Simulator;

/// <summary>
/// The entities that a forfeit has duplicated (rule R2). Two copies can become one again: a region takes the arrival of one for the return of the other, which
/// is just leaving. The last copy never goes that way.
/// </summary>
/// <param name="entities">All entities after the forfeit.</param>
internal sealed class Duplicates(IEnumerable<EntityRecord> entities)
{
    private readonly EntityRecord[][] _copies =
        [.. entities.GroupBy(entity => entity.Body.Id).Select(copies => copies.ToArray()).Where(copies => copies.Length > 1)];

    /// <summary>The most by which merged copies can have lowered a sum.</summary>
    /// <param name="now">The entities that exist now.</param>
    /// <param name="amount">What an entity adds to the sum.</param>
    public long MergedMax(IEnumerable<EntityRecord> now, Func<EntityRecord, long> amount) => _copies.Sum(copies =>
        Math.Max(0, copies.Length - Math.Max(1, now.Count(entity => entity.Body.Id == copies[0].Body.Id))) * copies.Max(amount));
}
