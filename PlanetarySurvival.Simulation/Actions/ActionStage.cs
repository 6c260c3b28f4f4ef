using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.Borders;
using PlanetarySurvival.Simulation.State;
using PlanetarySurvival.Simulation.Structures;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Crafting;
using PlanetarySurvival.World.Edits;
using PlanetarySurvival.World.Queries;
using PlanetarySurvival.World.Reach;

namespace PlanetarySurvival.Simulation.Actions;

/// <summary>
/// Does what players do with their hands: digging, filling, taking, dropping, making, trading, building. What the world loses the inventory gains, and both go
/// into the region's log together, so that no crash comes between them.
/// </summary>
internal sealed class ActionStage(ServerWorld world, GroundEdits edits, Errands errands, LumpCopies lumps, Trades trades, StructureActions structures)
{
    /// <summary>An inventory that holds more of a material takes no more: a dig gives at most 10,000 units.</summary>
    private const uint CarriedMax = uint.MaxValue - (1 << 20);

    /// <summary>From within 2 m of a region everything is in reach that stands so far beyond its faces.</summary>
    private const double BuildMetresBeyond = 4;

    /// <summary>Applies the action of the input that was just applied, and answers it.</summary>
    public void Apply(Player player, in PlayerAction action)
    {
        var carried = player.Inventory;
        var (refusal, body) = Try(player, action);
        if (refusal == ActionRefusal.None && !CraftRules.AreFor(action.Kind))
            player.LogExchange();
        if (!errands.IsOpen(player.Id, player.Inputs.Applied))
            Answer(player, action, refusal, body, carried);
    }

    private (ActionRefusal Refusal, BodyId Body) Try(Player player, in PlayerAction action)
    {
        if (player.Inputs.Applied < player.ActsFromInput)
            return (ActionRefusal.TooSoon, default);

        player.ActsFromInput = player.Inputs.Applied + PlayerAction.TicksBetween;
        if (action.Kind is PlayerActionKind.Dig or PlayerActionKind.Take or PlayerActionKind.Fetch &&
            CarryRules.IsOverloaded(GameContent.Standard, player.Inventory))
            return (ActionRefusal.Overloaded, default);

        var place = player.Place.Offset(action.X, action.Y, action.Z);
        return action.Kind switch
        {
            PlayerActionKind.Dig or PlayerActionKind.Fill => (Edit(player, action, place), default),
            PlayerActionKind.Take => Take(player, action),
            PlayerActionKind.Drop => Drop(player, action, place),
            PlayerActionKind.Trade => (trades.Try(player, action), default),
            >= PlayerActionKind.Build and <= PlayerActionKind.Mend => Use(player, action, place),
            _ => (CraftRules.Apply(GameContent.Standard, action, ref player.Inventory, ref player.Progress), default),
        };
    }

    private ActionRefusal Edit(Player player, in PlayerAction action, WorldPosition place)
    {
        if (action.Item.Number >= Inventory.MaterialCount || !GroundEdits.TryBall(place, action.Size, out var ball))
            return ActionRefusal.Impossible;
        if (Reaches(player, action.Hand, place) is not ActionRefusal.None and var refusal)
            return refusal;
        if (!player.Region.Id.Contains(place))
            return Elsewhere(player, action, place, world.Map.RegionAt(place)?.Region ?? default);
        if (action.Kind == PlayerActionKind.Fill && player.Inventory[action.Item.Number] == 0)
            return ActionRefusal.NotCarried;
        if (IsFull(player.Inventory))
            return ActionRefusal.Full;

        var amounts = Amounts(player.Inventory);
        var before = amounts.Total;
        refusal = action.Kind == PlayerActionKind.Dig
            ? edits.Dig(player.Region, ball, ref amounts)
            : edits.Fill(player.Region, ball, (Material)action.Item.Number, ref amounts);
        for (var i = 0; i < Inventory.MaterialCount; i++)
            player.Inventory[i] = (uint)amounts[i];
        if (action.Kind == PlayerActionKind.Dig)
            player.Progress = player.Progress.Gain(Lessons.Digging((ulong)(amounts.Total - before)));
        return refusal;
    }

    private (ActionRefusal Refusal, BodyId Body) Take(Player player, in PlayerAction action)
    {
        var (region, id) = (player.Region, new BodyId(action.Target));
        if (!region.Bodies.TryGet(id, out var lump))
            return (TakeElsewhere(player, action, id), default);
        if (Reaches(player, action.Hand, lump.Body.Place) is not ActionRefusal.None and var refusal)
            return (refusal, default);
        if (region.Bodies.IsFrozen(id))
            return (lump.Structure is null ? ActionRefusal.Elsewhere : ActionRefusal.Impossible, default);

        region.Bodies.Remove(id);
        player.Inventory[lump.Item.Number] += lump.Units;
        return (ActionRefusal.None, id);
    }

    private ActionRefusal TakeElsewhere(Player player, in PlayerAction action, BodyId id)
    {
        if (!TryFind(id, out var holder, out var place))
            return ActionRefusal.Gone;

        return Reaches(player, action.Hand, place) is not ActionRefusal.None and var refusal ? refusal : Elsewhere(player, action, place, holder);
    }

