using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;

namespace PlanetarySurvival.Simulation.State;

/// <summary>What a region saved lately and may no longer hold. If the database loses those saves, the region writes them again (rule C2).</summary>
internal sealed class RecentSaves
{
    private const uint KeptTicks = 60 * ProtocolLimits.TickRate;
    private const int FormerPlayersMax = 256;

    private readonly List<(FormerPlayer Player, uint Tick)> _players = [];

    /// <summary>Oldest first. They pass to the region's next owner.</summary>
    public IEnumerable<FormerPlayer> FormerPlayers => _players.Select(entry => entry.Player);

    /// <summary>When each chunk was last saved or deleted.</summary>
    public Dictionary<ChunkId, uint> Chunks { get; } = [];

    public void Add(FormerPlayer player, uint tick)
    {
        var known = IndexOf(player.Last.Id);
        if (known >= 0 && _players[known].Player.RowEpochMin > player.RowEpochMin)
            return;

        if (known >= 0 || _players.Count == FormerPlayersMax)
            _players.RemoveAt(Math.Max(0, known));
        _players.Add((player, tick));
    }

    /// <summary>Whether a player's row is older than one that this region knows was committed.</summary>
    public bool IsOutdated(PlayerId player, ulong rowEpoch, uint tick) =>
        IndexOf(player) is >= 0 and var known && tick - _players[known].Tick <= KeptTicks && rowEpoch < _players[known].Player.RowEpochMin;

    /// <summary>Notes a committed checkpoint, and forgets what is older than a minute.</summary>
    public void Committed(SaveRegion save, uint tick)
    {
        foreach (var (chunk, at) in Chunks)
        {
            if (tick - at > KeptTicks)
                Chunks.Remove(chunk);
        }

        while (_players.Count > 0 && tick - _players[0].Tick > KeptTicks)
            _players.RemoveAt(0);
        for (var i = 0; i < save.Chunks.Count; i++)
            Chunks[save.Chunks[i].Chunk] = tick;
    }

    private int IndexOf(PlayerId player) => _players.FindIndex(entry => entry.Player.Last.Id == player);
}

/// <summary>The last state of a player that has logged out, or whose arrival in another region has been saved.</summary>
internal sealed record FormerPlayer(PlayerRecord Last, bool WasTransferred)
{
    public ulong RowEpochMin => Last.Epoch + (WasTransferred ? 1u : 0);
}
