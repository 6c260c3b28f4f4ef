using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Transfers;
using PlanetarySurvival.World.Structures;

namespace PlanetarySurvival.Simulation.Gameplay;

/// <summary>
/// Merges item drops of one item and one owner that lie close together. The pile gets a new id, because transfers rely on an item drop never changing its
/// contents.
/// </summary>
internal sealed class DropPiles(TickContext context, OwnedRegions regions, SolidStructures solids)
{
    /// <summary>More than the height from which a hand drops something onto a pile.</summary>
    private const double MergeMetres = 1.5;

    /// <summary>The pace after a whole round in which nothing could be merged.</summary>
    private const uint TicksPerIdleAttempt = 9;

    private uint _attempt;
    private uint _mergedTick;

    /// <summary>Adds what a player drops, to a pile if there is one. False if it needs a body of its own, and the player's share is used up.</summary>
    /// <param name="region">The player's region.</param>
    /// <param name="drop">The new item drop.</param>
    /// <param name="id">The body that holds it now.</param>
    public bool TryDrop(OwnedRegion region, in EntityRecord drop, out BodyId id)
    {
        id = drop.Body.Id;
        return TryMerge(region, drop, ref id) || region.Entities.TryAddLitter(drop, context.Options);
    }

    /// <summary>In each crowded region with players, tries to merge one item drop. That clears litter which has no owner and thus no share.</summary>
    public void Step()
    {
        if (context.Tick - _mergedTick > RegionEntities.CountMax && context.Tick % TicksPerIdleAttempt != 0)
            return;

        _attempt++;
        foreach (var region in regions.Due)
        {
            if (!region.IsAuthoritative || region.Players.Count == 0 || region.Entities.FreeCount <= RegionEntities.CountMax / 2)
                continue;

            var drop = region.Entities[(int)(_attempt % region.Entities.FreeCount)];
            var id = drop.Body.Id;
            if (!drop.IsDrop || region.Transfers.IsLeaving(id) || !TryMerge(region, drop, ref id))
                continue;

            region.Entities.Remove(drop.Body.Id);
            _mergedTick = context.Tick;
        }
    }

    private bool TryMerge(OwnedRegion region, in EntityRecord drop, ref BodyId id)
    {
        // No pile is larger than what one action can drop.
        var room = (long)byte.MaxValue * drop.Item.UnitsPerSize - drop.Units;
        var place = drop.Body.Place;
        for (var row = 0; room > 0 && (row = region.Entities.NextFreeNear(row, place, MergeMetres)) >= 0; row++)
        {
            var pile = region.Entities[row];
            if (!pile.IsDrop || pile.Item != drop.Item || pile.DroppedBy != drop.DroppedBy || pile.Units > room || pile.Body.Id == drop.Body.Id ||
                region.Transfers.IsLeaving(pile.Body.Id) || solids.IsWallBetween(place, pile.Body.Place))
                continue;

            var merged = Grown(pile, drop, region.NextBody());
            if (!region.Entities.TryReplace(pile.Body.Id, merged))
                return false;

            id = merged.Body.Id;
            return true;
        }

        return false;
    }

    // Raised by as much as it grows, so that it does not begin inside the ground.
    private EntityRecord Grown(in EntityRecord pile, in EntityRecord drop, BodyId id)
    {
        var body = pile.Body;
        var grown = EntityRecord.AtRest(id, pile.Item, pile.Units + drop.Units, pile.Body.Place, context.Content);
        var lift = 1 + (grown.Body.Shape.HalfY - body.Shape.HalfY) / body.Place.DistanceMetres(default);
        return grown.ExpiringAt(Math.Max(pile.ExpiresAt, drop.ExpiresAt)) with
        {
            Body = grown.Body with
            {
                X = body.X * lift,
                Y = body.Y * lift,
                Z = body.Z * lift,
                Rotation = body.Rotation,
                IsAsleep = body.IsAsleep && drop.Body.IsAsleep,
            },
            DroppedBy = pile.DroppedBy,
        };
    }
}
