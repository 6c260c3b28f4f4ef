using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.Building;
using PlanetarySurvival.Simulation.Chat;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.Simulation.Ownership;
using PlanetarySurvival.Simulation.Paths;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Replication;
using PlanetarySurvival.Simulation.Rules;
using PlanetarySurvival.Simulation.Snapshots;
using PlanetarySurvival.Simulation.Status;
using PlanetarySurvival.Simulation.Streaming;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.Simulation.Transfers;
using PlanetarySurvival.Simulation.Visibility;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Crafting;
using PlanetarySurvival.World.Edits;

namespace PlanetarySurvival.Simulation.Gameplay;

/// <summary>
/// What players do beyond a face with their hands: the owner there does it. Material crosses only as item drops, by the transfer rules, so that it is never
/// lost and never there twice: what was dug or taken comes into the player's hands as item drops, and what is filled goes there as one. If nobody can take an
/// item drop, it lies where it came from. Who is to trade beyond a face is called over.
/// </summary>
internal sealed class Errands(TickContext context, OwnedRegions regions, PlayerRoster players, GroundEdits edits, GameStage game) : IFrameReceiver, ICargoHandler
{
    /// <summary>Errands that are not answered; more are refused.</summary>
    private const int OpenMax = 4096;

    /// <summary>A client waits for three seconds, and then knows that it does not know.</summary>
    private const uint OpenTicksMax = 5 * ProtocolLimits.TickRate / 2;

    private const double VoxelMetres = ChunkId.VoxelUnits / (double)WorldPosition.UnitsPerMetre;

    private readonly List<Errand> _open = [];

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
        if (context.Map.Region(target) is not { Open: true, Owner: { } owner } || !context.IsLinked(owner) || _open.Count == OpenMax)
            return ActionRefusal.Unreachable;

        // The client repeats it at the next owner.
        if (player.Region.Lifecycle.IsWindingDown)
            return ActionRefusal.TooSoon;

        // The player's state is the next entry of the log: with it the input is safe that asks.
        var region = player.Region;
        var errand = new Errand(player, target, action, place) { Number = region.Log.Number + 1, UntilTick = context.Tick + OpenTicksMax };
        if (action.Kind == PlayerActionKind.Fill)
        {
            var units = Math.Min(player.Inventory[action.Item.Number], UnitsOf(action.Size));
            if (units == 0)
                return ActionRefusal.NotCarried;
            if (region.Entities.RoomInTransit <= 0)
                return ActionRefusal.Full;

            player.Inventory[action.Item.Number] -= units;
            var fill = new TransferPayload.Fill(player.Id, errand.Sequence, action.Size, place, action.Hand);
            region.Transfers.Send((action.Item, units), Above(player.Place), target, fill);
            (errand.IsSent, errand.Awaited) = (true, 1);
        }

