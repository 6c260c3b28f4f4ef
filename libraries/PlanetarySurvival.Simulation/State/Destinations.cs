using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;

namespace PlanetarySurvival.Simulation.State;

/// <summary>
/// What the game's messages need from outside the tick: regions that are active and linked to, and the places of players.
/// </summary>
internal sealed class Destinations(ServerWorld world)
{
    /// <summary>Further regions and players get their turn when these have been served.</summary>
    private const int CellsMax = 64;
    private const int PlayersMax = 256;
    private const uint KeptTicks = 2 * ProtocolLimits.TickRate;

    /// <summary>Beyond <see cref="CellsMax"/>, a region may still want so many, so that one sender holds up no other.</summary>
    private const int CellsPerRegionMin = 4;

    private readonly Dictionary<RegionId, int> _cellCounts = [];
    private readonly Dictionary<PlayerId, (WorldPosition? Place, uint Tick)> _located = [];

    /// <summary>The cells that are wanted, each with the region that wants it and the last tick in which it did.</summary>
    public Dictionary<RegionId, (RegionId From, uint Tick)> Cells { get; } = [];

    /// <summary>The players whose rows the next poll reads.</summary>
    public HashSet<PlayerId> Sought { get; } = [];

    /// <summary>Returns the region at a place if a transfer to it can begin. Otherwise it is asked for.</summary>
    public RegionView? Reach(WorldPosition place, OwnedRegion from)
    {
        if (world.Map.RegionAt(place) is { Open: true, Owner: { } owner } target && world.IsLinked(owner))
            return target;

        Want(place, from);
        return null;
    }

    public void Want(WorldPosition place, OwnedRegion from)
    {
        var cell = RegionId.At(place, RegionId.LevelMax);
        var count = _cellCounts.GetValueOrDefault(from.Id);
        var isNew = !Cells.ContainsKey(cell);
        if (cell.IsNone || (isNew && Cells.Count >= CellsMax && count >= CellsPerRegionMin))
            return;

        Cells[cell] = (from.Id, world.Tick);
        if (isNew)
            _cellCounts[from.Id] = count + 1;
    }

    /// <summary>Where a player was last saved; null if never. False until the database has answered.</summary>
    public bool TryLocate(PlayerId player, out WorldPosition? place)
    {
        var isKnown = _located.TryGetValue(player, out var known);
        if (!isKnown && Sought.Count < PlayersMax)
            Sought.Add(player);
        place = known.Place;
        return isKnown;
    }

    public void Located(IReadOnlyList<PlayerId> sought, IReadOnlyDictionary<PlayerId, WorldPosition> places)
    {
        for (var i = 0; i < sought.Count; i++)
        {
            Sought.Remove(sought[i]);
            _located[sought[i]] = (places.TryGetValue(sought[i], out var place) ? place : null, world.Tick);
        }
    }

    public void ForgetOld()
    {
        _cellCounts.Clear();
        foreach (var (cell, wish) in Cells)
        {
            if (world.Tick - wish.Tick > KeptTicks)
                Cells.Remove(cell);
            else
                _cellCounts[wish.From] = _cellCounts.GetValueOrDefault(wish.From) + 1;
        }

        foreach (var (player, known) in _located)
        {
            if (world.Tick - known.Tick > KeptTicks)
                _located.Remove(player);
        }
    }
}
