using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.Simulation.Visibility;
using PlanetarySurvival.World.Movement;
using PlanetarySurvival.World.Pieces;
using PlanetarySurvival.World.Space;
using PlanetarySurvival.World.Structures;

namespace PlanetarySurvival.Simulation.Building;

/// <summary>
/// Checks the place of each login. A new player gets open ground. One who returns inside a closed room or base, which may have been built since,
/// stays there only with access to it, and is otherwise put on its roof.
/// </summary>
internal sealed class Entrances(
    TickContext context, TerrainLedger terrain, SolidStructures solids, PlayerRoster players, KnownStructures structures, Access access,
    OpenGround ground, Func<Player, BodyId?> clanOf)
{
    /// <summary>A friend list that has not come by then grants nothing.</summary>
    private const uint WaitTicksMax = 2 * ProtocolLimits.TickRate;

    /// <summary>A base encloses a player if it has a roof and four walls within this distance.</summary>
    private const double EnclosureMetres = 30;

    public void Step()
    {
        foreach (var player in players.All)
        {
            if (player is not { Entrance: not Entrance.Checked, Region.IsAuthoritative: true, IsFrozen: false } ||
                player.Region.Paging.PagedOut.IsNear(player.Place) || players.IsHeld(player.Id))
                continue;

            using var visit = context.Trail.Enter(player.Region.Id, player.Id);
            if (player.Entrance == Entrance.New)
                Put(player, ground.Near(player.Place, player.Region));
            else
                CheckReturn(player);
        }
    }

    private static void Put(Player player, WorldPosition place)
    {
        player.Body.Position = place.RelativeTo(player.Region.Origin);
        player.CompleteEntrance();
        player.Changed = player.Unsaved = true;
    }

    // The first step counts, because it pushes a body out of a wall or door to either side.
    private void CheckReturn(Player player)
    {
        var body = player.Body;
        BodyMovement.Move(ref body, default, terrain.Field, solids, player.Region.Origin);
        var feet = WorldPosition.From(player.Region.Origin, body.Position);
        var room = solids.ClosedRoomAround(DoubleVector.From(Vertical.Above(feet, Capsule.MiddleMetres)), outside: default);
        var roof = room is null ? RoofOver(feet) : null;
        var mayStay = room is not null ? access.Allows(structures.All[room.Structure].Entity.Owner, player.Id)
            : roof is { Builder.IsNone: false } piece ? access.Allows(piece, player, clanOf)
            : true;
        if (mayStay == true)
            player.CompleteEntrance();
        else if (mayStay == false || context.Tick - player.SinceTick > WaitTicksMax)
            Put(player, Outside(feet));
    }

    private WorldPosition Outside(WorldPosition feet)
    {
        var place = ground.Above(feet);
        while (RoofOver(place) is { } roof)
            place = ground.Above(Vertical.Above(place, Math.Max(1, roof.Centre.MetresFromCentre - place.MetresFromCentre)));
        return place;
    }

    // At knee height, below the windows.
    private Piece? RoofOver(WorldPosition feet)
    {
        var knees = DoubleVector.From(Vertical.Above(feet, 0.6));
        var top = knees + knees.NormalizedOr(default) * EnclosureMetres;
        if (solids.Scenery is not { } scenery || solids.FirstAlong(knees, top, default) is not ({ Kind: SolidKind.Piece } box, _) ||
            scenery.FindPiece(box.Structure.Value, box.Centre, 0) is not { } roof)
            return null;

        FloatVector[] sides = [roof.Axes.X, -roof.Axes.X, roof.Axes.Z, -roof.Axes.Z];
        return sides.All(side => solids.IsBetween(knees, knees + side.ToDouble() * EnclosureMetres, default, wallsOnly: true)) ? roof : null;
    }
}
