using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Transfers;

namespace PlanetarySurvival.Simulation.Rules;

/// <summary>
/// Decides where a pending message goes next: to the region of its address or recipient, or into the database as a <see cref="Parcel"/>.
/// </summary>
internal sealed class MessageRoutes(TickContext context, OwnedRegions regions, Surroundings surroundings)
{
    /// <summary>One a second. After these in vain, the recipient counts as removed.</summary>
    public const int SearchesMax = 10;

    private const uint Second = ProtocolLimits.TickRate;

    /// <summary>The address of a waiting message follows its recipient in steps of this length.</summary>
    private const int FollowMetres = 20;

    private readonly List<RegionView> _neighbours = [];

    /// <summary>Whether a timer may become a message. Each destination has a share, so that a closed one holds up nothing else.</summary>
    public bool HasRoomFor(OwnedRegion region, in Message message)
    {
        var (pending, place) = (region.Bodiless.Messages, message.To.Place);
        return pending.RoomForArrivals > 0 &&
            (!pending.IsCrowded || region.Id.Contains(place) ||
                pending.CountOutgoing(region.Id, default, RegionAt(place)).ToTarget < pending.Room);
    }

    /// <summary>
    /// Takes over a message whose address or recipient is in the region, unless that would leave little room for the region's own.
    /// </summary>
    public bool TryTakeOver(OwnedRegion region, in Message message, DeliveryResult delivery)
    {
        if (!message.Travels || (delivery == DeliveryResult.NotHere && !region.Id.Contains(message.Destination)) ||
            region.Bodiless.Messages.RoomForArrivals <= 0 || region.Entities.Contains(message.Id))
            return false;

        var arrived = message with { Place = region.Inside(message.Destination) };
        region.Bodiless.Put(delivery == DeliveryResult.NotHere || message.IsReturning ? arrived : Waiting(region, arrived));
        return true;
    }

    /// <summary>Whether the player that a message is aimed at is known to have been teleported since.</summary>
    public bool HasMissed(in Message message) =>
        message.TeleportCount is not null && surroundings.Present(message.To.Id) is { } player && message.Misses(player.TeleportCount);

    /// <summary>Takes the next step for a message that has not taken effect here.</summary>
    public void Forward(OwnedRegion region, PendingMessage pending, DeliveryResult delivery)
    {
        ref readonly var message = ref pending.Message;
        var age = context.Tick - pending.SinceTick!.Value;

        // A split or merge waits until the region has no open transfer.
        if (message.Purpose == MessagePurpose.Move || region.Lifecycle.IsQuiescing || TryPause(region, pending, delivery, age))
            return;

        if (delivery != DeliveryResult.NotHere)
            Wait(region, pending);
        else if (message.IsReturning)
            Transfer(region, pending, regions.Destinations.Reach(message.Home, region), message.Home);
        else if (message is { Travels: true, To.Id.IsPlayer: true })
            SeekPlayer(region, pending, age);
        else
            SeekEntity(region, pending, age);
    }

    private RegionId RegionAt(WorldPosition place) => context.Map.RegionAt(place)?.Region ?? RegionId.At(place);

    // What waits takes no room from play (rule G11).
    private bool TryPause(OwnedRegion region, PendingMessage pending, DeliveryResult delivery, uint age)
    {
        ref readonly var message = ref pending.Message;
        var others = region.Bodiless.Messages;
        var now = context.RunningMilliseconds;
        var waits = (delivery, message) switch
        {
            (_, { IsReturning: true }) => true,

            // These end soon by themselves, or become parcels for their players.
            (DeliveryResult.Refused, _) or (_, { Travels: false }) or (DeliveryResult.NotHere, { To.Id.IsPlayer: true }) => false,
            (DeliveryResult.NotHere, { Phase: MessagePhase.Searching }) => age >= 2 * SearchesMax * Second,

            // One on its way out stays as long as there is room, so that its sender waits too.
            (DeliveryResult.NotHere, { Purpose: not MessagePurpose.Returned }) => others.RoomForArrivals <= 0,
            _ => true,
        };
        return waits && age >= Second && others.IsCrowded &&
            TryDeposit(region, message, ParcelCause.Pause, now + Math.Clamp((now - message.SentAt) / 8, 1000, 60_000));
    }