        _open.Add(errand);
        region.Transfers.OpenErrands++;
        return ActionRefusal.None;
    }

    /// <summary>Sends what is safe, and ends what cannot go on.</summary>
    public void Step()
    {
        for (var i = _open.Count - 1; i >= 0; i--)
        {
            var errand = _open[i];
            var isLate = context.Tick >= errand.UntilTick;
            if (!errand.IsSent && (isLate || errand.Region.Lease.HasEnded))
                Close(errand, new ActionAnswer(errand.Sequence, isLate ? ActionRefusal.Unreachable : ActionRefusal.TooSoon, 0, 0, default));
            else if (isLate || (errand.Answer is not null && errand.Region.Lease.HasEnded))
                Close(errand, errand.Answer);
            else if (!errand.IsSent && errand.Region.IsAuthoritative && errand.Region.Durability.DurableNumber >= errand.Number)
                Send(errand);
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
        if (Find(order.Player, order.Sequence) is { } errand)
            Close(errand, errand.Answer ?? new ActionAnswer(errand.Sequence, ActionRefusal.Unreachable, 0, 0, default));
        return isBack;
    }

    private Errand? Find(PlayerId player, uint sequence)
    {
        foreach (var errand in _open)
        {
            if (errand.Player == player && errand.Sequence == sequence)
                return errand;
        }

        return null;
    }

    private void Send(Errand errand)
    {
        errand.IsSent = true;
        if (context.Map.Region(errand.Target) is not { Open: true, Owner: { } owner } || !context.IsLinked(owner))
        {
            End(errand, new ActionAnswer(errand.Sequence, ActionRefusal.Unreachable, 0, 0, default));
            return;
        }

        var request = new RemoteActionRequest(
            errand.Region.Id, errand.Region.Epoch, errand.Target, errand.Player, errand.PlayerEpoch, errand.Sequence, errand.Action, errand.Place);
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

    /// <summary>Somebody over there wants to trade with a player of ours, who is to go there.</summary>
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
        var refusal = action.Kind != PlayerActionKind.Dig || !region.Id.Contains(place) || !GroundEdits.TryBall(place, action.Size, out var ball)
            ? ActionRefusal.Impossible
            : IsCrowded(region) ? ActionRefusal.Full : edits.Dig(region, ball, ref amounts, out unearned);
        return (new ActionAnswer(order.Sequence, refusal, 0, 0, Gained(amounts)), Send(region, amounts, place, source, order, unearned));
    }

    private static Inventory Gained(in MaterialAmounts amounts)
    {
        var gained = new Inventory();
        for (var i = 0; i < Inventory.MaterialCount; i++)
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
        for (var i = 0; i < Inventory.MaterialCount; i++)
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
    private static bool IsCrowded(OwnedRegion region) => region.Entities.RoomInTransit < Inventory.MaterialCount;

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
        if (Find(frame.Player, frame.Answer.Sequence) is not { Answer: null } errand)
            return;

        errand.Drops = frame.Drops;
        errand.Awaited += errand.Drops;
        End(errand, frame.Answer);
    }

    private void CountDown(TransferPayload.Items order)
    {
        if (Find(order.Player, order.Sequence) is not { } errand)
            return;

        errand.Awaited--;
        if (errand.Answer is { } answer)
            End(errand, answer);
    }

    /// <summary>Tells the player, once everything is here that the answer speaks of.</summary>
    private void End(Errand errand, in ActionAnswer answer)
    {
        errand.Answer = answer;
        if (errand.Awaited <= 0)
            Close(errand, answer);
    }

    /// <summary>Without an answer the action may or may not have been done, and the client reports just that.</summary>
    private void Close(Errand errand, ActionAnswer? answer)
    {
        if (!_open.Remove(errand))
            return;

        errand.Region.Transfers.OpenErrands--;

        // A fill that has used up all material sends no item drop that could complete it.
        if (answer?.Refusal == ActionRefusal.None && errand is { Drops: 0, Awaited: <= 0 } &&
            players.Find(errand.Player) is { IsFrozen: false, Region.IsAuthoritative: true } actor &&
            game.Describe(actor, errand.Action, errand.Place) is { } done)
            game.Raise(actor, PlayerEvent.AfterAction, done);

        if (answer is null)
            OutcomeUnknown?.Invoke(errand.Player, errand.Sequence);
        else if (players.Find(errand.Player) is { Client: not null } player)
            ActionStage.Tell(context, player, answer.Value);
        else if (errand.Client is { } client)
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
        var refusal = !region.Id.Contains(order.Place) || !GroundEdits.TryBall(order.Place, order.Size, out var ball)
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

    private sealed class Errand(Player player, RegionId target, in PlayerAction action, WorldPosition place)
    {
        public PlayerId Player { get; } = player.Id;

        /// <summary>It stands by here if the player moves on, and still takes the answer.</summary>
        public Client? Client { get; } = player.Client;

        public ulong PlayerEpoch { get; } = player.Epoch;

        /// <summary>The player's.</summary>
        public OwnedRegion Region { get; } = player.Region;

        public uint Sequence { get; } = player.Inputs.Applied;

        public RegionId Target { get; } = target;

        public PlayerAction Action { get; } = action;

        public WorldPosition Place { get; } = place;

        /// <summary>It leaves when the log is safe up to here.</summary>
        public ulong Number { get; set; }

        public bool IsSent { get; set; }

        /// <summary>It ends then, with or without an answer.</summary>
        public uint UntilTick { get; init; }

        /// <summary>What is to arrive before the player is told.</summary>
        public int Awaited { get; set; }

        public ActionAnswer? Answer { get; set; }

        /// <summary>The item drops that the answer announces.</summary>
        public int Drops { get; set; }
    }
}
