using PlanetarySurvival.Simulation.Building;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.World.Structures;

namespace PlanetarySurvival.Simulation.Rules;

/// <summary>
/// Carries out the game's orders for structures, in the region that holds the structure and by the rules that bind players.
/// </summary>
internal sealed class StructureEffects(TickContext context, SolidStructures solids, StructureContents contents, Construction construction)
{
    /// <summary>Further ones wait, so that a town that decays makes no long tick.</summary>
    private const int OrdersPerTickMax = 4;

    /// <summary>More than the types of items in a structure, each of which may have to wait for room on the ground.</summary>
    private const int RemainsMax = 128;

    private (uint Tick, int Count) _orders;

    public DeliveryResult Apply(OwnedRegion region, in Message message, Transaction transaction)
    {
        var id = new BodyId(message.To.Id.Value);
        if (!region.Id.Contains(message.To.Place) && !region.Entities.Contains(id))
            return DeliveryResult.NotHere;

        _orders = (context.Tick, _orders.Tick == context.Tick ? _orders.Count + 1 : 1);
        if (_orders.Count > OrdersPerTickMax)
            return DeliveryResult.Busy;
        if (!transaction.HasRoomToAnswer(region))
            return DeliveryResult.Delayed;

        var (payload, subject) = (message.Payload, message.To);
        var order = StructureOrder.Read(payload.Bytes);
        var effects = new GameEffects { Taken = message.Items };
        var outcome = message.Purpose == MessagePurpose.Build ? Build(region, message, order, transaction, ref effects, ref subject)
            : !region.Entities.TryGet(id, out var entity) || entity.Structure is null ? ActionRefusal.Gone
            : Change(region, message, order, entity, transaction, ref effects);
        if (outcome == ActionRefusal.TooSoon)
            return DeliveryResult.Delayed;

        if (outcome == ActionRefusal.None)
            transaction.Committed?.Invoke(region, effects);
        return transaction.Answer(region, message with { To = subject }, outcome);
    }

    private ActionRefusal Build(
        OwnedRegion region, in Message message, in StructureOrder order, Transaction transaction, ref GameEffects effects,
        ref EntityAddress subject)
    {
        // A type of a newer build waits for that.
        if (context.Content.FindStructure(order.Value) is not { } kind || !region.Paging.TryUse(order.Foot))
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
            subject = Surroundings.Of(built);
            Record(StructureEventKind.Built, order.By, built);
        }
        else if (refusal != ActionRefusal.TooSoon)
        {
            transaction.Report(nameof(GameContext.Build), message.From.Id, $"No {kind.Name} is built at {order.Foot}: {refusal}.");
        }

        return refusal;
    }

    private ActionRefusal Change(
        OwnedRegion region, in Message message, in StructureOrder order, in EntityRecord entity, Transaction transaction,
        ref GameEffects effects)
    {
        var id = entity.Body.Id;
        if (entity.KindIn(context.Content) is not { } kind)
            return ActionRefusal.TooSoon;

        var action = new BuiltInAction
        {
            Kind = message.Purpose == MessagePurpose.Damage ? PlayerActionKind.Strike
                : message.Purpose == MessagePurpose.Mend ? PlayerActionKind.Mend
                : PlayerActionKind.Dismantle,
            By = order.By,
            IsByRule = true,
            Place = entity.Body.Place,
            Target = Surroundings.Of(entity),
            Structure = kind.Name,
        };
        if (message.From.Id != message.To.Id && transaction.Ask(region, message, action) is not ActionRefusal.None and var refusal)
            return refusal;
        if (contents.Prepare(region, id) is not { } part)
            return ActionRefusal.TooSoon;

        region.Entities.TryGet(id, out var current);
        var damage = Math.Max(0, current.Blows + (message.Purpose == MessagePurpose.Mend ? -order.Value : order.Value));
        if (message.Purpose == MessagePurpose.Remove || (kind.Strength > 0 && damage >= kind.Strength))
        {
            var cause = message.Purpose == MessagePurpose.Remove ? RemovalCause.Despawned : RemovalCause.Destroyed;
            return Remove(part, id, new EntityRemoval(cause, order.By), transaction, ref effects);
        }

        if (kind.Strength > 0 && damage != current.Blows)
            part.Change(current with { Units = (uint)damage + 1 });
        return ActionRefusal.None;
    }

    private ActionRefusal Remove(RunningBase part, BodyId id, in EntityRemoval removal, Transaction transaction, ref GameEffects effects)
    {
        var region = part.Region;
        if (region.Bodiless.Owed.Count + RemainsMax > OwedItems.CountMax || !transaction.TryRunOnRemoved(region, id, removal))
            return ActionRefusal.TooSoon;

        var (entity, items) = contents.TakeStock(part, id);
        if (removal.Cause != RemovalCause.Destroyed)
        {
            effects.Taken = entity.KindIn(context.Content)!.Cost;
            items.Remove(effects.Taken);
        }

        Record(removal.Cause == RemovalCause.Destroyed ? StructureEventKind.Destroyed : StructureEventKind.Dismantled, removal.By, entity);
        contents.Remove(part, entity.Body);
        foreach (var remains in Ruins.Of(entity.Body, items, region.NextBody, context, solids))
        {
            if (!region.Entities.TryAddLoot(remains.ExpiringAt(context.LitterExpiry), context.Options))
                transaction.Loot.PutDown(region, new Pile(remains.Item, remains.Units, context.LitterExpiry), entity.Body.Place, dropsMax: 0);
        }

        return ActionRefusal.None;
    }

    // Each kind happens once to a structure, so the two take the place of a player's epoch and input.
    private void Record(StructureEventKind kind, PlayerId by, in EntityRecord structure) =>
        contents.Record(kind, by, structure.Body.Id.Value, (uint)kind, structure, structure.Structure!.State.Items);
}
