namespace PlanetarySurvival.Simulation.Regions;

/// <summary>A player's row as it is written.</summary>
/// <param name="Player">Whose.</param>
/// <param name="Epoch">Of the authority over the player; a row with a higher one is not touched.</param>
/// <param name="Session">The newest login.</param>
/// <param name="Region">
/// Where it belongs: the smallest region there can be, within the one that has the player. So the row says who has it however that is split later.
/// </param>
/// <param name="Place">Where the player stands.</param>
/// <param name="Inventory">What the player carries.</param>
/// <param name="Progress">What the player has learned.</param>
/// <param name="Online">False once the player has left.</param>
public readonly record struct PlayerSave(
    PlayerId Player, ulong Epoch, ulong Session, RegionId Region, WorldPosition Place, Inventory Inventory, Progress Progress, bool Online)
{
    /// <summary>The player's components, bag and mailbox cursor.</summary>
    public PlayerExtension Extension { get; init; }

    /// <summary>How the player moves, if it is in the air.</summary>
    public Flight Flight { get; init; }
}

/// <summary>An entity's row as it is written.</summary>
/// <param name="Id">Which entity.</param>
/// <param name="State">The entity's bytes; null if it is gone.</param>
/// <param name="Cell">Where the entity belongs, as <see cref="PlayerSave"/> says it; none if it is gone.</param>
public readonly record struct EntitySave(ulong Id, byte[]? State, RegionId Cell)
{
    /// <summary>Who dropped an item drop; none if that is not known. A structure's owner is in its state.</summary>
    public PlayerId DroppedBy { get; init; }

    /// <summary>The deadline in a row that was read. Earlier releases wrote none, or another.</summary>
    internal WakeTime WakeTime { get; init; }
}

/// <summary>All edits of a chunk, as they are stored.</summary>
/// <param name="Chunk">Which chunk.</param>
/// <param name="Stamp">See <c>TerrainLedger</c>.</param>
/// <param name="Delta">Bytes of its delta; null if there are none any more.</param>
public readonly record struct ChunkEdits(ChunkId Chunk, ulong Stamp, byte[]? Delta);

/// <summary>When a stored record needs its region to be active, in milliseconds since 1970 (rule G8). The default is never.</summary>
/// <param name="DueAt">By the world's time.</param>
/// <param name="ExpiresAt">By the running time.</param>
internal readonly record struct WakeTime(long? DueAt = null, long? ExpiresAt = null);