    /// <summary>Where a body is, here or beyond a border.</summary>
    private bool TryFind(BodyId id, out RegionId holder, out WorldPosition place)
    {
        (holder, place) = (default, default);
        foreach (var region in world.Regions)
        {
            if (region.Bodies.TryGet(id, out var lump))
                (holder, place) = (region.Id, lump.Body.Place);
        }

        if (holder.IsNone && lumps.TryGet(id, out var copy))
            (holder, place) = (copy.Region, copy.Lump.Body.Place);
        return !holder.IsNone;
    }

    /// <summary>
    /// Structures are built and used only in the player's region. Whoever stands near enough to another one goes over. A new one may stand a little beyond a
    /// face: else nobody could build a base where one lies in the ground.
    /// </summary>
    private (ActionRefusal Refusal, BodyId Body) Use(Player player, in PlayerAction action, WorldPosition place)
    {
        var region = player.Region.Id;
        if (action.Kind == PlayerActionKind.Build && region.DistanceMetres(place) > BuildMetresBeyond)
            region = world.Map.RegionAt(place)?.Region ?? default;
        else if (action.Kind != PlayerActionKind.Build && !TryFind(new BodyId(action.Target), out region, out place))
            return (ActionRefusal.Gone, default);
        if (Reaches(player, action.Hand, place) is not ActionRefusal.None and var refusal)
            return (refusal, default);
        if (region == player.Region.Id)
            return structures.Apply(player, action, place);

        if (!region.IsNone && region.DistanceMetres(player.Place) < world.Options.TransferHysteresisMetres)
            player.DrawnTo = region;
        return (ActionRefusal.Elsewhere, default);
    }

    private (ActionRefusal Refusal, BodyId Body) Drop(Player player, in PlayerAction action, WorldPosition place)
    {
        var region = player.Region;
        if (action.Size == 0 || GameContent.Standard.Find(action.Item) is null)
            return (ActionRefusal.Impossible, default);
        if (Reaches(player, action.Hand, place) is not ActionRefusal.None and var refusal)
            return (refusal, default);
        if (GroundQueries.Depth(world.Field, region.Origin, place.RelativeTo(region.Origin)) > 0)
            return (ActionRefusal.Blocked, default);

        var units = Math.Min(player.Inventory[action.Item.Number], action.Size * action.Item.UnitsPerSize);
        if (units == 0)
            return (ActionRefusal.NotCarried, default);

        var lump = Lump.AtRest(region.NextBody(), action.Item, units, place);
        if (region.Bodies.Add(lump) != BodyRefusal.None)
            return (ActionRefusal.Full, default);

        player.Inventory[action.Item.Number] -= units;
        return (ActionRefusal.None, lump.Body.Id);
    }

    private ActionRefusal Reaches(Player player, Hand hand, WorldPosition place)
    {
        var origin = player.Region.Origin;
        return ToolRules.Check(player.Pose.ToPose(), hand, place.RelativeTo(origin), player.Body, player.Yaw, world.Field, origin) switch
        {
            ReachAnswer.Plausible => ActionRefusal.None,
            ReachAnswer.ToolBlocked => ActionRefusal.Blocked,
            _ => ActionRefusal.OutOfReach,
        };
    }

    /// <summary>
    /// Only the region that a player belongs to can change together with its inventory. So whoever works beyond a face goes over, if it stands near enough to
    /// belong there; from further away the owner there does it.
    /// </summary>
    private ActionRefusal Elsewhere(Player player, in PlayerAction action, WorldPosition place, RegionId region)
    {
        if (region.IsNone || region.DistanceMetres(player.Place) >= world.Options.TransferHysteresisMetres)
            return IsFull(player.Inventory) ? ActionRefusal.Full : errands.Begin(player, action, place, region);

        player.DrawnTo = region;
        return ActionRefusal.Elsewhere;
    }

    private void Answer(Player player, in PlayerAction action, ActionRefusal refusal, BodyId body, in Inventory carried)
    {
        var gained = new Inventory();
        for (var i = 0; i < Inventory.ItemCount; i++)
            gained[i] = player.Inventory[i] > carried[i] ? player.Inventory[i] - carried[i] : 0;
        var (before, after) = (carried[action.Item.Number], player.Inventory[action.Item.Number]);
        var spent = before > after && !CraftRules.AreFor(action.Kind) ? before - after : 0;
        var contents = player.Region.Bodies.TryGet(body, out var lump) ? lump.Structure?.Contents ?? default : default;
        if (action.Kind is PlayerActionKind.Strike or PlayerActionKind.Mend)
            spent = lump.Blows;
        Tell(world, player, new ActionAnswer(player.Inputs.Applied, refusal, body.Value, spent, gained, contents));
    }

    /// <summary>Answers a player's client, if it has one.</summary>
    public static void Tell(ServerWorld world, Player player, in ActionAnswer answer)
    {
        if (player.Client is not { } client)
            return;

        world.Output.CommitClient(client.Connection, answer.Write(world.Output.Reserve(ActionAnswer.SizeMax)), Delivery.Reliable, player.Region.Lease.Deadline);
    }

    private static MaterialAmounts Amounts(in Inventory inventory)
    {
        var amounts = new MaterialAmounts();
        for (var i = 0; i < Inventory.MaterialCount; i++)
            amounts[i] = inventory[i];
        return amounts;
    }

    /// <summary>Whether an inventory counts no further. Nobody can bear so much, but what was filled in comes back in any case.</summary>
    public static bool IsFull(in Inventory inventory)
    {
        for (var i = 0; i < Inventory.MaterialCount; i++)
        {
            if (inventory[i] > CarriedMax)
                return true;
        }

        return false;
    }
}
