using System.Buffers.Binary;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.GameServer.Actions;
using PlanetarySurvival.GameServer.Bodies;
using PlanetarySurvival.GameServer.Players;
using PlanetarySurvival.GameServer.Regions;
using PlanetarySurvival.GameServer.Simulation;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.GameServer.Transfers;

/// <summary>
/// Hands players and lumps over from region to region by the transfer rules (architecture, "Transfer rules"). The way of one: intent into the log →
/// safe → commit to the target's owner, the traveller frozen → arrival into the target's log → safe, and a player in the database → answer → gone from
/// here → safe → close. Each message is repeated until it is answered and does nothing the second time. A target on this very server takes the same way,
/// without the network.
/// </summary>
/// <remarks>
/// A transfer goes to a cell: the smallest region there can be. Whoever acts for the region around it decides, so that a question always finds the one who
/// knows, however regions are divided or united meanwhile. Frames, each a kind and a TransferId (20 bytes), then:
/// <code>
/// commit    target cell (8), µs that the player has not used yet (4; see TimeBudget), PlayerRecord with the epoch at the source and the
///           body relative to the region that was there
/// lump      target cell (8), Lump, LumpOrder (37): the commit of a lump
/// answer    arrived (1), Traveller (16)
/// close     lowest id of the source region that is still open (20)
/// question  Traveller (16), target cell (8), epoch of the asker's region (8)
/// </code></remarks>
internal sealed class TransferProtocol(ServerWorld world, Errands errands, TransferRelay relay)
{
    /// <summary>Ticks between repetitions: 100 ms.</summary>
    private const uint TicksPerRepeat = 9;

    /// <summary>An intent that could not be committed for so long is given up (rule T5); the player turns around at the wall.</summary>
    private const uint IntentTicksMax = 180;

    /// <summary>After a refusal or an abort the player is not offered again for so long.</summary>
    private const uint RetryTicks = 45;

    /// <summary>A lump that found no room stays where it is, and with it the others of its region, for five seconds.</summary>
    private const uint LumpRetryTicks = 5 * ProtocolLimits.TickRate;

    private const uint ReplacedTicks = 60 * ProtocolLimits.TickRate;

    private const int CommitTimeOffset = 1 + TransferId.Size + 8;

    private const int FrameSizeMax = 1 + 2 * TransferId.Size + 32 + PlayerRecord.SizeMax;

    private readonly Queue<byte[]> _toSelf = new();
    private readonly List<OutgoingTransfer> _scratch = [];
    private readonly List<Player> _crossing = [];
    private readonly LeavingLumps _lumps = new(world);

    /// <summary>Begins and continues the transfers out of regions that act.</summary>
    public void Step()
    {
        foreach (var region in world.Regions)
        {
            if (!region.Acting)
                continue;

            if (!region.IsSettling)
                BeginCrossings(region);
            BeginSent(region);
            Continue(region);
            AnswerSafeOutcomes(region);
        }

        // A hand-over between two regions of this server takes the same steps; each round may answer the one before.
        for (var i = _toSelf.Count; i > 0; i--)
            OnFrame(world.Server, _toSelf.Dequeue());
    }

    /// <summary>Takes over the open intents of a former owner: each is asked about before its traveller does anything (rule T3).</summary>
    public static void Inherit(OwnedRegion region, TransferId id, in TransferIntent intent, PlayerRecord? record)
    {
        var transfer = new OutgoingTransfer(id, intent, TransferState.Asking) { Committed = record };
        region.Outgoing.Add(id, transfer);
        if (region.Players.Find(player => Traveller.Of(player.Id, player.Epoch) == transfer.Traveller) is { } present)
            present.Transfer = transfer;
    }

