using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Game;

// What the mesh tells or asks a game about a player. All handlers of one event form one transaction on that player.
public sealed partial class GameBuilder
{
    /// <summary>
    /// Declares what happens when the rules begin to apply to a player after a login, or after a lost connection that needed a new
    /// ticket. It takes effect once for each, also across a transfer or failover.
    /// </summary>
    public GameBuilder OnLoggedIn(Action<GameContext> handler) =>
        Add(new Handler(Name(nameof(OnLoggedIn), handler), handler) { PlayerEvent = PlayerEvent.LoggedIn });

    /// <summary>Declares what happens when a player comes down on the ground or on a structure, at 1 m/s or more.</summary>
    /// <param name="handler">Receives the downward speed in m/s.</param>
    public GameBuilder OnLanded(Action<GameContext, float> handler) =>
        Add(new Handler(Name(nameof(OnLanded), handler), c => handler(c, c.LandingSpeed)) { PlayerEvent = PlayerEvent.Landed });

    /// <summary>Declares what happens when a player's teleport has ended, whoever asked for it.</summary>
    public GameBuilder OnTeleported(Action<GameContext, Arrival> handler) =>
        Add(new Handler(Name(nameof(OnTeleported), handler), c => handler(c, c.Arrival)) { PlayerEvent = PlayerEvent.Teleported });

    /// <summary>
    /// Declares what happens when a player logs out or loses its connection. The rules leave such a player alone, unless the handler calls
    /// <see cref="GameContext.Linger"/>. It does not run if the mesh or an operator may be the cause of a lost connection.
    /// </summary>
    public GameBuilder OnDisconnected(Action<GameContext> handler) =>
        Add(new Handler(Name(nameof(OnDisconnected), handler), handler) { PlayerEvent = PlayerEvent.Disconnected });

    /// <summary>
    /// Declares when a player's own request to return to its spawn point is granted. The condition is asked when the return is due and the
    /// player is connected, and its changes are discarded. A refused player is told in the chat, and may ask again at once.
    /// </summary>
    public GameBuilder AllowReturnToSpawn(Func<GameContext, bool> condition)
    {
        return Add(new Handler(Name(nameof(AllowReturnToSpawn), condition), Ask) { PlayerEvent = PlayerEvent.ReturnsToSpawn });

        void Ask(GameContext c)
        {
            if (!condition(c))
                c.Refuse(ActionRefusal.Blocked);
        }
    }
}
