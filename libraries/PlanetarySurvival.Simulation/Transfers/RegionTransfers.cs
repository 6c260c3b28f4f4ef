using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;

namespace PlanetarySurvival.Simulation.Transfers;

/// <summary>A region's transfers in both directions. Beginning, deciding and closing one also writes its log entry.</summary>
internal sealed class RegionTransfers(OwnedRegion region)
{
    private uint _count;

    /// <summary>Open transfers out of the region.</summary>
    public Dictionary<TransferId, OutgoingTransfer> Outgoing { get; } = [];

    /// <summary>Ended transfers whose close waits for its log entry to be durable. <c>To</c> is null if the target never heard of the transfer.</summary>
    public Queue<(TransferId Id, string? To, ulong Number)> Closing { get; } = new();

    /// <summary>The entry that last ended the transfer of an item drop. The first one stands for those of earlier epochs.</summary>
    public ulong DropClosedNumber { get; private set; } = 1;

    /// <summary>Item drops whose transfers begin in this tick.</summary>
    public List<(BodyId Entity, RegionId Target, TransferPayload Payload)> QueuedDrops { get; } = [];

    /// <summary>The earliest tick at which item drops roll out again, after a neighbour had no room for one.</summary>
    public uint DropsLeaveAtTick { get; set; }

    /// <summary>Decisions on transfers into the region, until their source closes them.</summary>
    public Dictionary<TransferId, TransferOutcome> Outcomes { get; } = [];

    /// <summary>By source region: lower ids are refused and forgotten (rule T6).</summary>
    public Dictionary<RegionId, TransferId> Watermarks { get; } = [];

    /// <summary>Actions of the region's players that wait for another region.</summary>
    public int OpenRemoteActions { get; set; }

    /// <summary>Whether an action across a border is under way, in either direction. The next owner could not finish it.</summary>
    public bool HasRemoteActions => OpenRemoteActions + QueuedDrops.Count(queued => !queued.Payload.Owner.IsNone) > 0 ||
        Outgoing.Values.Any(transfer => !transfer.Payload.Owner.IsNone);

    /// <summary>Queues an item drop for another region and freezes it, so that nobody picks it up here.</summary>
    public void Queue(BodyId drop, RegionId target, TransferPayload payload)
    {
        region.Entities.Freeze(drop);
        QueuedDrops.Add((drop, target, payload));
    }

    /// <summary>Creates an item drop that leaves at once. The caller has checked <see cref="RegionEntities.RoomInTransit"/>.</summary>
    /// <param name="goods">What it holds.</param>
    /// <param name="place">Where it lies if it stays.</param>
    /// <param name="target">The region that it goes to.</param>
    /// <param name="payload">What it goes there for.</param>
    /// <param name="source">The structure that a conveyor took it from, if any.</param>
    public void Send(
        (ItemId Item, uint Units) goods, WorldPosition place, RegionId target, TransferPayload payload, BodyId source = default)
    {
        EntityRecord drop;
        do
        {
            drop = EntityRecord.AtRest(region.NextBody(), goods.Item, goods.Units, place, region.Context.Content) with
            {
                DroppedBy = payload.Owner,
            };
            if (source != default)
                drop = drop with { Body = drop.Body with { Island = source } };
        }
        while (!region.Entities.TryAddInTransit(drop));

        Queue(drop.Body.Id, target, payload);
    }

    public OutgoingTransfer Begin(in TransferIntent intent, TransferPayload payload, uint tick)
    {
        Invariant.Holds(region.IsAuthoritative, "a transfer begins only under a lease (T1)");
        var id = new TransferId(region.Id, region.Epoch, ++_count);
        var transfer = new OutgoingTransfer(id, intent, TransferState.Intended)
        {
            Number = Log(LogEntryKind.Intent, id, intent),
            BeganTick = tick,
            Payload = payload,
        };
        Outgoing.Add(id, transfer);
        return transfer;
    }

    public void Close(OutgoingTransfer transfer, string? to)
    {
        Invariant.Holds(to is not null || transfer.State == TransferState.Intended, "only the target ends a committed transfer (T5)");
        Invariant.Holds(Outgoing.Remove(transfer.Id), "a transfer ends once");
        Closing.Enqueue((transfer.Id, to, region.Log.Append(LogEntryKind.IntentClosed, transfer.Id)));
        if (transfer.Traveller.IsEntity && to is not null)
            DropClosedNumber = region.Log.Number;
    }

    /// <summary>The lowest id that this region or its next owner could still ask about: an open transfer, or one whose end is not durable yet.</summary>
    public TransferId LowestOpen()
    {
        var lowest = new TransferId(region.Id, region.Epoch, _count + 1);
        foreach (var open in Outgoing.Keys)
            lowest = open.IsBelow(lowest) ? open : lowest;
        foreach (var (ended, _, _) in Closing)
            lowest = ended.IsBelow(lowest) ? ended : lowest;
        return lowest;
    }

    /// <summary>Records a decision. An arriving player's state is the next entry and an item drop's an earlier one; the answer waits for both.</summary>
    public void Decide(TransferId id, in TransferDecision decision, uint tick)
    {
        Invariant.Holds(region.IsAuthoritative, "a transfer is decided only under a lease (T2)");
        Invariant.Holds(!Outcomes.ContainsKey(id) && !IsBelowWatermark(id), "a transfer is decided once (T6)");
        var number = Log(LogEntryKind.Outcome, id, decision);
        Outcomes[id] = new TransferOutcome(decision, decision.Arrived && !decision.Traveller.IsEntity ? number + 1 : number, tick);
    }

