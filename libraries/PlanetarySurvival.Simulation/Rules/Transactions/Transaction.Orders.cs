using PlanetarySurvival.Simulation.Building;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.Simulation.Regions;

namespace PlanetarySurvival.Simulation.Rules;

// Orders for terrain, and what all orders have in common: their replies.
internal sealed partial class Transaction
{
    public override ActionRefusal Outcome => _trigger.Message?.Outcome ?? default;

    public override void Dig(WorldPosition place, double radiusMetres, PlayerId by) => Edit(place, radiusMetres, null, by, default);

    public override void Fill(WorldPosition place, double radiusMetres, Material material, PlayerId by) =>
        Edit(place, radiusMetres, material, by, default);

    /// <summary>Whether an order can end now. Its reply and its price may become messages.</summary>
    public bool HasRoomToAnswer(OwnedRegion region) => region.Bodiless.Messages.RoomWithReserve - Outbox.Count >= 2;

    /// <summary>Ends an order: it posts the reply, and the price of one that was not carried out.</summary>
    public DeliveryResult Answer(OwnedRegion region, in Message order, ActionRefusal outcome)
    {
        var (before, payload, place) = (Outbox.Count, order.Payload, region.Inside(order.Place));
        if (outcome != ActionRefusal.None && order.Units > 0)
            Outbox.Enqueue((region, Returned(region, order.From, order.Item, order.Units, place, PostedExpiry)));
        if (order.Number > 0)
        {
            var reply = new Message(region.NextBody(), MessagePurpose.Reply, order.Number, order.From, order.To, PostedExpiry);
            Outbox.Enqueue((region, reply with { Place = place, Payload = new([(byte)outcome], payload.Bytes[order.GameOffset..]) }));
        }

        var delivered = outcome == ActionRefusal.None ? 1 : 0;
        Committed?.Invoke(region, new GameEffects { Sent = Outbox.Count - before, Delivered = delivered, Undelivered = 1 - delivered });
        return DeliveryResult.Done;
    }

    private protected override void Edit(WorldPosition place, double radiusMetres, Material? material, PlayerId by, Reply reply)
    {
        CountRange(place.DistanceMetres(_self.Place));
        var size = Math.Round(radiusMetres * TerrainTools.SizesPerMetre);
        if (size is not (>= PlayerAction.RadiusMin and <= PlayerAction.RadiusMax))
            throw Exceeded($"edits the terrain within {radiusMetres:0.##} m: the limits are 0.5 and 2 m");
        if (material is { } fill && Content.Find(fill) is not { Id.IsMaterial: true })
            throw new InvalidOperationException($"{material} is no material.");

        var order = new PlaceOrder(place, (byte)size, material ?? default, by) { Corners = byte.MaxValue, Outcome = ActionRefusal.Nothing };
        var first = new EntityAddress { Place = PlaceEffects.NextStop(order, _region.Id) };
        var purpose = material is null ? MessagePurpose.Dig : MessagePurpose.Fill;
        Send(Order(purpose, first, order.Write(stackalloc byte[PlaceOrder.Bytes]), reply), "a terrain edit");
    }

    private Message Order(MessagePurpose purpose, in EntityAddress to, ReadOnlySpan<byte> order, Reply reply)
    {
        if (_self.NamedType != 0)
            RequirePlace(purpose.ToString());
        if (reply.Number > 0 && _self.Id.IsNone)
            throw new InvalidOperationException($"A reply needs a player or an entity, but the handler runs on '{SelfName}'.");

        return new Message(_region.NextBody(), purpose, reply.Number, to, _self, PostedExpiry) { Payload = new(order, reply.Bytes) };
    }

    // An entity's newest teleport replaces those that still wait.
    private void DropTeleportsOf(EntityId entity)
    {
        while (_region.Bodiless.Messages.TeleportOf(entity) is { } older)
        {
            _region.Bodiless.Remove(older.Id);
            Committed?.Invoke(_region, new GameEffects { Undelivered = 1 });
        }
    }
}
