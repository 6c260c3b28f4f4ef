using PlanetarySurvival.Contracts.Players;

namespace PlanetarySurvival.Game;

/// <summary>Why a structure or another entity leaves the world.</summary>
/// <param name="Cause">What removes it.</param>
/// <param name="By">Who has dismantled or destroyed it; otherwise none.</param>
public readonly record struct EntityRemoval(RemovalCause Cause, PlayerId By);

/// <summary>What removes an entity.</summary>
public enum RemovalCause
{
    /// <summary>A handler called <see cref="GameContext.Despawn"/> or <see cref="GameContext.Remove"/>.</summary>
    Despawned,

    /// <summary>Its lifetime has ended.</summary>
    Expired,

    /// <summary>Its builder takes it apart, and gets what it still holds afterwards.</summary>
    Dismantled,

    /// <summary>A player or a handler has struck it down. What it still holds afterwards falls to the ground.</summary>
    Destroyed,

    /// <summary>An operator removes it, together with what it still holds afterwards.</summary>
    Operator,
}
