using PlanetarySurvival.Simulation.Visibility;

namespace PlanetarySurvival.Simulation.Snapshots;

/// <summary>What a client has of one cell's structures, and what it is due.</summary>
internal sealed class HeldCell(StructureCell id)
{
    public StructureCell Id => id;

    public CellPhase Phase { get; set; }

    /// <summary>What the client says it has, while the cell is <see cref="CellPhase.Claimed"/>.</summary>
    public StructureDigest Claim { get; init; }

    public Dictionary<BodyId, HeldStructure> Structures { get; } = [];

    /// <summary>The version of the grid at the last comparison.</summary>
    public ulong Version { get; set; }

    /// <summary>The structures that are queued to appear or go.</summary>
    public int QueuedCount { get; set; }

    /// <summary>The tick since which a comparison waits for the server to learn of a neighbour's structures; null if none does.</summary>
    public uint? WaitingSince { get; set; }

    /// <summary>From the player, at the last look.</summary>
    public long SquareSteps { get; set; }
}

internal enum CellPhase : byte
{
    /// <summary>The server knows what the client has.</summary>
    Known,

    /// <summary>The client has listed the cell, and the digest is not compared yet.</summary>
    Claimed,

    /// <summary>The digests differ. The client gets all structures again, and then forgets its others.</summary>
    InDoubt,

    /// <summary>The cell is out of range, and what is queued for it is void.</summary>
    Left,
}

internal struct HeldStructure
{
    public WorldPosition Place;

    /// <summary>The hashes of the entries that the client has; null if it has no placement from this server.</summary>
    public StructureDigest? Sent;

    public bool IsQueued;
    public bool IsStateQueued;

    public readonly bool HasPlacement(StructureListing listing) => Sent?.Placements == listing.Digest.Placements;
}