    /// <summary>One of the five frames arrived.</summary>
    public void OnFrame(string from, ReadOnlySpan<byte> frame)
    {
        var reader = new WireReader(frame);
        var kind = (PeerFrameKind)reader.Byte();
        var id = TransferId.Read(ref reader);
        if (reader.Failed)
            return;

        switch (kind)
        {
            case PeerFrameKind.TransferCommit:
                OnCommit(from, id, ref reader);
                break;
            case PeerFrameKind.LumpCommit:
                OnLump(from, id, ref reader);
                break;
            case PeerFrameKind.TransferAnswer:
                OnAnswer(from, id, ref reader);
                break;
            case PeerFrameKind.TransferClose:
                OnClose(id, ref reader);
                break;
            case PeerFrameKind.TransferQuestion:
                OnQuestion(from, id, ref reader);
                break;
        }
    }

    private void BeginCrossings(OwnedRegion region)
    {
        _crossing.Clear();
        foreach (var player in region.Players)
        {
            if (player.Transfer is null && player.IsVisible && !player.IsLeaving(world.Tick) && world.Tick >= player.TransferAfterTick &&
                (!player.DrawnTo.IsNone || IsBeyond(region, player.Body.Position)))
                _crossing.Add(player);
        }

        foreach (var player in _crossing)
        {
            // Where it stands; or, if it works beyond a face and stands near enough not to come back at once, there.
            var drawnTo = player.DrawnTo.IsNone ? null : world.Map.Region(player.DrawnTo);
            var isNear = drawnTo?.Region.DistanceMetres(player.Place) < world.Options.TransferHysteresisMetres;
            player.DrawnTo = default;
            if ((isNear ? drawnTo : world.Map.RegionAt(player.Place)) is { Owner: { } owner, Open: true } target && target.Region != region.Id &&
                CanReach(region, owner))
                player.Transfer = Begin(region, Traveller.Of(player.Id, player.Epoch), target.Region, player.Place);
        }

        foreach (var (lump, target) in _lumps.Of(region))
        {
            if (world.Map.Region(target)?.Owner is { } owner && world.IsLinked(owner) && region.Bodies.TryGet(lump, out var rolling))
                Begin(region, Traveller.Of(lump), target, rolling.Body.Place);
        }
    }

    private void BeginSent(OwnedRegion region)
    {
        foreach (var (lump, target, order) in region.Sent)
        {
            if (region.Bodies.TryGet(lump, out var sent))
                Begin(region, Traveller.Of(lump), target, order.Fills ? order.Place : sent.Body.Place, order);
        }

        region.Sent.Clear();
    }

    private OutgoingTransfer Begin(OwnedRegion region, Traveller traveller, RegionId target, WorldPosition place, in LumpOrder order = default)
    {
        var intent = new TransferIntent(traveller, target.PartAt(place, RegionId.LevelMax));
        var id = new TransferId(region.Id, region.Epoch, ++region.TransferCount);
        var transfer = new OutgoingTransfer(id, intent, TransferState.Intended)
        {
            Number = region.Log.Intent(id, intent),
            BeganTick = world.Tick,
            Order = order,
        };
        region.Outgoing.Add(id, transfer);
        return transfer;
    }

    private void Continue(OwnedRegion region)
    {
        _scratch.Clear();
        _scratch.AddRange(region.Outgoing.Values);
        foreach (var transfer in _scratch)
        {
            var target = world.Map.RegionAround(transfer.Target);
            var owner = target is { Open: true } ? target.Owner : null;
            var reachable = owner is not null && (transfer.Traveller.IsLump ? world.IsLinked(owner) : CanReach(region, owner));
            var repeats = world.Tick - transfer.SentTick >= TicksPerRepeat;
            switch (transfer.State)
            {
                case TransferState.Intended when transfer.Traveller.IsLump:
                    ContinueLump(region, transfer, reachable ? owner : null);
                    break;
                case TransferState.Intended:
                    ContinueIntent(region, transfer, target?.Region ?? transfer.Target, reachable ? owner : null);
                    break;
                case TransferState.Committed when reachable && repeats:
                    SendCommit(region, transfer, owner!);
                    break;
                case TransferState.Committed or TransferState.Asking when owner is not null && repeats:
                    SendQuestion(region, transfer, owner);
                    break;
            }
        }
    }

