using PlanetarySurvival.Client.Actions;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Game;

namespace PlanetarySurvival.Client;

// For Play, which shows a game without knowing its types.
public sealed partial class GameClient
{
    /// <summary>Goes on with a later build of the same game. Components are kept as bytes, so they need no conversion.</summary>
    internal void ReplaceGame(GameDefinition game) => _components.Game = game;

    /// <summary>The components that the client is sent of an entity, and their block. There are none until it has arrived.</summary>
    internal IEnumerable<Layout> ComponentsOf(EntityId entity, out ReadOnlySpan<byte> block)
    {
        var game = RequiredGame();
        var type = entity.IsPlayer ? game.Players : _surroundings.TypeOf(new(entity.Value), game);
        var least = entity == Player ? Seen.BySelf : Seen.Nearby;
        block = _components.Of(entity);
        return type is not null && _components.Has(entity) ? type.Components.Where(layout => layout.Seen >= least) : [];
    }

    /// <summary>Like <see cref="Perform{TAction}"/>, with the action's encoding.</summary>
    internal uint Perform(Layout action, ReadOnlySpan<byte> payload, EntityId target)
    {
        var encoded = GameAction.OfBytes(action, payload, target, Hand.Right, out var tail);
        return Act(new ActionWish(PlayerActionKind.Game, Hand.Right, default, 0, Position, 0) { GameAction = encoded, Tail = tail });
    }
}
