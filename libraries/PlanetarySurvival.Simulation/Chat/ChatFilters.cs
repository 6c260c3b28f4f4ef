using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Simulation.State;

namespace PlanetarySurvival.Simulation.Chat;

/// <summary>Caches mutes and block lists. While the database does not answer, the last known ones stay in force.</summary>
internal sealed class ChatFilters(ServerWorld world)
{
    /// <summary>A new connection's chat is held back for at most this long, so that a database outage does not stop it.</summary>
    private const uint WaitTicksMax = 3 * ProtocolLimits.TickRate;

    /// <summary>A filter outlasts its connection, for a player who reconnects during an outage.</summary>
    private const uint KeptTicks = 600 * ProtocolLimits.TickRate;

    private readonly Dictionary<PlayerId, (ChatFilter Filter, uint Tick)> _filters = [];

    public ChatFilter? Of(PlayerId player) => _filters.TryGetValue(player, out var known) ? known.Filter : null;

    /// <summary>Whether the client's filter was read since it connected, or is not worth waiting for any longer.</summary>
    public bool IsReady(Client client) =>
        world.Tick - client.Chat.ConnectedTick > WaitTicksMax || (_filters.TryGetValue(client.Id, out var known) && known.Tick >= client.Chat.ConnectedTick);

    public void Follow(DirectivesLoad load)
    {
        if (load.Directives is not { } directives)
            return;

        foreach (var player in load.Request.Players)
            _filters[player] = (new ChatFilter(directives.Muted.Contains(player), directives.Blocked[player]), world.Tick);
        foreach (var (player, known) in _filters)
        {
            if (world.Tick - known.Tick > KeptTicks)
                _filters.Remove(player);
        }
    }
}

/// <summary>Whether a player is muted, and whom the player has blocked.</summary>
internal readonly record struct ChatFilter(bool IsMuted, IEnumerable<PlayerId> Blocked);
