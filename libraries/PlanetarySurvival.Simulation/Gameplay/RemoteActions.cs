using PlanetarySurvival.Simulation.Building;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Rules;
using PlanetarySurvival.Simulation.Transfers;
using PlanetarySurvival.World.Crafting;
using PlanetarySurvival.World.Edits;

namespace PlanetarySurvival.Simulation.Gameplay;

/// <summary>
/// Actions beyond a region boundary, which the other region carries out. Material crosses only as item drops, in transfers, so it is never
/// lost or doubled: what was dug or taken comes to the player that way, and the material of a fill goes there. An item drop that nobody can
/// take stays where it came from. A trade calls the other player over.
/// </summary>
internal sealed class RemoteActions(TickContext context, OwnedRegions regions, PlayerRoster players, TerrainTools edits, GameStage game)
    : IFrameReceiver, ICargoHandler
{
    /// <summary>The most remote actions that await their answers. Further ones are refused.</summary>
    private const int OpenMax = 4096;

    /// <summary>Less than the three seconds after which a client reports an unknown outcome.</summary>
    private const uint OpenTicksMax = 5 * ProtocolLimits.TickRate / 2;

    private const double VoxelMetres = ChunkId.VoxelUnits / (double)WorldPosition.UnitsPerMetre;

    private readonly List<RemoteAction> _open = [];

    /// <summary>Tells the simulator of each input whose action went to another region, which never said what came of it.</summary>
    public Action<PlayerId, uint>? OutcomeUnknown { get; set; }

    public void Register(FrameRouter frames)
    {
        frames.On<RemoteActionRequest>(OnRequest);
        frames.On<RemoteActionAnswer>(OnAnswer);
    }

    /// <summary>Whether the player's last action will be answered when another region has done it. The game then hears of it too.</summary>
    public bool IsOpen(Player player) => Find(player.Id, player.Inputs.Applied) is not null;

    /// <summary>A player's hand reaches for a place in another region. Nothing was done if this is a refusal.</summary>
    public ActionRefusal Begin(Player player, in PlayerAction action, WorldPosition place, RegionId target)
    {
        if (!context.Reaches(context.Map.Region(target)) || _open.Count == OpenMax)
            return ActionRefusal.Unreachable;

        // The client repeats it at the next owner.
        if (player.Region.Lifecycle.IsWindingDown)
            return ActionRefusal.TooSoon;

        // The player's state is the next entry of the log: with it the input is safe that asks.
        var region = player.Region;
        var remote = new RemoteAction(player, target, action, place) { Number = region.Log.Number + 1, UntilTick = context.Tick + OpenTicksMax };
        if (action.Kind == PlayerActionKind.Fill)
        {
            var units = Math.Min(player.Inventory[action.Item.Number], UnitsOf(action.Size));
            if (units == 0)
                return ActionRefusal.NotCarried;
            if (region.Entities.RoomInTransit <= 0)
                return ActionRefusal.Full;

            player.Inventory[action.Item.Number] -= units;
            var fill = new TransferPayload.Fill(player.Id, remote.Sequence, action.Size, place, action.Hand);
            region.Transfers.Send((action.Item, units), Above(player.Place), target, fill);
            remote.IsSent = true;
            remote.Awaited = 1;
        }

        _open.Add(remote);
        region.Transfers.OpenRemoteActions++;
        return ActionRefusal.None;
    }

    /// <summary>Sends what is safe, and ends what cannot go on.</summary>
    public void Step()
    {
        for (var i = _open.Count - 1; i >= 0; i--)
        {
            var remote = _open[i];
            var isLate = context.Tick >= remote.UntilTick;
            if (!remote.IsSent && (isLate || remote.Region.Lease.HasEnded))
                Close(remote, new ActionAnswer(remote.Sequence, isLate ? ActionRefusal.Unreachable : ActionRefusal.TooSoon, 0, 0, default));
            else if (isLate || (remote.Answer is not null && remote.Region.Lease.HasEnded))
                Close(remote, remote.Answer);
            else if (!remote.IsSent && remote.Region.IsAuthoritative && remote.Region.Durability.DurableNumber >= remote.Number)
                Send(remote);
        }
    }

    public bool? TryReceive(OwnedRegion region, string from, in EntityCommit commit) => commit.Payload switch
    {
        TransferPayload.Items items => TryGive(region, commit.Entity, items),
        TransferPayload.Fill fill => TryFill(region, from, commit.Id.Source, commit.Entity, fill),
        _ => null,
    };

    /// <summary>An item drop that was sent has arrived.</summary>
    public void Arrived(TransferPayload payload)
    {
        if (payload is TransferPayload.Fill fill)
            CountDown(new TransferPayload.Items(fill.Player, fill.Sequence));
    }

    /// <summary>An item drop that was sent has not arrived. False if it stays and lies here.</summary>
    public bool TryPutBack(OwnedRegion region, in EntityRecord drop, TransferPayload payload)
    {
        if (payload is not TransferPayload.Fill order)
            return false;

        var isBack = TryGive(region, drop, new TransferPayload.Items(order.Player, order.Sequence));
        if (isBack)
            region.Entities.Remove(drop.Body.Id);

        // Without an answer it was never sent.
        if (Find(order.Player, order.Sequence) is { } remote)
            Close(remote, remote.Answer ?? new ActionAnswer(remote.Sequence, ActionRefusal.Unreachable, 0, 0, default));
        return isBack;
    }

    private RemoteAction? Find(PlayerId player, uint sequence)
    {
        foreach (var remote in _open)
        {
            if (remote.Player == player && remote.Sequence == sequence)
                return remote;
        }

        return null;
    }

    private void Send(RemoteAction remote)
    {
        remote.IsSent = true;
        if (context.Map.Region(remote.Target) is not { Open: true, Owner: { } owner } || !context.IsLinked(owner))
        {
            End(remote, new ActionAnswer(remote.Sequence, ActionRefusal.Unreachable, 0, 0, default));
            return;
        }

        var request = new RemoteActionRequest(
            remote.Region.Id, remote.Region.Epoch, remote.Target, remote.Player, remote.PlayerEpoch, remote.Sequence, remote.Action, remote.Place);
        if (owner == context.Server)
            OnRequest(owner, request);
        else
            context.Output.Send(owner, request, Deadline.None);
    }

    private void OnRequest(string from, in RemoteActionRequest request)
    {
        var (source, sourceEpoch, target, player, playerEpoch, sequence, action, place) = request;
        if (player.IsNone)
            return;

        var order = new TransferPayload.Items(player, sequence) { Completes = action };
        var region = regions.Of(target);
        var isMoving = region is not { Lifecycle.IsWindingDown: false } || !context.IsCurrent(source, sourceEpoch) ||
            players.Find(player)?.Epoch > playerEpoch;
        var answer = new ActionAnswer(sequence, isMoving ? ActionRefusal.TooSoon : ActionRefusal.Unreachable, 0, 0, default);
        var drops = 0;
        using var visit = context.Trail.Enter(target, player);
        if (!isMoving && region is { IsAuthoritative: true })
        {
            (answer, drops) = action.Kind switch
            {
                PlayerActionKind.Take => Take(region, source, new BodyId(action.Target), order),
                PlayerActionKind.Trade => (Call(region, source, new PlayerId(action.Target), sequence), 0),
                _ => Dig(region, source, action, place, order),
            };
        }

        Answer(from, player, answer, drops);
    }

    private static (ActionAnswer Answer, int Entities) Take(OwnedRegion region, RegionId source, BodyId id, TransferPayload.Items order)
    {
        if (!region.Entities.TryGet(id, out var drop) || !drop.IsDrop || region.Entities.IsFrozen(id) || region.Transfers.IsLeaving(id))
            return (new ActionAnswer(order.Sequence, ActionRefusal.Gone, 0, 0, default), 0);

        region.Transfers.Queue(id, source, order);
        var gained = new Stock { [drop.Item] = drop.Units };
        return (new ActionAnswer(order.Sequence, ActionRefusal.None, id.Value, 0, gained.Inventory) { GainedBag = gained.Bag }, 1);
    }

    /// <summary>A player in another region wants to trade, so this region's player is transferred there.</summary>
    private ActionAnswer Call(OwnedRegion region, RegionId source, PlayerId id, uint sequence)
    {
        var player = players.Find(id);
        var isHere = player?.Region == region;
        if (isHere)
            player!.Crossing.DrawnTo = source;
        return new ActionAnswer(sequence, isHere ? ActionRefusal.Elsewhere : ActionRefusal.Gone, 0, 0, default);
    }

    private (ActionAnswer Answer, int Entities) Dig(
        OwnedRegion region, RegionId source, in PlayerAction action, WorldPosition place, TransferPayload.Items order)
    {
        var (amounts, unearned) = (new MaterialAmounts(), 0L);
        var refusal = action.Kind != PlayerActionKind.Dig || !region.Id.Contains(place) || !TerrainTools.TryBall(place, action.Size, out var ball)
            ? ActionRefusal.Impossible
            : IsCrowded(region) ? ActionRefusal.Full : edits.Dig(region, ball, ref amounts, out unearned);
        return (new ActionAnswer(order.Sequence, refusal, 0, 0, Gained(amounts)), Send(region, amounts, place, source, order, unearned));
    }

    private static Inventory Gained(in MaterialAmounts amounts)
    {
        var gained = new Inventory();
        for (var i = 0; i < Item.MaterialsMax; i++)
            gained[i] = (uint)amounts[i];
        return gained;
    }

    /// <summary>Makes an item drop of each material and sends them. There is room.</summary>
    /// <returns>How many.</returns>
    private static int Send(
        OwnedRegion region, in MaterialAmounts amounts, WorldPosition place, RegionId target, TransferPayload.Items order,
        long unearned = 0)
    {
        var drops = 0;
        for (var i = 0; i < Item.MaterialsMax; i++)
        {
            if (amounts[i] == 0)
                continue;

            var part = Math.Min(unearned, amounts[i]);
            unearned -= part;
            region.Transfers.Send(((Material)i, (uint)amounts[i]), place, target, order with { UnearnedUnits = (uint)part });
            order = order with { Completes = default };
            drops++;
        }

        return drops;
    }

    /// <summary>More than a ball of that size holds: what a cube around it does.</summary>
    private static uint UnitsOf(byte size)
    {
        var edge = size / 8.0 / VoxelMetres;
        return Math.Min((uint)(edge * edge * edge * PlayerAction.UnitsPerSize), EntityRecord.UnitsMax);
    }

    /// <summary>A metre above a place, where nothing is in the way of an item drop that has to stay.</summary>
    private static WorldPosition Above(WorldPosition place)
    {
        var metres = Math.Max(1, place.DistanceMetres(default));
        return place.Offset((long)(place.X / metres), (long)(place.Y / metres), (long)(place.Z / metres));
    }

    /// <summary>Whether there may be no room for an item drop of each material.</summary>
    private static bool IsCrowded(OwnedRegion region) => region.Entities.RoomInTransit < Item.MaterialsMax;

    private void Answer(string to, PlayerId player, in ActionAnswer answer, int drops)
    {
        var frame = new RemoteActionAnswer(player, (byte)drops, answer);
        if (to == context.Server)
            OnAnswer(to, frame);
        else
            context.Output.Send(to, frame, Deadline.None);
    }

    private void OnAnswer(string from, in RemoteActionAnswer frame)
    {
        if (Find(frame.Player, frame.Answer.Sequence) is not { Answer: null } remote)
            return;

        remote.Drops = frame.Drops;
        remote.Awaited += remote.Drops;
        End(remote, frame.Answer);
    }

    private void CountDown(TransferPayload.Items order)
    {
        if (Find(order.Player, order.Sequence) is not { } remote)
            return;

        remote.Awaited--;
        if (remote.Answer is { } answer)
            End(remote, answer);
    }

    /// <summary>Tells the player, once everything is here that the answer speaks of.</summary>
    private void End(RemoteAction remote, in ActionAnswer answer)
    {
        remote.Answer = answer;
        if (remote.Awaited <= 0)
            Close(remote, answer);
    }

    /// <summary>Without an answer the action may or may not have been done, and the client reports just that.</summary>
    private void Close(RemoteAction remote, ActionAnswer? answer)
    {
        if (!_open.Remove(remote))
            return;

        remote.Region.Transfers.OpenRemoteActions--;

        // A fill that has used up all material sends no item drop that could complete it.
        if (answer?.Refusal == ActionRefusal.None && remote is { Drops: 0, Awaited: <= 0 } &&
            players.Find(remote.Player) is { IsFrozen: false, Region.IsAuthoritative: true } actor &&
            game.Describe(actor, remote.Action, remote.Place) is { } done)
            game.Raise(actor, PlayerEvent.AfterAction, done);

        if (answer is null)
            OutcomeUnknown?.Invoke(remote.Player, remote.Sequence);
        else if (players.Find(remote.Player) is { Client: not null } player)
            ActionStage.Tell(context, player, answer.Value);
        else if (remote.Client is { } client)
            ActionStage.Tell(context, client, answer.Value);
    }

    /// <summary>An item drop arrives for a player. False if that cannot be: it then stays where it was.</summary>
    private bool TryGive(OwnedRegion region, in EntityRecord drop, TransferPayload.Items order)
    {
        if (players.Find(order.Player) is not { } player || player.Region != region || player.IsFrozen || ActionStage.IsFull(player.Inventory))
            return false;

        player.Add(drop.Item, drop.Units);
        if (Find(order.Player, order.Sequence)?.Action.Kind == PlayerActionKind.Dig)
            player.Progress = player.Progress.Gain(Lessons.Digging(drop.Units - Math.Min(drop.Units, order.UnearnedUnits)));
        if (order.Completes.Kind != PlayerActionKind.None)
            Complete(player, order.Completes, drop);
        player.Unsaved = true;
        player.LogExchange();
        CountDown(order);
        return true;
    }

    /// <summary>Runs <c>AfterAction</c> in the frame of the arrival, so that a crash can neither skip nor repeat it.</summary>
    private void Complete(Player player, in PlayerAction action, in EntityRecord drop)
    {
        if (game.Describe(player, action, drop.Body.Place) is not { } done)
            return;

        if (action.Kind == PlayerActionKind.Take)
        {
            var taken = Surroundings.Of(drop) with { Metres = done.Place.DistanceMetres(player.Place) };
            done = done with { Target = taken, Item = context.Content.FindItem(drop.Item)?.Name };
        }

        game.Raise(player, PlayerEvent.AfterAction, done);
    }

    /// <summary>The same for one that is to be filled in.</summary>
    private bool TryFill(OwnedRegion region, string from, RegionId source, in EntityRecord drop, TransferPayload.Fill order)
    {
        if (!drop.Item.IsMaterial)
            return false;

        var carried = new MaterialAmounts();
        carried[drop.Item.Number] = drop.Units;
        var refusal = !region.Id.Contains(order.Place) || !TerrainTools.TryBall(order.Place, order.Size, out var ball)
            ? ActionRefusal.Impossible
            : region.Lifecycle.IsWindingDown ? ActionRefusal.TooSoon
            : IsCrowded(region) ? ActionRefusal.Full : edits.Fill(region, ball, (Material)drop.Item.Number, ref carried);
        if (refusal != ActionRefusal.None)
        {
            Answer(from, order.Player, new ActionAnswer(order.Sequence, refusal, 0, 0, default), 0);
            return false;
        }

        // What is left comes back, and with it whatever gave way.
        var action = new PlayerAction(PlayerActionKind.Fill, order.Hand, (Material)drop.Item.Number, order.Size, 0, 0, 0, 0);
        var rest = new TransferPayload.Items(order.Player, order.Sequence) { Completes = action };
        var drops = Send(region, carried, order.Place, source, rest);
        var spent = drop.Units - (uint)carried[drop.Item.Number];
        carried[drop.Item.Number] = 0;
        Answer(from, order.Player, new ActionAnswer(order.Sequence, refusal, 0, spent, Gained(carried)), drops);
        return true;
    }

    private sealed class RemoteAction(Player player, RegionId target, in PlayerAction action, WorldPosition place)
    {
        public PlayerId Player { get; } = player.Id;

        /// <summary>The client still takes the answer if its player moves on.</summary>
        public Client? Client { get; } = player.Client;

        public ulong PlayerEpoch { get; } = player.Epoch;

        /// <summary>The player's region.</summary>
        public OwnedRegion Region { get; } = player.Region;

        public uint Sequence { get; } = player.Inputs.Applied;

        public RegionId Target { get; } = target;

        public PlayerAction Action { get; } = action;

        public WorldPosition Place { get; } = place;

        /// <summary>The request is sent once the log is durable up to this entry.</summary>
        public ulong Number { get; set; }

        public bool IsSent { get; set; }

        /// <summary>The action ends at this tick, with or without an answer.</summary>
        public uint UntilTick { get; init; }

        /// <summary>What is to arrive before the player is told.</summary>
        public int Awaited { get; set; }

        public ActionAnswer? Answer { get; set; }

        /// <summary>The item drops that the answer announces.</summary>
        public int Drops { get; set; }
    }
}
