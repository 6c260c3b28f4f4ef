using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;

namespace PlanetarySurvival.Simulation.Transfers;

/// <summary>The source's side of the <see cref="TransferProtocol"/>: it begins, commits, aborts and closes transfers.</summary>
internal sealed class TransferSource(
    TickContext context, OwnedRegions regions, PlayerRoster players, IReadOnlyList<ICargoHandler> cargo, Teleports teleports,
    TransferChannel channel, TransferCauses causes) : IFrameReceiver
{
    /// <summary>An unanswered commit or query is repeated every 100 ms at first.</summary>
    private const uint TicksPerRepeat = 9;

    /// <summary>An intent that could not be committed for two seconds is aborted (rule T5).</summary>
    private const uint IntentTicksMax = 180;

    /// <summary>For a third of a second, a player walks on here rather than wait at a region that is changing owners.</summary>
    private const uint MigrationTicksMax = 30;

    /// <summary>After a refusal or an abort, a player's next transfer waits for half a second.</summary>
    private const uint RetryTicks = 45;

    /// <summary>After a target had no room for an item drop, none rolls out of the region for five seconds.</summary>
    private const uint DropRetryTicks = 5 * ProtocolLimits.TickRate;

    private readonly List<OutgoingTransfer> _scratch = [];
    private readonly List<Player> _crossing = [];
    private readonly LeavingEntities _leavingDrops = new(context);

    /// <summary>Raised when a server had no room for a player, with whether that was a teleport.</summary>
    public event Action<Player, bool>? TargetWasFull;

    public void Register(FrameRouter frames)
    {
        frames.On<TransferArrived>(OnTransferArrived);
        frames.On<TransferAnswer>(OnTransferAnswer);
    }

    public void Step(OwnedRegion region)
    {
        if (!region.Lifecycle.IsQuiescing)
            BeginCrossings(region);
        BeginQueued(region);
        Continue(region);
    }

    private void BeginCrossings(OwnedRegion region)
    {
        _crossing.Clear();
        foreach (var player in region.Players)
        {
            var isBeyond = player.Crossing.IsBeyond(SimulationOptions.TransferHysteresisMetres);
            player.Crossing.WasStoppedAtBoundary &= isBeyond;
            var isVisiting = player.Inputs.Applied < player.Crossing.LeewayUntilInput && !player.Crossing.IsBeyond(player.Crossing.LeewayMetres);
            if (!isBeyond)
                player.Crossing.LeewayMetres = 0;
            if (!player.HasTransfer && player.IsVisible && !Stays(player) && context.Tick >= player.Crossing.TransferAfterTick &&
                (player.Crossing.Teleport is not null || !player.Crossing.DrawnTo.IsNone || (isBeyond && !isVisiting)))
                _crossing.Add(player);
        }

        foreach (var player in _crossing)
            BeginCrossing(region, player);

        foreach (var (drop, target) in _leavingDrops.Of(region))
        {
            if (context.Map.Region(target)?.Owner is { } owner && context.IsLinked(owner) && region.Entities.TryGet(drop, out var rolling))
                Begin(region, Traveller.Of(drop), target, rolling.Body.Place);
        }
    }

    // The next server would not know that the game keeps a player without a client under the rules.
    private bool Stays(Player player) => player.IsLeaving(context.Tick) ||
        player is { Client: null, Crossing.Teleport: null } and ({ ExposedUntilTick: not null } or { IsDisconnectPending: true });

    private void BeginCrossing(OwnedRegion region, Player player)
    {
        var traveller = Traveller.Of(player.Id, player.Epoch);
        if (teleports.DueTarget(player) is { Owner: { } far } destination && CanReach(region, far))
        {
            player.Crossing.Follow(Begin(region, traveller, destination.Region, player.Crossing.Teleport!.Place));
            player.Crossing.Transfer!.Teleport = player.Crossing.Teleport;
            return;
        }

        // The target is the region that the player acts in, or else the one that it stands in.
        var drawnTo = player.Crossing.DrawnTo.IsNone ? null : context.Map.Region(player.Crossing.DrawnTo);
        player.Crossing.DrawnTo = default;
        var target = drawnTo?.Region.DistanceMetres(player.Place) < Crossing.DrawnMetresMax ? drawnTo
            : player.Crossing.IsBeyond(SimulationOptions.TransferHysteresisMetres) ? context.Map.RegionAt(player.Place)
            : null;
        if (target is { Owner: { } owner, Open: true } && target.Region != region.Id && CanReach(region, owner))
        {
            player.Crossing.Follow(Begin(region, traveller, target.Region, player.Place));
            player.Crossing.Transfer!.MetresMax = target == drawnTo ? Crossing.DrawnMetresMax : SimulationOptions.TransferHysteresisMetres;
        }
    }

    private void BeginQueued(OwnedRegion region)
    {
        foreach (var (drop, target, payload) in region.Transfers.QueuedDrops)
        {
            if (region.Entities.TryGet(drop, out var sent))
                Begin(region, Traveller.Of(drop), target, payload.Destination ?? sent.Body.Place, payload);
        }

        region.Transfers.QueuedDrops.Clear();
    }

    private OutgoingTransfer Begin(
        OwnedRegion region, Traveller traveller, RegionId target, WorldPosition place, TransferPayload? payload = null) =>
        region.Transfers.Begin(new(traveller, target.PartAt(place, RegionId.LevelMax)), payload ?? OutgoingTransfer.Plain, context.Tick);

    private void Continue(OwnedRegion region)
    {
        _scratch.Clear();
        _scratch.AddRange(region.Transfers.Outgoing.Values);
        foreach (var transfer in _scratch)
        {
            var target = context.Map.RegionAround(transfer.Target);
            var owner = target is { Open: true } ? target.Owner : null;
            if (transfer.State != TransferState.Intended && owner == transfer.SentTo && !IsRepeatDue(transfer))
                continue;

            var reachable = owner is not null && (transfer.Traveller.IsEntity ? context.IsLinked(owner) : CanReach(region, owner));
            switch (transfer.State)
            {
                case TransferState.Intended when transfer.Traveller.IsEntity:
                    ContinueDrop(region, transfer, reachable ? owner : null);
                    break;
                case TransferState.Intended:
                    var waits = target is { Moving: true } or { IsProvisional: true } && context.Tick - transfer.BeganTick < MigrationTicksMax;
                    ContinuePlayer(region, transfer, target?.Region ?? transfer.Target, reachable && !waits ? owner : null);
                    break;
                case TransferState.Committed when reachable:
                    SendCommit(region, transfer, owner!);
                    break;
                case TransferState.Committed or TransferState.Asking when owner is not null:
                    SendQuery(region, transfer, owner);
                    break;
            }
        }
    }

    /// <summary>
    /// No arrival of a player is confirmed during a database outage, so open transfers pile up, and their repeats back off. A player who may still be
    /// waiting for the commit loses at most a sixteenth of the time waited, and a second. Nobody waits if the player has been here again since.
    /// </summary>
    private bool IsRepeatDue(OutgoingTransfer transfer)
    {
        var silence = context.Tick - transfer.SentTick;
        if (silence < TicksPerRepeat || transfer.State != TransferState.Committed || transfer.Traveller.IsEntity)
            return silence >= TicksPerRepeat;

        var age = context.Tick - transfer.CommittedTick;
        var isAwaited = players.Find(transfer.Traveller.Player)?.Crossing.Transfer == transfer;
        return silence >= (isAwaited ? Math.Min(age / 16, ProtocolLimits.TickRate) : age / 4);
    }

    private void ContinuePlayer(OwnedRegion region, OutgoingTransfer transfer, RegionId target, string? owner)
    {
        var player = players.Find(transfer.Traveller.Player);
        if (player?.Crossing.Transfer != transfer)
        {
            Abort(region, transfer, null);
        }
        else if (Stays(player))
        {
            Abort(region, transfer, player);
        }
        else if (owner is not null && region.Durability.DurableNumber >= Math.Max(transfer.Number, player.ExchangedNumber))
        {
            // An exchange in an earlier epoch is in the database once the first entry of this one is.
            transfer.CauseNumber = Math.Max(1, Math.Max(player.ArrivalNumber, player.ExchangedNumber));
            transfer.Committed = player.Record();
            Commit(region, transfer, owner, CommitOf(region, transfer, target, player));
            player.Crossing.Follow(transfer);
            player.Client?.Forwarding = new InputForwarding(owner, player.Session, player.Epoch + 1, context.Tick);
        }
        else if (context.Tick - transfer.BeganTick > IntentTicksMax || target.DistanceMetres(player.Place) > transfer.MetresMax)
        {
            Abort(region, transfer, player);
        }
    }

    private void ContinueDrop(OwnedRegion region, OutgoingTransfer transfer, string? owner)
    {
        if (!region.Entities.TryGet(transfer.Traveller.Entity, out var drop))
        {
            Abort(region, transfer, null);
        }
        else if (owner is not null && region.Durability.DurableNumber >= transfer.Number)
        {
            transfer.CauseNumber = transfer.Number;
            region.Entities.Freeze(drop.Body.Id);
            var timers = region.Bodiless.Timers.AttachedTo(drop.Body.Id);
            Commit(region, transfer, owner, new EntityCommit(transfer.Id, transfer.Target, transfer.Payload, drop, timers));
        }
        else if (context.Tick - transfer.BeganTick > IntentTicksMax)
        {
            Abort(region, transfer, null);
            KeepDrop(region, transfer);
        }
    }

    private void Commit(OwnedRegion region, OutgoingTransfer transfer, string owner, ICommit commit)
    {
        Invariant.Holds(transfer.State == TransferState.Intended, "a transfer is committed once");
        Invariant.AtMost(transfer.Number, region.Durability.DurableNumber, "an intent is durable before its commit (T1)");
        transfer.State = TransferState.Committed;
        transfer.CommittedTick = context.Tick;
        transfer.Commit = commit;
        SendCommit(region, transfer, owner);
    }

    /// <summary>Only the source knows that nothing was sent yet, so it may abort alone (rule T5).</summary>
    private void Abort(OwnedRegion region, OutgoingTransfer transfer, Player? player)
    {
        region.Transfers.Close(transfer, null);
        if (player is null)
            return;

        player.Crossing.Follow(null);
        player.Crossing.TransferAfterTick = context.Tick + RetryTicks;
        context.Output.Requests.Add(new TransferFailed(player.Id, region.Id));
    }

    private static TransferCommit CommitOf(OwnedRegion region, OutgoingTransfer transfer, RegionId target, Player player)
    {
        var body = transfer.Teleport is { } teleport
            ? Teleports.At(player.Body, teleport.Place, target.Origin)
            : player.Body with { Position = WorldPosition.Rebase(player.Body.Position, region.Origin, target.Origin) };
        return new(transfer.Id, transfer.Target, Time: 0, player.Record() with { Region = target, Body = body }, transfer.Teleport);
    }

    private void SendCommit(OwnedRegion region, OutgoingTransfer transfer, string owner)
    {
        transfer.SentTick = context.Tick;
        transfer.SentTo = owner;
        causes.Announce(region, transfer.Id, transfer.CauseNumber, owner);
        if (transfer.Commit is EntityCommit ofEntity)
            channel.Send(region, owner, ofEntity);

        // The client keeps sending inputs while the player is frozen, and needs that time to catch up at the target. If the player went to a
        // region that this server has lost since, its budget is unknown, as after a failover.
        if (transfer.Commit is TransferCommit ofPlayer)
        {
            var left = players.Find(transfer.Traveller.Player)?.Time ?? TimeBudget.Full(context.Now);
            channel.Send(region, owner, ofPlayer with { Time = left.Pack(context.Date) });
        }
    }

    private void SendQuery(OwnedRegion region, OutgoingTransfer transfer, string owner)
    {
        transfer.SentTick = context.Tick;
        transfer.SentTo = owner;
        transfer.WasQueried = true;
        channel.Send(region, owner, new TransferQuery(transfer.Id, transfer.Intent, region.Epoch));
    }

    private void OnTransferArrived(string from, in TransferArrived frame)
    {
        var id = frame.Id;
        if (regions.Around(id.Source)?.Transfers.Outgoing.GetValueOrDefault(id) is not { State: not TransferState.Intended } transfer)
            return;

        transfer.ArrivedTick ??= context.Tick;
        if (players.Find(transfer.Traveller.Player) is not { HasLeft: false } player || player.Crossing.Transfer != transfer)
            return;

        player.Become(Presence.Left);
        players.NoteLeft(player, from);
    }

    private void OnTransferAnswer(string from, in TransferAnswer answer)
    {
        // The region that now covers the source holds its open transfers. After a restore its parts may.
        foreach (var region in regions)
        {
            if (region.IsAuthoritative && region.Id.Overlaps(answer.Id.Source))
                OnAnswer(region, from, answer.Id, answer.Decision.Arrived);
        }
    }

    private void OnAnswer(OwnedRegion region, string from, TransferId id, bool arrived)
    {
        if (region.Transfers.Outgoing.TryGetValue(id, out var transfer))
        {
            if (transfer.State == TransferState.Intended)
                return;

            causes.Accept(region, id, from);
            End(region, transfer, from, arrived);
        }
        else if (!region.Transfers.Closing.Any(closing => closing.Id == id))
        {
            // A repeated answer to a closed transfer. Until the end is durable the target must keep its decision: the next owner would query it.
            SendClose(region, id, from);
        }
    }

    /// <summary>Applies the target's decision.</summary>
    public void End(OwnedRegion region, OutgoingTransfer transfer, string from, bool arrived)
    {
        if (transfer.Traveller.IsEntity)
            EndDrop(region, transfer, arrived);
        else
            EndPlayer(region, transfer, from, arrived);

        region.Transfers.Close(transfer, from);
    }

    private void EndDrop(OwnedRegion region, OutgoingTransfer transfer, bool arrived)
    {
        if (!arrived)
        {
            KeepDrop(region, transfer);
            if (transfer.Payload is TransferPayload.Entity && region.Bodiless.Find(transfer.Traveller.Entity) is null)
                region.Transfers.DropsLeaveAtTick = context.Tick + DropRetryTicks;
            return;
        }

        if (region.Entities.Remove(transfer.Traveller.Entity))
        {
            foreach (var timer in region.Bodiless.Timers.AttachedTo(transfer.Traveller.Entity))
                region.Bodiless.Remove(timer.Id);
        }

        foreach (var handler in cargo)
            handler.Arrived(transfer.Payload);
    }

    private void KeepDrop(OwnedRegion region, OutgoingTransfer transfer)
    {
        if (region.Entities.TryGet(transfer.Traveller.Entity, out var drop) &&
            !cargo.Any(handler => handler.TryPutBack(region, drop, transfer.Payload)))
            region.Entities.Thaw(drop.Body.Id);
    }

    private void EndPlayer(OwnedRegion region, OutgoingTransfer transfer, string from, bool arrived)
    {
        var player = region.Players.Find(player => player.Crossing.Transfer == transfer);
        if (arrived && (player?.Record() ?? transfer.Committed) is { } last)
            region.Remember(new FormerPlayer(last, WasTransferred: true));

        if (transfer.Teleport is { } teleport)
            teleports.Ended(transfer.Traveller.Player, teleport, arrived);

        if (arrived && player is not null)
        {
            players.Depart(player, from);
        }
        else if (arrived)
        {
            // The player moved within this server. If it has returned since, it is here or on its way out again, and must stay in the log.
            if (!region.Records().Any(record => record.Id == transfer.Traveller.Player && record.Epoch > transfer.Traveller.Epoch))
                region.Log.PlayerGone(transfer.Traveller.Player);
        }
        else if (player is not null)
        {
            player.Crossing.Follow(null);
            player.Crossing.TransferAfterTick = context.Tick + RetryTicks;
            if (transfer is { State: TransferState.Committed, WasQueried: false })
                TargetWasFull?.Invoke(player, transfer.Teleport is not null);
        }
        else if (transfer.Committed is { } record && !players.Contains(record.Id))
        {
            // It arrived in another region of this server, and that region was lost before the arrival was durable.
            players.Restore(Player.From(record, region));
        }

        var wasInherited = transfer.CommittedTick == 0;
        var target = context.Map.RegionAround(transfer.Target)?.Region ?? transfer.Target;
        context.Output.Requests.Add(new TransferEnded(
            transfer.Id, transfer.Traveller.Player, target, from, arrived, wasInherited ? 0 : transfer.CommittedTick - transfer.BeganTick,
            wasInherited ? 0 : (transfer.ArrivedTick ?? context.Tick) - transfer.CommittedTick));
    }

    /// <summary>A close is durable before it is sent (rule T6).</summary>
    public void SendDurableCloses()
    {
        foreach (var region in regions.Due)
        {
            while (region.IsAuthoritative && region.Transfers.Closing.TryPeek(out var closing) && closing.Number <= region.Durability.DurableNumber)
            {
                region.Transfers.Closing.Dequeue();
                if (closing.To is { } target)
                    SendClose(region, closing.Id, target);
            }
        }
    }

    private void SendClose(OwnedRegion region, TransferId id, string to)
    {
        // The target forgets its decisions on item drops too. A checkpoint that still asked about one would keep a drop that has arrived.
        causes.Announce(region, id, region.Transfers.DropClosedNumber, to);
        channel.Send(region, to, new TransferClose(id, region.Transfers.LowestOpen()));
    }

    /// <summary>
    /// Players cross to another server only from a region with an in-sync replica: without one, every step of the transfer would wait for the database.
    /// </summary>
    private bool CanReach(OwnedRegion region, string owner) => owner == context.Server || (region.Durability.HasInSyncReplica && context.IsLinked(owner));
}
