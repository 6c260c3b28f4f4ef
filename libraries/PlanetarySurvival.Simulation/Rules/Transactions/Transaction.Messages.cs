using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.Simulation.Regions;

namespace PlanetarySurvival.Simulation.Rules;

// The messages that a handler sends.
internal sealed partial class Transaction
{
    private readonly MessageEffect _messages = new();

    public override EntityId Sender => _trigger.Sender;

    public override EntityAddress SenderAddress => _trigger.Message?.From ?? default;

    private long PostedExpiry => context.RunningMilliseconds + Message.PostedMilliseconds;

    /// <summary>
    /// In the handler of an undelivered message: its sender, if that is a named entity and so has no ground to put items on.
    /// </summary>
    private EntityAddress? NamedSender => _trigger is { IsUndelivered: true, Message.From: { NamedType: > 0 } sender } ? sender : null;

    private protected override bool Send(
        in EntityAddress to, Layout message, ReadOnlySpan<byte> payload, (ItemId Item, uint Units) items, bool isPosted, long? at)
    {
        Count();
        if (to.Id.IsNone)
            throw new ArgumentException($"{message.Name} has no recipient.", nameof(to));
        if (!isPosted)
            RequirePlace(nameof(Send));
        if (!TryRemove(items.Item, items.Units))
            return false;

        var isRefund = _trigger.IsUndelivered && to.Id == Sender;
        var address = to.Place != default ? to : isRefund ? SenderAddress : to with { Place = _self.Place };
        var from = items.Units > 0 ? NamedSender ?? _self : _self;
        var (purpose, expiry) = at is not null ? (MessagePurpose.FromTimer, 0)
            : isPosted || isRefund ? (MessagePurpose.Posted, PostedExpiry)
            : (MessagePurpose.Near, context.RunningMilliseconds + Message.NearMilliseconds);
        var sent = new Message(_region.NextBody(), purpose, message.Number, address, from, expiry)
        {
            Place = _self.Place,
            TeleportCount = purpose == MessagePurpose.Near ? AimAt(to.Id, items.Units) : null,
            Item = items.Item,
            Units = items.Units,
            Payload = new(payload),
        };
        if (at is { } dueAt)
            SetTimer(sent, message.Name, dueAt);
        else
            Send(sent, message.Name);
        return true;
    }

    // An answer with items is the second half of an exchange, which the player has paid for.
    private byte? AimAt(EntityId to, uint units) =>
        to == _self.Id || (to == Sender && units > 0) ? null : surroundings.Present(to)?.TeleportCount;

    private static Message Returned(OwnedRegion region, in EntityAddress to, ItemId item, uint units, WorldPosition place, long expiry) =>
        new(region.NextBody(), MessagePurpose.Returned, 0, to, default, expiry) { Place = place, Item = item, Units = units };

    private void Send(in Message message, string name)
    {
        if (_messages.Sent.Count >= EffectsMax && message.Purpose != MessagePurpose.Returned)
            throw Exceeded($"sends more than {EffectsMax} messages");

        var (pending, usesReserve) = (_region.Bodiless.Messages, _trigger.IsUndelivered || _trigger.IsOnce);
        if ((usesReserve ? pending.RoomWithReserve : pending.Room) <= Outbox.Count + _messages.Sent.Count)
            AwaitRoom(name, "its region has too many pending messages");
        else if (!usesReserve && WhoseShareIsUsedUp(message) is { } who)
            AwaitRoom(name, $"{who} has used up its share of the region's pending messages");
        _messages.Sent.Add(message);
    }

    // The items that an undelivered message still has go back to its sender, once.
    private bool TrySendBack(ItemId item, uint units)
    {
        if (_trigger is not { IsUndelivered: true, Message: { Purpose: not MessagePurpose.Returned, From: { Id.IsNone: false } sender } })
            return false;

        Send(Returned(_region, sender, item, units, _self.Place, PostedExpiry), "items");
        return true;
    }

    private void AwaitRoom(string what, string cause)
    {
        if (_trigger.IsOnce)
            throw Exceeded($"cannot wait for room for {what}: {cause}");

        Await($"there is room for {what}: {cause}");
    }

    // Shares shrink as the region fills, so several busy senders leave room too. Each destination has its own, so that a closed region
    // holds up nothing else (rule F8). A sender without pending messages needs only room.
    private string? WhoseShareIsUsedUp(in Message message)
    {
        var messages = _region.Bodiless.Messages;
        var room = messages.Room - Outbox.Count;
        var pending = messages.From(_self.Id);
        if (pending + Outbox.Count + _messages.Sent.Count < room / 4 && messages.Count < room)
            return null;

        var leaves = message.Travels && !_region.Id.Contains(message.To.Place);
        var target = leaves ? context.Map.RegionAt(message.To.Place)?.Region ?? RegionId.At(message.To.Place) : default;
        var outgoing = messages.CountOutgoing(_region.Id, _self.Id, target);
        if (leaves && outgoing.ToTarget > 0 && outgoing.ToTarget >= room)
            return $"the destination, region {target},";

        pending = leaves ? outgoing.FromSenderToTarget : pending - outgoing.FromSender;
        foreach (var (_, queued) in Outbox)
            pending += queued.From.Id == _self.Id ? 1 : 0;
        return (pending > 0 && pending + _messages.Sent.Count >= room / 4) || (leaves && outgoing.FromSender >= room) ? "its entity" : null;
    }

    private sealed class MessageEffect : Effect
    {
        public List<Message> Sent { get; } = [];

        public List<GameTimer> Timers { get; } = [];

        public override void Reset()
        {
            Sent.Clear();
            Timers.Clear();
        }

        public override void Commit(Transaction run)
        {
            foreach (var message in Sent)
            {
                if (message.Purpose == MessagePurpose.Move)
                    run.DropTeleportsOf(message.From.Id);
                run.Outbox.Enqueue((run._region, message));
            }

            foreach (var timer in Timers)
                run._region.Bodiless.Put(timer);
            run._tally.Sent = Sent.Count + Timers.Count;
        }
    }
}
