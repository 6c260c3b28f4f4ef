using PlanetarySurvival.Simulation.State;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Simulation.Bodies;

/// <summary>Moves the bodies of each region that acts. Players push them, those of other regions of this server too.</summary>
internal sealed class BodyStage(ServerWorld world)
{
    /// <summary>Motion goes into the log 15 times a second: with the way to the backup, a crash sets it back by less than 100 ms.</summary>
    private const uint TicksPerState = 6;

    private readonly KinematicCapsule[] _players = new KinematicCapsule[BodyWorld.PlayersMax];

    public void Step()
    {
        foreach (var region in world.DueRegions)
        {
            if (!region.IsAuthoritative || region.Entities.FreeCount == 0 || region.Entities.IsAwakeNear(region.Paging.PagedOut))
                continue;

            var players = _players.AsSpan(0, PlayersIn(region.Entities.Extent));
            if (players.IsEmpty && region.Entities.IsAtRest)
                continue;

            region.Entities.Step(world.Field, world.Structures, players);
            if (world.Tick % TicksPerState == 0 && !region.Entities.IsAtRest)
                region.Entities.LogMotion();
        }
    }

    private int PlayersIn(in BodyExtent extent)
    {
        var count = 0;
        foreach (var player in world.Players.Values)
        {
            if (count < _players.Length && !player.HasLeft && extent.Contains(player.Place))
                _players[count++] = KinematicCapsule.Of(player.Body, player.Region.Origin);
        }

        return count;
    }
}
