using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.Simulation.Transfers;
using PlanetarySurvival.Simulation.Visibility;
using PlanetarySurvival.World.Edits;
using PlanetarySurvival.World.Queries;

namespace PlanetarySurvival.Simulation.Building;

/// <summary>
/// Keeps the game's static entities on the ground when that is edited. One that this server cannot move now protects its ground instead.
/// </summary>
internal sealed class GroundedEntities(OwnedRegions regions, TerrainLedger terrain, EntityCopies copies)
{
    /// <summary>An entity stands on the ground if that is within this distance of its lowest point.</summary>
    private const double GapMetres = 0.3;

    /// <summary>It falls no further, since its region holds it until it is transferred.</summary>
    private const double FallMetresMax = 30;

    private readonly List<(OwnedRegion Region, BodyId Id, WorldPosition Floor)> _standing = [];

    /// <summary>Before an edit, notes what stands on the ball. False if something there protects it.</summary>
    public bool TryNote(in TerrainBrush ball)
    {
        _standing.Clear();
        foreach (var copy in copies.Copies)
        {
            if (FloorOf(copy.Entity, ball) is not null)
                return false;
        }

        foreach (var region in regions)
        {
            var all = region.Entities.Game;
            for (var row = region.Id.DistanceMetres(ball.From) < FallMetresMax ? all.Count - 1 : -1; row >= 0; row--)
            {
                if (FloorOf(all[row].Record, ball) is not { } floor)
                    continue;

                if (!region.IsAuthoritative || !region.TryGetResident(all[row].Record.Body.Id, out _))
                    return false;

                _standing.Add((region, all[row].Record.Body.Id, floor));
            }
        }

        return true;
    }

    /// <summary>After the edit, moves them as far as their ground has moved.</summary>
    public void Follow()
    {
        foreach (var (region, id, before) in _standing)
        {
            if (!region.Entities.TryGet(id, out var entity) || !GroundQueries.TryFloor(terrain.Field, before, FallMetresMax, out var floor))
                continue;

            var metres = floor.MetresFromCentre - before.MetresFromCentre;
            if (Math.Abs(metres) > 0.05)
            {
                var place = Vertical.Above(entity.Body.Place, metres);
                var body = entity.Body with { X = Metres(place.X), Y = Metres(place.Y), Z = Metres(place.Z) };
                region.Entities.TryReplace(id, entity with { Body = body, Revision = entity.Revision + 1 });
            }
        }

        static double Metres(long units) => units / (double)WorldPosition.UnitsPerMetre;
    }

    private WorldPosition? FloorOf(in EntityRecord entity, in TerrainBrush ball)
    {
        // A brush also changes the voxels next to the ball.
        var (metres, height) = (ball.RadiusUnits / (double)WorldPosition.UnitsPerMetre + 1, entity.Body.Shape.HalfY + GapMetres);
        return entity.Motion == EntityMotion.Static && entity.Body.Place.DistanceMetres(ball.From) < metres + height &&
            GroundQueries.TryFloor(terrain.Field, entity.Body.Place, height, out var floor) && floor.DistanceMetres(ball.From) < metres
            ? floor
            : null;
    }
}
