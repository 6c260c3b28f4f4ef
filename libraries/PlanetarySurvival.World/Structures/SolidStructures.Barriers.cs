using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Space;

namespace PlanetarySurvival.World.Structures;

// The one test for solid things, which every reach, line of sight, push-out and placement uses. Points are metres from the planet's centre.
public sealed partial class SolidStructures
{
    /// <summary>Whether a wall, roof or door lies between two nearby places, or only one of them is in a closed room.</summary>
    public bool IsWallBetween(WorldPosition from, WorldPosition to) =>
        IsBetween(DoubleVector.From(from), DoubleVector.From(to), default, wallsOnly: true);

    /// <summary>Whether structures separate two points. One that is not hollow does not count if it contains the end point.</summary>
    /// <param name="from">The start.</param>
    /// <param name="to">The end.</param>
    /// <param name="except">A structure at either end, which does not count.</param>
    /// <param name="wallsOnly">Machines, storages and poles do not count, unless they close a room.</param>
    internal bool IsBetween(DoubleVector from, DoubleVector to, BodyId except, bool wallsOnly)
    {
        var steps = (int)Math.Ceiling((to - from).Length / ReachMetres);
        for (var step = 0; step < steps; step++)
        {
            foreach (ref readonly var box in Near(from + (to - from) * ((step + 0.5) / steps)))
            {
                if (box.Structure != except && (box.IsWall || !wallsOnly) && box.IsCrossedBy(from, to) &&
                    (box.Room is not null || !box.IsCrossedBy(to, to)))
                    return true;
            }
        }

        return IsSealedBetween(from, to, except);
    }

    /// <summary>The first box that a line segment meets, and the share of the segment before it; null if there is none.</summary>
    internal (SolidBox Box, float Share)? FirstAlong(DoubleVector from, DoubleVector to, BodyId except)
    {
        var first = default((SolidBox Box, float Share)?);
        var steps = (int)Math.Ceiling((to - from).Length / ReachMetres);
        for (var step = 0; step < steps; step++)
        {
            foreach (ref readonly var box in Near(from + (to - from) * ((step + 0.5) / steps)))
            {
                if (box.Structure != except && box.EntryOf(from, to) is { } share && !(first?.Share <= share))
                    first = (box, share);
            }

            if (first?.Share * steps <= step + 1)
                break;
        }

        return first;
    }

    /// <summary>Whether a place is inside a piece or plant.</summary>
    internal bool IsInScenery(WorldPosition place)
    {
        var point = DoubleVector.From(place);
        foreach (ref readonly var box in Near(point))
        {
            if (box.Kind != SolidKind.Structure && box.SquareMetresTo(point) == 0)
                return true;
        }

        return false;
    }

    /// <summary>Whether a box overlaps one of those that count.</summary>
    internal bool Overlaps(in SolidBox box, Func<SolidBox, bool> counts)
    {
        // Each part of the box is within reach of its own middle.
        var half = box.Shape.Half;
        var (columns, layers, rows) = (Parts(half.X), Parts(half.Y), Parts(half.Z));
        for (var i = 0; i < columns * layers * rows; i++)
        {
            var own = new FloatVector(
                Middle(i % columns, columns) * half.X, Middle(i / columns % layers, layers) * half.Y, Middle(i / columns / layers, rows) * half.Z);
            var middle = box.Centre + box.Axes.Out(own).ToDouble();
            foreach (ref readonly var other in Near(middle))
            {
                if (other.SquareMetresTo(middle) <= ReachMetres * ReachMetres && counts(other) && box.Overlaps(other))
                    return true;
            }
        }

        return false;

        static int Parts(float half) => 1 + (int)(half / 1.4f);

        static float Middle(int part, int parts) => (2f * part + 1) / parts - 1;
    }

    /// <summary>Whether only one of two points is in a closed room.</summary>
    internal bool IsSealedBetween(DoubleVector one, DoubleVector other, BodyId except = default) =>
        ClosedRoomAround(one, other, except) is not null || ClosedRoomAround(other, one, except) is not null;

    /// <summary>A closed room that contains one point but not the other.</summary>
    internal Room? ClosedRoomAround(DoubleVector inside, DoubleVector outside, BodyId except = default)
    {
        var last = default(Room);
        foreach (ref readonly var box in StructuresNear(inside))
        {
            if (box.Room is not { } room || room == last || room.Structure == except)
                continue;

            last = room;
            if (room.Contains(inside) && !room.Contains(outside) && IsClosed(room, inside, outside, except))
                return room;
        }

        return null;
    }

    /// <summary>Whether a body that stands at a place would be in a structure or in its room.</summary>
    internal bool IsOccupied(WorldPosition place)
    {
        const float radius = 0.4f;
        var feet = DoubleVector.From(place);
        var up = new SurfaceFrame(feet).Up;
        foreach (ref readonly var box in Near(feet))
        {
            for (var height = 0.4; height < 1.5; height += 0.5)
            {
                var centre = feet + up * height;
                if (box.Room?.Contains(centre) == true ||
                    ContactShapes.SphereBox(radius, FloatVector.From(centre - box.Centre), box.Shape.Half, box.Axes, 0, out _, out _))
                    return true;
            }
        }

        return false;
    }

    // A door can be reached from both sides, but not through a second one.
    private bool IsClosed(Room room, DoubleVector inside, DoubleVector outside, BodyId except)
    {
        var (outermost, innermost) = (float.MaxValue, float.MinValue);
        var reached = default(DoubleVector?);
        foreach (ref readonly var box in StructuresNear(room.Doorway))
        {
            if (!room.IsClosedBy(box))
                continue;

            outermost = Math.Min(outermost, room.DepthOf(box.Centre));
            innermost = Math.Max(innermost, room.DepthOf(box.Centre));
            if (box.Structure == except)
                reached = box.Centre;
        }

        return reached is not { } door ? outermost <= innermost
            : (inside - door).LengthSquared < (outside - door).LengthSquared ? outermost < room.DepthOf(door)
            : innermost > room.DepthOf(door);
    }
}