    /// <summary>Forgets a source's decisions below an id, and raises its watermark.</summary>
    public void ForgetBelow(TransferId lowestOpen)
    {
        foreach (var known in Outcomes.Keys)
        {
            if (known.Source == lowestOpen.Source && known.IsBelow(lowestOpen))
                Outcomes.Remove(known);
        }

        if (Watermarks.TryGetValue(lowestOpen.Source, out var mark) && !mark.IsBelow(lowestOpen))
            return;

        Watermarks[lowestOpen.Source] = lowestOpen;
        region.Log.Append(LogEntryKind.Watermark, lowestOpen);
    }

    public bool IsBelowWatermark(TransferId id) => Watermarks.TryGetValue(id.Source, out var mark) && id.IsBelow(mark);

    /// <summary>Whether an item drop has an open transfer. It must not get a second one: it would arrive twice.</summary>
    public bool IsLeaving(BodyId drop)
    {
        foreach (var transfer in Outgoing.Values)
        {
            if (transfer.Traveller == Traveller.Of(drop))
                return true;
        }

        return false;
    }

    public bool IsLeaving(PlayerId player) => Outgoing.Values.Any(transfer => !transfer.Traveller.IsEntity && transfer.Traveller.Player == player);

    /// <summary>Players that left for another region of this server, and whose transfers are still open.</summary>
    public IEnumerable<PlayerRecord> PlayersInTransit() => Outgoing.Values
        .Where(transfer => transfer.Committed is not null && !region.Players.Exists(player => player.Id == transfer.Traveller.Player))
        .Select(transfer => transfer.Committed!.Value)
        .OrderBy(record => record.Epoch);

    /// <summary>Takes over a previous owner's open intent. Its player stays frozen until the target has been queried (rule T3).</summary>
    public void RestoreIntent(TransferId id, in TransferIntent intent, PlayerRecord? record)
    {
        var transfer = new OutgoingTransfer(id, intent, TransferState.Asking) { Committed = record };
        Outgoing.Add(id, transfer);
        if (region.Players.Find(player => Traveller.Of(player.Id, player.Epoch) == transfer.Traveller) is { } present)
            present.Crossing.Follow(transfer);
    }

    /// <summary>
    /// Freezes the item drops of restored intents, for the same reason. If the intents are those of a larger region, each belongs to the part with its drop.
    /// </summary>
    public void AdoptLeavingDrops()
    {
        foreach (var (id, transfer) in Outgoing)
        {
            if (!transfer.Traveller.IsEntity)
                continue;

            if (id.Source.Level < region.Id.Level && !region.Entities.TryGet(transfer.Traveller.Entity, out _))
                Outgoing.Remove(id);
            region.Entities.Freeze(transfer.Traveller.Entity);
        }
    }

    public void Clear()
    {
        Outgoing.Clear();
        Outcomes.Clear();
        Watermarks.Clear();
    }

    /// <summary>Logs all intents, decisions and watermarks, as part of a complete copy.</summary>
    public void LogAll()
    {
        foreach (var (id, transfer) in Outgoing)
            Log(LogEntryKind.Intent, id, transfer.Intent);
        foreach (var (id, outcome) in Outcomes)
            Log(LogEntryKind.Outcome, id, outcome.Decision);
        foreach (var lowestOpen in Watermarks.Values)
            region.Log.Append(LogEntryKind.Watermark, lowestOpen);
    }

    private ulong Log<T>(LogEntryKind kind, TransferId id, T value)
        where T : struct, IWritable
    {
        var writer = region.Log.Begin(kind);
        return region.Log.End(writer.Put(id).Put(value).Length);
    }
}

internal static class RegionTransfersPart
{
    private static readonly Part<OwnedRegion, RegionTransfers> Part = new(region => new(region));

    extension(OwnedRegion region)
    {
        public RegionTransfers Transfers => Part.Of(region);

        /// <summary>All players that the next owner must know: those in transit to another region of this server, then those that are here.</summary>
        public IEnumerable<PlayerRecord> Records() =>
            region.Transfers.PlayersInTransit().Concat(region.Players.Select(player => player.Record()));

        /// <summary>Finds an entity that a handler may change: it has a body, and is not on its way to another region.</summary>
        public bool TryGetResident(BodyId id, out EntityRecord entity) => region.Entities.TryGet(id, out entity) && entity.HasBody &&
            !(entity.Structure is null ? region.Entities.IsFrozen(id) || region.Transfers.IsLeaving(id) : region.Entities.IsLeaving(id));

        /// <summary>Whether an entity is here, and may be in another region already. Neither it nor its timers may change then.</summary>
        public bool IsDeparting(BodyId id) => region.Entities.Contains(id) && !region.TryGetResident(id, out _);

        /// <summary>Whether a timer goes with an entity that is departing.</summary>
        public bool IsDeparting(GameTimer timer) => timer.Carrier is { } carrier && region.IsDeparting(carrier);
    }
}
