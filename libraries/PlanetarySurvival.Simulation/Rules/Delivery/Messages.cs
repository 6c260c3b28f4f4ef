using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Transfers;

namespace PlanetarySurvival.Simulation.Rules;

/// <summary>
/// Delivers messages exactly once (rule G2). Within a region, a message's removal and its effects share a log frame. To another region it
/// goes as a transfer, whose target runs the handlers or takes the message over. One that cannot take effect stays, and is tried again.
/// </summary>
internal sealed class Messages(
    TickContext context, OwnedRegions regions, PlayerRoster players, MessageRoutes routes, PlaceEffects places, StructureEffects structures,
    PieceEffects pieces) : ICargoHandler
{
    /// <summary>Messages that are delivered at once after one handler. Further ones wait a tick, so that answers cannot hang it.</summary>
    private const int ChainMax = 64;

    /// <summary>Attempts for pending messages in each region and tick.</summary>
    private const int AttemptsMax = 128;

    /// <summary>One sender's share of them.</summary>
    private const int AttemptsPerSenderMax = 16;

    /// <summary>For each region and tick, so that a world which was off for a week has no long one. Half as many are tried again.</summary>
    private const int TimersMax = 8;

    private const uint RefusedTicksMax = 10 * ProtocolLimits.TickRate;

    private readonly List<PendingMessage> _due = [];
    private readonly Dictionary<EntityId, int> _attempts = [];

    /// <summary>Runs the handlers; null until the world runs a game.</summary>
    public Transaction? Transaction { get; set; }

    /// <summary>Lets the simulator choose messages that expire instead of arriving.</summary>
    public Func<BodyId, bool>? ChooseExpired { get; set; }

    /// <summary>Lets the simulator check why a message becomes undelivered.</summary>
    public Action<PendingMessage>? Undelivered { get; set; }

    private Recipients Recipients => field ??= new(context, players, Transaction!, places, structures, pieces);

    /// <summary>Fires the timers of a region that are due, and tries its pending messages again.</summary>
    public void Step(OwnedRegion region)
    {
        var timers = region.Bodiless.Timers;
        for (var i = 0; i < TimersMax && timers.DueBy(context.Date.ToUnixTimeMilliseconds()) is { } timer; i++)
            Fire(region, timer);
        for (var i = 0; i < TimersMax / 2 && timers.RetriedBy(context.Tick) is { } timer; i++)
            Fire(region, timer);

        ListDue(region.Bodiless.Messages.All);
        foreach (var pending in _due)
        {
            // A handler may have replaced a teleport meanwhile.
            if (region.Bodiless.Messages.Find(pending.Id) == pending)
                Attempt(region, pending);
            Flush(Math.Max(1, ChainMax / _due.Count));
        }
    }

    /// <summary>Delivers what the last handler sent, and logs what cannot be delivered at once.</summary>
    public void Flush(int chainMax = ChainMax)
    {
        for (var chain = 0; Transaction!.Outbox.TryPeek(out var next); chain++)
        {
            // It stays in the queue meanwhile, which keeps its room in the region.
            var isDone = chain < chainMax && !ExpiresEarly(next.Message) &&
                Recipients.Deliver(next.Region, next.Message) == DeliveryResult.Done;
            Transaction.Outbox.Dequeue();
            if (!isDone)
                next.Region.Bodiless.Put(next.Message);
        }
    }

    public bool? TryReceive(OwnedRegion region, string from, in EntityCommit commit) => commit.Payload switch
    {
        TransferPayload.Message => BodilessFormat.Read(commit.Entity) is PendingMessage sent && TryReceive(region, sent.Message),
        TransferPayload.Relocation => places.TryLand(region, commit.Entity),
        _ => null,
    };

    /// <summary>A transfer brings a message. False if it is refused, and nothing has changed.</summary>
    private bool TryReceive(OwnedRegion region, in Message message)
    {
        if (Transaction is null)
            return false;

        var delivery = Recipients.Deliver(region, message);
        if (delivery != DeliveryResult.Done)
            return routes.TryTakeOver(region, message, delivery);

        Flush();
        return true;
    }

    /// <summary>
    /// Makes the messages and timers with these ids undelivered, for an operator. Each goes on under a new id, so the order ends.
    /// </summary>
    public void Cancel(IReadOnlyList<ulong> ids)
    {
        foreach (var region in regions)
        {
            foreach (var id in region.IsAuthoritative ? ids : [])
            {
                var record = region.Bodiless.Find(new BodyId(id));
                if (record is GameTimer timer ? region.IsDeparting(timer) : record is not PendingMessage { IsFrozen: false })
                    continue;

                region.Bodiless.Remove(record.Id);
                region.Bodiless.Put(record.Content!.Value.CancelledAt(context.RunningMilliseconds) with { Id = region.NextBody() });
            }
        }
    }

    // Each tick begins at another row, so that many busy senders cannot keep a quiet one from its turn.
    private void ListDue(ReadOnlySpan<PendingMessage> all)
    {
        _due.Clear();
        _attempts.Clear();
        for (var i = 0; i < all.Length && _due.Count < AttemptsMax; i++)
        {
            var pending = all[all.Length > AttemptsMax ? (int)((context.Tick * 61L + i) % all.Length) : i];
            if (context.Tick < pending.RetryTick || pending.IsFrozen)
                continue;

            var sender = pending.Message.From.Id;
            if ((_attempts[sender] = _attempts.GetValueOrDefault(sender) + 1) <= AttemptsPerSenderMax)
                _due.Add(pending);
        }
    }

    // A timer takes the room of a message only if it has to find its recipient, or to come back.
    private void Fire(OwnedRegion region, GameTimer timer)
    {
        var delivery = region.IsDeparting(timer) ? DeliveryResult.Busy : Recipients.Deliver(region, timer.Message, isTimer: true);
        if (delivery == DeliveryResult.Done)
            region.Bodiless.Remove(timer.Id);
        else if (delivery is DeliveryResult.NotHere or DeliveryResult.Refused && routes.HasRoomFor(region, timer.Message))
            region.Bodiless.Put(timer.Message with { ExpiresAt = context.RunningMilliseconds + Message.PostedMilliseconds });
        else
            Postpone(region, timer, delivery is DeliveryResult.NotHere or DeliveryResult.Refused ? DeliveryResult.Delayed : delivery);
        Flush(ChainMax / TimersMax);
    }

    private void Postpone(OwnedRegion region, GameTimer timer, DeliveryResult delivery)
    {
        timer.IsStuck = delivery != DeliveryResult.Busy;
        region.Bodiless.Timers.Postpone(timer, context.Tick, delivery.PauseAfter(context.Tick - (timer.SinceTick ?? context.Tick)));
    }

    private void Attempt(OwnedRegion region, PendingMessage pending)
    {
        ref readonly var message = ref pending.Message;
        var age = context.Tick - (pending.SinceTick ??= context.Tick);
        var delivery = ExpiresEarly(message) ? DeliveryResult.NotHere : Recipients.Deliver(region, message);
        if (delivery == DeliveryResult.Done)
        {
            region.Bodiless.Remove(pending.Id);
            return;
        }

        pending.RetryTick = context.Tick + delivery.PauseAfter(message.Purpose == MessagePurpose.Near && !message.IsReturning ? 0 : age);
        pending.IsStuck = delivery != DeliveryResult.Busy;
        pending.RefusedTick = delivery == DeliveryResult.Refused ? pending.RefusedTick ?? context.Tick : null;
        if (message.IsReturning || !IsOver(pending))
        {
            routes.Forward(region, pending, delivery);
            return;
        }

        Undelivered?.Invoke(pending);
        var returning = new PendingMessage(message.ReturningFrom(context.RunningMilliseconds));
        region.Bodiless.Put(returning);
        Attempt(region, returning);
    }

    private bool IsOver(PendingMessage pending)
    {
        ref readonly var message = ref pending.Message;

        // A named entity has no ground on which its items could end.
        if (message is { Purpose: MessagePurpose.Returned, To.NamedType: > 0 })
            return false;

        // A crash in a database outage sets the running time back. A near message must not wait for all that time again.
        var left = message.ExpiresAt - context.RunningMilliseconds;
        return left <= 0 || (message.Purpose == MessagePurpose.Near && left >= 2 * Message.NearMilliseconds) || ExpiresEarly(message) ||
            context.Tick - pending.RefusedTick >= RefusedTicksMax || pending.Searches > MessageRoutes.SearchesMax ||
            routes.HasMissed(message);
    }

    private bool ExpiresEarly(in Message message) => ChooseExpired is not null &&
        message is { Purpose: MessagePurpose.Near or MessagePurpose.Posted, IsReturning: false } && ChooseExpired(message.Id);
}
