using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.World.Structures;

namespace PlanetarySurvival.Simulation.Gameplay;

/// <summary>Moves the bodies of each region that acts. Players push them, those of other regions of this server too.</summary>
internal sealed class BodyStage(
    TickContext context, OwnedRegions regions, TerrainLedger terrain, SolidStructures solids, PlayerRoster players)
{
    /// <summary>Motion goes into the log 15 times a second: with the way to the replica, a crash sets it back by less than 100 ms.</summary>
    private const uint TicksPerState = 6;

    private readonly KinematicCapsule[] _players = new KinematicCapsule[BodyWorld.PlayersMax];

    public void Step()
    {
        foreach (var region in regions.Due)
        {
            if (!region.IsAuthoritative || region.Entities.FreeCount == 0 || region.Entities.IsAwakeNear(region.Paging.PagedOut))
                continue;

            var players = _players.AsSpan(0, PlayersIn(region.Entities.Extent));
            if (players.IsEmpty && region.Entities.IsAtRest)
                continue;

            region.Entities.Step(terrain.Field, solids, players);
            if (context.Tick % TicksPerState == 0 && !region.Entities.IsAtRest)
                region.Entities.LogMotion();
        }
    }

    private int PlayersIn(in BodyExtent extent)
    {
        var count = 0;
        foreach (var player in players.All)
        {
            if (count < _players.Length && !player.HasLeft && extent.Contains(player.Place))
                _players[count++] = KinematicCapsule.Of(player.Body, player.Region.Origin);
        }

        return count;
    }
}
