using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Visibility;
using PlanetarySurvival.World.Pieces;
using PlanetarySurvival.World.Space;
using PlanetarySurvival.World.Structures;

namespace PlanetarySurvival.Simulation.Building;

/// <summary>The one check of occupied space, for whatever is built or grows. Borders make no difference to it.</summary>
internal sealed class OccupiedSpace(
    OwnedRegions regions, PlayerRoster players, GhostExchange ghosts, EntityCopies copies, KnownStructures structures, SolidStructures solids)
{
    /// <summary>No entity or structure reaches further from its place.</summary>
    private const double BodyMetresMax = 3.5;

    /// <summary>Whether any of some occupants reaches into a box.</summary>
    /// <param name="box">What needs the space.</param>
    /// <param name="occupants">Those that count.</param>
    /// <param name="ownGrids">Their pieces do not.</param>
    public bool IsTaken(in SolidBox box, Occupants occupants, IReadOnlyCollection<PieceGrid>? ownGrids = null)
    {
        var (place, metres) = (box.Centre.ToWorld(), box.Shape.ReachMetres + BodyMetresMax);
        return (occupants.HasFlag(Occupants.Players) && HasPlayer(box)) ||
            (occupants.HasFlag(Occupants.Entities) && HasEntity(box, place, metres)) ||
            (occupants.HasFlag(Occupants.Structures) && HasStructure(box, place, metres)) ||
            (solids.Scenery is not null && solids.Overlaps(box, other => other.Kind switch
            {
                SolidKind.Piece => occupants.HasFlag(Occupants.Pieces) && ownGrids?.Any(grid => PieceRules.IsOfGrid(other, grid)) != true,
                SolidKind.Plant => occupants.HasFlag(Occupants.Plants),
                _ => false,
            }));
    }

    // Item drops are left out: what is built pushes them aside.
    private static bool IsIn(in SolidBox box, in EntityRecord entity) => entity.Motion switch
    {
        EntityMotion.None => false,
        EntityMotion.Walking => box.HasBodyAt(DoubleVector.From(entity.Body.Place)),
        _ when entity.Body.Shape is { Kind: BodyShapeKind.Sphere, HalfX: var radius } =>
            Math.Sqrt(box.SquareMetresTo(DoubleVector.From(entity.Body.Place))) < radius - SolidBox.PlayMetres,
        _ => box.Overlaps(SolidBox.Around(entity.Body)),
    };

    private bool HasPlayer(in SolidBox box)
    {
        foreach (var player in players.All)
        {
            if (box.HasBodyAt(DoubleVector.From(player.Place)))
                return true;
        }

        foreach (var ghost in ghosts.Ghosts)
        {
            if (!players.Hosts(ghost.Id) && box.HasBodyAt(DoubleVector.From(ghost.Place)))
                return true;
        }

        return false;
    }

    private bool HasEntity(in SolidBox box, WorldPosition place, double metres)
    {
        foreach (var region in regions)
        {
            var own = region.Entities;
            for (var row = region.Id.DistanceMetres(place) < metres + BodyWorld.MarginMetres ? own.ActiveCount - 1 : -1; row >= 0; row--)
            {
                if (own.PlaceOf(row).DistanceMetres(place) < metres && IsIn(box, own[row]))
                    return true;
            }
        }

        foreach (var copy in copies.Copies)
        {
            if (copy.Place.DistanceMetres(place) < metres && IsIn(box, copy.Entity))
                return true;
        }

        return false;
    }

    // By their outer boxes, so an open door and the inside of a habitat count.
    private bool HasStructure(SolidBox box, WorldPosition place, double metres)
    {
        structures.Update();
        return structures.Near(place, metres).Exists(known => box.Overlaps(SolidBox.Around(known.Entity.Body)));
    }
}

[Flags]
internal enum Occupants
{
    Players = 1,

    /// <summary>Those of the game.</summary>
    Entities = 2,
    Structures = 4,
    Pieces = 8,
    Plants = 16,
    All = Players | Entities | Structures | Pieces | Plants,
}
