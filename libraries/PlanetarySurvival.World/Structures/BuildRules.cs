using System.Numerics;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Edits;
using PlanetarySurvival.World.Pieces;
using PlanetarySurvival.World.Queries;
using PlanetarySurvival.World.Space;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.World.Structures;

/// <summary>The placement rules for structures: upright, supported by the terrain, and not overlapping players or other structures.</summary>
internal static class BuildRules
{
    /// <summary>How far the terrain may rise into a structure or fall away under it, since it is never perfectly flat.</summary>
    public const double UnevenMetres = 0.5;

    /// <summary>A structure snaps to the ground if that is within this distance above or below the requested position.</summary>
    public const double FloorMetresMax = 1;

    private const double BearingMetres = 1;

    /// <summary>A piece that is steeper than 8 degrees carries no structure.</summary>
    private const double LevelCosine = 0.99;

    /// <summary>Returns the body of a structure at a position. It is static, so its mass is 0.</summary>
    /// <param name="kind">The structure type.</param>
    /// <param name="id">The body's id.</param>
    /// <param name="foot">The centre of its bottom face.</param>
    /// <param name="yaw">The yaw of the player who faces it, in 1/65536 turn. The structure's back points that way.</param>
    public static BodyRecord Standing(StructureKind kind, BodyId id, WorldPosition foot, ushort yaw)
    {
        var place = DoubleVector.From(foot);
        return Standing(kind, id, place + new SurfaceFrame(place).Up * kind.Shape.HalfY, BodyAxes.Upright(place, yaw));
    }

    /// <summary>Sets a structure into the piece that holds it, or onto the piece or ground at a place. Null if there is none.</summary>
    public static BodyRecord? Site(VoxelField field, SolidStructures solids, StructureKind kind, BodyId id, WorldPosition place, ushort yaw)
    {
        var wanted = DoubleVector.From(place);
        if (HolderOf(solids, kind, wanted) is { } holder)
            return Standing(kind, id, holder.Grid.Out(holder.Spot.Foot + new FloatVector(0, kind.Shape.HalfY, 0)), holder.Axes);

        var up = new SurfaceFrame(wanted).Up;
        var (from, to) = (wanted + up * UnevenMetres, wanted - up * FloorMetresMax);
        if (solids.FirstAlong(from, to, default) is ({ Kind: SolidKind.Piece } floor, > 0 and var share) &&
            from + (to - from) * share is var foot && field.Sample(foot, out _) < 0)
        {
            // Level with the floor, which is not quite level with the planet.
            var normal = floor.Axes.Y.ToDouble();
            if (DoubleVector.Dot(normal, up) < LevelCosine)
                return null;

            var right = DoubleVector.Cross(normal, BodyAxes.Upright(foot, yaw).Z.ToDouble()).NormalizedOr(default);
            var axes = new BodyAxes(FloatVector.From(right), floor.Axes.Y, FloatVector.From(DoubleVector.Cross(right, normal)));
            return Standing(kind, id, foot + normal * kind.Shape.HalfY, axes);
        }

        return GroundQueries.TryFloor(field, place, FloorMetresMax, out var ground) ? Standing(kind, id, ground, yaw) : null;
    }

    /// <summary>Whether a structure stands on a piece.</summary>
    public static bool StandsOn(in BodyRecord structure, in Piece piece, Scenery scenery)
    {
        var outer = SolidBox.Around(structure);
        var sole = new SolidBox(
            default, outer.Centre - outer.Axes.Y.ToDouble() * (outer.Shape.HalfY + 0.07), outer.Shape with { HalfY = 0.06f }, outer.Axes,
            isWall: false, room: null);
        return piece.Spot.Slot != PieceSlot.Side && scenery.BoxesOf(piece).Exists(box => box.Overlaps(sole));
    }

    private static Piece? HolderOf(SolidStructures solids, StructureKind kind, DoubleVector place)
    {
        const double snapMetres = 2;
        var holders = solids.Scenery?.PiecesNear(place, snapMetres).FindAll(piece => solids.Scenery.KindOf(piece).Holds?.Item == kind.Item);
        return holders is { Count: > 0 } ? holders.MinBy(piece => (piece.Middle - place).LengthSquared) : null;
    }

    private static BodyRecord Standing(StructureKind kind, BodyId id, DoubleVector centre, in BodyAxes axes)
    {
        var rotation = BodyRotation.Of(axes);
        return BodyRecord.AtRest(id, kind.Shape, 0, centre.X, centre.Y, centre.Z) with
        {
            Rotation = new Vector4(rotation.X, rotation.Y, rotation.Z, rotation.W),
            IsAsleep = true,
        };
    }

