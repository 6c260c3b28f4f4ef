using PlanetarySurvival.Simulation.Entities;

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

    private readonly List<BodyId> _merged = [];

    /// <summary>A region has taken one copy of this entity for the return of another, which had not arrived anywhere.</summary>
    public void NoteMerge(BodyId id) => _merged.Add(id);

    /// <summary>
    /// How far the noted merges can have lowered a sum. It is a bound, because a merge may not be saved yet, or was rolled back.
    /// </summary>
    /// <param name="now">The entities that exist now.</param>
    /// <param name="amount">What an entity adds to the sum.</param>
    public long MergedMax(IEnumerable<EntityRecord> now, Func<EntityRecord, long> amount) => _copies.Sum(copies =>
    {
        var id = copies[0].Body.Id;
        var gone = copies.Length - Math.Max(1, now.Count(entity => entity.Body.Id == id));
        return Math.Clamp(gone, 0, _merged.Count(merged => merged == id)) * copies.Max(amount);
    });
}
