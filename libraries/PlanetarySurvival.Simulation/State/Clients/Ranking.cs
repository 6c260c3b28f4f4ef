using System.Runtime.CompilerServices;

namespace PlanetarySurvival.Simulation.State;

/// <summary>Orders the entities around a viewer by distance, with a counting sort. It holds only scratch space, for one thread.</summary>
internal sealed class Ranking
{
    /// <summary>The ring of a distance is the top of its square's float: 16 rings for each doubling, from 0.26 m on.</summary>
    private const int RingShift = 20;

    private const int FirstRing = (127 + 14) << (23 - RingShift);

    /// <summary>What has a slot counts as a sixth nearer, so that entities at the edge do not flicker.</summary>
    private const int HysteresisRings = 4;

    /// <summary>The last ring is for what has a slot and is out of range.</summary>
    private const int Rings = 160;

    private readonly (ushort Row, byte Ring, EntityGroup Group)[] _found = new (ushort, byte, EntityGroup)[Scene.EntitiesMax];
    private readonly (ushort Row, EntityGroup Group)[] _sorted = new (ushort, EntityGroup)[Scene.EntitiesMax];

    /// <summary>What is in range, nearest first, and then what has a slot and is out of range. It is valid until the next call.</summary>
    /// <param name="scene">Everything there is.</param>
    /// <param name="viewer">The client's eyes.</param>
    /// <param name="slotOf">By row; 0 for an entity without a slot.</param>
    /// <param name="inRange">Receives the number of each group's entities that are in range.</param>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public ReadOnlySpan<(ushort Row, EntityGroup Group)> Sort(Scene scene, in Viewer viewer, ReadOnlySpan<byte> slotOf, Span<int> inRange)
    {
        Span<int> starts = stackalloc int[Rings + 1];
        var entities = scene.Entities;
        var own = scene.RowOf(viewer.Player) ?? -1;
        var count = 0;
        for (var row = 0; row < entities.Length; row++)
        {
            ref readonly var entity = ref entities[row];
            var square = viewer.SquareStepsTo(entity.Place);
            var ring = Math.Max((BitConverter.SingleToInt32Bits(square) >> RingShift) - FirstRing, HysteresisRings);
            var hasSlot = slotOf[row] != 0;
            if (hasSlot && square >= Urgency.ForgetSteps * Urgency.ForgetSteps)
                ring = Rings - 1 + HysteresisRings;
            else if (hasSlot || (square < Urgency.ViewSteps * Urgency.ViewSteps && MayBeShown(entity, viewer) && row != own))
                inRange[(int)entity.Group]++;
            else
                continue;

            ring -= hasSlot ? HysteresisRings : 0;
            starts[ring + 1]++;
            _found[count++] = ((ushort)row, (byte)ring, entity.Group);
        }

        for (var ring = 1; ring < Rings; ring++)
            starts[ring] += starts[ring - 1];
        foreach (var (row, ring, group) in _found.AsSpan(0, count))
            _sorted[starts[ring]++] = (row, group);
        return _sorted.AsSpan(0, count);
    }

    private static bool MayBeShown(in SceneEntity entity, in Viewer viewer) => entity.IsPresent && (viewer.KnowsGame || !entity.NeedsGame);
}