    private void ContinueIntent(OwnedRegion region, OutgoingTransfer transfer, RegionId target, string? owner)
    {
        var player = world.Players.GetValueOrDefault(transfer.Traveller.Player);
        if (player?.Transfer != transfer)
        {
            Abort(region, transfer, null);
        }
        else if (player.IsLeaving(world.Tick))
        {
            Abort(region, transfer, player);
        }
        else if (owner is not null && region.SafeNumber >= Math.Max(transfer.Number, player.ExchangedNumber))
        {
            transfer.Committed = player.Record();
            Commit(region, transfer, owner, WriteCommit(region, transfer, target, player));
        }
        else if (world.Tick - transfer.BeganTick > IntentTicksMax || target.DistanceMetres(player.Place) > world.Options.TransferHysteresisMetres)
        {
            Abort(region, transfer, player);
        }
    }

    private void ContinueLump(OwnedRegion region, OutgoingTransfer transfer, string? owner)
    {
        if (!region.Bodies.TryGet(transfer.Traveller.Lump, out var lump))
        {
            Abort(region, transfer, null);
        }
        else if (owner is not null && region.SafeNumber >= transfer.Number)
        {
            region.Bodies.Freeze(lump.Body.Id);
            Commit(region, transfer, owner, WriteCommit(transfer, lump));
        }
        else if (world.Tick - transfer.BeganTick > IntentTicksMax)
        {
            Abort(region, transfer, null);
            Stay(region, transfer);
        }
    }

    private void Commit(OwnedRegion region, OutgoingTransfer transfer, string owner, byte[] commit)
    {
        transfer.State = TransferState.Committed;
        transfer.CommittedTick = world.Tick;
        transfer.Commit = commit;
        SendCommit(region, transfer, owner);
    }

    /// <summary>Only the source knows that nothing was sent yet, so it may abort alone (rule T5).</summary>
    private void Abort(OwnedRegion region, OutgoingTransfer transfer, Player? player)
    {
        Close(region, transfer, null);
        if (player is null)
            return;

        player.Transfer = null;
        player.TransferAfterTick = world.Tick + RetryTicks;
    }

    private static byte[] WriteCommit(OwnedRegion region, OutgoingTransfer transfer, RegionId target, Player player)
    {
        var record = player.Record() with
        {
            Region = target,
            Body = player.Body with { Position = WorldPosition.Rebase(player.Body.Position, region.Origin, target.Origin) },
        };
        Span<byte> buffer = stackalloc byte[FrameSizeMax];
        var writer = new WireWriter(buffer);
        writer.Byte((byte)PeerFrameKind.TransferCommit);
        transfer.Id.Write(ref writer);
        writer.UInt64(transfer.Target.Packed);
        writer.UInt32(0); // at CommitTimeOffset, anew in each repetition
        record.Write(ref writer);
        return buffer[..writer.Length].ToArray();
    }

    private static byte[] WriteCommit(OutgoingTransfer transfer, in Lump lump)
    {
        Span<byte> buffer = stackalloc byte[FrameSizeMax];
        var writer = new WireWriter(buffer);
        writer.Byte((byte)PeerFrameKind.LumpCommit);
        transfer.Id.Write(ref writer);
        writer.UInt64(transfer.Target.Packed);
        lump.Write(ref writer);
        transfer.Order.Write(ref writer);
        return buffer[..writer.Length].ToArray();
    }

