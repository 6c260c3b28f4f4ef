namespace PlanetarySurvival.Game;

// How a game takes part in the standard rules.
public sealed partial class GameBuilder
{
    internal const int FirstVisitsMax = 8;

    /// <summary>
    /// Declares a check of built-in actions, which may call <see cref="GameContext.Refuse"/>. It runs on the player,
    /// and its changes are discarded. If it fails, the action is refused.
    /// </summary>
    public GameBuilder BeforeAction(Action<GameContext, BuiltInAction> handler) =>
        Add(new Handler(Name(nameof(BeforeAction), handler), c => handler(c, c.BuiltIn)) { PlayerEvent = PlayerEvent.BeforeAction });

    /// <summary>
    /// Declares what else a built-in action does once it has succeeded. It runs on the player, whatever its client, and becomes durable
    /// together with the action. If another region carries the action out, it runs with the answer, and a crash may skip it.
    /// </summary>
    public GameBuilder AfterAction(Action<GameContext, BuiltInAction> handler) =>
        Add(new Handler(Name(nameof(AfterAction), handler), c => handler(c, c.BuiltIn)) { PlayerEvent = PlayerEvent.AfterAction });

    /// <summary>
    /// Declares what each cell of the surface gets when a player first comes near it, also in a world that exists already. The handler runs
    /// exactly once for a cell, on no entity. Its random numbers depend only on the planet, the cell and the number. It can spawn and build
    /// nothing within 20 m of a player's structure. If it fails or refuses, it is tried again a minute later.
    /// </summary>
    /// <param name="number">1 to 8. It is stored: a rule with a new number runs for all cells anew.</param>
    /// <param name="handler">The rule.</param>
    public GameBuilder OnFirstVisit(int number, Action<GameContext, Cell> handler)
    {
        if (number is < 1 or > FirstVisitsMax || Handlers.Exists(other => other.Number == number))
            throw new InvalidOperationException(
                $"OnFirstVisit has the number {number}: expected 1 to {FirstVisitsMax}, and each only once.");

        return Add(new Handler(Name($"OnFirstVisit {number}", handler), c => handler(c, c.Cell))
        {
            Number = (byte)number,
            PlayerEvent = PlayerEvent.FirstVisit,
        });
    }

    /// <summary>
    /// Declares what a structure or entity with the component does last. It becomes durable together with the removal. After
    /// <see cref="GameContext.Despawn"/> it is part of that handler's transaction; no other removal can it prevent.
    /// </summary>
    public GameBuilder OnRemoved<TComponent>(Handler<EntityRemoval, TComponent> handler)
        where TComponent : unmanaged
    {
        var component = Layout.Of<TComponent>(Layout.Roles.Component);
        return Add(new Handler(Name($"OnRemoved<{component.Name}>", handler), c => handler(c, c.Removal, ref c.Get<TComponent>()))
        {
            Component = component,
            PlayerEvent = PlayerEvent.Removed,
        });
    }
}
