using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;

namespace PlanetarySurvival.Simulation.Rules;

/// <summary>
/// Wakes the game's entities that a player could see, and lets the others sleep. Sleeping ones run no systems, do not move and are sent to nobody.
/// </summary>
internal sealed class Wakefulness(TickContext context, OwnedRegions regions, PlayerRoster roster, Surroundings surroundings)
{
    /// <summary>A little beyond the range of snapshots.</summary>
    private const int WakeMetres = 160;
    private const int SleepMetres = 180;
    private const uint TicksPerCheck = 15;

    /// <summary>Longer than a client needs to follow its player to another server.</summary>
    private const uint LonelyTicksMax = 3 * ProtocolLimits.TickRate;

    private int _players;

    /// <summary>The structures and rigid entities that have systems, and a player nearby.</summary>
    public List<(OwnedRegion Region, BodyId Id, EntityType Type)> Bodies { get; } = [];

    // After a login or a failover, entities are there in the player's first snapshot.
    public void Step(GameDefinition game)
    {
        var isDue = context.Tick % TicksPerCheck == 0;
        var inGame = CountInGame();
        var hasNewPlayer = inGame > _players;
        _players = inGame;
        if (!isDue && !hasNewPlayer)
            return;

        Bodies.Clear();
        foreach (var region in regions)
        {
            if (!region.IsAuthoritative)
                continue;

            if (isDue)
                PutToSleep(region);
            if (Wake(region, surroundings.Players) && game.HasBodySystems)
                ListBodies(region, game);
        }
    }

    private int CountInGame()
    {
        var count = 0;
        foreach (var player in roster.All)
            count += player.IsInGame ? 1 : 0;
        return count;
    }

    // False if no player is near the region.
    private static bool Wake(OwnedRegion region, List<Entity> players)
    {
        var isNear = false;
        foreach (var player in players)
        {
            if (region.Id.DistanceMetres(player.Place) > SleepMetres)
                continue;

            region.Entities.Game.WakeNear(player.Place, WakeMetres);
            isNear = true;
        }

        return isNear;
    }

    private void PutToSleep(OwnedRegion region)
    {
        var entities = region.Entities.Game;
        for (var row = entities.AwakeCount - 1; row >= 0; row--)
        {
            var entity = entities[row];
            entity.LonelyTicks = IsNearPlayer(entity.Record.Body.Place) ? 0 : entity.LonelyTicks + TicksPerCheck;
            if (entity.LonelyTicks < LonelyTicksMax)
                continue;

            if (entity.HasMoved && !entity.IsFrozen)
                region.Entities.LogUpdate(entity);
            entities.Sleep(entity);
        }
    }

    private void ListBodies(OwnedRegion region, GameDefinition game)
    {
        for (var row = 0; row < region.Entities.BodyCount; row++)
        {
            var entity = region.Entities[row];
            if (entity.TypeIn(game) is { Systems.Length: > 0 } type && IsNearPlayer(entity.Body.Place))
                Bodies.Add((region, entity.Body.Id, type));
        }
    }

    private bool IsNearPlayer(WorldPosition place)
    {
        foreach (var player in surroundings.Players)
        {
            if (player.Place.DistanceMetres(place) < SleepMetres)
                return true;
        }

        return false;
    }
}
