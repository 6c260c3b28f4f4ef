using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;

namespace PlanetarySurvival.Simulation.Transfers;

/// <summary>The target's side of the <see cref="TransferProtocol"/>: it decides each transfer once and keeps the decision until it is closed.</summary>
internal sealed class TransferTarget(
    TickContext context, OwnedRegions regions, PlayerRoster players, IReadOnlyList<ICargoHandler> cargo, TransferChannel channel,
    TransferCauses causes, TransferSource outgoing) : IFrameReceiver
{
    private const uint ReplacedTicks = 60 * ProtocolLimits.TickRate;
    private const double WalkingLoadMax = 0.85;
    private const double TeleportLoadMax = 0.95;

    private Dictionary<RegionId, uint> _replacedSince = [];

    /// <summary>Tells the simulator of each transfer that ends because its entity has come back, without the target's answer.</summary>
    public Action<OutgoingTransfer>? ArrivalInferred { get; set; }

    public void Register(FrameRouter frames)
    {
        frames.On<TransferCommit>(OnTransferCommit);
        frames.On<EntityCommit>(OnEntityCommit);
        frames.On<TransferClose>(OnTransferClose);
        frames.On<TransferQuery>(OnTransferQuery);
    }

    /// <summary>Sends each answer as soon as its decision is durable, without waiting for the commit to be repeated (rule T6).</summary>
    public void Step(OwnedRegion region)
    {
        foreach (var (id, outcome) in region.Transfers.Outcomes)
        {
            if (!outcome.IsAnswered && context.Map.Region(id.Source)?.Owner is { } source && !AnswerIfDurable(region, id, outcome, source) &&
                !outcome.IsAnnounced && AnnounceIfDurable(region, id, outcome, source))
                region.Transfers.Outcomes[id] = outcome with { IsAnnounced = true };
        }
    }

    private void OnTransferCommit(string from, in TransferCommit commit)
    {
        var (id, cell, time, record, teleport) = commit;
        if (Undecided(from, id, cell) is not { } region || !record.Region.Overlaps(region.Id))
            return;

        if (teleport is not null)
            record = record with { TeleportCount = TeleportCounter.After(record.TeleportCount) };
        causes.Accept(region, id, from);
        using var visit = context.Trail.Enter(id.Source, record.Id);
        var room = from == context.Server || HasRoom(isTeleport: teleport is not null);
        if (!room || players.Find(record.Id) is { } present && present.Epoch > record.Epoch)
            Decide(region, id, arrived: false, Traveller.Of(record.Id, record.Epoch));
        else
            Arrive(region, id, record.In(region.Id), TimeBudget.Unpack(time, context.Now, context.Date), from).Crossing.Landing = teleport;
    }

    private void OnEntityCommit(string from, in EntityCommit commit)
    {
        var (id, cell, _, entity, timers) = commit;
        if (Undecided(from, id, cell) is not { } region)
            return;

        causes.Accept(region, id, from);

        // An item drop that returns before its departure was answered proves that it arrived.
        var traveller = Traveller.Of(entity.Body.Id);
        if (region.Transfers.Outgoing.Values.FirstOrDefault(transfer => transfer.Traveller == traveller &&
            transfer.State != TransferState.Intended) is { } left)
        {
            ArrivalInferred?.Invoke(left);
            outgoing.End(region, left, from, arrived: true);
        }

        // The source would send it to each next owner of this region.
        using var visit = context.Trail.Enter(id.Source, entity: entity.Body.Id);
        var arrived = region.Bodiless.Timers.Count + timers.Count <= Timers.ReserveMax && TryReceive(region, from, commit);
        foreach (var timer in arrived ? timers : [])
            region.Bodiless.Put(timer.At(region.Inside(entity.Body.Place), timer.Id));
        Decide(region, id, arrived, traveller);
    }

    private bool TryReceive(OwnedRegion region, string from, in EntityCommit commit)
    {
        foreach (var handler in cargo)
        {
            if (handler.TryReceive(region, from, commit) is { } hasArrived)
                return hasArrived;
        }

        var entity = commit.Entity;
        return TryAdd(region, entity.Motion == EntityMotion.None ? entity : entity with { Revision = entity.Revision + 1 });
    }

    /// <summary>Players who are in the world already go before those who log in, and a teleport may be a player's only way out.</summary>
    private bool HasRoom(bool isTeleport) =>
        context.Overload <= (isTeleport ? TeleportLoadMax : WalkingLoadMax) &&
        players.Population < context.Options.Seats + context.Options.ReservedSeats / (isTeleport ? 1 : 2);

    /// <summary>An item drop counts against its owner's share here too. A structure exists already, whatever its owner's share.</summary>
    private bool TryAdd(OwnedRegion region, in EntityRecord traveller) => traveller.Structure is null
        ? region.Entities.IsWithinShare(traveller, context.Options) && region.Entities.Add(traveller, wakes: true) == BodyRefusal.None
        : region.Id.Contains(traveller.Body.Place) && region.Entities.Add(traveller) == BodyRefusal.None;

    /// <summary>The region that has to decide on a commit, or null. A commit that is already decided is answered again.</summary>
    private OwnedRegion? Undecided(string from, TransferId id, RegionId target)
    {
        // A replaced source is ignored; its successor queries instead (rule T2).
        if (!context.IsCurrent(id.Source, id.Epoch) || regions.Around(target) is not { IsAuthoritative: true } region)
            return null;

        if (!region.Transfers.Outcomes.TryGetValue(id, out var known))
            return region.Transfers.IsBelowWatermark(id) ? null : region;

        if (!AnswerIfDurable(region, id, known, from))
            AnnounceIfDurable(region, id, known, from);
        return null;
    }

    private Player Arrive(OwnedRegion region, TransferId id, in PlayerRecord record, TimeBudget time, string from)
    {
        var client = default(Client);
        var former = players.Find(record.Id);
        if (former is not null)
        {
            // The frozen copy at the source, or one that has come back before its departure was answered. It may have logged in anew meanwhile, so neither
            // the older session's client nor its input numbers carry over.
            client = former.Client?.Session == record.Session ? former.Client : null;
            players.Remove(former);
        }

        Decide(region, id, arrived: true, Traveller.Of(record.Id, record.Epoch));
        var player = Player.From(record with { Epoch = record.Epoch + 1 }, region, isFromElsewhere: from != context.Server, former?.Inputs);
        player.Time = time;
        players.Admit(player);
        if (client is not null)
            player.KeepClient(client);
        player.Crossing.Visit();
        return player;
    }

    private void Decide(OwnedRegion region, TransferId id, bool arrived, Traveller traveller) =>
        region.Transfers.Decide(id, new TransferDecision(arrived, traveller), context.Tick);

    private bool AnswerIfDurable(OwnedRegion region, TransferId id, in TransferOutcome outcome, string to)
    {
        if (region.Durability.DurableNumber < outcome.Number)
            return false;

        // A join reads the row: until it says k + 1, the source keeps its record and answers "moving".
        var (arrived, traveller) = outcome.Decision;
        if (arrived && !traveller.IsEntity && (region.Durability.SavedJournals is null || region.Durability.DatabaseNumber < outcome.Number))
            return false;

        // The source removes an item drop on this answer. The relay would not deliver the cause before it.
        if (arrived && traveller.IsEntity)
        {
            if (region.Dependencies.Send(outcome.Number) && !context.IsLinked(to))
                return false;

            causes.Announce(region, id, outcome.Number, to);
        }

        channel.Send(region, to, new TransferAnswer(id, outcome.Decision));
        region.Transfers.Outcomes[id] = outcome with { IsAnswered = true };

        // A commit is decided before the tick counter advances, and answered during a tick.
        var ticks = context.Tick > outcome.DecidedTick ? context.Tick - outcome.DecidedTick - 1 : 0;
        if (!outcome.IsAnswered && !traveller.IsEntity)
            context.Output.Requests.Add(new TransferTaken(id, traveller.Player, region.Id, to, arrived, ticks));
        return true;
    }

    /// <summary>The answer waits for the database. Meanwhile the source would show and count its frozen copy of the player.</summary>
    private bool AnnounceIfDurable(OwnedRegion region, TransferId id, in TransferOutcome outcome, string to)
    {
        if (outcome.Decision is not { Arrived: true, Traveller.IsEntity: false } || region.Durability.DurableNumber < outcome.Number ||
            (to != context.Server && !context.IsLinked(to)))
            return false;

        channel.Send(region, to, new TransferArrived(id));
        return true;
    }

    /// <summary>
    /// Forgets decisions whose source was split or merged, in case a close was lost: a source closes all its transfers first. If the coordinators lost
    /// their logs it may not have, and its successor then queries within a minute of opening.
    /// </summary>
    public void ForgetReplacedSources()
    {
        var replacedSince = new Dictionary<RegionId, uint>();
        foreach (var region in regions)
        {
            foreach (var outcomes in region.Transfers.Outcomes.GroupBy(outcome => outcome.Key.Source, outcome => outcome.Value.DecidedTick).ToArray())
            {
                var source = outcomes.Key;
                if (context.Map.Region(source) is not null || context.Map.Epochs.Of(source) is not (> 0 and var epoch))
                    continue;

                var since = replacedSince[source] = _replacedSince.GetValueOrDefault(source, context.Tick);
                if (region.IsAuthoritative && outcomes.Append(since).All(tick => context.Tick - tick > ReplacedTicks))
                    region.Transfers.ForgetBelow(new TransferId(source, epoch, 0));
            }
        }

        _replacedSince = replacedSince;
    }

    private void OnTransferClose(string from, in TransferClose close)
    {
        var (id, lowestOpen) = close;
        if (lowestOpen.Source != id.Source || !context.IsCurrent(lowestOpen.Source, lowestOpen.Epoch))
            return;

        foreach (var region in regions)
        {
            if (!region.IsAuthoritative || !region.Transfers.Outcomes.ContainsKey(id))
                continue;

            causes.Accept(region, id, from);
            region.Transfers.Outcomes.Remove(id);
            region.Transfers.ForgetBelow(lowestOpen);
        }
    }

    private void OnTransferQuery(string from, in TransferQuery query)
    {
        var (id, (traveller, target), senderEpoch) = query;

        // The query makes its sender's epoch known, so the previous owner's commit is ignored from now on (rule T2).
        // After a restore the sender may be one of the source's parts, whose epochs differ.
        var isSplit = context.Map.RegionAround(id.Source) is null && context.Map.Epochs.HasParts(id.Source);
        if (!(isSplit || context.IsCurrent(id.Source, senderEpoch)) || regions.Around(target) is not { IsAuthoritative: true } region)
            return;

        if (!region.Transfers.Outcomes.ContainsKey(id) && region.Transfers.IsBelowWatermark(id))
        {
            // The source closed this transfer, so it only asks if a forfeit has rolled it back. It keeps what it has; a player's row then decides.
            if (senderEpoch > id.Epoch)
                channel.Send(region, from, new TransferAnswer(id, new TransferDecision(Arrived: false, traveller)));
            return;
        }

        if (!region.Transfers.Outcomes.ContainsKey(id))
            Decide(region, id, arrived: false, traveller);
        if (!AnswerIfDurable(region, id, region.Transfers.Outcomes[id], from))
            AnnounceIfDurable(region, id, region.Transfers.Outcomes[id], from);
    }
}
