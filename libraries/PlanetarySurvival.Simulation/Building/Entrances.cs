using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.Simulation.Visibility;
using PlanetarySurvival.World.Movement;
using PlanetarySurvival.World.Space;
using PlanetarySurvival.World.Structures;

namespace PlanetarySurvival.Simulation.Building;

/// <summary>
/// Checks the place of each login. A new player gets open ground. One who returns inside a closed room, which may have been built since,
/// stays there only with access to it, and is otherwise put on its roof.
/// </summary>
internal sealed class Entrances(
    TickContext context, TerrainLedger terrain, SolidStructures solids, PlayerRoster players, KnownStructures structures, Access access,
    OpenGround ground)
{
    /// <summary>A friend list that has not come by then grants nothing.</summary>
    private const uint WaitTicksMax = 2 * ProtocolLimits.TickRate;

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
        var mayStay = room is null ? true : access.Allows(structures.All[room.Structure].Entity.Owner, player.Id);
        if (mayStay == true)
            player.CompleteEntrance();
        else if (mayStay == false || context.Tick - player.SinceTick > WaitTicksMax)
            Put(player, ground.Above(feet));
    }
}
