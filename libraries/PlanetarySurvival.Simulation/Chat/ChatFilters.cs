using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Simulation.State;

namespace PlanetarySurvival.Simulation.Chat;

/// <summary>
/// Caches mutes and block lists. While the database does not answer, the last known ones stay in force, and the server asks its peers for
/// newer ones. It asks for standby connections too, so a filter is on a player's next server before the player is.
/// </summary>
internal sealed class ChatFilters(ServerWorld world) : IFrameReceiver
{
    /// <summary>A new connection's chat waits this long for a fresh filter. An older one then serves.</summary>
    private const uint WaitTicksMax = 3 * ProtocolLimits.TickRate;

    /// <summary>A filter outlasts its connection, for a player who reconnects during an outage.</summary>
    private const uint KeptTicks = 600 * ProtocolLimits.TickRate;

    /// <summary>
    /// The interval at which a server asks its peers while the database is silent. A peer's filter must be newer by at least this much,
    /// because an age does not include the time on the link.
    /// </summary>
    private const uint AskTicks = ProtocolLimits.TickRate;

    private readonly Dictionary<PlayerId, (ChatFilter Filter, long ReadTick)> _filters = [];
    private uint _askedOrReadTick;

    public void Register(FrameRouter frames)
    {
        frames.On<ChatFilterCopy>(OnChatFilterCopy);
        frames.On<ChatFiltersWanted>(OnChatFiltersWanted);
    }

    public ChatFilter? Of(PlayerId player) => _filters.TryGetValue(player, out var known) ? known.Filter : null;

    /// <summary>Whether the client has a filter that was read since it connected, or an older one and has waited long enough.</summary>
    public bool IsReady(Client client) =>
        _filters.TryGetValue(client.Id, out var known) && (known.ReadTick >= client.Chat.ConnectedTick || HasWaited(client));

    public bool HasWaited(Client client) => world.Tick - client.Chat.ConnectedTick > WaitTicksMax;

    public void Follow(DirectivesLoad load)
    {
        if (load.Directives is not { } directives)
            return;

        _askedOrReadTick = world.Tick;
        foreach (var player in load.Request.Players)
            _filters[player] = (new ChatFilter(directives.Muted.Contains(player), directives.Blocked[player]), world.Tick);
        foreach (var (player, known) in _filters)
        {
            if (world.Tick - known.ReadTick > KeptTicks)
                _filters.Remove(player);
        }
    }

    /// <param name="connected">The players whose clients are connected, standby connections included.</param>
    public void Step(Dictionary<PlayerId, Client>.KeyCollection connected)
    {
        if (world.Tick - _askedOrReadTick <= AskTicks || connected.Count + world.Players.Count == 0)
            return;

        _askedOrReadTick = world.Tick;
        foreach (var players in connected.Union(world.Players.Keys).Chunk(ChatFiltersWanted.PlayersMax))
        {
            var wanted = new ChatFiltersWanted([.. players.Select(player => (player, AgeOf(player)))]);
            foreach (var peer in world.Peers.Keys)
                world.Output.Send(peer, wanted, Deadline.None);
        }
    }

    private void OnChatFilterCopy(string from, in ChatFilterCopy copy)
    {
        if (copy.AgeTicks < AgeOf(copy.Player))
            _filters[copy.Player] = (copy.Filter, (long)world.Tick - copy.AgeTicks);
    }

    private void OnChatFiltersWanted(string peer, in ChatFiltersWanted wanted)
    {
        foreach (var (player, ageTicks) in wanted.Players)
        {
            if (Of(player) is { } filter && (long)AgeOf(player) + AskTicks < ageTicks)
                world.Output.Send(peer, new ChatFilterCopy(player, AgeOf(player), filter), Deadline.None);
        }
    }

    private uint AgeOf(PlayerId player) =>
        _filters.TryGetValue(player, out var known) ? (uint)Math.Min(world.Tick - known.ReadTick, uint.MaxValue) : uint.MaxValue;
}

/// <summary>Whether a player is muted, and whom the player has blocked.</summary>
internal readonly record struct ChatFilter(bool IsMuted, IEnumerable<PlayerId> Blocked);
