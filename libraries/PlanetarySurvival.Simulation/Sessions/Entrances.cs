using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.State;
using PlanetarySurvival.Simulation.Structures;
using PlanetarySurvival.World.Movement;
using PlanetarySurvival.World.Space;

namespace PlanetarySurvival.Simulation.Sessions;

/// <summary>
/// Checks the place of each login. A new player gets open ground. One who returns inside a closed room, which may have been built since,
/// stays there only with access to it, and is otherwise put on its roof.
/// </summary>
internal sealed class Entrances(ServerWorld world, KnownStructures structures, Access access, OpenGround ground)
{
    /// <summary>A friend list that has not come by then grants nothing.</summary>
    private const uint WaitTicksMax = 2 * ProtocolLimits.TickRate;

    public void Step()
    {
        foreach (var player in world.Players.Values)
        {
            if (player is not { Entrance: not Entrance.Checked, Region.IsAuthoritative: true, IsFrozen: false } ||
                player.Region.Paging.PagedOut.IsNear(player.Place) || world.HeldPlayers.Contains(player.Id))
                continue;

            using var visit = world.Trail.Enter(player.Region.Id, player.Id);
            if (player.Entrance == Entrance.New)
                Put(player, ground.Near(player.Place, player.Region));
            else
                CheckReturn(player);
        }
    }

    private static void Put(Player player, WorldPosition place)
    {
        player.Body.Position = place.RelativeTo(player.Region.Origin);
        player.Entrance = Entrance.Checked;
        player.Changed = player.Unsaved = true;
    }

    // The first step counts, because it pushes a body out of a wall or door to either side.
    private void CheckReturn(Player player)
    {
        var body = player.Body;
        BodyMovement.Move(ref body, default, world.Field, world.Structures, player.Region.Origin);
        var feet = WorldPosition.From(player.Region.Origin, body.Position);
        var room = world.Structures.ClosedRoomAround(DoubleVector.From(Vertical.Above(feet, Capsule.MiddleMetres)), outside: default);
        var mayStay = room is null ? true : access.Allows(structures.All[room.Structure].Entity.Owner, player.Id);
        if (mayStay == true)
            player.Entrance = Entrance.Checked;
        else if (mayStay == false || world.Tick - player.SinceTick > WaitTicksMax)
            Put(player, ground.Above(feet));
    }
}
