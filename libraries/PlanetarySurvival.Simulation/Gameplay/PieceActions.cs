using PlanetarySurvival.Simulation.Building;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Rules;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Pieces;
using PlanetarySurvival.World.Structures;

namespace PlanetarySurvival.Simulation.Gameplay;

/// <summary>
/// What players do with the pieces of their own region. A builder and its friends extend and mend, and only the builder dismantles; the
/// members of a clan do all of that with its pieces. Anybody strikes. A refusal changes nothing.
/// </summary>
internal sealed class PieceActions(
    TickContext context, SolidStructures solids, SceneryEdits edits, OccupiedSpace space, Regrowth regrowth, Access access, GameStage game)
{
    /// <summary>The piece gets its clan.</summary>
    public ActionRefusal Place(Player player, ref Piece piece, PieceKind kind)
    {
        if (!player.Items.Covers(kind.Cost))
            return ActionRefusal.NotCarried;

        if (PieceRules.Check(solids, piece, out var supports) is not ActionRefusal.None and var refusal)
            return refusal;

        if (solids.Scenery!.BoxesOf(piece).Exists(box => space.IsTaken(box, Occupants.Players | Occupants.Entities | Occupants.Structures)))
            return ActionRefusal.Blocked;

        if (game.ClanOf(player) is not { } clan)
            return ActionRefusal.TooSoon;

        var answers = supports.ConvertAll(support => access.Allows(support, player, _ => clan));
        if (!kind.IsFoundation && !answers.Contains(true))
            return Access.Refusal(answers.Contains(null) ? null : false);

        piece = piece with { Clan = kind.IsFoundation || supports.Exists(support => support.Clan == clan) ? clan : default };
        if (!edits.HasRoomFor(piece.Chunk, [piece]))
            return ActionRefusal.Full;

        var left = player.Items;
        left.Remove(kind.Cost);
        player.Items = left;
        edits.Put(player.Region, piece.Chunk, [piece]);
        regrowth.Recheck(piece.Centre);
        Record(StructureEventKind.Built, player, piece);
        return ActionRefusal.None;
    }

    /// <summary>Strikes, mends or dismantles.</summary>
    public ActionRefusal Apply(Player player, PlayerActionKind action, in Piece piece)
    {
        if (context.Content.FindPiece(piece.Kind) is not { } kind)
            return ActionRefusal.Impossible;

        if (action == PlayerActionKind.Strike)
            return Strike(player, piece, kind);

        var isAllowed = action == PlayerActionKind.Dismantle && piece.Clan.IsNone
            ? piece.Builder == player.Id
            : access.Allows(piece, player, game.ClanOf);
        return isAllowed != true ? Access.Refusal(isAllowed)
            : action == PlayerActionKind.Mend ? Mend(player, piece)
            : Dismantle(player, piece, kind);
    }

    private ActionRefusal Strike(Player player, in Piece piece, PieceKind kind)
    {
        if (kind.Strength == 0)
            return ActionRefusal.Impossible;

        if (piece.Damage + 1 < kind.Strength)
        {
            edits.Put(player.Region, piece.Chunk, [piece with { Damage = (ushort)(piece.Damage + 1) }]);
            return ActionRefusal.None;
        }

        if (edits.CarriesStructure(piece))
            return ActionRefusal.Blocked;

        if (player.Game.Bag.Entries.Length > GrantLimit.TypesMax)
            return ActionRefusal.Overloaded;

        edits.Put(player.Region, piece.Chunk, [piece.Removed]);
        Record(StructureEventKind.Destroyed, player, piece);
        StructureActions.Scatter(context, player, Ruins.Above(piece.Centre, kind.Cost, player.Region.NextBody, context, solids));
        return ActionRefusal.None;
    }

    private ActionRefusal Mend(Player player, in Piece piece)
    {
        if (piece.Damage == 0)
            return ActionRefusal.Nothing;

        var damage = piece.Damage - Math.Min(piece.Damage, StructureActions.BlowsPerMend);
        edits.Put(player.Region, piece.Chunk, [piece with { Damage = (ushort)damage }]);
        return ActionRefusal.None;
    }

    private ActionRefusal Dismantle(Player player, in Piece piece, PieceKind kind)
    {
        var carried = player.Items;
        carried.Add(kind.Cost);
        if (context.Content.IsOverloaded(carried))
            return ActionRefusal.Overloaded;

        if (edits.CarriesStructure(piece))
            return ActionRefusal.Blocked;

        player.Items = carried;
        edits.Put(player.Region, piece.Chunk, [piece.Removed]);
        Record(StructureEventKind.Dismantled, player, piece);
        return ActionRefusal.None;
    }

    private void Record(StructureEventKind kind, Player player, in Piece piece) =>
        edits.Record(kind, player.Id, player.Epoch, player.Inputs.Applied, piece);
}
