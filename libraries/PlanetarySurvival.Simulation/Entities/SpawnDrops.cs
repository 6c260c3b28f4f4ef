using PlanetarySurvival.World;

namespace PlanetarySurvival.Simulation.Entities;

/// <summary>
/// Some item drops lie about where players begin, so that there is something to pick up and to fight over. They are made once, when a region opens of which
/// nothing was ever written.
/// </summary>
internal static class SpawnDrops
{
    /// <summary>In all regions around the pole together.</summary>
    public const int Count = 32;

    /// <summary>The item drops that lie in a region.</summary>
    public static IEnumerable<EntityRecord> In(RegionId region, Planet planet)
    {
        for (var i = 1u; i <= Count; i++)
        {
            // Where players with these ids would begin; a little over the ground, onto which they fall.
            var id = BodyIds.Mix(planet.Seed, 0, i);
            var place = planet.SpawnPlace(new PlayerId(id.Value)).Offset(0, WorldPosition.UnitsPerMetre / 2, 0);
            if (!region.Contains(place))
                continue;

            yield return EntityRecord.AtRest(id, (Material)(i % Inventory.MaterialCount), 64 * (1 + i % 10), place);
        }
    }
}
