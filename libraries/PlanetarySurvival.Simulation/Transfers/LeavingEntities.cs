using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Regions;

namespace PlanetarySurvival.Simulation.Transfers;

/// <summary>
/// Finds the entities that are far enough beyond their region's boundary to be transferred. Rigid bodies that touch each other go together, by their centre
/// of mass (<see cref="IslandOwner"/>).
/// </summary>
internal sealed class LeavingEntities(TickContext context)
{
    /// <summary>Between two looks: what rolls at 10 m/s gets 0.7 m further.</summary>
    private const uint TicksPerLook = 6;

    private readonly IslandBody[] _island = new IslandBody[RegionEntities.RestoredMax];
    private readonly HashSet<BodyId> _decided = [];
    private readonly List<RegionId> _regions = [];
    private readonly List<(BodyId Entity, RegionId Target)> _leaving = [];

    /// <summary>The entities that leave a region now, and their targets. The list is valid until the next call.</summary>
    public List<(BodyId Entity, RegionId Target)> Of(OwnedRegion region)
    {
        _leaving.Clear();
        if (context.Tick % TicksPerLook != 0 || context.Tick < region.Transfers.DropsLeaveAtTick)
            return _leaving;

        _decided.Clear();
        var own = region.Entities;
        for (var row = 0; row < own.FreeCount && (own.ArrangementInside != own.Arrangement || !own.IsAtRest); row++)
        {
            if (!region.Id.Contains(own.PlaceOf(row)) && own.FreeBody(row) is var body && _decided.Add(body.Island))
                Decide(region, body.Island);
        }

        own.ArrangementInside = _decided.Count == 0 && own.IsAtRest ? own.Arrangement : null;
        foreach (var entity in region.Entities.Game.Awake)
        {
            var body = entity.Record.Body;
            if (region.Id.DistanceMetres(body.Place) > SimulationOptions.TransferHysteresisMetres && !entity.IsFrozen &&
                !region.Transfers.IsLeaving(body.Id) && context.Map.RegionAt(body.Place) is { Open: true } there)
                _leaving.Add((body.Id, there.Region));
        }

        // Its teleport would stay behind.
        for (var i = _leaving.Count - 1; i >= 0; i--)
        {
            if (region.Bodiless.Messages.TeleportOf(_leaving[i].Entity) is not null)
                _leaving.RemoveAt(i);
        }

        return _leaving;
    }

    private void Decide(OwnedRegion region, BodyId island)
    {
        var count = 0;
        _regions.Clear();
        _regions.Add(region.Id);
        for (var row = 0; row < region.Entities.FreeCount; row++)
        {
            if (region.Entities.IslandOf(row) != island)
                continue;

            var body = region.Entities.FreeBody(row);

            _island[count++] = new IslandBody(body.Id, body.Place, (long)(body.MassKilograms * 1000), region.Id, -IslandOwner.HoldTicks);
            if (context.Map.RegionAt(body.Place) is { Open: true } there && !_regions.Contains(there.Region))
                _regions.Add(there.Region);
        }

        var bodies = _island.AsSpan(0, count);
        var target = IslandOwner.Decide(bodies, System.Runtime.InteropServices.CollectionsMarshal.AsSpan(_regions), context.Tick);
        if (target == region.Id)
            return;

        foreach (ref readonly var body in bodies)
        {
            if (!region.Transfers.IsLeaving(body.Id))
                _leaving.Add((body.Id, target));
        }
    }
}
