using System.Numerics;
using PlanetarySurvival.Client.Actions;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Pieces;
using PlanetarySurvival.World.Plants;
using PlanetarySurvival.World.Queries;
using PlanetarySurvival.World.Space;
using PlanetarySurvival.World.Structures;

namespace PlanetarySurvival.Client;

// Pieces and plants: pointing at them, and acting on them. SceneryBatches shows them.
public sealed partial class GameClient
{
    /// <summary>A little less than a tool reaches, since the ray may begin at the eyes.</summary>
    private const double PointMetres = 5.5;

    /// <summary>A piece that is aimed into the air goes this far away.</summary>
    private const double AirMetres = 3.5;

    /// <summary>Null until the first welcome, and in a game without pieces and plants.</summary>
    internal Scenery? Scenery => _surroundings.Structures.Scenery;

    internal Dictionary<ChunkId, ulong>.KeyCollection EditedChunks => _ground.Chunks;

    /// <summary>Returns the piece or plant within reach that a ray meets before any terrain or structure; null if there is none.</summary>
    /// <param name="from">The hand or the eyes.</param>
    /// <param name="direction">Its length does not matter.</param>
    public SceneryHit? PointAt(Vector3 from, Vector3 direction)
    {
        if (Scenery is not { } scenery || Cast(from, direction) is not (var place, { Kind: not SolidKind.Structure } box))
            return null;

        return box.Kind == SolidKind.Piece
            ? new SceneryHit(place.ToWorld().RelativeTo(Origin), scenery.FindPiece(box.Structure.Value, box.Centre, 0), null)
            : new SceneryHit(place.ToWorld().RelativeTo(Origin), null, scenery.FindPlant(box.Structure.Value));
    }

    /// <summary>
    /// Returns where a piece would go that is aimed along a ray, for a preview and for <see cref="Place(in PieceSite, Hand)"/>.
    /// It snaps to the nearest base.
    /// Away from any, a foundation begins one that faces the ray, and any other piece gives null.
    /// </summary>
    /// <param name="kind">One of <see cref="GameContent.Pieces"/> of <see cref="Content"/>.</param>
    /// <param name="from">The hand or the eyes.</param>
    /// <param name="direction">Its length does not matter.</param>
    public PieceSite? SiteFor(PieceKind kind, Vector3 from, Vector3 direction)
    {
        ArgumentNullException.ThrowIfNull(kind);
        if (Scenery is not { } scenery || !_predicted.IsKnown)
            return null;

        // A little before what is hit, so that a floor goes to the player's side of a wall.
        var way = DoubleVector.From(direction).NormalizedOr(default);
        var hit = Cast(from, direction);
        var aim = hit is var (place, box) ? place - way * (box is null ? 0 : 0.3) : DoubleVector.From(InWorld(from)) + way * AirMetres;
        if (PieceRules.Snap(_surroundings.Structures, kind, aim, way, Heading(direction).Yaw, DoubleVector.From(Position)) is not var (piece, refusal))
            return null;

        var rotation = new Quaternion(piece.Rotation.X, piece.Rotation.Y, piece.Rotation.Z, piece.Rotation.W);
        return new PieceSite(
            kind, new Placement(piece.Foot.RelativeTo(Origin), rotation),
            refusal == ActionRefusal.None && !Items.Covers(kind.Cost) ? ActionRefusal.NotCarried : refusal)
        {
            Target = PieceRules.TargetOf(piece, beginsGrid: !scenery.PiecesNear(aim, PieceRules.SnapMetres).Exists(other => other.Grid == piece.Grid)),
            GridOrigin = piece.Grid.Origin,
        };
    }

    /// <summary>Places a piece from carried items. <see cref="ActionResult.Body"/> is its id.</summary>
    /// <param name="site">From <see cref="SiteFor"/>.</param>
    /// <param name="hand">The hand that holds the tool.</param>
    /// <returns>The action number, which identifies the result in <see cref="ActionAnswered"/>.</returns>
    public uint Place(in PieceSite site, Hand hand = Hand.Right) => site.Kind is null
        ? throw new ArgumentException($"The site must come from {nameof(SiteFor)}.", nameof(site))
        : Act(site.Wish(hand));

    /// <summary>Deals one damage point to any piece. At its kind's strength it falls apart, unless a structure stands on it.</summary>
    /// <param name="piece">Some of it is within 6 m of the hand.</param>
    /// <param name="hand">The hand that strikes.</param>
    /// <returns>The action number, which identifies the result in <see cref="ActionAnswered"/>.</returns>
    public uint StrikePiece(in Piece piece, Hand hand = Hand.Right) => ActOnScenery(PlayerActionKind.StrikePiece, piece.Id, hand);

    /// <summary>Repairs some of the damage to a piece of this player, of its clan, or of one who lists it as a friend.</summary>
    /// <inheritdoc cref="StrikePiece(in Piece, Hand)"/>
    public uint MendPiece(in Piece piece, Hand hand = Hand.Right) => ActOnScenery(PlayerActionKind.MendPiece, piece.Id, hand);

    /// <summary>Dismantles a piece of this player or its clan, and returns its cost, unless a structure stands on it.</summary>
    /// <inheritdoc cref="StrikePiece(in Piece, Hand)"/>
    public uint DismantlePiece(in Piece piece, Hand hand = Hand.Right) => ActOnScenery(PlayerActionKind.DismantlePiece, piece.Id, hand);

    /// <summary>Harvests a plant. If another player was first, the answer is <see cref="ActionRefusal.Gone"/>.</summary>
    /// <param name="plant">Its foot is within 6 m of the hand.</param>
    /// <param name="hand">The hand that holds the tool.</param>
    /// <returns>The action number, which identifies the result in <see cref="ActionAnswered"/>.</returns>
    public uint Harvest(Plant plant, Hand hand = Hand.Right)
    {
        ArgumentNullException.ThrowIfNull(plant);
        return ActOnScenery(PlayerActionKind.Harvest, plant.Id, hand);
    }

    /// <summary>For Play and the C library, which know pieces and plants by their ids.</summary>
    internal uint ActOnScenery(PlayerActionKind kind, ulong id, Hand hand) => Act(new ActionWish(kind, hand, default, 0, Position, id));

    // Only a game with scenery sends it. A build that cannot show all of it would walk into what its player does not see.
    private void OnPlanted(ulong planted)
    {
        if (_components.Game?.Content is { HasScenery: true } content && (planted & ~content.AllPlants) == 0)
            OpenScenery(planted);
        else
            _session.Abandon(new(ProblemReason.UpdateNeeded, "The world has pieces or plants that this build lacks; update the game."));
    }

    private void OpenScenery(ulong planted)
    {
        var content = _components.Game?.Content;
        if (Field is null || content?.HasScenery != true)
            _surroundings.Structures.Scenery = null;
        else if (Scenery is not { } known || known.Field != Field || known.Content != content || known.Planted != planted)
            _surroundings.Structures.Scenery = new Scenery(Field, content, planted);
    }

    // The first terrain or box within reach.
    private (DoubleVector Place, SolidBox? Box)? Cast(Vector3 from, Vector3 direction)
    {
        var (start, way) = (DoubleVector.From(InWorld(from)), DoubleVector.From(direction).NormalizedOr(default));
        var isGround = GroundRay.TryCast(Field!, start, way, PointMetres, out var ground);
        var end = isGround ? ground.Place : start + way * PointMetres;
        return _surroundings.Structures.FirstAlong(start, end, default) is var (box, share) ? (start + (end - start) * share, box)
            : isGround ? (end, null)
            : null;
    }
}
