using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Game;
using PlanetarySurvival.World.Content;

namespace PlanetarySurvival.Client;

// What a game adds: its items, components and actions.
public sealed partial class GameClient
{
    /// <summary>A server that runs the game answers the hello within a round trip.</summary>
    private static readonly TimeSpan HelloAnswerMax = TimeSpan.FromSeconds(2);

    private Func<EntityId, bool>? _isInView;

    /// <summary>
    /// Whether the world runs <see cref="GameClientOptions.Game"/>. It becomes true within a round trip of <see cref="ClientState.Playing"/>.
    /// </summary>
    public bool IsGameActive => _components.IsActive;

    /// <summary>The content of this world: the game's while <see cref="IsGameActive"/>, and otherwise <see cref="GameContent.Standard"/>.</summary>
    public GameContent Content => _components.Content;

    /// <summary>The player's items of all types. Those from 256 on are not predicted, but are up to date when an action's result is reported.</summary>
    public Stock Items => new(Inventory, _components.Bag);

    /// <summary>Returns a component of this player. It is all zeros until <see cref="IsGameActive"/>.</summary>
    /// <exception cref="InvalidOperationException">The client has no game, or is never sent that component.</exception>
    public TComponent Own<TComponent>()
        where TComponent : unmanaged
    {
        var layout = Sent<TComponent>();
        return layout.Decode<TComponent>(ComponentBlock.Find(_components.Of(Player), layout.Number));
    }

    /// <summary>
    /// Returns a component of one of <see cref="Others"/> or <see cref="Bodies"/>, or of a named entity that the player subscribes to and
    /// may read; null if that has none, or it has not arrived yet.
    /// </summary>
    /// <exception cref="InvalidOperationException">The client has no game, or is never sent that component.</exception>
    public TComponent? Read<TComponent>(EntityId entity)
        where TComponent : unmanaged
    {
        var layout = Sent<TComponent>();
        return TryRead(layout, entity, out var bytes) ? layout.Decode<TComponent>(bytes) : null;
    }

    /// <summary>Performs one of the game's actions. It is refused as <see cref="ActionRefusal.Impossible"/> if the world does not run the game.</summary>
    /// <param name="action">What the player does.</param>
    /// <param name="target">A player or body within 6 m of the hand; none by default.</param>
    /// <param name="hand">The hand that does it.</param>
    /// <returns>The action number, which identifies the result in <see cref="ActionAnswered"/>.</returns>
    /// <exception cref="InvalidOperationException">The client has no game, or the game has no such action.</exception>
    public uint Perform<TAction>(TAction action, EntityId target = default, Hand hand = Hand.Right)
        where TAction : unmanaged
    {
        var layout = RequiredGame().LayoutOf<TAction>(Layout.Roles.Action);
        return Perform(layout, layout.Encode(action, stackalloc byte[Layout.ActionBytesMax]), target, hand);
    }

    /// <summary>
    /// Returns the entity in a hand of this player; none if it is empty. It is among <see cref="Bodies"/> too, but half a round trip
    /// behind, so draw it at the controller.
    /// </summary>
    public EntityId HeldIn(Hand hand) => HeldEntity.In(_components.Of(Player), hand, stackalloc byte[HeldEntity.PlayerBytes]).Id;

    private GameDefinition RequiredGame() =>
        _components.Game ?? throw new InvalidOperationException($"This client has no game: set {nameof(GameClientOptions)}.{nameof(GameClientOptions.Game)}.");

    private Layout Sent<TComponent>()
        where TComponent : unmanaged => RequiredGame().LayoutOf<TComponent>(Layout.Roles.Component) is { Seen: not Seen.Never } layout
            ? layout
            : throw new InvalidOperationException($"Clients are not sent {typeof(TComponent).Name}: it is Seen.Never.");

    private void OnComponents(ReadOnlySpan<byte> message)
    {
        if (!_components.TryTake(message, Player))
            Statistics.Malformed++;

        var isChanged = false;
        foreach (var structure in _components.Toggled)
            isChanged |= _surroundings.Toggle(structure);
        if (isChanged && Field is not null)
            _ownView.Correct(_predicted.PredictAgain(Field));
    }

    // Standby connections too, so that a server which takes the player over shows the game from its first snapshot.
    private void SayHello()
    {
        if (_components.Game is null && _session.OwnPlanet is null)
            return;

        Span<byte> hello = stackalloc byte[GameHello.SizeMax];
        for (var i = 0; i < _session.Connections.Open.Count; i++)
        {
            if (_session.Connections.Open[i] is not { Connected: true, HasSaidHello: false } connection)
                continue;

            if (_session.OwnPlanet is { } planet)
                connection.Send(hello[..new PlanetHello(planet.Key).Write(hello)], Delivery.Reliable);
            if (_components.Game is { } game)
                connection.Send(hello[..new GameHello(game.Name).Write(hello)], Delivery.Reliable);
            connection.HasSaidHello = true;
        }
    }

    private void ForgetComponentsOutOfView() =>
        _components.Sweep(_isInView ??= id => id == Player || _surroundings.IsInView(id) || _components.HasAddressOf(id, Player));

    private void RefuseActionsWithoutGame()
    {
        if (!IsGameActive && _clock.Now - _followedAt > HelloAnswerMax)
            _actions.RefuseGameActions();
    }
}
