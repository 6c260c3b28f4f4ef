using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.Simulation.Regions;

namespace PlanetarySurvival.Simulation.Rules;

/// <summary>Puts down the items of handlers. What finds no room becomes <see cref="OwedItems"/>, and appears later.</summary>
internal sealed class Loot(TickContext context)
{
    /// <summary>Of a large amount, only so many item drops lie at its place at a time.</summary>
    private const int PileMax = 4;

    private const double PileMetres = 10;

    /// <summary>From this many on, further items join the nearest of their type, however far that is.</summary>
    private const int OwedPlacesMax = 256;

    /// <summary>The caller ensures that the region has room for more owed items.</summary>
    public void PutDown(OwnedRegion region, Pile items, WorldPosition place, int dropsMax)
    {
        for (var i = 0; i < Math.Min(dropsMax, PileMax) && items.Units > 0; i++)
            TryDropSome(region, ref items, place);
        if (items.Units == 0)
            return;

        if (Nearest(region, items, place) is { Pile: var owed } earlier)
            Change(region, earlier, new Pile(items.Item, items.Units + owed.Units, Math.Max(items.ExpiresAt, owed.ExpiresAt)));
        else
            region.Bodiless.Put(new OwedItems(region.NextBody(), place, items));
    }

    /// <summary>Tries one item drop for each place once a second. Owed items expire like item drops.</summary>
    public void Step(OwnedRegion region, Transaction transaction)
    {
        const int period = ProtocolLimits.TickRate;
        for (var row = (int)(context.Tick % period); row < region.Bodiless.Owed.Count; row += period)
        {
            var owed = region.Bodiless.Owed.All[row];
            var items = owed.Pile;
            if (items.ExpiresAt <= context.RunningTime.ToUnixTimeSeconds())
            {
                region.Bodiless.Remove(owed.Id);
                Lifetimes.Report(region, context, transaction, new GameEffects { Taken = owed.Items });
            }
            else if (region.Entities.DropCount < DropShares.LootMax(items.ExpiresAt) && PileAt(region, items, owed.Place) < PileMax &&
                TryDropSome(region, ref items, owed.Place))
            {
                Change(region, owed, items);
            }
        }
    }

    private static void Change(OwnedRegion region, OwedItems owed, in Pile items)
    {
        if (items.Units == 0)
            region.Bodiless.Remove(owed.Id);
        else
            region.Bodiless.Put(new OwedItems(owed.Id, owed.Place, items));
    }

    private static int PileAt(OwnedRegion region, in Pile items, WorldPosition place)
    {
        var count = 0;
        for (var row = 0; row < region.Entities.FreeCount; row++)
        {
            if (region.Entities.PlaceOf(row).DistanceMetres(place) < PileMetres &&
                region.Entities[row] is { IsDrop: true, DroppedBy.IsNone: true } drop && drop.Item == items.Item)
                count++;
        }

        return count;
    }

    private static OwedItems? Nearest(OwnedRegion region, in Pile items, WorldPosition place)
    {
        var nearest = default(OwedItems);
        var metres = region.Bodiless.Owed.Count < OwedPlacesMax ? 0.5 : double.MaxValue;
        foreach (var owed in region.Bodiless.Owed.All)
        {
            if (owed.Pile.Item == items.Item && owed.Pile.Units <= uint.MaxValue - items.Units &&
                owed.Place.DistanceMetres(place) is var to && to < metres)
            {
                nearest = owed;
                metres = to;
            }
        }

        return nearest;
    }

    private bool TryDropSome(OwnedRegion region, ref Pile items, WorldPosition place)
    {
        var units = Math.Min(items.Units, Ruins.UnitsPerDrop(items.Item, context.Content));
        var drop = EntityRecord.AtRest(region.NextBody(), items.Item, units, place, context.Content).ExpiringAt(items.ExpiresAt);
        if (!region.Entities.TryAddLoot(drop, context.Options))
            return false;

        items = items with { Units = items.Units - units };
        return true;
    }
}