    private void SendCommit(OwnedRegion region, OutgoingTransfer transfer, string owner)
    {
        transfer.SentTick = world.Tick;
        var frame = world.Output.Reserve(FrameSizeMax);
        transfer.Commit.CopyTo(frame);

        // While the player is frozen its client goes on, and will want to catch up over there.
        if (!transfer.Traveller.IsLump)
        {
            var left = world.Players.GetValueOrDefault(transfer.Traveller.Player)?.Time.Microseconds ?? 0;
            BinaryPrimitives.WriteInt32LittleEndian(frame[CommitTimeOffset..], left);
        }

        Send(owner, transfer.Commit.Length, region.LeaseUntil);
    }

    private void SendQuestion(OwnedRegion region, OutgoingTransfer transfer, string owner)
    {
        transfer.SentTick = world.Tick;
        var writer = Begin(PeerFrameKind.TransferQuestion, transfer.Id);
        transfer.Intent.Write(ref writer);
        writer.UInt64(region.Epoch);
        Send(owner, writer.Length, region.LeaseUntil);
    }

    private void OnCommit(string from, TransferId id, ref WireReader reader)
    {
        var packed = reader.UInt64();
        var microseconds = (int)Math.Min(reader.UInt32(), int.MaxValue);
        var record = PlayerRecord.Read(ref reader);

        if (!reader.Complete || Undecided(from, id, packed) is not { } region || !record.Region.Overlaps(region.Id))
            return;

        var room = world.Players.Count < world.Options.PlayersPerServerMax || from == world.Server;
        if (!room || world.Players.GetValueOrDefault(record.Id) is { } present && present.Epoch > record.Epoch)
            Decide(region, id, arrived: false, Traveller.Of(record.Id, record.Epoch));
        else
            Arrive(region, id, record.In(region.Id), microseconds, from);
    }

    private void OnLump(string from, TransferId id, ref WireReader reader)
    {
        var packed = reader.UInt64();
        var lump = Lump.Read(ref reader);
        var order = LumpOrder.Read(ref reader);
        if (!reader.Complete || lump.Structure is not null || Undecided(from, id, packed) is not { } region)
            return;

        // One that comes back before its departure was answered has been there.
        var traveller = Traveller.Of(lump.Body.Id);
        if (region.Outgoing.Values.FirstOrDefault(transfer => transfer.Traveller == traveller && transfer.State != TransferState.Intended) is { } left)
            End(region, left, from, arrived: true);

        var arrived = order.IsNone ? region.Bodies.Add(lump.Awake()) == BodyRefusal.None : errands.TryTake(region, from, id.Source, lump, order);
        if (arrived && order.IsNone)
            region.Unsaved.Lumps[lump.Body.Id] = region.Log.Lump(lump);
        Decide(region, id, arrived, traveller);
    }

    /// <summary>The region that a commit is for, if it has to decide; what it has decided already is answered again.</summary>
    private OwnedRegion? Undecided(string from, TransferId id, ulong packed)
    {
        // T2: a source that has been replaced is not heard; its successor asks.
        if (!RegionId.TryUnpack(packed, out var target) || !world.IsCurrent(id.Source, id.Epoch) || world.RegionAround(target) is not { Acting: true } region)
            return null;

        if (!region.Outcomes.TryGetValue(id, out var known))
            return IsBelowWatermark(region, id) ? null : region;

        if (AnswerIfSafe(region, id, known, from))
            NoteAnswered(region, id, from);
        return null;
    }

    private void Arrive(OwnedRegion region, TransferId id, in PlayerRecord record, int microseconds, string from)
    {
        var client = default(Connections.Client);
        if (world.Players.TryGetValue(record.Id, out var former))
        {
            // The frozen copy at the source, or one that has come back before its departure was answered. It may have logged in anew meanwhile, so neither
            // the older session's client nor its input numbers carry over.
            client = former.Client?.Session == record.Session ? former.Client : null;
            world.Remove(former);
        }

        var number = Decide(region, id, arrived: true, Traveller.Of(record.Id, record.Epoch));
        var player = Player.From(record with { Epoch = record.Epoch + 1 }, region, world);
        (player.Time, player.ArrivalUnconfirmed, player.ArrivalNumber) = (new TimeBudget(world.Now, microseconds), from != world.Server, number + 1);
        world.Add(player);
        player.Logged(region.Log.Player(player));
        region.SaveSoon = true;
        if (client is not null)
            (client.Player, player.Client) = (player, client);
    }

