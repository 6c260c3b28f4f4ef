using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Game;

namespace PlanetarySurvival.Client;

// For Play and the C library, which show a game without knowing its types.
public sealed partial class GameClient
{
    /// <summary>Goes on with a later build of the same game. Components are kept as bytes, so they need no conversion.</summary>
    internal void ReplaceGame(GameDefinition game)
    {
        _components.Game = game;
        _spoken.Declared = _heard.Declared = game.Streams;
        OpenScenery(Scenery?.Planted ?? 0);
    }

    /// <summary>The components that the client is sent of an entity, and their block. There are none until it has arrived.</summary>
    internal IEnumerable<Layout> ComponentsOf(EntityId entity, out ReadOnlySpan<byte> block)
    {
        var type = TypeOf(entity);
        var least = entity == Player ? Seen.BySelf : Seen.Nearby;
        block = _components.Of(entity);
        return type is not null && _components.Has(entity) ? type.Components.Where(layout => layout.Seen >= least) : [];
    }

    /// <summary>Like <see cref="Read{TComponent}"/>, with the component's encoding, which lacks its trailing zeros.</summary>
    internal bool TryRead(Layout component, EntityId entity, out ReadOnlySpan<byte> bytes)
    {
        bytes = ComponentBlock.Find(_components.Of(entity), component.Number);
        if (_components.HasAddressOf(entity, Player))
            return !_components.Of(entity).IsEmpty && component.Seen == Seen.Nearby;

        return TypeOf(entity)?.Has(component) == true && _components.Has(entity) && (component.Seen == Seen.Nearby || entity == Player);
    }

    /// <summary>Like <see cref="Perform{TAction}"/>, with the action's encoding.</summary>
    internal uint Perform(Layout action, ReadOnlySpan<byte> payload, EntityId target, Hand hand = Hand.Right)
    {
        var encoded = GameAction.OfBytes(action, payload, target, hand, out var tail);
        return Perform(encoded, tail);
    }

    /// <summary>Sets <see cref="Origin"/> to the player's position, and places the views of this frame anew.</summary>
    internal void Recentre()
    {
        Origin = Position;
        Place(_framedAt, _framePart);
    }

    private EntityType? TypeOf(EntityId entity) =>
        entity.IsPlayer ? RequiredGame().Players : _surroundings.TypeOf(new(entity.Value), RequiredGame());
}
