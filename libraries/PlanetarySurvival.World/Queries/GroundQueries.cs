using System.Numerics;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Space;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.World.Queries;

/// <summary>
/// Terrain queries: depth, normal, material, water, heights, raycasts and sweeps. Positions are floats relative to a frame's origin, usually a region's.
/// Results are computed in doubles from the planet's centre, so frames differ only by float rounding. No query throws for any numeric value, allocates or
/// modifies the field.
/// </summary>
public static class GroundQueries
{
    /// <summary>The maximum ray length. Longer rays are clamped.</summary>
    public const double RayMetresMax = GroundRay.LengthMetresMax;

    /// <summary>The maximum radius of a swept sphere or capsule. Larger ones are rejected and do not move.</summary>
    public const double SweepRadiusMetresMax = GroundSweep.RadiusMetresMax;

    /// <summary>The maximum distance between the two sphere centres of a swept capsule. Longer ones are rejected and do not move.</summary>
    public const double SweepCoreMetresMax = GroundSweep.CoreMetresMax;

    /// <summary>The maximum sweep distance. Longer sweeps stop there.</summary>
    public const double SweepMetresMax = GroundSweep.LengthMetresMax;

    /// <summary>
    /// The sweep tolerance. A sweep stops before rock is closer than its radius, and at that point rock is within the radius plus this tolerance: 1 mm, or up
    /// to 8 mm where a capsule lies along an edge.
    /// </summary>
    public const double SweepToleranceMetres = GroundSweep.ToleranceMetres;

    /// <summary>Returns the depth in rock in metres, negative in air. Beyond two metres only the sign is meaningful.</summary>
    /// <param name="field">The terrain.</param>
    /// <param name="origin">The frame's origin.</param>
    /// <param name="position">The position in metres relative to the origin.</param>
    public static float Depth(VoxelField field, WorldPosition origin, Vector3 position) =>
        (float)GroundSample.Depth(field, Place(origin, position), out _);

    /// <summary>Returns the depth in rock in metres, and its gradient.</summary>
    /// <param name="field">The terrain.</param>
    /// <param name="origin">The frame's origin.</param>
    /// <param name="position">The position in metres relative to the origin.</param>
    /// <param name="gradient">The gradient in metres per metre, pointing into the rock; zero far from the surface.</param>
    public static float Depth(VoxelField field, WorldPosition origin, Vector3 position, out Vector3 gradient)
    {
        var depth = GroundSample.Depth(field, Place(origin, position), out var slope);
        gradient = slope.ToSingle();
        return (float)depth;
    }

    /// <summary>Computes the depths of many positions. It is faster if consecutive positions are close together.</summary>
    /// <param name="field">The terrain.</param>
    /// <param name="origin">The frame's origin.</param>
    /// <param name="positions">The positions in metres relative to the origin.</param>
    /// <param name="depths">Receives the depths; at least as long as <paramref name="positions"/>.</param>
    public static void Depths(VoxelField field, WorldPosition origin, ReadOnlySpan<Vector3> positions, Span<float> depths)
    {
        depths = depths[..positions.Length];
        var reader = new GroundReader(field);
        var centre = DoubleVector.From(origin);
        for (var i = 0; i < positions.Length; i++)
            depths[i] = (float)reader.Sample(centre + DoubleVector.From(positions[i]), out _);
    }

    /// <summary>Returns the outward unit normal, or the up direction where the gradient is zero.</summary>
    public static Vector3 Normal(VoxelField field, WorldPosition origin, Vector3 position) =>
        GroundSample.Normal(field, Place(origin, position)).ToSingle();

    /// <summary>Returns the terrain material at a position. For air, it is the material that rock would have there.</summary>
    public static Material MaterialAt(VoxelField field, WorldPosition place) => GroundSample.MaterialAt(field, DoubleVector.From(place));

    /// <summary>Returns the depth of water above a position in metres; 0 above the water and in rock.</summary>
    public static float WaterDepthMetres(VoxelField field, WorldPosition origin, Vector3 position) =>
        (float)GroundSample.WaterDepthMetres(field, Place(origin, position));

    /// <summary>Finds the next surface straight below a position: the ground if the position is in air, or a cave's ceiling if it is in rock.</summary>
    /// <param name="field">The terrain.</param>
    /// <param name="place">The start position.</param>
    /// <param name="boundMetres">The search distance, at most <see cref="RayMetresMax"/>.</param>
    /// <param name="surface">The surface position, rounded to a unit.</param>
    /// <returns>False if there is no surface within the search distance.</returns>
    public static bool TrySurfaceBelow(VoxelField field, WorldPosition place, double boundMetres, out WorldPosition surface) =>
        Told(GroundHeight.TryBelow(field, DoubleVector.From(place), boundMetres, out var hit), hit, out surface);

    /// <summary>Finds the next surface straight above a position: a ceiling if the position is in air, or the ground if it is in rock.</summary>
    public static bool TrySurfaceAbove(VoxelField field, WorldPosition place, double boundMetres, out WorldPosition surface) =>
        Told(GroundHeight.TryAbove(field, DoubleVector.From(place), boundMetres, out var hit), hit, out surface);

