using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Game;

// How players read named entities.
public sealed partial class GameBuilder
{
    /// <summary>The most addresses that a player subscribes to.</summary>
    internal const int SubscriptionsMax = 4;

    internal List<Layout> Subscribed { get; } = [];

    /// <summary>
    /// Subscribes each player to the named entities whose addresses it has in a component. Its handlers and its client then <c>Read</c>
    /// their <see cref="Seen.Nearby"/> components from copies that are a second or two old. Only messages change them.
    /// </summary>
    /// <typeparam name="TComponent">
    /// One that the player's client sees. All such components have at most four addresses together.
    /// </typeparam>
    public GameBuilder Subscribe<TComponent>()
        where TComponent : unmanaged
    {
        var component = Layout.Of<TComponent>(Layout.Roles.Component);
        if (component.Addresses.Length == 0 || component.Seen == Seen.Never)
            throw new InvalidOperationException(
                $"Subscribe<{component.Name}> needs an EntityAddress, in a component that is not Seen.Never.");

        Subscribed.Add(component);
        if (Subscribed.Sum(one => one.Addresses.Length) > SubscriptionsMax)
            throw new InvalidOperationException($"With {component.Name}, players subscribe to more than {SubscriptionsMax} addresses.");

        Players.With(component);
        return this;
    }

    /// <summary>
    /// Declares who may read the named entities that have a component; by default, any subscriber. The condition runs on the player, for
    /// each new copy and twice a second, and its changes are discarded. A player who fails it gets nothing of that entity.
    /// </summary>
    public GameBuilder AllowSubscriber<TComponent>(Func<GameContext, TComponent, bool> condition)
        where TComponent : unmanaged
    {
        var component = Layout.Of<TComponent>(Layout.Roles.Component);
        var name = Name($"AllowSubscriber<{component.Name}>", condition);
        return Add(new Handler(name, Ask) { Copied = component, PlayerEvent = PlayerEvent.ReadsCopy });

        void Ask(GameContext c)
        {
            if (!condition(c, component.Decode<TComponent>(c.Payload)))
                c.Refuse(ActionRefusal.NotOwner);
        }
    }
}
