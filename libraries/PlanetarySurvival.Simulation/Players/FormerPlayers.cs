using PlanetarySurvival.Simulation.Regions;

namespace PlanetarySurvival.Simulation.Players;

/// <summary>The players that have left a region lately. If the database loses their rows, the region writes them again (rule C2).</summary>
internal sealed class FormerPlayers
{
    private const uint KeptTicks = RegionDurability.RecentTicks;
    private const int CountMax = 256;

    private readonly List<(FormerPlayer Player, uint Tick)> _players = [];

    /// <summary>Oldest first. They pass to the region's next owner.</summary>
    public IEnumerable<FormerPlayer> All => _players.Select(entry => entry.Player);

    public void Add(FormerPlayer player, uint tick)
    {
        var known = IndexOf(player.Last.Id);
        if (known >= 0 && _players[known].Player.RowEpochMin > player.RowEpochMin)
            return;

        if (known >= 0 || _players.Count == CountMax)
            _players.RemoveAt(Math.Max(0, known));
        _players.Add((player, tick));
    }

    /// <summary>Whether a player's row is older than one that this region knows was committed.</summary>
    public bool IsOutdated(PlayerId player, ulong rowEpoch, uint tick) =>
        IndexOf(player) is >= 0 and var known && tick - _players[known].Tick <= KeptTicks && rowEpoch < _players[known].Player.RowEpochMin;

    /// <summary>Forgets those that left more than a minute ago.</summary>
    public void ForgetOld(uint tick)
    {
        while (_players.Count > 0 && tick - _players[0].Tick > KeptTicks)
            _players.RemoveAt(0);
    }

    private int IndexOf(PlayerId player) => _players.FindIndex(entry => entry.Player.Last.Id == player);
}

/// <summary>The last state of a player that has logged out, or whose arrival in another region has been saved.</summary>
internal sealed record FormerPlayer(PlayerRecord Last, bool WasTransferred)
{
    public ulong RowEpochMin => Last.Epoch + (WasTransferred ? 1u : 0);
}

internal static class FormerPlayersPart
{
    private static readonly Part<OwnedRegion, FormerPlayers> Part = new(_ => new());

    extension(OwnedRegion region)
    {
        public FormerPlayers FormerPlayers => Part.Of(region);

        /// <summary>Keeps and logs the last state of a player that has left.</summary>
        public void Remember(FormerPlayer player)
        {
            region.FormerPlayers.Add(player, region.Context.Tick);
            region.Log.FormerPlayer(player);
        }
    }
}
