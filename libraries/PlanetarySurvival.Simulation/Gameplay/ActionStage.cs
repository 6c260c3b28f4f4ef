using PlanetarySurvival.Simulation.Building;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Rules;
using PlanetarySurvival.Simulation.Snapshots;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.Simulation.Transfers;
using PlanetarySurvival.Simulation.Visibility;
using PlanetarySurvival.World.Crafting;
using PlanetarySurvival.World.Edits;
using PlanetarySurvival.World.Queries;
using PlanetarySurvival.World.Reach;
using PlanetarySurvival.World.Structures;

namespace PlanetarySurvival.Simulation.Gameplay;

/// <summary>
/// Does what players do with their hands: digging, filling, taking, dropping, making, trading, building. What the world loses the inventory gains, and both go
/// into the region's log together, so that no crash comes between them.
/// </summary>
internal sealed partial class ActionStage(
    TickContext context, OwnedRegions regions, TerrainLedger terrain, SolidStructures solids, TerrainTools edits,
    RemoteActions remoteActions, EntityCopies entities, Trades trades, StructureActions structures, Construction construction,
    DropPiles piles, PieceActions pieces, SceneryEdits scenery, GameStage game)
{
    /// <summary>An inventory that holds more of a material takes no more: a dig gives at most 10,000 units.</summary>
    private const uint CarriedMax = uint.MaxValue - (1 << 20);

    // The present action as the game has allowed it; null if it has no handlers for that.
    private BuiltInAction? _allowed;

    /// <summary>Applies the action of the input that was just applied, and answers it.</summary>
    public void Apply(Player player, in PlayerAction action)
    {
        var carried = player.Items;
        _allowed = null;
        var (refusal, body) = Try(player, action);
        var isOpen = remoteActions.IsOpen(player);
        game.Flush();
        if (refusal == ActionRefusal.None && !isOpen && _allowed is { } done)
        {
            var isNew = done.Target.Id.IsNone && player.Region.Entities.TryGet(body, out _);
            game.Raise(player, PlayerEvent.AfterAction, isNew ? done with { Target = Created(player, body) } : done);
        }

        if (refusal == ActionRefusal.None && !CraftRules.AreFor(action.Kind))
            player.LogExchange();
        if (!isOpen)
            Answer(player, action, refusal, body, carried);
    }

    private static Entity Created(Player player, BodyId body)
    {
        player.Region.Entities.TryGet(body, out var entity);
        return Surroundings.Of(entity) with { Metres = entity.Body.Place.DistanceMetres(player.Place) };
    }

    /// <summary>Whether the player reaches a place, and the game allows the action there.</summary>
    private ActionRefusal Permits(Player player, in PlayerAction action, WorldPosition place) =>
        Reaches(player, action, place) is not ActionRefusal.None and var refusal ? refusal : Asks(player, action, place);

    private ActionRefusal Asks(Player player, in PlayerAction action, WorldPosition place) =>
        (_allowed = game.Describe(player, action, place)) is { } asked
            ? game.Raise(player, PlayerEvent.BeforeAction, asked)
            : ActionRefusal.None;

    private ActionRefusal Trade(Player player, in PlayerAction action) =>
        Asks(player, action, player.Place) is not ActionRefusal.None and var refusal ? refusal : trades.Try(player, action);

    private (ActionRefusal Refusal, BodyId Body) Try(Player player, in PlayerAction action)
    {
        if (player.Game.Destination is not null || !player.Pace.TryAct(player.Inputs.Applied, action.Hand))
            return (ActionRefusal.TooSoon, default);

        if (action.Kind is PlayerActionKind.Dig or PlayerActionKind.Take or PlayerActionKind.Fetch or PlayerActionKind.Harvest &&
            context.Content.IsOverloaded(player.Items))
            return (ActionRefusal.Overloaded, default);

        var place = player.Place.Offset(action.X, action.Y, action.Z);
        return action.Kind switch
        {
            PlayerActionKind.Dig or PlayerActionKind.Fill => (Edit(player, action, place), default),
            PlayerActionKind.Take => Take(player, action),
            PlayerActionKind.Drop => Drop(player, action, place),
            PlayerActionKind.Trade => (Trade(player, action), default),
            PlayerActionKind.Build => Build(player, action, place),
            > PlayerActionKind.Build and <= PlayerActionKind.Mend => Use(player, action),
            PlayerActionKind.Game => (Play(player, action), default),
            >= PlayerActionKind.PlacePiece when solids.Scenery is null => (ActionRefusal.Impossible, default),
            PlayerActionKind.PlacePiece => PlacePiece(player, action, place),
            PlayerActionKind.Harvest => Harvest(player, action),
            > PlayerActionKind.PlacePiece => UsePiece(player, action),
            _ => (Craft(player, action), default),
        };
    }

    private ActionRefusal Craft(Player player, in PlayerAction action)
    {
        var items = player.Items;
        var refusal = CraftRules.Apply(context.Content, action, ref items, ref player.Progress);
        player.Items = items;
        return refusal;
    }

    private ActionRefusal Play(Player player, in PlayerAction action)
    {
        if (!game.TryFindTarget(player, action, out var target) || (target.Id.IsPlayer && game.AsSeen(target, player) is null))
            return ActionRefusal.Gone;

        var refusal = target.Id.IsNone ? ActionRefusal.None : Reaches(player, action, target, seenBy: null);
        return refusal == ActionRefusal.None || (game.IsJudgedAsSeen(action, target) && ReachesAsSeen(player, action, target))
            ? game.Act(player, action, target, reachesNow: refusal == ActionRefusal.None)
            : refusal;
    }

    private bool ReachesAsSeen(Player player, in PlayerAction action, in Entity target) =>
        Reaches(player, action, target, seenBy: player) == ActionRefusal.None;

    private ActionRefusal Reaches(Player player, in PlayerAction action, in Entity target, Player? seenBy)
    {
        if (!target.IsUpright)
            return Reaches(player, action, seenBy is null ? target.Place : game.AsSeen(target, seenBy)!.Value.Place);
        if (game.FigureOf(target, seenBy) is not { } figure)
            return ActionRefusal.Gone;

        var refusal = Reaches(player, action, figure.Middle.ToWorld());
        return refusal != ActionRefusal.None && figure.Eyes is { } eyes ? Reaches(player, action, eyes.ToWorld()) : refusal;
    }

    /// <summary>Like <see cref="Permits"/>, but the player may also reach the item drop where it saw it.</summary>
    private ActionRefusal PermitsTaking(Player player, in PlayerAction action, WorldPosition place)
    {
        var refusal = Reaches(player, action, place);
        var drop = new Entity { Id = new BodyId(action.Target), Place = place };
        return refusal == ActionRefusal.None || ReachesAsSeen(player, action, drop) ? Asks(player, action, place) : refusal;
    }

    private ActionRefusal Edit(Player player, in PlayerAction action, WorldPosition place)
    {
        if (context.Content.Find(action.Item) is not { Id.IsMaterial: true } || !TerrainTools.TryBall(place, action.Size, out var ball))
            return ActionRefusal.Impossible;
        if (Permits(player, action, place) is not ActionRefusal.None and var refusal)
            return refusal;
        if (!player.Region.Id.Contains(place))
            return Elsewhere(player, action, place, context.Map.RegionAt(place)?.Region ?? default);
        if (action.Kind == PlayerActionKind.Fill && player.Inventory[action.Item.Number] == 0)
            return ActionRefusal.NotCarried;
        if (IsFull(player.Inventory))
            return ActionRefusal.Full;

        var amounts = Amounts(player.Inventory);
        var (before, unearned) = (amounts.Total, 0L);
        refusal = action.Kind == PlayerActionKind.Dig
            ? edits.Dig(player.Region, ball, ref amounts, out unearned)
            : edits.Fill(player.Region, ball, (Material)action.Item.Number, ref amounts);
        for (var i = 0; i < Item.MaterialsMax; i++)
            player.Inventory[i] = (uint)amounts[i];
        if (action.Kind == PlayerActionKind.Dig)
            player.Progress = player.Progress.Gain(Lessons.Digging((ulong)(amounts.Total - before - unearned)));
        return refusal;
    }

    private (ActionRefusal Refusal, BodyId Body) Take(Player player, in PlayerAction action)
    {
        var (region, id) = (player.Region, new BodyId(action.Target));
        if (!region.Entities.TryGet(id, out var entity))
            return (TakeElsewhere(player, action, id), default);
        if (PermitsTaking(player, action, entity.Body.Place) is not ActionRefusal.None and var refusal)
            return (refusal, default);
        if (!entity.IsDrop || region.Entities.IsFrozen(id))
            return (entity.IsDrop ? ActionRefusal.Elsewhere : ActionRefusal.Impossible, default);

        region.Entities.Remove(id);
        player.Add(entity.Item, entity.Units);
        return (ActionRefusal.None, id);
    }

    private ActionRefusal TakeElsewhere(Player player, in PlayerAction action, BodyId id)
    {
        if (!TryFind(id, out var holder, out var place))
            return ActionRefusal.Gone;

        return PermitsTaking(player, action, place) is not ActionRefusal.None and var refusal
            ? refusal
            : Elsewhere(player, action, place, holder);
    }

    /// <summary>Where a body is, here or beyond a border.</summary>
    private bool TryFind(BodyId id, out RegionId holder, out WorldPosition place)
    {
        (holder, place) = (default, default);
        foreach (var region in regions)
        {
            if (region.Entities.TryGet(id, out var entity))
                (holder, place) = (region.Id, entity.Body.Place);
        }

        if (holder.IsNone && entities.TryGet(id, out var copy))
            (holder, place) = (copy.Region, copy.Entity.Body.Place);
        return !holder.IsNone;
    }

    private (ActionRefusal Refusal, BodyId Body) Build(Player player, in PlayerAction action, WorldPosition place)
    {
        if (Permits(player, action, place) is not ActionRefusal.None and var unreached)
            return (unreached, default);

        var refusal = construction.TryBuild(player, action.Target, place, game.ClanOf, out var built);
        if (refusal == ActionRefusal.Elsewhere)
            return (Draw(player, context.Map.RegionAt(built.Body.Place)), default);

        if (refusal is ActionRefusal.None or ActionRefusal.TooSoon)
            player.Crossing.Visit();
        if (refusal != ActionRefusal.None)
            return (refusal, default);

        structures.Record(StructureEventKind.Built, player, built, default);
        return (ActionRefusal.None, built.Body.Id);
    }

    private (ActionRefusal Refusal, BodyId Body) Use(Player player, in PlayerAction action)
    {
        var id = new BodyId(action.Target);
        var isHere = player.Region.Entities.TryGet(id, out var entity);
        var (holder, place) = (player.Region.Id, entity.Body.Place);
        if (!isHere && !TryFind(id, out holder, out place))
            return (ActionRefusal.Gone, default);
        if (Permits(player, action, place) is not ActionRefusal.None and var unreached)
            return (unreached, default);
        if (!isHere)
            return (Draw(player, context.Map.Region(holder) ?? context.Map.RegionAt(place)), default);

        player.Crossing.Visit();
        var refusal = structures.Apply(player, action, entity);
        return (refusal, refusal == ActionRefusal.None ? id : default);
    }

    /// <summary>A structure and an inventory change together only within one region, so the player is transferred to the structure's and tries again.</summary>
    private static ActionRefusal Draw(Player player, RegionView? region)
    {
        if (region is null)
            return ActionRefusal.Unreachable;

        player.Crossing.DrawnTo = region.Region;
        return ActionRefusal.Elsewhere;
    }

    private (ActionRefusal Refusal, BodyId Body) Drop(Player player, in PlayerAction action, WorldPosition place)
    {
        var (region, item) = (player.Region, action.ItemId);
        if (action.Size == 0 || context.Content.FindItem(item) is null)
            return (ActionRefusal.Impossible, default);
        if (Permits(player, action, place) is not ActionRefusal.None and var refusal)
            return (refusal, default);
        if (GroundQueries.Depth(terrain.Field, region.Origin, place.RelativeTo(region.Origin)) > 0 || solids.IsInScenery(place))
            return (ActionRefusal.Blocked, default);

        var units = Math.Min(player.Items[item], action.Size * item.UnitsPerSize);
        if (units == 0)
            return (ActionRefusal.NotCarried, default);

        var drop = EntityRecord.AtRest(region.NextBody(), item, units, place, context.Content).ExpiringAt(context.LitterExpiry);
        if (!piles.TryDrop(region, drop with { DroppedBy = player.Id }, out var id))
            return (ActionRefusal.Full, default);

        player.Remove(item, units);
        return (ActionRefusal.None, id);
    }

    /// <summary>Terrain and walls stop every action. Other structures only stop picking up and the game's actions: machines stand close together.</summary>
    private ActionRefusal Reaches(Player player, in PlayerAction action, WorldPosition place)
    {
        var (origin, pose) = (player.Region.Origin, player.Pose.ToPose());

        // An action on a place must not exempt a wall by naming it as its target.
        var isOnPlace = action.Kind is PlayerActionKind.Dig or PlayerActionKind.Fill or PlayerActionKind.Drop or PlayerActionKind.Build
            or PlayerActionKind.PlacePiece;
        var used = isOnPlace ? default : new BodyId(action.Target);
        return ToolRules.Check(pose, action.Hand, place.RelativeTo(origin), player.Body, player.Yaw, terrain.Field, origin) switch
        {
            ReachAnswer.Plausible => ToolRules.IsObstructed(
                pose.Of(action.Hand).Position, place, player.Body, player.Yaw, origin, solids, used,
                wallsOnly: action.Kind is not (PlayerActionKind.Take or PlayerActionKind.Game)) ? ActionRefusal.Blocked : ActionRefusal.None,
            ReachAnswer.ToolBlocked => ActionRefusal.Blocked,
            _ => ActionRefusal.OutOfReach,
        };
    }

    /// <summary>
    /// Only a player's own region can change together with its inventory. A player who acts beyond a boundary is therefore transferred if
    /// it stands near enough. Otherwise the other region carries out a remote action.
    /// </summary>
    private ActionRefusal Elsewhere(Player player, in PlayerAction action, WorldPosition place, RegionId region)
    {
        if (region.IsNone || region.DistanceMetres(player.Place) >= SimulationOptions.TransferHysteresisMetres)
            return IsFull(player.Inventory) ? ActionRefusal.Full : remoteActions.Begin(player, action, place, region);

        player.Crossing.DrawnTo = region;
        return ActionRefusal.Elsewhere;
    }

    private void Answer(Player player, in PlayerAction action, ActionRefusal refusal, BodyId body, in Stock carried)
    {
        var gained = player.Items;
        gained.Remove(carried);
        var (before, after) = (carried[action.ItemId], player.Items[action.ItemId]);
        var spent = before > after && !CraftRules.AreFor(action.Kind) && action.Kind != PlayerActionKind.Game ? before - after : 0;
        var contents = player.Region.Entities.TryGet(body, out var entity) ? entity.Structure?.State.Items ?? default : default;
        if (action.Kind is PlayerActionKind.Strike or PlayerActionKind.Mend)
            spent = entity.Blows;
        else if (action.Kind >= PlayerActionKind.PlacePiece)
            spent = solids.Scenery?.FindPiece(body.Value, HandOf(player, action), ReachLimits.ToolMetresMax)?.Damage ?? 0;
        Tell(context, player, new ActionAnswer(player.Inputs.Applied, refusal, body.Value, spent, gained.Inventory, contents.Inventory)
        {
            GainedBag = gained.Bag,
            ContentsBag = contents.Bag,
        });
    }

    /// <summary>Answers a player's client, if it has one. The bag and components go first, so that they are up to date when the result is reported.</summary>
    public static void Tell(TickContext context, Player player, ActionAnswer answer)
    {
        if (player.Client is not { } client)
            return;

        client.Feed.Components?.SendOwn(context, player);
        Tell(context, client, answer);
    }

    public static void Tell(TickContext context, Client client, ActionAnswer answer)
    {
        if (!client.KnowsGame)
            answer = answer with { GainedBag = default, ContentsBag = default };
        var length = answer.Write(context.Output.Reserve(ActionAnswer.SizeMax + answer.GainedBag.Size + answer.ContentsBag.Size));
        context.Output.CommitClient(client.Connection, length, Delivery.Reliable);
    }

    private static MaterialAmounts Amounts(in Inventory inventory)
    {
        var amounts = new MaterialAmounts();
        for (var i = 0; i < Item.MaterialsMax; i++)
            amounts[i] = inventory[i];
        return amounts;
    }

    /// <summary>
    /// Whether a count in an inventory could overflow. No player may carry that much, but the rest of a fill always comes back.
    /// </summary>
    public static bool IsFull(in Inventory inventory)
    {
        for (var i = 0; i < Item.MaterialsMax; i++)
        {
            if (inventory[i] > CarriedMax)
                return true;
        }

        return false;
    }
}
