using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.World.Queries;
using PlanetarySurvival.World.Space;

namespace PlanetarySurvival.Simulation.Rules;

// The ground, and the handlers that populate it.
internal sealed partial class Transaction
{
    /// <summary>
    /// Population keeps this far from the centre of each player's structure and piece, which leaves the yards between them free too.
    /// </summary>
    private const double SettledMetres = 20;

    private const double PitMetresMax = 2 * RangeMetresMax;

    private ulong _cellRandomCount;

    internal override Cell Cell => _trigger.Cell;

    private bool IsFirstVisit => _trigger.Event == PlayerEvent.FirstVisit;

    public override Ground? GroundAt(WorldPosition place)
    {
        Count(CallsPerSearch);
        var natural = context.Planet.Surface(place);
        if (natural.DistanceMetres(_self.Place) > RangeMetresMax + PitMetresMax)
            return null;

        // The edits are loaded when the player comes closer.
        if (IsFirstVisit && _region.Paging.PagedOut.IsNear(natural))
            Refuse(ActionRefusal.TooSoon);

        // From above all filled terrain that is in range.
        var height = Math.Max(0.5, _self.Place.MetresFromCentre + RangeMetresMax - natural.MetresFromCentre);
        if (!GroundQueries.TryFloor(terrain.Field, Vertical.Above(natural, height), height + PitMetresMax, out var floor) ||
            floor.DistanceMetres(_self.Place) > RangeMetresMax)
            return null;

        var material = GroundQueries.MaterialAt(terrain.Field, Vertical.Above(floor, -ChunkId.VoxelMetres / 2));
        return Ground.On(context.Planet, floor, material);
    }

    public override float FieldAt(string name, WorldPosition place)
    {
        Count();
        return context.Planet.FieldAt(name, place);
    }

    private ulong RandomOfCell()
    {
        var cell = (ulong)_last!.Number << 56 | (ulong)Cell.Id.Face << 48 | (ulong)Cell.Id.Column << 24 | (uint)Cell.Id.Row;
        return BodyIds.Mix(context.Planet.Seed, cell, ++_cellRandomCount).Value;
    }

    // Population leaves half of a region's room to what happens later.
    private bool MayPopulate(WorldPosition place, int room)
    {
        if (room <= RegionEntities.CountMax / 2)
            throw Exceeded(
                $"populates a region that has only {RegionEntities.CountMax / 2} places of that kind left, which it must leave free");

        return IsUnsettled(place);
    }

    private bool IsUnsettled(WorldPosition place)
    {
        AwaitSurroundings(place, SettledMetres);
        if (solids.Scenery is not null && !_region.Paging.TryUse(place))
            Refuse(ActionRefusal.TooSoon);

        structures.Update();
        return structures.Near(place, SettledMetres).TrueForAll(structure => structure.Owner.IsNone) &&
            solids.Scenery?.PiecesNear(DoubleVector.From(place), SettledMetres).TrueForAll(piece => piece.Builder.IsNone) != false;
    }
}
