using PlanetarySurvival.Simulation.Players;

namespace PlanetarySurvival.Simulation.Transfers;

/// <summary>A player is to be moved. The order stays in the database until a <see cref="FinishTeleport"/> names it.</summary>
/// <param name="Player">Who is moved.</param>
/// <param name="Id">Not 0, and different for each of the player's orders.</param>
/// <param name="Place">Where the feet are put; null for the player's spawn point.</param>
public readonly record struct TeleportOrder(PlayerId Player, ulong Id, WorldPosition? Place)
{
    /// <summary>The player has asked to return to its spawn point, which the game may refuse.</summary>
    public bool IsByPlayer { get; init; }
}

/// <summary>Mark a <see cref="TeleportOrder"/> as carried out. Not answered: the server repeats it while it still reads the order.</summary>
public sealed record FinishTeleport(PlayerId Player, ulong Id) : SimulationRequest
{
    /// <summary>The game has refused it. The order is deleted together with its cool-down.</summary>
    public bool IsRefused { get; init; }
}

/// <summary>A teleport did not reach its destination in time.</summary>
public sealed record TeleportGivenUp(PlayerId Player, WorldPosition Destination) : SimulationEvent;

/// <summary>The game's part in teleports.</summary>
internal interface ITeleportRules
{
    /// <summary>Whether a player's order to return to its spawn point may begin now.</summary>
    bool MayReturn(Player player, ulong id);

    /// <summary>Runs before the end of the teleport is logged.</summary>
    void Ended(Player player, Arrival arrival);
}
