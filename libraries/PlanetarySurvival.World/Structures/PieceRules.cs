using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Pieces;
using PlanetarySurvival.World.Space;

namespace PlanetarySurvival.World.Structures;

/// <summary>Where a piece may go, for the server and a client's preview alike. Nothing collapses once it is placed.</summary>
internal static class PieceRules
{
    /// <summary>A piece that is aimed this near to the centre of another joins its grid.</summary>
    public const double SnapMetres = 6.5;

    /// <summary>The centres of two slots that share an edge are no further apart.</summary>
    private const double NeighbourMetres = 5.05;

    private const float TouchMetres = 0.05f;

    /// <summary>The ground may rise this far above a piece's centre.</summary>
    private const double BuriedMetres = 0.3;

    /// <summary>Checks the slot, the ground and what else is solid there.</summary>
    /// <param name="solids">They have scenery.</param>
    /// <param name="piece">The new piece.</param>
    /// <param name="supports">The pieces that would carry it; none for a foundation.</param>
    public static ActionRefusal Check(SolidStructures solids, Piece piece, out List<Piece> supports)
    {
        var scenery = solids.Scenery!;
        var (boxes, isFoundation) = (scenery.BoxesOf(piece), scenery.KindOf(piece).IsFoundation);
        var neighbours = scenery.PiecesNear(piece.Middle, NeighbourMetres).FindAll(other => other.Grid == piece.Grid);
        supports = isFoundation
            ? []
            : neighbours.FindAll(other => scenery.BoxesOf(other).Exists(part => boxes.Exists(box => box.Overlaps(part, TouchMetres))));
        if (neighbours.Exists(other => other.Id == piece.Id))
            return ActionRefusal.Blocked;

        if (scenery.Field.Sample(piece.Middle + piece.Axes.Y.ToDouble() * BuriedMetres, out _) > 0)
            return ActionRefusal.Blocked;

        if (isFoundation ? !boxes.Exists(box => IsInGround(scenery, box)) : supports.Count == 0)
            return ActionRefusal.Unsupported;

        return boxes.Exists(box => solids.Overlaps(box, other => !IsOfGrid(other, piece.Grid))) ? ActionRefusal.Blocked : ActionRefusal.None;
    }

    /// <summary>The <see cref="Contracts.Players.PlayerAction.Target"/> that places a piece, at the origin of its grid.</summary>
    public static ulong TargetOf(in Piece piece, bool beginsGrid) => beginsGrid ? piece.Grid.Yaw : (ulong)piece.Grid.Key << 32 | piece.Spot.Bits;

    /// <summary>The piece that an action places, or why there is none.</summary>
    public static ActionRefusal Read(Scenery scenery, PieceKind kind, ulong target, WorldPosition origin, DoubleVector hand, out Piece piece)
    {
        const double gridMetres = 20;
        piece = default;
        if (target <= ushort.MaxValue)
        {
            if (!kind.IsFoundation || !PieceGrid.CanBeginAt(origin))
                return ActionRefusal.Unsupported;

            piece = First(kind, origin, (ushort)target);
            return ActionRefusal.None;
        }

        if (new GridSpot((uint)target) is not { IsValid: true } spot || spot.Slot != kind.Slot)
            return ActionRefusal.Impossible;

        if (scenery.PiecesNear(hand, gridMetres).Find(other => other.Grid.Key == target >> 32).Grid is not { } grid)
            return ActionRefusal.Unsupported;

        piece = new Piece(grid, spot, kind.Number);
        return ActionRefusal.None;
    }

    /// <summary>The pieces of one grid may reach into each other, as walls do at a corner.</summary>
    public static bool IsOfGrid(in SolidBox box, PieceGrid grid) => box.Kind == SolidKind.Piece && box.Structure.Value >> 32 == grid.Key;

    /// <summary>Where a hand reaches some boxes: just before the nearest point, which is often on the edge of a neighbour.</summary>
    public static DoubleVector NearestOf(List<SolidBox> boxes, DoubleVector hand)
    {
        var nearest = boxes.MinBy(box => box.SquareMetresTo(hand)).NearestTo(hand);
        return nearest + (hand - nearest).NormalizedOr(default) * TouchMetres;
    }

