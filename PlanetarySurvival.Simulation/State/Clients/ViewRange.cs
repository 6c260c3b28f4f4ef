using PlanetarySurvival.Contracts.Snapshots;

namespace PlanetarySurvival.Simulation.State;

/// <summary>Distances by which a client's slots go to the nearest entities, where more are in range than it has slots.</summary>
/// <param name="NearSteps">Nearer entities get a slot, if need be that of a farther one. 0 if all in range fit.</param>
/// <param name="FarSteps">Nearer entities get a slot if one is free, and never lose it to another.</param>
internal readonly record struct ViewRange(long NearSteps, long FarSteps)
{
    /// <summary>So many are always seen. The other slots are hysteresis, so that entities at the edge do not flicker.</summary>
    public const int NearestCount = 224;

    private const long RingSteps = GridPlace.StepsPerMetre / 10;

    private static readonly ViewRange Full = new(0, Urgency.ViewSteps);

    public static ViewRange Of(Scene scene, in Viewer viewer)
    {
        var places = scene.Places;
        if (places.Length <= SnapshotLimits.SlotsMax)
            return Full;

        // A histogram by distance. The viewer's own avatar is in it, but takes no slot.
        Span<ushort> rings = stackalloc ushort[(int)(Urgency.ForgetSteps / RingSteps) + 1];
        for (var row = 0; row < places.Length; row++)
        {
            if (viewer.Sees(places[row], Urgency.ForgetSteps) && scene[row].IsPresent)
                rings[(int)(viewer.To(places[row]).Length() * (GridPlace.StepsPerMetre / RingSteps))]++;
        }

        var (count, near) = (-1, 0L);
        for (var ring = 0; ring < rings.Length; ring++)
        {
            var edge = Math.Min((ring + 1) * RingSteps, Urgency.ViewSteps);
            near = count < NearestCount ? edge : near;
            if ((count += rings[ring]) >= SnapshotLimits.SlotsMax)
                return new ViewRange(near, edge);
        }

        return Full;
    }
}
