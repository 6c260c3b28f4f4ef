using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Transfers;

namespace PlanetarySurvival.Simulation.Rules;

/// <summary>Lets a message take effect in a region: it runs the handlers, or has an order carried out.</summary>
internal sealed class Recipients(
    TickContext context, PlayerRoster players, Transaction transaction, PlaceEffects places, StructureEffects structures,
    PieceEffects pieces)
{
    /// <summary>A recipient may move a little while the message is on its way.</summary>
    public const int RangeMetres = GameContext.RangeMetresMax + 10;

    /// <summary>Whether a recipient at this place may get the message. Regions and servers make no difference.</summary>
    public static bool Reaches(in Message message, WorldPosition place) =>
        (message.Travels && (message.To.Id.IsPlayer || message.Phase == MessagePhase.Waiting)) ||
        message.Purpose == MessagePurpose.FromTimer || message.To.Place.DistanceMetres(place) <= RangeMetres;

    /// <summary>The caller removes the message or timer if it is done, and then flushes.</summary>
    /// <param name="region">Where it is.</param>
    /// <param name="message">What it says.</param>
    /// <param name="isTimer">Whether it is still one of the region's timers.</param>
    public DeliveryResult Deliver(OwnedRegion region, in Message message, bool isTimer = false)
    {
        if (message.Phase == MessagePhase.Returning)
            return End(region, message);
        if (message.IsForStructure)
            return structures.Apply(region, message, transaction);
        if (message.IsForPieces)
            return pieces.Apply(region, message, transaction);

        if (message.IsForTerrain || message.Purpose == MessagePurpose.Move)
            return places.Apply(region, message, transaction);

        var handlers = message.Purpose == MessagePurpose.Returned ? [Transaction.Nothing] : context.Game!.ReceiversOf(message.Number);
        var trigger = new Trigger { Message = new MessageHeader(message), Timer = isTimer ? message.Id : default };
        return message.To.Id.IsPlayer ? ToPlayer(region, message, handlers, trigger) : ToEntity(region, message, handlers, trigger);
    }

    private static ReadOnlySpan<byte> GameBytes(in Message message, in Payload payload) => payload.Bytes[message.GameOffset..];

    // A player with an open transfer takes nothing: its commit would have to wait for each new entry.
    private DeliveryResult ToPlayer(OwnedRegion region, in Message message, ReadOnlySpan<Handler> handlers, in Trigger trigger)
    {
        if (players.Find(new PlayerId(message.To.Id.Value)) is not { HasLeft: false } player ||
            player.Region != region || !Reaches(message, player.Place) || message.Misses(player.TeleportCount))
            return DeliveryResult.NotHere;

        var items = player.Items;
        if (player is not { IsInGame: true, HasTransfer: false } ||
            (message.Units > 0 && !GrantLimit.TryAdd(ref items, message.Item, message.Units)))
            return DeliveryResult.Busy;

        var payload = message.Payload;
        return IsKnown(message) ? Judge(transaction.Run(player, handlers, trigger, GameBytes(message, payload))) : DeliveryResult.Failed;
    }

    private DeliveryResult ToEntity(OwnedRegion region, in Message message, ReadOnlySpan<Handler> handlers, in Trigger trigger)
    {
        var (id, payload) = (new BodyId(message.To.Id.Value), message.Payload);
        if (region.TryGetResident(id, out var entity))
        {
            // Its type may be one of the next build.
            return !Reaches(message, entity.Body.Place) ? DeliveryResult.NotHere
                : !IsKnown(message) || (entity.IsOfGame && entity.TypeIn(context.Game!) is null) ? DeliveryResult.Failed
                : Judge(transaction.Run(region, entity, handlers, trigger, GameBytes(message, payload)));
        }

        if (region.Entities.Contains(id))
            return DeliveryResult.Busy;
        if (message.To.NamedType == 0 || !region.Id.Contains(message.To.Place))
            return DeliveryResult.NotHere;
        if (context.Game!.TypeOf(message.To.NamedType) is not { IsNamed: true } type || !IsKnown(message))
            return DeliveryResult.Failed;

        var named = EntityRecord.Spawned(id, type, message.To.Place);
        if (region.Entities.Add(named) != BodyRefusal.None)
            return DeliveryResult.Delayed;

        var delivery = Judge(transaction.Run(region, named, handlers, trigger with { CreatesSelf = true }, GameBytes(message, payload)));
        if (delivery != DeliveryResult.Done)
            region.Entities.Remove(id);
        return delivery;
    }

    // The game's handler runs where the message was sent. Items without one go back from wherever they are.
    private DeliveryResult End(OwnedRegion region, in Message message)
    {
        if (!message.IsOfGame && message.Purpose != MessagePurpose.Returned)
            return transaction.HasRoomToAnswer(region)
                ? transaction.Answer(region, message, ActionRefusal.Impossible)
                : DeliveryResult.Delayed;

        var handler = context.Game!.UndeliveredOf(message.Number);
        var isHome = !message.Travels || region.Id.Contains(message.Home);
        if (!isHome && (handler is not null || message.Purpose == MessagePurpose.Returned))
            return DeliveryResult.NotHere;

        // Only a build that knows the message knows whether it has to be refunded.
        if (!IsKnown(message))
            return DeliveryResult.Failed;

        var payload = message.Payload;
        var subject = EntityRecord.Bodiless(message.Id, isHome ? message.Home : region.Inside(message.Place));
        var trigger = new Trigger { Message = new MessageHeader(message), IsUndelivered = true };
        var delivery = Judge(transaction.Run(region, subject, [handler ?? Transaction.Nothing], trigger, GameBytes(message, payload)));
        return delivery == DeliveryResult.Refused ? DeliveryResult.Failed : delivery;
    }

    private bool IsKnown(in Message message) =>
        message.Number == 0 || context.Game!.UndeliveredOf(message.Number) is not null || !context.Game.ReceiversOf(message.Number).IsEmpty;

    private DeliveryResult Judge(ActionRefusal refusal) => refusal == ActionRefusal.None ? DeliveryResult.Done
        : transaction.HasFailed ? DeliveryResult.Failed
        : refusal == ActionRefusal.TooSoon ? DeliveryResult.Delayed
        : DeliveryResult.Refused;
}
