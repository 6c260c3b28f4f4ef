namespace PlanetarySurvival.Simulation.Players;

/// <summary>A teleport that a server carries out.</summary>
/// <param name="Id">The order's id; 0 for a teleport of the game, which the player's record holds instead.</param>
/// <param name="Place">The destination. The region there finds the exact place, because only it knows the terrain edits and structures.</param>
/// <param name="IsToSpawn">The player is to stand on dry, open ground near that place.</param>
internal sealed record Teleport(ulong Id, WorldPosition Place, bool IsToSpawn)
{
    /// <summary>The player has asked to return to its spawn point.</summary>
    public bool IsByPlayer { get; init; }

    /// <summary>The teleport replaces one to a spawn point that could not be reached.</summary>
    public bool IsFallback { get; init; }

    public TeleportCause Cause => IsByPlayer ? TeleportCause.ReturnToSpawn
        : Id != 0 ? TeleportCause.Operator
        : IsToSpawn ? TeleportCause.Respawn
        : TeleportCause.Game;

    public static Teleport Read(ref WireReader reader, WorldPosition place)
    {
        var (id, flags) = (reader.UInt64(), reader.Byte());
        return new Teleport(id, place, IsToSpawn: flags != 0) { IsByPlayer = (flags & 2) != 0, IsFallback = (flags & 4) != 0 };
    }

    /// <summary>Id (8) and flags (1). Each of the other flags implies <see cref="IsToSpawn"/>.</summary>
    public void Write(ref WireWriter writer) => writer.Put(Id).Put((byte)((IsToSpawn ? 1 : 0) | (IsByPlayer ? 2 : 0) | (IsFallback ? 4 : 0)));
}
