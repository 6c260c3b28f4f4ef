using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;

namespace PlanetarySurvival.Game;

// Structures. A handler changes them by orders, which count as messages: each takes effect once, shortly after the handler.
public abstract partial class GameContext
{
    /// <summary>
    /// Returns the other structures of any type whose centres are within a distance: the nearest 32, nearest first. It counts as 20 calls.
    /// </summary>
    public abstract ReadOnlySpan<Entity> StructuresNear(double metres);

    /// <summary>Like <see cref="StructuresNear(double)"/>, but returns the nearest 32 of one type, one owner or both.</summary>
    /// <param name="metres">Up to <see cref="RangeMetresMax"/>.</param>
    /// <param name="type">The name of a structure in the content; null for all types.</param>
    /// <param name="owner">Null for all owners. The default id finds the structures that belong to nobody.</param>
    /// <exception cref="ArgumentException">The content has no such structure.</exception>
    public abstract ReadOnlySpan<Entity> StructuresNear(double metres, string? type, PlayerId? owner = null);

    /// <summary>Returns the type and damage of a structure within <see cref="RangeMetresMax"/>, or null.</summary>
    public abstract StructureCondition? ConditionOf(EntityId structure);

    /// <summary>
    /// Like <see cref="HasAccess(Entity)"/> for any player, online or not, and in any handler. The handler waits for the list.
    /// </summary>
    public abstract bool HasAccess(Entity structure, PlayerId player);

    /// <summary>
    /// Deals damage points, as that many strikes would: at its strength the structure falls apart. A handler of
    /// <see cref="GameBuilder.BeforeAction"/> can refuse that as a strike, unless the structure is <see cref="Self"/>.
    /// </summary>
    /// <param name="structure">Within <see cref="RangeMetresMax"/>.</param>
    /// <param name="points">Any number.</param>
    /// <param name="by">On whose behalf; the default for nobody's.</param>
    public abstract void Damage(Entity structure, uint points, PlayerId by);

    /// <summary>Takes damage points away. Otherwise it is like <see cref="Damage"/>, and is checked as a mend.</summary>
    public abstract void Mend(Entity structure, uint points, PlayerId by);

    /// <summary>
    /// Removes a structure without leaving what it was made of, and puts down what it holds. Otherwise it is like <see cref="Damage"/>,
    /// and is checked as a dismantling.
    /// </summary>
    public abstract void Remove(Entity structure, PlayerId by);

    /// <summary>
    /// Builds a structure without its usual cost. Like a player's build, it is left out if the site is blocked or uneven, if the owner has
    /// used up its share, or if a handler of <see cref="GameBuilder.BeforeAction"/> refuses it. The server's log says why.
    /// </summary>
    /// <param name="type">The name of a structure of the content.</param>
    /// <param name="place">Within a metre of the ground, and within <see cref="RangeMetresMax"/>.</param>
    /// <param name="degrees">Its heading.</param>
    /// <param name="owner">The default for nobody; players can then only destroy it.</param>
    public void Build(string type, WorldPosition place, double degrees, PlayerId owner) =>
        Build(type, place, degrees, owner, price: default, default);

    /// <summary>
    /// Builds a structure for a price, which is taken from <see cref="Items"/> and comes back if it is left out. Returns false, and does
    /// nothing, if there are fewer.
    /// </summary>
    public bool Build(string type, WorldPosition place, double degrees, PlayerId owner, string item, uint units) =>
        Build(type, place, degrees, owner, (Content.ItemNamed(item).Id, units), default);

    private protected abstract bool Build(
        string type, WorldPosition place, double degrees, PlayerId owner, (ItemId Item, uint Units) price, Reply reply);
}

/// <summary>What a structure is, and how much it has suffered.</summary>
/// <param name="Type">Its name in the content.</param>
/// <param name="Damage">Its damage points.</param>
/// <param name="Strength">The damage points at which it falls apart; 0 if it never does.</param>
public readonly record struct StructureCondition(string Type, uint Damage, uint Strength);