    private ulong Decide(OwnedRegion region, TransferId id, bool arrived, Traveller traveller)
    {
        var decision = new TransferDecision(arrived, traveller);
        var number = region.Log.Outcome(id, decision);

        // A player's own state is the entry after an arrival, a lump's is one before; both are safe before the source hears of it.
        region.Outcomes[id] = new TransferOutcome(decision, arrived && !traveller.IsLump ? number + 1 : number, world.Tick);
        return number;
    }

    /// <summary>Answers go out at the commit's repetition too; this is the first moment at which they may (rule T6).</summary>
    private void AnswerSafeOutcomes(OwnedRegion region)
    {
        foreach (var (id, outcome) in region.Outcomes)
        {
            if (!outcome.IsAnswered && world.Map.Region(id.Source)?.Owner is { } source && AnswerIfSafe(region, id, outcome, source))
                region.Answered.Add((id, source));
        }

        foreach (var (id, source) in region.Answered)
            NoteAnswered(region, id, source);
        region.Answered.Clear();
    }

    private void NoteAnswered(OwnedRegion region, TransferId id, string source)
    {
        var outcome = region.Outcomes[id];
        if (outcome.IsAnswered)
            return;

        region.Outcomes[id] = outcome with { IsAnswered = true };
        if (outcome.Decision.Traveller.IsLump)
            return;

        // A commit is decided on before its tick is counted, and answered within one.
        var ticks = world.Tick > outcome.DecidedTick ? world.Tick - outcome.DecidedTick - 1 : 0;
        world.Output.Requests.Add(new TransferTaken(id, outcome.Decision.Traveller.Player, region.Id, source, outcome.Decision.Arrived, ticks));
    }

    private bool AnswerIfSafe(OwnedRegion region, TransferId id, in TransferOutcome outcome, string to)
    {
        if (region.SafeNumber < outcome.Number)
            return false;

        // A join reads the row: until it says k + 1, the source keeps its record and answers "moving".
        var (arrived, traveller) = outcome.Decision;
        if (arrived && !traveller.IsLump && (region.Noted is null || region.DatabaseNumber < outcome.Number))
            return false;

        Answer(region, id, outcome.Decision, to);
        return true;
    }

    private void Answer(OwnedRegion region, TransferId id, in TransferDecision decision, string to)
    {
        var writer = Begin(PeerFrameKind.TransferAnswer, id);
        decision.Write(ref writer);
        Send(to, writer.Length, region.LeaseUntil);
    }

    private void OnAnswer(string from, TransferId id, ref WireReader reader)
    {
        var decision = TransferDecision.Read(ref reader);

        // Whoever has the source's space has its open transfers.
        if (!reader.Complete || world.RegionAround(id.Source) is not { Acting: true } region)
            return;

        if (region.Outgoing.TryGetValue(id, out var transfer))
        {
            if (transfer.State != TransferState.Intended)
                End(region, transfer, from, decision.Arrived);
        }
        else if (!region.Closing.Any(closing => closing.Id == id))
        {
            // Answered once more, and closed before. While the end is not safe the target must not forget: whoever has this region next would ask.
            SendClose(region, id, from);
        }
    }

    /// <summary>The target has decided.</summary>
    private void End(OwnedRegion region, OutgoingTransfer transfer, string from, bool arrived)
    {
        if (transfer.Traveller.IsLump)
            EndLump(region, transfer, arrived);
        else
            EndPlayer(region, transfer, from, arrived);

        Close(region, transfer, from);
    }

    private static void Close(OwnedRegion region, OutgoingTransfer transfer, string? to)
    {
        region.Outgoing.Remove(transfer.Id);
        region.Closing.Enqueue((transfer.Id, to, region.Log.IntentClosed(transfer.Id)));
    }

