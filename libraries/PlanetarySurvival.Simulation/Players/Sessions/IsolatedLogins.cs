using System.Collections.ObjectModel;

namespace PlanetarySurvival.Simulation.Players;

/// <summary>The isolated players who were refused lately. The leader tries only those again that want to play (rule F6).</summary>
internal sealed class IsolatedLogins(TickContext context, PlayerRoster players)
{
    /// <summary>Longer than a client waits between two attempts.</summary>
    private const uint KeptTicks = 5 * ProtocolLimits.TickRate;

    private readonly Dictionary<PlayerId, (uint Tick, RegionId Cell)> _refused = [];

    /// <summary>A load that names no region claims nothing, and answers with the cell in the player's row.</summary>
    public void Note(LoadPlayer load)
    {
        _refused[load.Player] = (context.Tick, _refused.GetValueOrDefault(load.Player).Cell);
        context.Output.Requests.Add(load with { Regions = ReadOnlyDictionary<RegionId, ulong>.Empty, Bases = [] });
    }

    public void Loaded(PlayerLoad load)
    {
        if (!load.Region.IsNone && _refused.TryGetValue(load.Player, out var login))
            _refused[load.Player] = login with { Cell = load.Region };
    }

    /// <summary>The refused players whose rows have been read, each with the smallest region around it.</summary>
    public (PlayerId Player, RegionId Cell)[] Current()
    {
        if (_refused.Count == 0)
            return [];

        foreach (var (player, (tick, _)) in _refused)
        {
            if (context.Tick - tick > KeptTicks || players.Contains(player))
                _refused.Remove(player);
        }

        return [.. _refused.Where(login => !login.Value.Cell.IsNone).Select(login => (login.Key, login.Value.Cell))];
    }
}
