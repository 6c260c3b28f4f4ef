using PlanetarySurvival.Simulation.Regions;

namespace PlanetarySurvival.Simulation.Players;

/// <summary>
/// Read and claim the player's row, if it names one of this server's regions; answered with <see cref="PlayerLoad"/>. Only that region's
/// owner knows that no server has the player.
/// </summary>
/// <param name="Connection">The client that waits.</param>
/// <param name="Player">Who.</param>
/// <param name="Session">Of the client.</param>
/// <param name="Home">Where a player begins that has no record: the smallest region there.</param>
/// <param name="Regions">The regions that this process runs, each with its epoch.</param>
public sealed record LoadPlayer(int Connection, PlayerId Player, ulong Session, RegionId Home, IReadOnlyDictionary<RegionId, ulong> Regions)
    : SimulationRequest
{
    /// <summary>
    /// The regions' last checkpoints. If the database has lost that of the player's region, the row may be outdated (rule C2).
    /// </summary>
    public IReadOnlyList<LogPosition> Bases { get; init; } = [];

    /// <summary>The one of <see cref="Regions"/> that a row's region lies in; none if that is somebody else's.</summary>
    public RegionId RegionAround(RegionId stored)
    {
        while (!stored.IsNone && !Regions.ContainsKey(stored))
            stored = stored.Parent;
        return stored;
    }
}

/// <summary>How a <see cref="LoadPlayer"/> ended.</summary>
/// <param name="Connection">The client that waits.</param>
/// <param name="Player">Who.</param>
/// <param name="Session">The session that claimed.</param>
/// <param name="Outcome">Whether the record was claimed.</param>
/// <param name="Epoch">The epoch at which the player goes on: one above its row's.</param>
/// <param name="Region">The region that the player belongs to.</param>
/// <param name="Place">Where the player was last; null for a new player.</param>
/// <param name="Inventory">What the player carries.</param>
/// <param name="Progress">What the player has learned.</param>
public sealed record PlayerLoad(
    int Connection, PlayerId Player, ulong Session, LoadOutcome Outcome, ulong Epoch, RegionId Region, WorldPosition? Place, Inventory Inventory,
    Progress Progress = default)
{
    /// <summary>The player's components, bag and mailbox cursor.</summary>
    public PlayerExtension Extension { get; init; }

    /// <summary>How the player moves, if it is in the air.</summary>
    public Flight Flight { get; init; }
}

/// <summary>See <see cref="PlayerLoad"/>.</summary>
public enum LoadOutcome
{
    /// <summary>The record is this server's now.</summary>
    Claimed,

    /// <summary>Another process owns the player's region, or none does.</summary>
    Elsewhere,

    /// <summary>A newer session has the record.</summary>
    Replaced,

    /// <summary>An operator has shut the player out.</summary>
    Banned,

    /// <summary>The database did not answer, or someone else claimed at the same time.</summary>
    Failed,
}
