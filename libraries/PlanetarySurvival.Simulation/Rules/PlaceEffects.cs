using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.Edits;
using PlanetarySurvival.Simulation.State;
using PlanetarySurvival.Simulation.Structures;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Edits;

namespace PlanetarySurvival.Simulation.Rules;

/// <summary>
/// Digs, fills and teleports entities for the game. These cannot be rolled back with a handler, or concern other regions, so the handler
/// only leaves a durable message, which takes effect here.
/// </summary>
internal sealed class PlaceEffects(ServerWorld world, GroundEdits edits, OpenGround ground)
{
    /// <summary>Further ones wait, so that a chain of explosions makes no long tick.</summary>
    private const int EditsPerTickMax = 4;

    private (uint Tick, int Count) _edits;

    /// <summary>False if the message has to stay.</summary>
    public bool TryApply(OwnedRegion region, in EntityRecord message, in Letter letter, in PlaceOrder order, Transaction transaction)
    {
        var effects = new GameEffects { Delivered = 1 };
        var isDone = letter.Kind == LetterKind.Move
            ? TryMove(region, new BodyId(letter.From.Id.Value), order.Place)
            : region.Id.Contains(letter.To.Place) && TryEdit(region, message, letter, order, transaction, ref effects);
        if (isDone)
            transaction.Committed?.Invoke(region, effects);
        return isDone;
    }

    /// <summary>A transfer brings a teleported entity. False if it is refused.</summary>
    public bool TryLand(OwnedRegion region, in EntityRecord entity) => !region.Paging.PagedOut.IsNear(entity.Body.Place) &&
        region.Entities.Add(Landed(entity, entity.Body.Place), wakes: true) == BodyRefusal.None;

    private EntityRecord Landed(in EntityRecord entity, WorldPosition place)
    {
        var open = ground.Above(place);
        var lift = open == place || entity.Motion == EntityMotion.Walking ? 0 : entity.Body.Shape.HalfY;
        return entity.At(Vertical.Above(open, lift)) with { Revision = entity.Revision + 1 };
    }

    // The message stays until the entity has left the region, so that a refused or interrupted transfer is tried again.
    private bool TryMove(OwnedRegion region, BodyId id, WorldPosition place)
    {
        if (!region.TryGetResident(id, out var entity))
            return !region.Entities.Contains(id);
        if (region.Id.Contains(place))
            return !region.Paging.PagedOut.IsNear(place) && region.Entities.TryReplace(id, Landed(entity, place));

        if (!region.Lifecycle.IsQuiescing && world.Destinations.Reach(place, region) is { } target && target.Region != region.Id)
            region.Transfers.Queue(id, target.Region, new TransferPayload.Relocation(place));
        return false;
    }

    private bool TryEdit(
        OwnedRegion region, in EntityRecord message, in Letter letter, in PlaceOrder order, Transaction transaction,
            ref GameEffects effects)
    {
        _edits = (world.Tick, _edits.Tick == world.Tick ? _edits.Count + 1 : 1);
        if (_edits.Count > EditsPerTickMax)
            return false;
        if ((int)order.Material >= Inventory.MaterialCount || !GroundEdits.TryBall(order.Place, order.Size, out var ball))
            return true;

        var isFill = letter.Kind == LetterKind.Fill;
        var refusal = transaction.Ask(region, letter.Reseal(message, letter.To.Place), new BuiltInAction
        {
            Kind = isFill ? PlayerActionKind.Fill : PlayerActionKind.Dig,
            By = order.By,
            IsByRule = true,
            Place = order.Place,
            RadiusMetres = order.Size / GroundEdits.SizesPerMetre,
            Item = isFill ? world.Content.FindItem(order.Material)?.Name : null,
        });
        var supply = new MaterialAmounts();
        supply[(int)order.Material] = isFill ? int.MaxValue : 0;
        var left = supply;
        if (refusal == ActionRefusal.None)
            refusal = isFill ? edits.Fill(region, ball, order.Material, ref left) : edits.Dig(region, ball, ref left, out _);
        for (var i = 0; i < Inventory.MaterialCount; i++)
        {
            effects.Given[(Material)i] = (uint)Math.Max(0, supply[i] - left[i]);
            effects.Taken[(Material)i] = (uint)Math.Max(0, left[i] - supply[i]);
        }

        return refusal != ActionRefusal.TooSoon;
    }
}
