using PlanetarySurvival.Simulation.Players;

namespace PlanetarySurvival.Simulation.Streaming;

/// <summary>The terrain edits that a client has, and its budget for more.</summary>
internal sealed class HeldTerrain
{
    /// <summary>Whether the client has listed its edited chunks since it began to follow this server.</summary>
    public bool IsKnown { get; set; }

    /// <summary>The edited chunks that the client has, and the stamp of each one's state.</summary>
    public Dictionary<ChunkId, ulong> Chunks { get; } = [];

    /// <summary>The client has all that was near this chunk at this revision of the terrain.</summary>
    public (ChunkId Centre, uint Revision) Checked { get; set; }

    /// <summary>The plants that it was told of; null if it has not been since it began to follow this server.</summary>
    public ulong? Planted { get; set; }

    /// <summary>The bytes of terrain that may be sent. It grows with time, and may fall below 0 by one message.</summary>
    public int Credit { get; set; }

    /// <summary>Bytes of about the last second that kept its terrain up to date. They are taken from the budget of its snapshots.</summary>
    public float EditBytes { get; set; }

    /// <summary>
    /// Takes the client's list. Terrain from its player's earlier stay on this server may have arrived after the client made the list, so a
    /// chunk that this server last knew in another state is sent again.
    /// </summary>
    public void Take(ReadOnlySpan<GroundStamp> listed)
    {
        IsKnown = true;
        Checked = default;
        Planted = null;
        foreach (var (chunk, stamp) in Chunks)
        {
            if (!listed.Contains(new GroundStamp(chunk, stamp)))
                Chunks[chunk] = GroundStamp.InDoubt;
        }

        // A client that lists other chunks each time must not make this grow without end.
        foreach (var held in Chunks.Count <= ProtocolLimits.GroundChunksMax ? listed : [])
            Chunks.TryAdd(held.Chunk, held.Stamp);
    }
}

internal static class HeldTerrainPart
{
    private static readonly Part<Client, HeldTerrain> Part = new(_ => new());

    extension(Client client)
    {
        public HeldTerrain Terrain => Part.Of(client);
    }
}
