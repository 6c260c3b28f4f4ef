namespace PlanetarySurvival.Game;

/// <summary>How a teleport has ended.</summary>
/// <param name="Cause">Who asked for it.</param>
/// <param name="IsAtDestination">
/// False if the destination could not be reached within ten seconds. A player who was going to its spawn point is then on open ground
/// near its former place, if there is any. Any other player has not been moved.
/// </param>
public readonly record struct Arrival(TeleportCause Cause, bool IsAtDestination);

/// <summary>Who asked for a teleport.</summary>
public enum TeleportCause
{
    /// <summary>A handler called <see cref="GameContext.Teleport"/>.</summary>
    Game,

    /// <summary>A handler called <see cref="GameContext.Respawn"/>.</summary>
    Respawn,

    /// <summary>The player asked to return to its spawn point.</summary>
    ReturnToSpawn,

    /// <summary>An operator moved the player.</summary>
    Operator,
}