    private void EndLump(OwnedRegion region, OutgoingTransfer transfer, bool arrived)
    {
        var lump = transfer.Traveller.Lump;
        if (!arrived)
        {
            Stay(region, transfer);
            region.LumpsLeaveAtTick = transfer.Order.IsNone ? world.Tick + LumpRetryTicks : region.LumpsLeaveAtTick;
            return;
        }

        if (region.Bodies.Remove(lump))
            region.Unsaved.Lumps[lump] = region.Log.LumpGone(lump);
        errands.Arrived(transfer.Order);
    }

    /// <summary>The lump is still ours.</summary>
    private void Stay(OwnedRegion region, OutgoingTransfer transfer)
    {
        if (region.Bodies.TryGet(transfer.Traveller.Lump, out var lump) && !errands.TryPutBack(region, lump, transfer.Order))
            region.Bodies.Thaw(lump.Body.Id);
    }

    private void EndPlayer(OwnedRegion region, OutgoingTransfer transfer, string from, bool arrived)
    {
        var player = region.Players.Find(player => player.Transfer == transfer);
        if (arrived && player is not null)
        {
            region.Log.PlayerGone(player.Id);
            world.HandOver(player, from);
        }
        else if (arrived && !region.Players.Exists(present => present.Id == transfer.Traveller.Player))
        {
            // It may have come back before the answer did; then it is here, at a higher epoch.
            region.Log.PlayerGone(transfer.Traveller.Player);
        }
        else if (player is not null)
        {
            player.Transfer = null;
            player.TransferAfterTick = world.Tick + RetryTicks;
        }
        else if (transfer.Committed is { } record && !world.Players.ContainsKey(record.Id))
        {
            // It arrived in another region of this server, and that region was lost before the arrival was durable.
            world.Add(Player.From(record, region, world));
        }

        var asked = transfer.CommittedTick == 0;
        var target = world.Map.RegionAround(transfer.Target)?.Region ?? transfer.Target;
        world.Output.Requests.Add(new TransferEnded(
            transfer.Id, transfer.Traveller.Player, target, from, arrived, asked ? 0 : transfer.CommittedTick - transfer.BeganTick,
            asked ? 0 : world.Tick - transfer.CommittedTick));
    }

    /// <summary>
    /// Nobody asks any more about transfers out of regions that were divided or united since: all of them were closed first. A close that got lost on its way
    /// would be waited for in vain. Only where the coordinators began anew were they not, and whoever has the space then asks within a minute.
    /// </summary>
    public void ForgetReplacedSources()
    {
        foreach (var region in world.Regions)
        {
            foreach (var outcomes in region.Outcomes.GroupBy(outcome => outcome.Key.Source, outcome => outcome.Value.DecidedTick).ToArray())
            {
                var source = outcomes.Key;
                if (region.Acting && world.Map.Region(source) is null && world.Map.Epochs.Of(source) is > 0 and var epoch &&
                    outcomes.All(decided => world.Tick - decided > ReplacedTicks))
                    Forget(region, new TransferId(source, epoch, 0));
            }
        }
    }

    private static void Forget(OwnedRegion region, TransferId lowestOpen)
    {
        foreach (var old in region.Outcomes.Keys.Where(known => known.Source == lowestOpen.Source && known.IsBelow(lowestOpen)).ToArray())
            region.Outcomes.Remove(old);
        if (region.Watermarks.TryGetValue(lowestOpen.Source, out var mark) && !mark.IsBelow(lowestOpen))
            return;

        region.Watermarks[lowestOpen.Source] = lowestOpen;
        region.Log.Watermark(lowestOpen);
    }

    /// <summary>The source's close is safe before it is sent (rule T6).</summary>
    public void SendSafeCloses()
    {
        foreach (var region in world.Regions)
        {
            while (region.Acting && region.Closing.TryPeek(out var closing) && closing.Number <= region.SafeNumber)
            {
                region.Closing.Dequeue();
                if (closing.To is { } target)
                    SendClose(region, closing.Id, target);
            }
        }
    }