    private static bool TryDeposit(OwnedRegion region, in Message message, ParcelCause cause, long dueAt)
    {
        if (region.Bodiless.Parcels.Room <= 0)
            return false;

        region.Bodiless.Put(new Parcel(new PendingMessage(message with { Place = region.Inside(message.Place) }), cause, dueAt));
        return true;
    }

    private static Message Waiting(OwnedRegion region, in Message message)
    {
        var waiting = message.In(MessagePhase.Waiting);
        return message is { To: { Id.IsPlayer: false, NamedType: 0 }, IsForStructure: false } &&
            region.Entities.TryGet(new BodyId(message.To.Id.Value), out var recipient) &&
            recipient.Body.Place.DistanceMetres(message.To.Place) > FollowMetres
            ? waiting with { To = message.To with { Place = recipient.Body.Place }, Place = region.Inside(recipient.Body.Place) }
            : waiting;
    }

    private static void Wait(OwnedRegion region, PendingMessage pending)
    {
        if (pending.Message is { Travels: true, IsReturning: false } && Waiting(region, pending.Message) is var waiting &&
            waiting != pending.Message)
            region.Bodiless.Put(pending.With(waiting));
    }

    // No region is activated for a player's sake. Wherever the player is or will be, that region collects the parcel.
    private void SeekPlayer(OwnedRegion region, PendingMessage pending, uint age)
    {
        ref readonly var message = ref pending.Message;
        var isOffered = age < Second && (surroundings.TryFind(message.To.Id, out var found)
            ? Transfer(region, pending, context.Map.RegionAround(found.Region), null)
            : !pending.WasOffered && Transfer(region, pending, context.Map.RegionAt(message.To.Place), message.To.Place));
        pending.WasOffered = true;
        if (!isOffered)
            TryDeposit(region, message, ParcelCause.Absence, message.ExpiresAt);
    }

    private void SeekEntity(OwnedRegion region, PendingMessage pending, uint age)
    {
        ref readonly var message = ref pending.Message;
        var place = message.To.Place;
        if (!message.To.Id.IsNone && surroundings.TryFind(message.To.Id, out var found) && found.Region != region.Id &&
            Recipients.Reaches(message, found.Entity.Place) && (message.Phase != MessagePhase.Travelling || age < Second))
            Transfer(region, pending, context.Map.RegionAround(found.Region) ?? context.Map.RegionAt(found.Entity.Place), null);
        else if (!message.Travels || (message.Phase == MessagePhase.Searching && region.Id.Contains(place)))
            Search(region, pending, age);
        else if (region.Id.Contains(place))
            region.Bodiless.Put(pending.With(message.In(MessagePhase.Searching) with { Place = place }));
        else if (message.Phase != MessagePhase.Travelling)
            region.Bodiless.Put(pending.With(message.In(MessagePhase.Travelling)));
        else
            Transfer(region, pending, regions.Destinations.Reach(place, region), place);
    }

    // Other servers send no copies of sleeping entities, so their regions in range are offered the message in turn.
    private void Search(OwnedRegion region, PendingMessage pending, uint age)
    {
        if (age < Second || context.Tick < pending.SearchTick || pending.Message.To.Id.IsPlayer)
            return;

        pending.SearchTick = context.Tick + Second;
        _neighbours.Clear();
        var areAllOpen = true;
        for (var i = 0; i < Surroundings.Corners; i++)
        {
            var other = regions.Destinations.Reach(Surroundings.Corner(pending.Message.To.Place, Recipients.RangeMetres, i), region);
            areAllOpen &= other is not null;
            if (other is not null && other.Owner != context.Server && !_neighbours.Contains(other))
                _neighbours.Add(other);
        }

        pending.Searches += areAllOpen && pending.Message.Travels ? 1 : 0;
        if (_neighbours.Count > 0)
            Transfer(region, pending, _neighbours[(int)(age / Second % _neighbours.Count)], null);
    }

    private bool Transfer(OwnedRegion region, PendingMessage pending, RegionView? target, WorldPosition? place)
    {
        if (!context.Reaches(target) || target.Region == region.Id)
            return false;

        region.Transfers.Queue(pending.Id, target.Region, new TransferPayload.Message(place));
        return true;
    }
}
