using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.State;
using PlanetarySurvival.World.Automation;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Crafting;
using PlanetarySurvival.World.Queries;
using PlanetarySurvival.World.Structures;

namespace PlanetarySurvival.Simulation.Structures;

/// <summary>
/// What players do with the structures of their own region. What the inventory loses the structure gains, and both go into the region's log together. Who built
/// one may do everything with it; its friends do all but take it apart; others look into it and put things in, or strike it until it falls apart.
/// </summary>
internal sealed class StructureActions(ServerWorld world, KnownStructures structures, Friendships friendships)
{
    private const long TicksOfLook = Base.TicksPerSecond;

    /// <summary>Who mends is faster than who strikes.</summary>
    private const uint BlowsPerMend = 5;

    /// <summary>No corner of one is further from its middle.</summary>
    private const double StructureMetresMax = 2 * BodyShape.BoxHalfMetresMax;

    /// <summary>Does it, or says why not: then nothing has changed.</summary>
    /// <param name="player">Who. It reaches there.</param>
    /// <param name="action">What.</param>
    /// <param name="place">Where the structure is to stand, if one is built: it is set onto the ground there.</param>
    public (ActionRefusal Refusal, BodyId Structure) Apply(Player player, in PlayerAction action, WorldPosition place)
    {
        if (action.Kind == PlayerActionKind.Build)
            return Build(player, action.Target, place);
        if (!player.Region.Bodies.TryGet(new BodyId(action.Target), out var lump) || lump.Structure is not { } structure)
            return (ActionRefusal.Impossible, default);
        if (structure.Owner != player.Id && Refuses(structure.Owner, player.Id, action.Kind) is not ActionRefusal.None and var no)
            return (no, default);

        var its = player.Region.Bases.Of(lump.Body.Id);
        if (!its.TryCatchUp(world.Time))
            return (ActionRefusal.TooSoon, default);

        var refusal = action.Kind switch
        {
            PlayerActionKind.Store => Store(player, action, its),
            PlayerActionKind.Fetch => Fetch(player, action, its),
            PlayerActionKind.Instruct => Instruct(player, action, its),
            PlayerActionKind.Strike => Strike(player.Region, lump, its),
            PlayerActionKind.Mend => Mend(lump, its),
            _ => Dismantle(player, lump.Body.Id, its),
        };
        return (refusal, refusal == ActionRefusal.None ? lump.Body.Id : default);
    }

    /// <summary>Asked at the first look already, so that the answer is there when a friend reaches in.</summary>
    private ActionRefusal Refuses(PlayerId owner, PlayerId other, PlayerActionKind kind) => (friendships.AreFriends(owner, other), kind) switch
    {
        (_, PlayerActionKind.Store or PlayerActionKind.Strike) => ActionRefusal.None,
        (null, not PlayerActionKind.Dismantle) => ActionRefusal.TooSoon,
        (true, not PlayerActionKind.Dismantle) => ActionRefusal.None,
        _ => ActionRefusal.NotOwner,
    };

    private (ActionRefusal Refusal, BodyId Structure) Build(Player player, ulong number, WorldPosition place)
    {
        if (GameContent.Standard.FindStructure(number) is not { } kind)
            return (ActionRefusal.Impossible, default);

        var left = player.Inventory;
        for (var i = 0; i < Inventory.ItemCount; i++)
        {
            if (left[i] < kind.Takes[i])
                return (ActionRefusal.NotCarried, default);
            left[i] -= kind.Takes[i];
        }

        if (!GroundQueries.TryFloor(world.Field, place, BuildRules.FloorMetresMax, out var floor))
            return (ActionRefusal.Unsupported, default);

        var region = player.Region;
        var body = BuildRules.Standing(kind, region.NextBody(), floor, player.Yaw);
        var lump = new Lump(body, kind.Item, 1, New(kind, player.Id, body));
        var refusal = BuildRules.Check(world.Field, body);
        if (refusal == ActionRefusal.None && IsInTheWay(body))
            refusal = ActionRefusal.Blocked;
        if (refusal == ActionRefusal.None)
            refusal = region.Bases.Join(lump, world.Time);
        if (refusal == ActionRefusal.None && region.Bodies.Add(lump) != BodyRefusal.None)
            refusal = ActionRefusal.Full;
        if (refusal != ActionRefusal.None)
            return (refusal, default);

        region.Bases.Forget();
        world.WakeNear(body.Place, StructureMetresMax);
        player.Inventory = left;
        return (ActionRefusal.None, body.Id);
    }

    /// <summary>A machine begins with its first recipe, a miner with the ground that it stands on.</summary>
    private Structure New(StructureKind kind, PlayerId owner, in BodyRecord body) => kind.Machine switch
    {
        null => new Structure(owner),
        { Work: MachineWork.Mine } => New(owner, (ushort)BuildRules.GroundUnder(world.Field, body)),
        var machine => New(owner, (ushort)(machine.Recipes.FirstOrDefault()?.Number ?? 0)),
    };

    private Structure New(PlayerId owner, ushort recipe) => new(owner, new MachineState(recipe, 0, default), world.Time, world.Time);