    /// <summary>The spot, or the nearest one that can be built on, for a piece that is aimed at a place.</summary>
    /// <param name="solids">They have scenery.</param>
    /// <param name="kind">What is placed.</param>
    /// <param name="aim">Where the player points.</param>
    /// <param name="look">The direction in which it points.</param>
    /// <param name="yaw">The same, for the grid that a lone foundation begins.</param>
    /// <param name="feet">Where the player stands, which may be in the way.</param>
    /// <returns>Null if no grid is near, and the piece cannot begin one.</returns>
    public static (Piece Piece, ActionRefusal Refusal)? Snap(
        SolidStructures solids, PieceKind kind, DoubleVector aim, DoubleVector look, ushort yaw, DoubleVector feet)
    {
        const double candidateMetres = 3.3;
        if (solids.Scenery!.PiecesNear(aim, SnapMetres) is not { Count: > 0 } near)
        {
            // The first foundation is low enough to step on.
            var origin = (aim + aim.NormalizedOr(default) * 0.4).ToWorld();
            if (!kind.IsFoundation || !PieceGrid.CanBeginAt(origin))
                return null;

            var first = First(kind, origin, yaw);
            return (first, CheckFor(first));
        }

        var grid = near.MinBy(piece => (piece.Middle - aim).LengthSquared).Grid;
        var own = grid.In(aim);
        var best = default((Piece Piece, ActionRefusal Refusal)?);
        foreach (var spot in SpotsAround(own, grid.Axes.In(FloatVector.From(look)), kind.Slot).OrderBy(spot => (spot.Centre - own).LengthSquared))
        {
            if (best is not null && (spot.Centre - own).Length > candidateMetres)
                break;

            var piece = new Piece(grid, spot, kind.Number);
            var refusal = CheckFor(piece);
            if (refusal == ActionRefusal.None)
                return (piece, refusal);

            best ??= (piece, refusal);
        }

        return best;

        ActionRefusal CheckFor(Piece piece) => Check(solids, piece, out _) is not ActionRefusal.None and var refusal ? refusal
            : solids.Scenery.BoxesOf(piece).Exists(box => box.HasBodyAt(feet)) ? ActionRefusal.Blocked
            : ActionRefusal.None;
    }

    private static Piece First(PieceKind kind, WorldPosition origin, ushort yaw) =>
        new(new PieceGrid(origin, yaw), GridSpot.Of(0, 0, 0, kind.Slot, 0)!.Value, kind.Number);

    // Each is turned away from the player, so stairs and roofs rise in the direction of the look.
    private static IEnumerable<GridSpot> SpotsAround(FloatVector own, FloatVector look, PieceSlot slot)
    {
        var (alongZ, alongX) = (look.Z >= 0 ? 0 : 2, look.X >= 0 ? 1 : 3);
        int[] turns = slot == PieceSlot.Side ? [alongZ, alongX] : [Math.Abs(look.Z) >= Math.Abs(look.X) ? alongZ : alongX];
        var (x, y, z) = (Nearest(own.X / PieceGrid.CellMetres), Nearest(own.Y / PieceGrid.StoreyMetres), Nearest(own.Z / PieceGrid.CellMetres));
        return Enumerable.Range(0, 27)
            .SelectMany(i => turns.Select(turn => GridSpot.Of(x + i % 3 - 1, y + i / 3 % 3 - 1, z + i / 9 - 1, slot, turn)))
            .OfType<GridSpot>();

        static int Nearest(float cells) => (int)Math.Floor(cells + 0.5);
    }

    private static bool IsInGround(Scenery scenery, SolidBox box) => Enumerable.Range(0, 9).Any(i => scenery.Field.Sample(
        box.Centre + box.Axes.Out(new FloatVector((i % 3 - 1) * box.Shape.HalfX, -box.Shape.HalfY, (i / 3 - 1) * box.Shape.HalfZ)).ToDouble(),
        out _) > 0);
}
