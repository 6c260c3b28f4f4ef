using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Space;
using PlanetarySurvival.World.Structures;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.World.Movement;

/// <summary>
/// A player's body as the ground feels it: three spheres one above the other, the lowest of which stands on the point between the feet. A voxel is
/// wider (0.78 m) than the spheres are apart (0.5 m), so that nothing reaches the axis between them unfelt.
/// </summary>
internal static class Capsule
{
    /// <summary>
    /// Walls and ceilings are let in so far: in a passage that is as wide as the capsule, what one wall pushes the other would push back for ever.
    /// </summary>
    public const double SkinMetres = 0.012;

    /// <summary>The height of the middle sphere's centre above the feet.</summary>
    public const double MiddleMetres = PlayerSize.HeightMetres / 2;

    // A field's slope is 0.5 to 2, so a surface nearer than this is a depth of more than -2 × distance; beyond both bounds one sample is enough.
    private const double NearMetres = 0.5;
    private const double NearDepthMetres = -1;

    // Nobody asks how far away a box is from which a sphere is further away.
    private const float BoxMetresMax = 0.1f;

    // A top that lies higher above the feet than this is no ground under them, but a wall beside.
    private const float TopMetresMax = 0.5f;

    // Flatter than this the field has no direction: far from any surface, or half-way between two.
    private const double SlopeMin = 1e-6;

    // Where rock is felt there is some, or a wall that is too thin for the field to show all of it.
    private const double HollowMetres = 0.2;

    // From here on depth only says "air": every voxel around is saturated.
    private const double AirDepthMetres = -1.95;

    /// <summary>How far a sphere of the capsule is from what is nearest, along the direction that leads out of it.</summary>
    public static Contact Touch(in Solids solids, DoubleVector centre, DoubleVector up)
    {
        var nearest = TouchGround(solids.Field, centre, up);
        foreach (ref readonly var box in solids.Boxes)
        {
            var way = FloatVector.From(centre - box.Centre);
            if (ContactShapes.SphereBox(
                    (float)PlayerSize.RadiusMetres, way, box.Shape.Half, box.Axes, BoxMetresMax, out var normal, out var gap) &&
                gap < nearest.Gap)
                nearest = new Contact(gap, normal.ToDouble());
        }

        return nearest;
    }

    /// <summary>The same for the ground alone.</summary>
    /// <remarks>
    /// The direction to the nearest rock is felt at the centre; the distance is then measured at the point of the sphere that is nearest to it, where
    /// it is least distorted: a field bends, and its depth is metres only near the surface.
    /// </remarks>
    private static Contact TouchGround(VoxelField field, DoubleVector centre, DoubleVector up)
    {
        var depth = field.Sample(centre, out var gradient);
        if (depth < AirDepthMetres)
            return new Contact(NearMetres, up);

        var slope = gradient.Length;
        if (slope < SlopeMin)
            return new Contact(-depth - PlayerSize.RadiusMetres, up);

        var outwards = gradient * (-1 / slope);
        var gap = -depth / slope - PlayerSize.RadiusMetres;
        if (depth >= 0 || (gap > NearMetres && depth < NearDepthMetres))
            return new Contact(gap, outwards);

        depth = field.Sample(centre - outwards * PlayerSize.RadiusMetres, out gradient);
        slope = gradient.Length;

        if (slope >= SlopeMin && DoubleVector.Dot(gradient, outwards) < 0)
            return new Contact(-depth / slope, gradient * (-1 / slope));

        // Where the ground turns away from the centre, the point is in or behind a wall thinner than the sphere: what the centre feels holds. Unless that is
        // a floor, and there is air where it should be: over a fresh hole the field still tells how far the ground was, and who dug it would stand on nothing.
        if (DoubleVector.Dot(outwards, up) < BodyMovement.WalkableCosine)
            return new Contact(gap, outwards);

        depth = field.Sample(centre - outwards * (gap + PlayerSize.RadiusMetres), out _);
        return new Contact(depth < -HollowMetres ? gap - depth : gap, outwards);
    }

    /// <summary>The smallest gap of all three spheres: how free the capsule is with its feet at a place.</summary>
    public static double Clearance(in Solids solids, DoubleVector feet, DoubleVector up) => Math.Min(
        Touch(solids, feet + up * PlayerSize.FootMetres, up).Gap,
        Math.Min(Touch(solids, feet + up * MiddleMetres, up).Gap, Touch(solids, feet + up * PlayerSize.HeadMetres, up).Gap));

    /// <summary>
    /// What is straight under a point between feet, the ground or the top of a box: how far down the lowest sphere would rest on it. Where the ground is too
    /// steep to stand on, or there is none within about two metres, it is not found.
    /// </summary>
    public static bool TryFindGround(in Solids solids, DoubleVector feet, DoubleVector up, out double dropMetres)
    {
        var found = TryFindRock(solids.Field, feet, up, out dropMetres);
        foreach (ref readonly var box in solids.Boxes)
        {
            var (own, half) = (box.Axes.In(FloatVector.From(feet - box.Centre)), box.Shape.Half);
            var drop = own.Y - half.Y;

            // A grid is flat and a ramp is tilted, so neither is level like a structure.
            if (box.Kind != SolidKind.Structure)
            {
                var ownUp = box.Axes.In(FloatVector.From(up));
                if (ownUp.Y < BodyMovement.WalkableCosine)
                    continue;

                drop = (drop + (float)PlayerSize.RadiusMetres * (ownUp.Y - 1)) / ownUp.Y;
                own += ownUp * ((float)PlayerSize.RadiusMetres - drop);
            }

            if (Math.Abs(own.X) <= half.X && Math.Abs(own.Z) <= half.Z && drop > -TopMetresMax && (!found || drop < dropMetres))
                (found, dropMetres) = (true, drop);
        }

        return found;
    }

    /// <summary>The ground alone, taken for a plane. Costs one sample.</summary>
    private static bool TryFindRock(VoxelField field, DoubleVector feet, DoubleVector up, out double dropMetres)
    {
        var depth = field.Sample(feet, out var gradient);
        var slope = gradient.Length;
        var steepness = -DoubleVector.Dot(gradient, up);
        dropMetres = 0;
        if (slope < SlopeMin || steepness < BodyMovement.WalkableCosine * slope)
            return false;

        // On a slope the sphere touches beside its lowest point, which hangs in the air.
        dropMetres = -depth / steepness - PlayerSize.RadiusMetres * (slope / steepness - 1);
        return true;
    }

    /// <summary>
    /// How far the lowest sphere can be lowered before it touches, from a place where it is free; halving, so that any shape of ground will do.
    /// </summary>
    public static double Lower(in Solids solids, DoubleVector feet, DoubleVector up, double metresMax)
    {
        const int halvings = 7;
        var (free, blocked) = (0.0, metresMax);
        for (var i = 0; i < halvings; i++)
        {
            var half = (free + blocked) * 0.5;
            if (Touch(solids, feet + up * (PlayerSize.FootMetres - half), up).Gap >= -SkinMetres)
                free = half;
            else
                blocked = half;
        }

        return free;
    }
}

/// <summary>One sphere against what is nearest to it.</summary>
/// <param name="Gap">Metres to the rock or box; negative inside.</param>
/// <param name="Normal">Out of it, of length 1.</param>
internal readonly record struct Contact(double Gap, DoubleVector Normal);
