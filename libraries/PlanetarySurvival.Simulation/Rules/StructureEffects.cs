using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.State;
using PlanetarySurvival.Simulation.Structures;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Simulation.Rules;

/// <summary>
/// Carries out the game's orders for structures, in the region that holds the structure and by the rules that bind players.
/// </summary>
internal sealed class StructureEffects(ServerWorld world, StructureContents contents, Construction construction)
{
    /// <summary>Further ones wait, so that a town that decays makes no long tick.</summary>
    private const int OrdersPerTickMax = 4;

    /// <summary>More than the types of items in a structure, each of which may have to wait for room on the ground.</summary>
    private const int RemainsMax = 128;

    private (uint Tick, int Count) _orders;

    /// <summary>Null if the order belongs to another region. With any refusal but too soon it is undelivered.</summary>
    public ActionRefusal? Apply(
        OwnedRegion region, in EntityRecord message, in Letter letter, in StructureOrder order, Transaction transaction)
    {
        var id = new BodyId(letter.To.Id.Value);
        if (!region.Id.Contains(letter.To.Place) && !region.Entities.Contains(id))
            return null;

        _orders = (world.Tick, _orders.Tick == world.Tick ? _orders.Count + 1 : 1);
        if (_orders.Count > OrdersPerTickMax)
            return ActionRefusal.TooSoon;

        var effects = new GameEffects { Delivered = 1, Taken = letter.Items };
        var asking = letter.Reseal(message, letter.To.Place);
        var refusal = letter.Kind == LetterKind.Build ? Build(region, asking, order, transaction, ref effects)
            : !region.Entities.TryGet(id, out var entity) || entity.Structure is null ? ActionRefusal.Nothing
            : Change(region, asking, letter, order, entity, transaction, ref effects);
        if (refusal == ActionRefusal.None)
            transaction.Committed?.Invoke(region, effects);
        return refusal;
    }

    private ActionRefusal Build(
        OwnedRegion region, in EntityRecord message, in StructureOrder order, Transaction transaction, ref GameEffects effects)
    {
        // A type of a newer build waits for that.
        if (world.Content.FindStructure(order.Value) is not { } kind || region.Paging.PagedOut.IsNear(order.Foot))
            return ActionRefusal.TooSoon;

        var action = new BuiltInAction
        {
            Kind = PlayerActionKind.Build,
            By = order.By,
            IsByRule = true,
            Place = order.Foot,
            Structure = kind.Name,
        };
        var built = default(EntityRecord);
        var refusal = transaction.Ask(region, message, action);
        if (refusal == ActionRefusal.None)
            refusal = construction.TryPlace(region, kind, order.By, order.Foot, order.Yaw, out built);
        if (refusal == ActionRefusal.None)
        {
            effects.Given = kind.Cost;
            Record(StructureEventKind.Built, order.By, built);
        }
        else if (refusal != ActionRefusal.TooSoon && region.Entities.Contains(message.Body.Id))
        {
            // An order that is refused on arrival is tried once more, by the region that then holds it.
            transaction.Report(
                nameof(GameContext.Build), Letter.Of(message).From.Id, $"No {kind.Name} is built at {order.Foot}: {refusal}.");
        }

        return refusal;
    }

    private ActionRefusal Change(
        OwnedRegion region, in EntityRecord message, in Letter letter, in StructureOrder order, in EntityRecord entity,
        Transaction transaction, ref GameEffects effects)
    {
        var id = entity.Body.Id;
        if (entity.KindIn(world.Content) is not { } kind)
            return ActionRefusal.TooSoon;

        var action = new BuiltInAction
        {
            Kind = letter.Kind == LetterKind.Damage ? PlayerActionKind.Strike
                : letter.Kind == LetterKind.Mend ? PlayerActionKind.Mend
                : PlayerActionKind.Dismantle,
            By = order.By,
            IsByRule = true,
            Place = entity.Body.Place,
            Target = Surroundings.Of(entity),
            Structure = kind.Name,
        };
        if (letter.From.Id != letter.To.Id && transaction.Ask(region, message, action) is not ActionRefusal.None and var refusal)
            return refusal;
        if (contents.Prepare(region, id) is not { } part)
            return ActionRefusal.TooSoon;

        region.Entities.TryGet(id, out var current);
        var damage = letter.Kind == LetterKind.Mend ? Math.Max(0, (long)current.Blows - order.Value) : (long)current.Blows + order.Value;
        if (letter.Kind == LetterKind.Remove || (kind.Strength > 0 && damage >= kind.Strength))
        {
            var cause = letter.Kind == LetterKind.Remove ? RemovalCause.Despawned : RemovalCause.Destroyed;
            return Remove(part, id, new EntityRemoval(cause, order.By), transaction, ref effects);
        }

        if (kind.Strength > 0 && damage != current.Blows)
            part.Change(current with { Units = (uint)damage + 1 });
        return ActionRefusal.None;
    }

    private ActionRefusal Remove(RunningBase part, BodyId id, in EntityRemoval removal, Transaction transaction, ref GameEffects effects)
    {
        var region = part.Region;
        if (region.Entities.Game.Count + transaction.Outbox.Count + RemainsMax > RegionEntities.RestoredMax ||
            !transaction.TryRunOnRemoved(region, id, removal))
            return ActionRefusal.TooSoon;

        var (entity, items) = contents.TakeStock(part, id);
        if (removal.Cause != RemovalCause.Destroyed)
        {
            effects.Taken = entity.KindIn(world.Content)!.Cost;
            items.Remove(effects.Taken);
        }

        Record(removal.Cause == RemovalCause.Destroyed ? StructureEventKind.Destroyed : StructureEventKind.Dismantled, removal.By, entity);
        contents.Remove(part, entity.Body);
        foreach (var remains in Ruins.Of(entity.Body, items, region.NextBody, world))
        {
            if (!region.Entities.TryAddLoot(remains.ExpiringAt(world.LitterExpiry), world.Options))
                transaction.Loot.PutDown(
                    region, new OwedItems(remains.Item, remains.Units, world.LitterExpiry), entity.Body.Place, dropsMax: 0);
        }

        return ActionRefusal.None;
    }

    // Each kind happens once to a structure, so the two take the place of a player's epoch and input.
    private void Record(StructureEventKind kind, PlayerId by, in EntityRecord structure) =>
        contents.Record(kind, by, structure.Body.Id.Value, (uint)kind, structure, structure.Structure!.State.Items);
}