    /// <summary>Finds the ground to stand on: straight below a position in air, or straight above a position in rock.</summary>
    public static bool TryFloor(VoxelField field, WorldPosition place, double boundMetres, out WorldPosition surface) =>
        Told(GroundHeight.TryFloor(field, DoubleVector.From(place), boundMetres, out var hit), hit, out surface);

    /// <summary>Finds the first terrain hit along a ray. A ray that starts in rock hits at its start.</summary>
    /// <param name="field">The terrain.</param>
    /// <param name="origin">The frame's origin.</param>
    /// <param name="ray">The ray.</param>
    /// <param name="contact">The hit.</param>
    /// <returns>False if there is no hit, or if the ray has a zero direction or invalid numbers.</returns>
    public static bool TryRaycast(VoxelField field, WorldPosition origin, in GroundRayQuestion ray, out GroundContact contact)
    {
        var reader = new GroundReader(field);
        return TryRaycast(ref reader, DoubleVector.From(origin), ray, out contact);
    }

    /// <summary>Casts many rays. A ray that hits nothing gets a contact with an infinite distance.</summary>
    /// <returns>The number of rays that hit terrain.</returns>
    public static int Raycast(VoxelField field, WorldPosition origin, ReadOnlySpan<GroundRayQuestion> rays, Span<GroundContact> contacts)
    {
        contacts = contacts[..rays.Length];
        var reader = new GroundReader(field);
        var centre = DoubleVector.From(origin);
        var count = 0;
        for (var i = 0; i < rays.Length; i++)
        {
            if (TryRaycast(ref reader, centre, rays[i], out contacts[i]))
                count++;
            else
                contacts[i] = new GroundContact(default, default, float.PositiveInfinity, default);
        }

        return count;
    }

    /// <summary>Sweeps a sphere and finds its first contact with the terrain.</summary>
    /// <param name="field">The terrain.</param>
    /// <param name="origin">The frame's origin.</param>
    /// <param name="from">The centre at the start, in metres relative to the origin.</param>
    /// <param name="to">The centre at the end.</param>
    /// <param name="radiusMetres">From 0 to <see cref="SweepRadiusMetresMax"/>.</param>
    /// <param name="fraction">The fraction of the path that is free: 1 if nothing stops the sweep, 0 for invalid arguments.</param>
    /// <param name="contact">The contact; if a limit stopped the sweep, the position reached.</param>
    /// <returns>Whether the sweep was stopped.</returns>
    public static bool TrySweepSphere(
        VoxelField field, WorldPosition origin, Vector3 from, Vector3 to, float radiusMetres, out float fraction, out GroundContact contact) =>
        TrySweepCapsule(field, origin, from, from, to - from, radiusMetres, out fraction, out contact);

    /// <summary>Sweeps a capsule without rotating it and finds its first contact with the terrain.</summary>
    /// <param name="field">The terrain.</param>
    /// <param name="origin">The frame's origin.</param>
    /// <param name="foot">The centre of its lower sphere at the start, in metres relative to the origin.</param>
    /// <param name="head">The centre of its upper sphere at the start.</param>
    /// <param name="displacement">The displacement in metres.</param>
    /// <param name="radiusMetres">From 0 to <see cref="SweepRadiusMetresMax"/>.</param>
    /// <param name="fraction">The fraction of the path that is free: 1 if nothing stops the sweep, 0 for invalid arguments.</param>
    /// <param name="contact">The contact; if a limit stopped the sweep, the position reached.</param>
    /// <returns>Whether the sweep was stopped.</returns>
    public static bool TrySweepCapsule(
        VoxelField field, WorldPosition origin, Vector3 foot, Vector3 head, Vector3 displacement, float radiusMetres,
        out float fraction, out GroundContact contact)
    {
        (fraction, contact) = (1, default);
        var move = DoubleVector.From(displacement);
        if (!GroundSweep.TrySweep(field, Place(origin, foot), Place(origin, head), move, radiusMetres, out var hit))
            return false;

        // Rounded down: a float fraction that is a bit too large would let the body in.
        fraction = (float)hit.Fraction;
        if (fraction > hit.Fraction)
            fraction = float.BitDecrement(fraction);
        var travelled = hit.Stop == SweepStop.Refused ? 0 : move.Length * hit.Fraction;
        contact = new GroundContact((hit.Place - DoubleVector.From(origin)).ToSingle(), hit.Normal.ToSingle(), (float)travelled, hit.Material);
        return true;
    }

    private static bool TryRaycast(ref GroundReader reader, DoubleVector origin, in GroundRayQuestion ray, out GroundContact contact)
    {
        contact = default;
        var from = origin + DoubleVector.From(ray.From);
        if (!GroundRay.TryCast(ref reader, from, DoubleVector.From(ray.Direction), ray.LengthMetres, Terrain.ChunkKind.Rock, out var hit))
            return false;
        contact = new GroundContact((hit.Place - origin).ToSingle(), hit.Normal.ToSingle(), (float)hit.DistanceMetres, hit.Material);
        return true;
    }

    private static DoubleVector Place(WorldPosition origin, Vector3 position) => DoubleVector.From(origin) + DoubleVector.From(position);

    private static bool Told(bool found, in RayHit hit, out WorldPosition surface)
    {
        surface = found ? WorldPosition.FromMetres(hit.Place.X, hit.Place.Y, hit.Place.Z) : default;
        return found;
    }
}
