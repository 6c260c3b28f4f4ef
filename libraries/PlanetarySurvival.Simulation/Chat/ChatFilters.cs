using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Terrain;

namespace PlanetarySurvival.Simulation.Chat;

/// <summary>
/// Caches mutes and block lists. While the database does not answer, the last known ones stay in force, and the server asks its peers for
/// newer ones. It asks for standby connections too, so a filter is on a player's next server before the player is.
/// </summary>
internal sealed class ChatFilters(TickContext context, PlayerRoster players) : IFrameReceiver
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
        _filters.TryGetValue(client.Id, out var known) && (known.ReadTick >= client.SinceTick || HasWaited(client));

    public bool HasWaited(Client client) => context.Tick - client.SinceTick > WaitTicksMax;

    /// <summary>Takes over what the database has said of some players.</summary>
    public void Follow(IReadOnlyList<PlayerId> read, IReadOnlyCollection<PlayerId> muted, ILookup<PlayerId, PlayerId> blocked)
    {
        _askedOrReadTick = context.Tick;
        foreach (var player in read)
            _filters[player] = (new ChatFilter(muted.Contains(player), blocked[player]), context.Tick);
        foreach (var (player, known) in _filters)
        {
            if (context.Tick - known.ReadTick > KeptTicks)
                _filters.Remove(player);
        }
    }

    /// <param name="connected">The players whose clients are connected, standby connections included.</param>
    public void Step(Dictionary<PlayerId, Client>.KeyCollection connected)
    {
        if (context.Tick - _askedOrReadTick <= AskTicks || connected.Count + players.Count == 0)
            return;

        _askedOrReadTick = context.Tick;
        foreach (var some in connected.Union(players.Ids).Chunk(ChatFiltersWanted.PlayersMax))
        {
            var wanted = new ChatFiltersWanted([.. some.Select(player => (player, AgeOf(player)))]);
            foreach (var peer in context.Peers.Keys)
                context.Output.Send(peer, wanted, Deadline.None);
        }
    }

    private void OnChatFilterCopy(string from, in ChatFilterCopy copy)
    {
        if (copy.AgeTicks < AgeOf(copy.Player))
            _filters[copy.Player] = (copy.Filter, (long)context.Tick - copy.AgeTicks);
    }

    private void OnChatFiltersWanted(string peer, in ChatFiltersWanted wanted)
    {
        foreach (var (player, ageTicks) in wanted.Players)
        {
            if (Of(player) is { } filter && (long)AgeOf(player) + AskTicks < ageTicks)
                context.Output.Send(peer, new ChatFilterCopy(player, AgeOf(player), filter), Deadline.None);
        }
    }

    private uint AgeOf(PlayerId player) =>
        _filters.TryGetValue(player, out var known) ? (uint)Math.Min(context.Tick - known.ReadTick, uint.MaxValue) : uint.MaxValue;
}

/// <summary>Whether a player is muted, and whom the player has blocked.</summary>
internal readonly record struct ChatFilter(bool IsMuted, IEnumerable<PlayerId> Blocked);
