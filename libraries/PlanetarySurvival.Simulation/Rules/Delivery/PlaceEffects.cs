using System.Numerics;
using PlanetarySurvival.Simulation.Building;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.Simulation.Transfers;
using PlanetarySurvival.World.Edits;

namespace PlanetarySurvival.Simulation.Rules;

/// <summary>
/// Digs, fills and teleports entities for the game. These cannot be rolled back with a handler, or concern other regions, so the handler
/// only leaves a durable message, which takes effect here. An edit goes from one region that it touches to the next.
/// </summary>
internal sealed class PlaceEffects(TickContext context, OwnedRegions regions, TerrainTools edits, OpenGround ground)
{
    /// <summary>Further ones wait, so that a chain of explosions makes no long tick.</summary>
    private const int EditsPerTickMax = 4;

    private (uint Tick, int Count) _edits;

    /// <summary>The next place that an edit has to go to: one in the region, if there is any.</summary>
    public static WorldPosition NextStop(in PlaceOrder order, RegionId region)
    {
        var own = CornersIn(order, region);
        return Corner(order, BitOperations.TrailingZeroCount(own != 0 ? own : order.Corners));
    }

    public DeliveryResult Apply(OwnedRegion region, in Message message, Transaction transaction)
    {
        var payload = message.Payload;
        var order = PlaceOrder.Read(payload.Bytes);
        if (message.IsForTerrain)
            return region.Id.Contains(message.To.Place) ? Edit(region, message, order, transaction) : DeliveryResult.NotHere;
        if (!TryMove(region, new BodyId(message.From.Id.Value), order.Place))
            return DeliveryResult.NotHere;

        transaction.Committed?.Invoke(region, new GameEffects { Delivered = 1 });
        return DeliveryResult.Done;
    }

    /// <summary>A transfer brings a teleported entity. False if it is refused.</summary>
    public bool TryLand(OwnedRegion region, in EntityRecord entity) => region.Paging.TryUse(entity.Body.Place) &&
        region.Entities.Add(Landed(entity, entity.Body.Place), wakes: true) == BodyRefusal.None;

    // The brush also changes the voxels next to the ball.
    private static WorldPosition Corner(in PlaceOrder order, int index) =>
        Surroundings.Corner(order.Place, order.Size / TerrainTools.SizesPerMetre + 1, index);

    private static int CornersIn(in PlaceOrder order, RegionId region)
    {
        var corners = 0;
        for (var i = 0; i < Surroundings.Corners; i++)
            corners |= region.Contains(Corner(order, i)) ? 1 << i : 0;
        return corners & order.Corners;
    }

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
            return region.Paging.TryUse(place) && region.Entities.TryReplace(id, Landed(entity, place));

        if (!region.Lifecycle.IsQuiescing && regions.Destinations.Reach(place, region) is { } target && target.Region != region.Id)
            region.Transfers.Queue(id, target.Region, new TransferPayload.Relocation(place));
        return false;
    }

    private DeliveryResult Edit(OwnedRegion region, in Message message, in PlaceOrder order, Transaction transaction)
    {
        _edits = (context.Tick, _edits.Tick == context.Tick ? _edits.Count + 1 : 1);
        if (_edits.Count > EditsPerTickMax)
            return DeliveryResult.Busy;

        var effects = default(GameEffects);
        var part = transaction.HasRoomToAnswer(region) ? EditPart(region, message, order, transaction, ref effects) : ActionRefusal.TooSoon;
        if (part == ActionRefusal.TooSoon)
            return DeliveryResult.Delayed;

        transaction.Committed?.Invoke(region, effects);
        var rest = order with
        {
            Corners = (byte)(order.Corners & ~CornersIn(order, region.Id)),
            Outcome = order.Outcome == ActionRefusal.None || part == ActionRefusal.Nothing ? order.Outcome : part,
        };
        if (rest.Corners == 0)
            return transaction.Answer(region, message, rest.Outcome);

        var payload = message.Payload;
        transaction.Outbox.Enqueue((region, message.In(MessagePhase.Travelling) with
        {
            Id = region.NextBody(),
            To = message.To with { Place = NextStop(rest, region.Id) },
            Payload = new Payload(rest.Write(stackalloc byte[PlaceOrder.Bytes]), payload.Bytes[message.GameOffset..]),
        }));
        return DeliveryResult.Done;
    }

    private ActionRefusal EditPart(
        OwnedRegion region, in Message message, in PlaceOrder order, Transaction transaction, ref GameEffects effects)
    {
        if ((int)order.Material >= Item.MaterialsMax || !TerrainTools.TryBall(order.Place, order.Size, out var ball))
            return ActionRefusal.Impossible;

        var isFill = message.Purpose == MessagePurpose.Fill;
        var refusal = transaction.Ask(region, message, new BuiltInAction
        {
            Kind = isFill ? PlayerActionKind.Fill : PlayerActionKind.Dig,
            By = order.By,
            IsByRule = true,
            Place = order.Place,
            RadiusMetres = order.Size / TerrainTools.SizesPerMetre,
            Item = isFill ? context.Content.FindItem(order.Material)?.Name : null,
        });
        var supply = new MaterialAmounts();
        supply[(int)order.Material] = isFill ? int.MaxValue : 0;
        var left = supply;
        if (refusal == ActionRefusal.None)
            refusal = isFill ? edits.Fill(region, ball, order.Material, ref left) : edits.Dig(region, ball, ref left, out _);
        for (var i = 0; i < Item.MaterialsMax; i++)
        {
            effects.Given[(Material)i] = (uint)Math.Max(0, supply[i] - left[i]);
            effects.Taken[(Material)i] = (uint)Math.Max(0, left[i] - supply[i]);
        }

        return refusal;
    }
}
