using PlanetarySurvival.Simulation.Building;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Rules;
using PlanetarySurvival.World.Automation;
using PlanetarySurvival.World.Structures;

namespace PlanetarySurvival.Simulation.Gameplay;

/// <summary>
/// What players do with the structures of their own region. What the inventory loses the structure gains, and both go into the region's log together. Who built
/// one may do everything with it; its friends do all but take it apart; others look into it and put things in, or strike it until it falls apart.
/// </summary>
internal sealed class StructureActions(
    TickContext context, SolidStructures solids, StructureContents contents, Access access, GameStage game)
{
    private const long TicksOfLook = Base.TicksPerSecond;

    /// <summary>Who mends is faster than who strikes.</summary>
    public const uint BlowsPerMend = 5;

    /// <summary>Uses a body of the player's region that the player reaches, or says why not: then nothing has changed.</summary>
    public ActionRefusal Apply(Player player, in PlayerAction action, in EntityRecord entity)
    {
        if (entity.Structure is null)
            return ActionRefusal.Impossible;

        // Asked at the first look already, so that the answer is there when a friend reaches in.
        var isAllowed = access.Allows(entity.Owner, player.Id);
        if (action.Kind == PlayerActionKind.Dismantle && entity.Owner != player.Id)
            return ActionRefusal.NotOwner;
        if (action.Kind is not (PlayerActionKind.Store or PlayerActionKind.Strike) && isAllowed != true)
            return Access.Refusal(isAllowed);
        if (contents.Prepare(player.Region, entity.Body.Id) is not { } its)
            return ActionRefusal.TooSoon;

        return action.Kind switch
        {
            PlayerActionKind.Store => Store(player, action, its),
            PlayerActionKind.Fetch => Fetch(player, action, its),
            PlayerActionKind.Instruct => Instruct(player, action, its),
            PlayerActionKind.Strike => Strike(player, Logged(its, action), its),
            PlayerActionKind.Mend => Mend(Logged(its, action), its),
            _ => Dismantle(player, action, its),
        };
    }

    /// <summary>Records something that a player did to a structure, for operators.</summary>
    public void Record(StructureEventKind kind, Player player, in EntityRecord structure, in Stock items) =>
        contents.Record(kind, player.Id, player.Epoch, player.Inputs.Applied, structure, items);

    /// <summary>Puts down what a player has destroyed. What exceeds its share of item drops goes into its inventory.</summary>
    public static void Scatter(TickContext context, Player player, IEnumerable<EntityRecord> remains)
    {
        var bodies = player.Region.Entities;
        foreach (var drop in remains.Select(drop => drop.ExpiringAt(context.LitterExpiry) with { DroppedBy = player.Id }))
        {
            if (!bodies.IsWithinShare(drop, context.Options) || bodies.Add(drop) != BodyRefusal.None)
                player.Add(drop.Item, drop.Units);
        }
    }

    private static EntityRecord Logged(RunningBase its, in PlayerAction action) =>
        its.Region.Entities.TryGet(new BodyId(action.Target), out var entity) ? entity : throw new InvalidOperationException($"No structure {action.Target}.");

    private ActionRefusal Store(Player player, in PlayerAction action, RunningBase its)
    {
        // Who puts nothing in only looks. It sees the base as it was a moment ago, so that looks do not fill the log.
        if (action.Size == 0)
        {
            if (its.Time - its.KeptAt >= TicksOfLook)
                its.Keep();
            return ActionRefusal.None;
        }

        var item = action.ItemId;
        var units = Math.Min(player.Items[item], action.Size * item.UnitsPerSize);
        if (units == 0)
            return ActionRefusal.NotCarried;

        units = its.Put(new BodyId(action.Target), item, units);
        if (units == 0)
            return ActionRefusal.Full;

        player.Remove(item, units);
        its.Keep();
        return ActionRefusal.None;
    }

    private ActionRefusal Fetch(Player player, in PlayerAction action, RunningBase its)
    {
        var item = action.ItemId;
        var units = its.Take(new BodyId(action.Target), item, action.Size * item.UnitsPerSize);
        if (units == 0)
            return ActionRefusal.Nothing;

        player.Add(item, units);
        its.Keep();
        Record(StructureEventKind.Fetched, player, Logged(its, action), new Stock { [item] = units });
        return ActionRefusal.None;
    }

    private ActionRefusal Instruct(Player player, in PlayerAction action, RunningBase its)
    {
        var number = action.Recipe;
        if (Logged(its, action).KindIn(context.Content)?.Machine?.Recipes.FirstOrDefault(recipe => recipe.Number == number) is not { } recipe)
            return ActionRefusal.Impossible;
        if (recipe.Technology is { } technology && !player.Progress.Knows(technology.Number))
            return ActionRefusal.Unlearned;

        its.Sleep();
        var entity = Logged(its, action);
        its.Change(entity with { Structure = entity.Structure! with { State = entity.Structure.State with { Recipe = number, Progress = 0 } } });
        return ActionRefusal.None;
    }

    private ActionRefusal Strike(Player player, in EntityRecord entity, RunningBase its)
    {
        var strength = entity.KindIn(context.Content)?.Strength ?? 0;
        if (strength == 0)
            return ActionRefusal.Impossible;
        if (entity.Blows + 1 >= strength)
            return Destroy(player, entity.Body.Id, its);

        its.Change(entity with { Units = entity.Units + 1 });
        return ActionRefusal.None;
    }

    private static ActionRefusal Mend(in EntityRecord entity, RunningBase its)
    {
        if (entity.Blows == 0)
            return ActionRefusal.Nothing;

        its.Change(entity with { Units = entity.Units - Math.Min(entity.Blows, BlowsPerMend) });
        return ActionRefusal.None;
    }

    /// <summary>A structure falls apart into its materials and contents.</summary>
    private ActionRefusal Destroy(Player player, BodyId id, RunningBase its)
    {
        // The bag of a player who destroys one storage after another would otherwise grow without bound.
        if (player.Game.Bag.Entries.Length > GrantLimit.TypesMax)
            return ActionRefusal.Overloaded;
        if (!game.TryRunOnRemoved(player.Region, id, new EntityRemoval(RemovalCause.Destroyed, player.Id)))
            return ActionRefusal.TooSoon;

        var (entity, items) = contents.TakeStock(its, id);
        Record(StructureEventKind.Destroyed, player, entity, entity.Structure!.State.Items);
        contents.Remove(its, entity.Body);
        Scatter(context, player, Ruins.Of(entity.Body, items, player.Region.NextBody, context, solids));
        return ActionRefusal.None;
    }

    private ActionRefusal Dismantle(Player player, in PlayerAction action, RunningBase its)
    {
        var id = new BodyId(action.Target);
        var (entity, items) = contents.TakeStock(its, id);
        var carried = player.Items;
        carried.Add(items);
        if (context.Content.IsOverloaded(carried))
            return ActionRefusal.Overloaded;

        if (!game.TryRunOnRemoved(player.Region, id, new EntityRemoval(RemovalCause.Dismantled, player.Id)))
            return ActionRefusal.TooSoon;

        (entity, items) = contents.TakeStock(its, id);
        carried = player.Items;
        carried.Add(items);
        player.Items = carried;
        Record(StructureEventKind.Dismantled, player, entity, entity.Structure!.State.Items);
        contents.Remove(its, entity.Body);
        return ActionRefusal.None;
    }
}