    /// <summary>
    /// Checks that terrain or pieces support all corners of a structure (else <see cref="ActionRefusal.Unsupported"/>), and that the
    /// terrain does not intersect it (else <see cref="ActionRefusal.Blocked"/>).
    /// </summary>
    public static ActionRefusal Check(VoxelField field, in BodyRecord structure, SolidStructures? solids = null)
    {
        var (place, axes, shape) = (Place(structure), Axes(structure), structure.Shape);
        var (right, up, forward) = (axes.X.ToDouble() * shape.HalfX, axes.Y.ToDouble(), axes.Z.ToDouble() * shape.HalfZ);
        var foot = place - up * shape.HalfY;
        for (var i = 0; i < 4; i++)
        {
            var corner = foot + right * ((i & 1) * 2 - 1) + forward * ((i & 2) - 1);
            if (field.Sample(corner - up * UnevenMetres, out _) < 0 && !IsOnPiece(solids, corner - up * 0.05))
                return ActionRefusal.Unsupported;
        }

        // Between two voxels nothing stands out, so no point is further from the next one than they are.
        var low = Math.Min(UnevenMetres, shape.HalfY);
        var (columns, layers, rows) = (Steps(2 * shape.HalfX), Steps(2 * shape.HalfY - low), Steps(2 * shape.HalfZ));
        for (var i = 0; i < (columns + 1) * (layers + 1) * (rows + 1); i++)
        {
            var (column, row, layer) = (i % (columns + 1), i / (columns + 1) % (rows + 1), i / (columns + 1) / (rows + 1));
            var point = foot + right * (2.0 * column / columns - 1) + forward * (2.0 * row / rows - 1)
                + up * (low + (2 * shape.HalfY - low) * layer / layers);
            if (field.Sample(point, out _) > 0)
                return ActionRefusal.Blocked;
        }

        return ActionRefusal.None;
    }

    /// <summary>Whether a spherical edit touches a structure or the metre of terrain that supports it. Such edits are not allowed.</summary>
    public static bool IsBuiltOn(in BodyRecord structure, in TerrainBrush ball) =>
        Gap(structure, DoubleVector.From(ball.From), BearingMetres) < ball.RadiusUnits / (double)WorldPosition.UnitsPerMetre;

    /// <summary>The same for a structure whose type is known. A hollow one protects more, so that nobody digs through its floor.</summary>
    internal static bool IsBuiltOn(StructureKind? kind, in BodyRecord structure, in TerrainBrush ball) => kind?.WallMetres > 0
        ? Gap(structure, DoubleVector.From(ball.From), Room.FoundationMetres) < ball.RadiusUnits / (double)WorldPosition.UnitsPerMetre
        : IsBuiltOn(structure, ball);

    /// <summary>Metres from a structure to a place; 0 inside.</summary>
    /// <param name="structure">Where it stands.</param>
    /// <param name="place">Metres from the planet's centre.</param>
    /// <param name="metresBelow">Of the ground under it count as the structure.</param>
    internal static double Gap(in BodyRecord structure, DoubleVector place, double metresBelow = 0)
    {
        var way = Axes(structure).In(FloatVector.From(place - Place(structure)));
        var below = -way.Y - structure.Shape.HalfY - metresBelow;
        return new DoubleVector(
            Math.Max(Math.Abs(way.X) - structure.Shape.HalfX, 0), Math.Max(Math.Max(way.Y - structure.Shape.HalfY, below), 0),
            Math.Max(Math.Abs(way.Z) - structure.Shape.HalfZ, 0)).Length;
    }

    /// <summary>Returns the terrain material one metre below a structure's base.</summary>
    public static Material GroundUnder(VoxelField field, in BodyRecord structure) =>
        new GroundReader(field).MaterialAt(Place(structure) - Axes(structure).Y.ToDouble() * (structure.Shape.HalfY + 1));

    /// <summary>Whether the outer boxes of two structures overlap.</summary>
    public static bool Overlap(in BodyRecord structure, in BodyRecord other) =>
        SolidBox.Around(structure).Overlaps(SolidBox.Around(other), 0);

    /// <summary>Whether the solid parts of two structures overlap. Those of a structure that stands inside a hollow one do not.</summary>
    public static bool Overlap(StructureKind kind, in BodyRecord structure, StructureKind otherKind, in BodyRecord other)
    {
        ArgumentNullException.ThrowIfNull(kind);
        ArgumentNullException.ThrowIfNull(otherKind);
        var others = SolidBox.Of(other.Id, otherKind, Place(other), Axes(other));
        return SolidBox.Of(structure.Id, kind, Place(structure), Axes(structure))
            .Any(box => others.Any(second => box.Overlaps(second, 0)));
    }

    // A corner may overhang a little, as those of a door in an outer wall do.
    private static bool IsOnPiece(SolidStructures? solids, DoubleVector corner)
    {
        const float overhangMetres = 0.2f;
        foreach (ref readonly var box in solids?.Scenery is { } scenery ? scenery.Boxes.PiecesNear(corner).AsSpan() : default)
        {
            if (box.SquareMetresTo(corner) < overhangMetres * overhangMetres)
                return true;
        }

        return false;
    }

    private static int Steps(double metres) => Math.Max(1, (int)Math.Ceiling(metres / ChunkId.VoxelMetres));

    private static DoubleVector Place(in BodyRecord body) => new(body.X, body.Y, body.Z);

    private static BodyAxes Axes(in BodyRecord body) =>
        new BodyRotation(body.Rotation.X, body.Rotation.Y, body.Rotation.Z, body.Rotation.W).ToAxes();
}