    private void SendClose(OwnedRegion region, TransferId id, string to)
    {
        var lowest = new TransferId(region.Id, region.Epoch, region.TransferCount + 1);
        foreach (var open in region.Outgoing.Keys)
            lowest = open.IsBelow(lowest) ? open : lowest;

        // Whoever has this region next would ask about those whose end is not safe here.
        foreach (var (ended, _, _) in region.Closing)
            lowest = ended.IsBelow(lowest) ? ended : lowest;

        var writer = Begin(PeerFrameKind.TransferClose, id);
        lowest.Write(ref writer);
        Send(to, writer.Length, region.LeaseUntil);
    }

    private void OnClose(TransferId id, ref WireReader reader)
    {
        var lowestOpen = TransferId.Read(ref reader);
        if (!reader.Complete || lowestOpen.Source != id.Source || !world.IsCurrent(lowestOpen.Source, lowestOpen.Epoch))
            return;

        foreach (var region in world.Regions)
        {
            if (!region.Acting || !region.Outcomes.ContainsKey(id))
                continue;

            region.Outcomes.Remove(id);
            Forget(region, lowestOpen);
        }
    }

    private void OnQuestion(string from, TransferId id, ref WireReader reader)
    {
        var (traveller, target) = TransferIntent.Read(ref reader);
        var askerEpoch = reader.UInt64();

        // The question makes the asker's epoch known: the former owner's commit is not heard from now on (rule T2).
        if (!reader.Complete || !world.IsCurrent(id.Source, askerEpoch) || world.RegionAround(target) is not { Acting: true } region)
            return;

        if (!region.Outcomes.ContainsKey(id) && IsBelowWatermark(region, id))
        {
            // The source closed this transfer, so it only asks if a forfeit has rolled it back. It keeps what it has; a player's row then decides.
            if (askerEpoch > id.Epoch)
                Answer(region, id, new TransferDecision(Arrived: false, traveller), from);
            return;
        }

        if (!region.Outcomes.ContainsKey(id))
            Decide(region, id, arrived: false, traveller);
        if (AnswerIfSafe(region, id, region.Outcomes[id], from))
            NoteAnswered(region, id, from);
    }

    private static bool IsBelowWatermark(OwnedRegion region, TransferId id) =>
        region.Watermarks.TryGetValue(id.Source, out var mark) && id.IsBelow(mark);

    /// <summary>
    /// Players cross to another server only from a region with an in-sync replica: without one, every step of the transfer would wait for the database.
    /// </summary>
    private bool CanReach(OwnedRegion region, string owner) => owner == world.Server || (region.BackupCounts && world.IsLinked(owner));

    private bool IsBeyond(OwnedRegion region, System.Numerics.Vector3 position)
    {
        var margin = world.Options.TransferHysteresisMetres;
        var far = region.Id.EdgeMetres + margin;
        return position.X < -margin || position.Y < -margin || position.Z < -margin || position.X > far || position.Y > far || position.Z > far;
    }

    private WireWriter Begin(PeerFrameKind kind, TransferId id)
    {
        var writer = new WireWriter(world.Output.Reserve(FrameSizeMax));
        writer.Byte((byte)kind);
        id.Write(ref writer);
        return writer;
    }

    private void Send(string to, int length, long deadline)
    {
        if (to == world.Server)
        {
            _toSelf.Enqueue(world.Output.Reserve(FrameSizeMax)[..length].ToArray());
            return;
        }

        if (!world.IsLinked(to))
            relay.Add(to, world.Output.Reserve(FrameSizeMax)[..length]);

        world.Output.Deadline = deadline;
        world.Output.CommitPeer(to, length);
        world.Output.Deadline = long.MaxValue;
    }
}