    /// <summary>Whether a player or another structure stands there, also beyond a border.</summary>
    private bool IsInTheWay(BodyRecord body)
    {
        foreach (var player in world.Players.Values)
        {
            if (BuildRules.Overlap(body, KinematicCapsule.Of(player.Body, player.Region.Origin)))
                return true;
        }

        return structures.Any(other => BuildRules.Overlap(body, other.Body));
    }

    private ActionRefusal Store(Player player, in PlayerAction action, RunningBase its)
    {
        // Who puts nothing in only looks. It sees the base as it was a moment ago, so that looks do not fill the log.
        if (action.Size == 0)
        {
            if (world.Time - its.KeptAt >= TicksOfLook)
                its.Keep();
            return ActionRefusal.None;
        }

        var item = action.Item;
        var units = Math.Min(player.Inventory[item.Number], action.Size * item.UnitsPerSize);
        if (units == 0)
            return ActionRefusal.NotCarried;

        units = its.Put(new BodyId(action.Target), item, units);
        if (units == 0)
            return ActionRefusal.Full;

        player.Inventory[item.Number] -= units;
        its.Keep();
        return ActionRefusal.None;
    }

    private static ActionRefusal Fetch(Player player, in PlayerAction action, RunningBase its)
    {
        var units = its.Take(new BodyId(action.Target), action.Item, action.Size * action.Item.UnitsPerSize);
        if (units == 0)
            return ActionRefusal.Nothing;

        player.Inventory[action.Item.Number] += units;
        its.Keep();
        return ActionRefusal.None;
    }

    private static ActionRefusal Instruct(Player player, in PlayerAction action, RunningBase its)
    {
        var (region, number) = (player.Region, action.Size);
        its.Keep();
        region.Bodies.TryGet(new BodyId(action.Target), out var lump);
        if (GameContent.Standard.FindStructure(lump.Item.Number)?.Machine?.Recipes.FirstOrDefault(recipe => recipe.Number == number) is not { } recipe)
            return ActionRefusal.Impossible;
        if (recipe.Technology is { } technology && !player.Progress.Knows(technology.Number))
            return ActionRefusal.Unlearned;

        var structure = lump.Structure!;
        region.Bodies.Change(lump with { Structure = structure with { State = structure.State with { Recipe = number, Progress = 0 } } });
        region.Bases.Forget();
        return ActionRefusal.None;
    }

    private ActionRefusal Strike(OwnedRegion region, in Lump lump, RunningBase its)
    {
        var strength = GameContent.Standard.FindStructure(lump.Item.Number)!.Strength;
        if (strength == 0)
            return ActionRefusal.Impossible;
        if (lump.Blows + 1 >= strength)
            return Destroy(region, lump.Body.Id, its);

        its.Change(lump with { Units = lump.Units + 1 });
        return ActionRefusal.None;
    }

    private static ActionRefusal Mend(in Lump lump, RunningBase its)
    {
        if (lump.Blows == 0)
            return ActionRefusal.Nothing;

        its.Change(lump with { Units = lump.Units - Math.Min(lump.Blows, BlowsPerMend) });
        return ActionRefusal.None;
    }

    /// <summary>It falls apart into what it was made of and what is in it. If there is no room for so many lumps, it holds out.</summary>
    private ActionRefusal Destroy(OwnedRegion region, BodyId id, RunningBase its)
    {
        var (lump, items) = TakeStock(region, id, its);
        Lump[] ruins = [.. Ruins.Of(lump.Body, items, region.NextBody)];
        if (region.Bodies.RoomForDrops < ruins.Length)
            return ActionRefusal.Full;

        Remove(region, lump);
        foreach (var piece in ruins)
            region.Bodies.Add(piece);

        return ActionRefusal.None;
    }

    private ActionRefusal Dismantle(Player player, BodyId id, RunningBase its)
    {
        var (lump, items) = TakeStock(player.Region, id, its);
        var carried = player.Inventory;
        for (var i = 0; i < Inventory.ItemCount; i++)
            carried[i] += items[i];
        if (CarryRules.IsOverloaded(GameContent.Standard, carried))
            return ActionRefusal.Overloaded;

        player.Inventory = carried;
        Remove(player.Region, lump);
        return ActionRefusal.None;
    }

    /// <summary>A structure at the present time, and all that it was made of and that is in it.</summary>
    private static (Lump Lump, Inventory Items) TakeStock(OwnedRegion region, BodyId id, RunningBase its)
    {
        its.Keep();
        region.Bodies.TryGet(id, out var lump);
        var (items, takes) = (lump.Structure!.Contents, GameContent.Standard.FindStructure(lump.Item.Number)!.Takes);
        for (var i = 0; i < Inventory.ItemCount; i++)
            items[i] += takes[i];
        return (lump, items);
    }

    private void Remove(OwnedRegion region, in Lump lump)
    {
        region.Bodies.Remove(lump.Body.Id);
        region.Bases.Forget();
        world.WakeNear(lump.Body.Place, StructureMetresMax);
    }
}
