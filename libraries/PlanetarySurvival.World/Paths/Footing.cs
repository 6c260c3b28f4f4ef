using PlanetarySurvival.World.Movement;
using PlanetarySurvival.World.Queries;
using PlanetarySurvival.World.Space;
using PlanetarySurvival.World.Structures;
using PlanetarySurvival.World.Terrain;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.World.Paths;

/// <summary>
/// Estimates where a walker can step and jump, at a fraction of the cost of <see cref="BodyMovement"/>. Places are feet, in metres from the
/// planet's centre.
/// </summary>
internal sealed class Footing(VoxelField field, SolidStructures structures)
{
    /// <summary>A doorway leaves a body 0.6 m of play, and the thinnest wall blocks 0.8 m, which is more than a diagonal step.</summary>
    public const double StepMetres = 0.5;

    public const double ArrivalMetres = 1;

    /// <summary>A jump peaks at 1.27 m.</summary>
    /// <summary>A landing is looked for in bands of <see cref="JumpMetres"/>: one above the start, and three below it.</summary>
    private const int LandingBands = 4;

    private const double OverlapMetres = 0.02;

    /// <summary>A walker strays a little from its path, and slides along what it grazes.</summary>
    private const double GrazeMetres = 0.2;

    private const double FloorMetresMax = 80;

    // How far from the planet's centre the feet of a swimmer are.
    private readonly double _floatMetres = field.Planet.WaterMetres - Propulsion.FloatDepthMetres;

    // Stronger gravity shortens a jump. Paths make no use of a weaker one.
    private readonly double _jumpShare = Math.Min(1, StandardPlanet.Gravity / field.Planet.Gravity);

    public double Gravity { get; } = field.Planet.Gravity;

    private double JumpMetres => 1.1 * _jumpShare;

    private int JumpStepsMax => (int)(5 * _jumpShare);

    /// <summary>Counts the places that have been examined. It is the measure of a search's cost.</summary>
    public long Nodes { get; private set; }

    /// <summary>The part of the way between two places that is at right angles to the vertical.</summary>
    public static DoubleVector Level(DoubleVector from, DoubleVector to) => AtHeight(to, from.Length) - from;

    /// <summary>Whether a walker that stands at a place has arrived at a goal. One under water is about to float up.</summary>
    public bool Reaches(DoubleVector feet, DoubleVector goal) => (goal - Afloat(feet)).Length <= ArrivalMetres &&
        !structures.IsBetween(Middle(feet), Middle(goal), default, wallsOnly: false);

    /// <summary>Whether only one of two places is in a closed room.</summary>
    public bool IsSealedBetween(DoubleVector feet, DoubleVector goal)
    {
        Nodes++;
        return structures.IsSealedBetween(Middle(feet), Middle(goal));
    }

    /// <summary>The ground, structure or water below a place in the air, or the ground above a place in rock.</summary>
    public DoubleVector FloorOf(DoubleVector place)
    {
        var from = AtHeight(place, place.Length + Ledge.StepMetres);
        if (!GroundHeight.TryFloor(field, from, FloorMetresMax, out var hit))
            return place;

        var floor = structures.FirstAlong(from, hit.Place, default) is var (_, share) ? from + (hit.Place - from) * share : hit.Place;
        return Afloat(floor);
    }

    /// <summary>Whether there is ground and room at one place a short way ahead.</summary>
    public bool IsFreeAhead(DoubleVector feet, DoubleVector way) => TryStep(feet, feet + way, GrazeMetres, out _);

    /// <summary>Takes one step to what is above or below a place.</summary>
    public bool TryStep(DoubleVector from, DoubleVector to, out DoubleVector feet) => TryStep(from, to, OverlapMetres, out feet);

    /// <summary>Walks in a straight line towards a place, and returns how far that leads.</summary>
    public DoubleVector Walk(DoubleVector from, DoubleVector to)
    {
        var steps = (int)Math.Ceiling(Level(from, to).Length / StepMetres);
        var feet = from;
        for (var step = 1; step <= steps && TryStep(feet, from + (to - from) * ((double)step / steps), out var next); step++)
            feet = next;
        return feet;
    }

    public bool CanWalk(DoubleVector from, DoubleVector to) => (Walk(from, to) - to).Length < StepMetres / 2;

    /// <summary>Jumps onto, over or down from something. It prefers a landing from which it could jump back.</summary>
    /// <param name="from">The take-off.</param>
    /// <param name="step">The direction, and the distance between the landings that are tried.</param>
    /// <param name="feet">The landing.</param>
    /// <param name="steps">Its distance in steps.</param>
    public bool TryJump(DoubleVector from, DoubleVector step, out DoubleVector feet, out int steps)
    {
        feet = default;
        steps = 0;
        for (var i = 0; i <= JumpStepsMax; i++)
        {
            var peak = AtHeight(from + step * i, from.Length + JumpMetres);
            if (!Fits(peak))
                break;
            if (i == 0 || !TryLand(peak, out var landing))
                continue;

            var isReversible = landing.Length > from.Length - JumpMetres;
            if (steps == 0 || isReversible)
                (feet, steps) = (landing, i);
            if (isReversible)
                break;
        }

        return steps > 0;
    }

    private static DoubleVector AtHeight(DoubleVector place, double metresFromCentre) => place.NormalizedOr(default) * metresFromCentre;

    private static DoubleVector Middle(DoubleVector feet) => AtHeight(feet, feet.Length + Capsule.MiddleMetres);

    private DoubleVector Afloat(DoubleVector feet) => feet.Length < _floatMetres ? AtHeight(feet, _floatMetres) : feet;

    // A walkable slope rises by as much as the step is long.
    private bool TryStep(DoubleVector from, DoubleVector to, double overlapMetres, out DoubleVector feet)
    {
        var way = Level(from, to);
        return TryStand(from + way, Math.Max(StepMetres, way.Length), overlapMetres, out feet);
    }

    private bool TryLand(DoubleVector peak, out DoubleVector feet)
    {
        for (var band = 1; band <= LandingBands; band++)
        {
            var bottom = peak.Length - band * JumpMetres;
            if (TryStand(AtHeight(peak, bottom + JumpMetres / 2), JumpMetres / 2, OverlapMetres, out feet))
                return true;
            if (!Fits(AtHeight(peak, bottom)))
                break;
        }

        feet = default;
        return false;
    }

    private bool Fits(DoubleVector feet)
    {
        Nodes++;
        return Capsule.Clearance(new Solids(field, structures, feet), feet, feet.NormalizedOr(default)) >= -OverlapMetres;
    }

    // The capsule's lowest sphere is left out, because a walker climbs what only that one touches.
    private bool TryStand(DoubleVector place, double riseMetresMax, double overlapMetres, out DoubleVector feet)
    {
        const double exactMetres = 0.15;

        Nodes++;
        var solids = new Solids(field, structures, place);
        var up = place.NormalizedOr(default);
        var isFound = Capsule.TryFindGround(solids, place, up, out var drop);
        if (isFound && Math.Abs(drop) > exactMetres)
        {
            isFound = Capsule.TryFindGround(solids, place - up * drop, up, out var rest);
            drop += rest;
        }

        var afloat = Math.Max(0, place.Length - _floatMetres);
        drop = isFound ? Math.Min(drop, afloat) : afloat;
        feet = place - up * drop;
        return Math.Abs(drop) <= riseMetresMax &&
            Capsule.Touch(solids, feet + up * Capsule.MiddleMetres, up).Gap >= -overlapMetres &&
            Capsule.Touch(solids, feet + up * PlayerSize.HeadMetres, up).Gap >= -overlapMetres;
    }
}
