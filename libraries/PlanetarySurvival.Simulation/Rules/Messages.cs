using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.State;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Simulation.Rules;

/// <summary>
/// Delivers messages exactly once (rule G2). Within a region, a message's removal and its effects share a log frame. To another region it goes as a transfer,
/// whose target runs the handlers instead of keeping it. A refused message stays at its source, which finds the recipient again. Nothing is forwarded.
/// </summary>
internal sealed class Messages(ServerWorld world, Surroundings surroundings)
{
    /// <summary>
    /// Messages that are delivered at once after one handler. Further ones wait a tick, so that handlers which answer each other cannot hang it.
    /// </summary>
    private const int ChainMax = 64;

    /// <summary>Attempts for pending messages in each region and tick.</summary>
    private const int AttemptsMax = 128;

    /// <summary>One sender's share of them.</summary>
    private const int AttemptsPerSenderMax = 16;

    private const uint RetryTicks = 6;

    /// <summary>A failed handler of an expired message is tried again every ten seconds: a later build may repair it.</summary>
    private const uint FailedRetryTicks = 10 * ProtocolLimits.TickRate;

    private readonly List<GameEntity> _due = [];
    private readonly Dictionary<EntityId, int> _attempts = [];

    /// <summary>Runs the handlers; null until the world runs a game.</summary>
    public Transaction? Transaction { get; set; }

    /// <summary>Tries the pending messages of a region again.</summary>
    public void Step(OwnedRegion region)
    {
        _due.Clear();
        _attempts.Clear();

        // Each tick begins at another row, so that many busy senders cannot keep a quiet one from its turn.
        var pending = region.Entities.Game.Messages;
        for (var i = 0; i < pending.Length && _due.Count < AttemptsMax; i++)
        {
            var message = pending[pending.Length > AttemptsMax ? (int)((world.Tick * 61L + i) % pending.Length) : i];
            if (message.IsFrozen || message.Record.IsOwed || world.Tick < message.RetryTick)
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
            var isDelivered = chain < chainMax && TryDeliver(region, message);
            Transaction.Outbox.Dequeue();
            if (isDelivered)
                continue;

            if (region.Entities.Restore(message) is not BodyRefusal.None and var refusal)
                throw new InvalidOperationException($"Broken invariant: {region.Id} refuses a message: {refusal}.");

            region.Entities.LogUpdate(region.Entities.Game.Find(message.Body.Id)!);
        }
    }

    /// <summary>A transfer brings a message. False if it is refused, and nothing has changed.</summary>
    public bool TryReceive(OwnedRegion region, in EntityRecord message)
    {
        if (Transaction is null || !TryDeliver(region, message))
            return false;

        Flush();
        return true;
    }

    private void Attempt(OwnedRegion region, GameEntity pending)
    {
        var (message, components) = (pending.Record, pending.Record.Components);
        var envelope = Envelope.Of(components);
        pending.RetryTick = world.Tick + RetryTicks;
        if (TryDeliver(region, message))
        {
            region.Entities.Remove(message.Body.Id);
            return;
        }

        // A date far ahead is from before the clock was set back.
        if (envelope.ExpiresAt - world.Date.ToUnixTimeMilliseconds() is > 0 and < 2 * Transaction.MessageMilliseconds)
        {
            Transfer(region, message.Body.Id, envelope.To);
            return;
        }

        // Only a build that knows the message knows whether it has to be refunded.
        var handler = world.Game!.UndeliveredOf((byte)message.Type);
        var trigger = new Trigger(Sender: envelope.From, IsMessage: true);
        if ((handler is not null || !world.Game.ReceiversOf((byte)message.Type).IsEmpty) &&
            Transaction!.Run(region, message, handler is null ? [] : [handler], trigger, components.Bytes[Envelope.HeaderSize..]) == ActionRefusal.None)
            region.Entities.Remove(message.Body.Id);
        else
            pending.RetryTick = world.Tick + FailedRetryTicks;
    }

    // A split or merge waits until the region has no open transfer.
    private void Transfer(OwnedRegion region, BodyId message, EntityId to)
    {
        if (!region.Lifecycle.IsQuiescing && surroundings.TryFind(to, out var found) && found.Region != region.Id &&
            (world.Map.RegionAround(found.Region) ?? world.Map.RegionAt(found.Entity.Place)) is { Open: true, Owner: { } owner } target &&
            target.Region != region.Id && world.IsLinkedAndCurrent(owner))
            region.Transfers.Queue(message, target.Region, new TransferPayload.Message());
    }

    // A recipient with an open transfer takes nothing: its commit would have to wait for each new entry.
    private bool TryDeliver(OwnedRegion region, in EntityRecord message)
    {
        var components = message.Components;
        var (to, from, _) = Envelope.Of(components);
        var handlers = world.Game!.ReceiversOf((byte)message.Type);
        var payload = components.Bytes[Envelope.HeaderSize..];
        var trigger = new Trigger(Sender: from, IsMessage: true);
        return to.IsPlayer
            ? world.Players.GetValueOrDefault(new PlayerId(to.Value)) is { IsInGame: true, Transfer: null } player && player.Region == region &&
                Transaction!.Run(player, handlers, trigger, payload) == ActionRefusal.None
            : region.TryGetResident(new BodyId(to.Value), out var entity) && Transaction!.Run(region, entity, handlers, trigger, payload) == ActionRefusal.None;
    }
}
