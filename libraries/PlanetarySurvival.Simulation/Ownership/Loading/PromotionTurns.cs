using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Replication;

namespace PlanetarySurvival.Simulation.Ownership;

/// <summary>
/// The order in which the regions of a failover open. Those that no player is near take turns, so that the players' pause does not grow
/// with what lies elsewhere.
/// </summary>
internal sealed class PromotionTurns(TickContext context, PlayerRoster players)
{
    /// <summary>Beyond the range of snapshots.</summary>
    private const int NearMetres = 200;

    /// <summary>What an empty region costs, with its first journal record and checkpoint, in entities.</summary>
    private const int RegionCost = 64;

    /// <summary>For each tick, unless a single region costs more. It lets a small world open at once.</summary>
    private const int CostMax = 10 * RegionCost;

    /// <summary>For half a second, tick, disk and database are left to the players' regions.</summary>
    private const uint FirstTurnTicks = 45;

    private uint _tick;
    private int _cost;

    /// <summary>Whether a region opens now. Otherwise the caller asks again in the next tick.</summary>
    public bool TryTake(OwnedRegion region, Replica replica)
    {
        if (replica.Sealed || replica.Players.Count > 0 || IsNearPlayer(region))
            return true;

        _cost = _tick == context.Tick ? _cost : 0;
        _tick = context.Tick;
        var waited = context.Tick - region.Lifecycle.AssignedTick;
        var cost = _cost + RegionCost + replica.Entities.Count;
        var isTurn = waited >= FirstTurnTicks ? _cost == 0 || cost <= CostMax : waited == 0 && cost <= CostMax;
        _cost = isTurn ? cost : _cost;
        return isTurn;
    }

    private bool IsNearPlayer(OwnedRegion region)
    {
        foreach (var player in players.All)
        {
            if (region.Id.DistanceMetres(player.Place) < NearMetres)
                return true;
        }

        return false;
    }
}
