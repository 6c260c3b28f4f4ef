using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;

namespace PlanetarySurvival.Contracts.Snapshots;

/// <summary>The part of a snapshot that describes the receiving player: the server's authoritative state, bit for bit.</summary>
/// <param name="Tick">The server tick; never 0.</param>
/// <param name="Region">The player's region.</param>
/// <param name="RegionEpoch">The epoch of the region's owner.</param>
/// <param name="PlayerEpoch">The epoch of the authority over the player. A client rejects one lower than it knows.</param>
/// <param name="AppliedInput">The sequence number of the last input included in this state.</param>
/// <param name="SafeInput">The sequence number of the last durable input, which survives the loss of any one process.</param>
/// <param name="Body">The player's body, relative to <paramref name="Region"/>.</param>
/// <param name="Inventory">The player's inventory.</param>
/// <param name="Progress">The player's experience and technologies.</param>
public record struct Snapshot(
    uint Tick, RegionId Region, ulong RegionEpoch, ulong PlayerEpoch, uint AppliedInput, uint SafeInput, PlayerBody Body, Inventory Inventory,
    Progress Progress = default)
{
    /// <summary>
    /// Counts the player's teleports from 1 to 15 and then from 1 again; 0 before the first. Null without
    /// <see cref="Protocol.ProtocolExtensions.Teleports"/>.
    /// </summary>
    public byte? TeleportCount { get; init; }

    /// <summary>Whether both snapshots have the same authority: the same region, region epoch and player epoch.</summary>
    public readonly bool HasAuthorityOf(in Snapshot other) =>
        Region == other.Region && RegionEpoch == other.RegionEpoch && PlayerEpoch == other.PlayerEpoch;
}
