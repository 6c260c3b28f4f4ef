using PlanetarySurvival.Contracts.Snapshots;

namespace PlanetarySurvival.Simulation.State;

/// <summary>Distances by which a client's slots go to the nearest entities, where more are in range than it has slots.</summary>
/// <param name="NearSteps">Nearer entities get a slot, if need be that of a farther one. 0 if all in range fit.</param>
/// <param name="FarSteps">Nearer entities get a slot if one is free, and never lose it to another.</param>
internal readonly record struct ViewRange(long NearSteps, long FarSteps)
{
    /// <summary>Of 255 slots, so many go to the nearest. The others are hysteresis, so that entities at the edge do not flicker.</summary>
    private const int NearestCount = 224;

    /// <summary>Slots that item drops keep among any number of players and structures, so that what lies at a player's feet is seen.</summary>
    public const int DropSlotsMin = 16;

    private const long RingSteps = GridPlace.StepsPerMetre / 10;
    private const int Rings = (int)(Urgency.ForgetSteps / RingSteps) + 1;

    private static readonly ViewRange Full = new(0, Urgency.ViewSteps);

    /// <summary>The ranges of players and structures, and of item drops, which get the slots that those leave.</summary>
    public static (ViewRange Solids, ViewRange Drops) Of(Scene scene, ReadOnlySpan<ushort> around, in Viewer viewer)
    {
        var entities = scene.Entities;
        if (around.Length <= SnapshotLimits.SlotsMax)
            return (Full, Full);

        // Histograms by distance. The viewer's own avatar is in them, but takes no slot.
        Span<ushort> solids = stackalloc ushort[Rings];
        Span<ushort> drops = stackalloc ushort[Rings];
        var (solidCount, dropCount) = (-1, 0);
        foreach (var row in around)
        {
            ref readonly var entity = ref entities[row];
            var ring = (int)(viewer.To(entity.Place).Length() * (GridPlace.StepsPerMetre / RingSteps));
            (entity.IsDrop ? drops : solids)[ring]++;
            (entity.IsDrop ? ref dropCount : ref solidCount)++;
        }

        // Those that are no longer in view, but not yet forgotten, give way.
        foreach (var count in solids[(int)(Urgency.ViewSteps / RingSteps)..])
            solidCount -= count;
        var dropSlots = Math.Min(dropCount, Math.Max(DropSlotsMin, SnapshotLimits.SlotsMax - solidCount));
        return (Within(solids, SnapshotLimits.SlotsMax - dropSlots, count: -1, isStrict: false), Within(drops, dropSlots, count: 0, isStrict: true));
    }

    // Unless it is strict, the last ring may exceed the slots.
    private static ViewRange Within(ReadOnlySpan<ushort> rings, int slots, int count, bool isStrict)
    {
        var near = RingSteps;
        for (var ring = 0; ring < rings.Length; ring++)
        {
            var edge = Math.Min((ring + 1) * RingSteps, Urgency.ViewSteps);
            if (count + rings[ring] > slots && isStrict)
                return new ViewRange(Math.Min(near, edge - RingSteps), edge - RingSteps);

            near = count < slots * NearestCount / SnapshotLimits.SlotsMax ? edge : near;
            if ((count += rings[ring]) > slots)
                return new ViewRange(near, edge);
        }

        return new ViewRange(Urgency.ViewSteps, Urgency.ViewSteps);
    }
}
