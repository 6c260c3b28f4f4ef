using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.State;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Simulation.Rules;

/// <summary>
/// Delivers messages exactly once (rule G2). Within a region, a message's removal and its effects share a log frame. To another region it
/// goes as a transfer, whose target runs the handlers or, on the way to a far recipient, takes the message over. A refused one stays.
/// </summary>
internal sealed class Messages(ServerWorld world, MessageRoutes routes, PlaceEffects places, StructureEffects structures)
{
    /// <summary>Messages that are delivered at once after one handler. Further ones wait a tick, so that answers cannot hang it.</summary>
    private const int ChainMax = 64;

    /// <summary>Attempts for pending messages in each region and tick.</summary>
    private const int AttemptsMax = 128;

    /// <summary>One sender's share of them.</summary>
    private const int AttemptsPerSenderMax = 16;

    /// <summary>For each region and tick, so that a world which was off for a week has no long one.</summary>
    private const int TimersMax = 8;

    private const uint RetryTicks = 6;

    /// <summary>A failed handler of an expired message is tried again every ten seconds: a later build may repair it.</summary>
    private const uint FailedRetryTicks = 10 * ProtocolLimits.TickRate;

    private readonly List<GameEntity> _due = [];
    private readonly Dictionary<EntityId, int> _attempts = [];

    /// <summary>Runs the handlers; null until the world runs a game.</summary>
    public Transaction? Transaction { get; set; }

    public PlaceEffects Places => places;

    /// <summary>Posts the timers of a region that are due, and tries its pending messages again.</summary>
    public void Step(OwnedRegion region)
    {
        PostTimers(region);
        _due.Clear();
        _attempts.Clear();

        // Each tick begins at another row, so that many busy senders cannot keep a quiet one from its turn.
        var pending = region.Entities.Game.Messages;
        for (var i = 0; i < pending.Length && _due.Count < AttemptsMax; i++)
        {
            var message = pending[pending.Length > AttemptsMax ? (int)((world.Tick * 61L + i) % pending.Length) : i];
            if (world.Tick < message.RetryTick || message.IsFrozen || !message.Record.IsMessage)
                continue;

            var sender = Envelope.Of(message.Record.Components).From;
            if ((_attempts[sender] = _attempts.GetValueOrDefault(sender) + 1) <= AttemptsPerSenderMax)
                _due.Add(message);
        }

        foreach (var message in _due)
        {
            Attempt(region, message);
            Flush(Math.Max(1, ChainMax / _due.Count));
        }
    }

    /// <summary>Delivers what the last handler sent, and logs what cannot be delivered at once.</summary>
    public void Flush(int chainMax = ChainMax)
    {
        for (var chain = 0; Transaction!.Outbox.TryPeek(out var next); chain++)
        {
            // It stays in the queue meanwhile, which keeps its room in the region.
            var (region, message) = next;
            var isDelivered = chain < chainMax && Deliver(region, message, Letter.Of(message)) == ActionRefusal.None;
            Transaction.Outbox.Dequeue();
            if (!isDelivered)
                region.Entities.Insert(message);
        }
    }

    /// <summary>A transfer brings a message. False if it is refused, and nothing has changed.</summary>
    public bool TryReceive(OwnedRegion region, in EntityRecord message)
    {
        if (Transaction is null)
            return false;

        var letter = Letter.Of(message);
        if (Deliver(region, message, letter) != ActionRefusal.None)
            return MessageRoutes.TryTakeOver(region, message, letter);

        Flush();
        return true;
    }

    // They leave a quarter of the room for messages to the handlers.
    private void PostTimers(OwnedRegion region)
    {
        var (entities, now) = (region.Entities, world.Date.ToUnixTimeMilliseconds());
        for (var i = 0; i < TimersMax && entities.Game.Dormant.NextDueAt <= now; i++)
        {
            if (entities.RoomForMessages <= RegionEntities.CountMax / 4)
                return;

            var id = entities.Game.Dormant.Next;
            var timer = entities.Game.Find(id)!.Record;
            var letter = Letter.Of(timer) with
            {
                Kind = LetterKind.Posted,
                ExpiresAt = world.RunningTime.ToUnixTimeMilliseconds() + Letter.PostedMilliseconds,
                WasTimer = true,
            };
            Invariant.Holds(entities.TryReplace(id, letter.Reseal(timer, timer.Body.Place)), "a timer that is due becomes a message");
            Attempt(region, entities.Game.Find(id)!);
            Flush(ChainMax / TimersMax);
        }
    }

