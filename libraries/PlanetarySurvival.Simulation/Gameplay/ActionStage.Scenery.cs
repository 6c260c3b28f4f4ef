using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.Simulation.Transfers;
using PlanetarySurvival.World.Pieces;
using PlanetarySurvival.World.Reach;
using PlanetarySurvival.World.Space;
using PlanetarySurvival.World.Structures;

namespace PlanetarySurvival.Simulation.Gameplay;

// Actions on pieces and plants. The region that holds the chunk decides, so the player is transferred there, as for a structure.
internal sealed partial class ActionStage
{
    private static DoubleVector HandOf(Player player, in PlayerAction action) =>
        new BodyFrame(player.Body, player.Yaw, player.Region.Origin).Place(player.Pose.ToPose().Of(action.Hand).Position);

    private (ActionRefusal Refusal, BodyId Body) PlacePiece(Player player, in PlayerAction action, WorldPosition place)
    {
        if (context.Content.FindPiece(action.Size) is not { } kind)
            return (ActionRefusal.Impossible, default);

        var refusal = PieceRules.Read(solids.Scenery!, kind, action.Target, place, HandOf(player, action), out var piece);
        if (refusal != ActionRefusal.None)
            return (refusal, default);

        piece = piece with { Builder = player.Id };
        refusal = PermitsEdit(player, action, piece, PlayerActionKind.Build);
        if (refusal == ActionRefusal.None)
            refusal = pieces.Place(player, ref piece, kind);
        if (refusal == ActionRefusal.None && _allowed is { } allowed)
            _allowed = allowed with { Piece = piece };
        return Ended(refusal, piece.Id);
    }

    private (ActionRefusal Refusal, BodyId Body) UsePiece(Player player, in PlayerAction action)
    {
        if (solids.Scenery!.FindPiece(action.Target, HandOf(player, action), 2 * ReachLimits.ToolMetresMax) is not { } piece)
            return (ActionRefusal.Gone, default);

        var kind = action.Kind == PlayerActionKind.StrikePiece ? PlayerActionKind.Strike
            : action.Kind == PlayerActionKind.MendPiece ? PlayerActionKind.Mend
            : PlayerActionKind.Dismantle;
        var refusal = PermitsEdit(player, action, piece, kind);
        return Ended(refusal == ActionRefusal.None ? pieces.Apply(player, kind, piece) : refusal, piece.Id);
    }

    // The stump and the yield enter the log together, and the next player finds the stump.
    private (ActionRefusal Refusal, BodyId Body) Harvest(Player player, in PlayerAction action)
    {
        if (solids.Scenery!.FindPlant(action.Target) is not { } plant)
            return (ActionRefusal.Gone, default);

        var asked = new BuiltInAction { Kind = PlayerActionKind.Harvest, By = player.Id, Place = plant.Foot, Plant = plant };
        var refusal = PermitsEdit(player, action, Vertical.Above(plant.Foot, 1), asked, plant.Chunk);
        if (refusal != ActionRefusal.None || !scenery.HasRoomIn(plant.Chunk))
            return (refusal != ActionRefusal.None ? refusal : ActionRefusal.Full, default);

        scenery.Fell(player.Region, plant);
        foreach (var (item, units) in plant.Kind.Gives)
            player.Add(item, units);
        return Ended(ActionRefusal.None, plant.Id);
    }

    private static (ActionRefusal Refusal, BodyId Body) Ended(ActionRefusal refusal, ulong id) =>
        (refusal, new BodyId(refusal == ActionRefusal.None ? id : 0));

    private ActionRefusal PermitsEdit(Player player, in PlayerAction action, in Piece piece, PlayerActionKind kind)
    {
        var nearest = PieceRules.NearestOf(solids.Scenery!.BoxesOf(piece), HandOf(player, action));
        return PermitsEdit(player, action, nearest.ToWorld(), BuiltInAction.On(piece, solids.Scenery.KindOf(piece).Name, kind, player.Id), piece.Chunk);
    }

    /// <summary>Whether the player reaches a point, the game allows the action, and the player's region can edit the chunk now.</summary>
    private ActionRefusal PermitsEdit(Player player, in PlayerAction action, WorldPosition point, in BuiltInAction asked, ChunkId chunk)
    {
        if (Reaches(player, action, point) is not ActionRefusal.None and var unreached)
            return unreached;

        _allowed = asked with { Hand = action.Hand };
        if (game.Raise(player, PlayerEvent.BeforeAction, _allowed.Value) is not ActionRefusal.None and var refusal)
            return refusal;

        if (!player.Region.Id.Contains(chunk.Origin))
            return Draw(player, context.Map.RegionAt(chunk.Origin));

        player.Crossing.Visit();
        return player.Region.Paging.TryUse(chunk.Origin) ? ActionRefusal.None : ActionRefusal.TooSoon;
    }
}
