using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.State;
using PlanetarySurvival.Simulation.Structures;

namespace PlanetarySurvival.Simulation.Rules;

/// <summary>Puts down the items of handlers. What finds no room becomes <see cref="OwedItems"/>, and appears later.</summary>
internal sealed class Loot(ServerWorld world)
{
    /// <summary>Of a large amount, only so many item drops lie at its place at a time.</summary>
    private const int PileMax = 4;

    private const double PileMetres = 10;

    /// <summary>From this many on, further items join the nearest of their type, however far that is.</summary>
    private const int OwedPlacesMax = 256;

    /// <summary>The caller ensures that the region has room for one more message.</summary>
    public void PutDown(OwnedRegion region, OwedItems items, WorldPosition place, int dropsMax)
    {
        for (var i = 0; i < Math.Min(dropsMax, PileMax) && items.Units > 0; i++)
            TryDropSome(region, ref items, place);
        if (items.Units == 0)
            return;

        if (Nearest(region, items, place) is { } earlier)
        {
            var owed = OwedItems.Of(earlier.Record.Components);
            Change(region, earlier, new OwedItems(items.Item, items.Units + owed.Units, Math.Max(items.ExpiresAt, owed.ExpiresAt)));
            return;
        }

        region.Entities.Insert(items.At(place, region.NextBody()));
    }

    /// <summary>Tries one item drop for each place once a second.</summary>
    public void Step(OwnedRegion region)
    {
        var pending = region.Entities.Game;
        const int period = ProtocolLimits.TickRate;
        for (var row = (int)(world.Tick % period); pending.OwedCount > 0 && row < pending.Messages.Length; row += period)
        {
            if (pending.Messages[row] is not { Record.Kind: RecordKind.OwedItems } entity)
                continue;

            var (items, place) = (OwedItems.Of(entity.Record.Components), entity.Record.Body.Place);
            if (region.Entities.DropCount < DropShares.LootMax(items.ExpiresAt) && PileAt(region, items, place) < PileMax &&
                TryDropSome(region, ref items, place))
                Change(region, entity, items);
        }
    }

    private static void Change(OwnedRegion region, GameEntity entity, in OwedItems items)
    {
        if (items.Units == 0)
            region.Entities.Remove(entity.Record.Body.Id);
        else
            region.Entities.Change(items.At(entity.Record.Body.Place, entity.Record.Body.Id));
    }

    private static int PileAt(OwnedRegion region, in OwedItems items, WorldPosition place)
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

    private static GameEntity? Nearest(OwnedRegion region, in OwedItems items, WorldPosition place)
    {
        var nearest = default(GameEntity);
        var metres = region.Entities.Game.OwedCount < OwedPlacesMax ? 0.5 : double.MaxValue;
        foreach (var entity in region.Entities.Game.Messages)
        {
            if (entity.Record.Kind == RecordKind.OwedItems && OwedItems.Of(entity.Record.Components) is var owed &&
                owed.Item == items.Item && owed.Units <= uint.MaxValue - items.Units &&
                entity.Record.Body.Place.DistanceMetres(place) is var to && to < metres)
            {
                nearest = entity;
                metres = to;
            }
        }

        return nearest;
    }

    private bool TryDropSome(OwnedRegion region, ref OwedItems items, WorldPosition place)
    {
        var units = Math.Min(items.Units, Ruins.UnitsPerDrop(items.Item, world.Content));
        var drop = EntityRecord.AtRest(region.NextBody(), items.Item, units, place, world.Content).ExpiringAt(items.ExpiresAt);
        if (!region.Entities.TryAddLoot(drop, world.Options))
            return false;

        items = items with { Units = items.Units - units };
        return true;
    }
}