    private void Attempt(OwnedRegion region, GameEntity pending)
    {
        var message = pending.Record;
        var letter = Letter.Of(message);
        var age = world.Tick - (pending.SinceTick ??= world.Tick);
        var pause = letter.Kind == LetterKind.Near ? RetryTicks : Math.Min(RetryTicks + age / 8, ProtocolLimits.TickRate);
        pending.RetryTick = world.Tick + (letter.IsWaiting ? ProtocolLimits.TickRate : pause);
        var refusal = Deliver(region, message, letter);
        if (refusal == ActionRefusal.None)
        {
            region.Entities.Remove(message.Body.Id);
            return;
        }

        // A recipient that is only not ready, such as a handler that waits for a rolling update, has all the time that is left.
        if (refusal == ActionRefusal.TooSoon && letter.Travels && IsInTime(letter))
            return;

        var isRefused = refusal is not (null or ActionRefusal.TooSoon) && letter.Kind == LetterKind.Posted && IsKnown(letter);
        var isOver = letter.IsBounced ? message.Body.Place == letter.To.Place : letter.IsForStructure && refusal is not null;
        if (!isOver && IsInTime(letter) && !ExpiresEarly(message, letter) && routes.TryForward(region, pending, letter, isRefused))
            return;

        // Only a build that knows the message knows whether it has to be refunded.
        var handler = world.Game!.UndeliveredOf(letter.Number);
        if (handler is not null && letter is { Kind: LetterKind.Posted, IsBounced: false } && message.Body.Place != letter.From.Place)
        {
            routes.Bounce(region, pending, letter);
            return;
        }

        var components = message.Components;
        var payload = Letter.PayloadOf(message.Type, components);
        if (IsKnown(letter) &&
            Transaction!.Run(
                region, message, [handler ?? Transaction.Nothing], new Trigger { Letter = letter }, payload) == ActionRefusal.None)
            region.Entities.Remove(message.Body.Id);
        else
            pending.RetryTick = world.Tick + FailedRetryTicks;
    }

    // A crash in a database outage sets the running time back. A near message must not wait for all that time again.
    private bool IsInTime(in Letter letter) => letter.ExpiresAt - world.RunningTime.ToUnixTimeMilliseconds() is > 0 and var left &&
        (letter.Travels || left < 2 * Letter.NearMilliseconds);

    private bool IsKnown(in Letter letter) => letter.Kind is LetterKind.Near or LetterKind.Posted
        ? world.Game!.UndeliveredOf(letter.Number) is not null || !world.Game.ReceiversOf(letter.Number).IsEmpty
        : letter.Kind != LetterKind.Unknown;

    private bool ExpiresEarly(in EntityRecord message, in Letter letter) =>
        letter is { Number: > 0, WasTimer: false, IsBounced: false } && world.ExpiresEarly?.Invoke(message.Body.Id) == true;

    // Null if the recipient is not here. One with an open transfer takes nothing: its commit would have to wait for each new entry.
    private ActionRefusal? Deliver(OwnedRegion region, in EntityRecord message, in Letter letter)
    {
        var components = message.Components;
        var payload = Letter.PayloadOf(message.Type, components);
        if (!message.IsMessage || letter.Kind == LetterKind.Unknown || letter.IsBounced || ExpiresEarly(message, letter))
            return null;
        if (letter.Kind is LetterKind.Dig or LetterKind.Fill or LetterKind.Move)
            return places.TryApply(region, message, letter, PlaceOrder.Read(payload), Transaction!) ? ActionRefusal.None : null;
        if (letter.IsForStructure)
            return structures.Apply(region, message, letter, StructureOrder.Read(payload), Transaction!);

        var handlers = letter.Kind == LetterKind.Returned ? [Transaction.Nothing] : world.Game!.ReceiversOf(letter.Number);
        var (to, trigger) = (letter.To.Id, new Trigger { Letter = letter });
        if (to.IsPlayer)
        {
            return world.Players.GetValueOrDefault(new PlayerId(to.Value)) is { IsInGame: true, Transfer: null } player &&
                player.Region == region && MessageRoutes.Reaches(letter, player.Place)
                ? Transaction!.Run(player, handlers, trigger, payload)
                : null;
        }

        if (region.TryGetResident(new BodyId(to.Value), out var entity))
            return MessageRoutes.Reaches(letter, entity.Body.Place) ? Transaction!.Run(region, entity, handlers, trigger, payload) : null;

        return world.Game!.TypeOf(letter.To.NamedType) is { IsNamed: true } type && region.Id.Contains(letter.To.Place)
            ? DeliverToNew(region, EntityRecord.Spawned(new BodyId(to.Value), type, letter.To.Place), handlers, trigger, payload)
            : null;
    }

    private ActionRefusal DeliverToNew(
        OwnedRegion region, in EntityRecord named, ReadOnlySpan<Handler> handlers, in Trigger trigger, ReadOnlySpan<byte> payload)
    {
        if (region.Entities.RoomForEntities <= Transaction!.Outbox.Count || region.Entities.Add(named) != BodyRefusal.None)
            return ActionRefusal.Full;

        var refusal = Transaction.Run(region, named, handlers, trigger with { CreatesSelf = true }, payload);
        if (refusal != ActionRefusal.None)
            region.Entities.Remove(named.Body.Id);
        return refusal;
    }
}
