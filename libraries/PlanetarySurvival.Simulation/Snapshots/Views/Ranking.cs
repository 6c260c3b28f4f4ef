using System.Runtime.CompilerServices;
using PlanetarySurvival.Simulation.Visibility;

namespace PlanetarySurvival.Simulation.Snapshots;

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

    private readonly ushort[] _near = new ushort[Scene.EntitiesMax];
    private readonly (ushort Row, byte Ring, EntityGroup Group)[] _found = new (ushort, byte, EntityGroup)[Scene.EntitiesMax];
    private readonly RankedRow[] _sorted = new RankedRow[Scene.EntitiesMax];

    /// <summary>What is in range, nearest first, and then what has a slot and is out of range. It is valid until the next call.</summary>
    /// <param name="scene">Everything there is.</param>
    /// <param name="viewer">The client's eyes.</param>
    /// <param name="slotOf">By row; 0 for an entity without a slot.</param>
    /// <param name="horizonSquare">Players beyond this square of a distance are only counted, unless they have a slot.</param>
    /// <param name="inRange">Receives the number of each group's entities that are in range.</param>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public ReadOnlySpan<RankedRow> Sort(Scene scene, in Viewer viewer, ReadOnlySpan<byte> slotOf, float horizonSquare, Span<int> inRange)
    {
        Span<int> starts = stackalloc int[Rings + 1];
        var entities = scene.Entities;
        var own = scene.RowOf(viewer.Player) ?? -1;
        var count = 0;
        foreach (var row in FindNear(entities, viewer, slotOf, horizonSquare, out inRange[(int)EntityGroup.Players]))
        {
            ref readonly var entity = ref entities[row];
            if (row == own || (entity.NeedsGame && !viewer.KnowsGame))
                continue;

            var square = viewer.SquareStepsTo(entity.Place);
            var ring = (BitConverter.SingleToInt32Bits(square) >> RingShift) - FirstRing - (slotOf[row] != 0 ? HysteresisRings : 0);
            var isKept = IsKept(square) & TakesSlot(entity, viewer);
            ring = isKept ? Math.Max(ring, 0) : Rings - 1;
            inRange[(int)entity.Group] += isKept ? 1 : 0;
            starts[ring + 1]++;
            _found[count++] = (row, (byte)ring, entity.Group);
        }

        for (var ring = 1; ring < Rings; ring++)
            starts[ring] += starts[ring - 1];
        foreach (var (row, ring, group) in _found.AsSpan(0, count))
            _sorted[starts[ring]++] = new RankedRow(row, group);
        return _sorted.AsSpan(0, count);
    }

    /// <summary>Whether an entity that has a slot is still in range, given the square of its distance.</summary>
    public static bool IsKept(float square) => square < Scene.ForgetSteps * Scene.ForgetSteps;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static bool TakesSlot(in SceneEntity entity, in Viewer viewer) =>
        entity.Group != EntityGroup.Structures | !viewer.HasStructureFeed;

    // It has no branch, because any would be unpredictable.
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private ReadOnlySpan<ushort> FindNear(
        ReadOnlySpan<SceneEntity> entities, Viewer viewer, ReadOnlySpan<byte> slotOf, float horizonSquare, out int playersBeyond)
    {
        var near = _near.AsSpan();
        var (count, beyond) = (0, 0);
        for (var row = 0; row < entities.Length; row++)
        {
            ref readonly var entity = ref entities[row];
            var square = viewer.SquareStepsTo(entity.Place);
            var isInRange = square < Scene.ViewSteps * Scene.ViewSteps & entity.IsPresent & TakesSlot(entity, viewer);
            var isNear = slotOf[row] != 0 | (isInRange & (square <= horizonSquare | entity.Group != EntityGroup.Players));
            near[count] = (ushort)row;
            count += isNear ? 1 : 0;
            beyond += isInRange & !isNear ? 1 : 0;
        }

        playersBeyond = beyond;
        return near[..count];
    }
}

internal readonly record struct RankedRow(ushort Row, EntityGroup Group);
