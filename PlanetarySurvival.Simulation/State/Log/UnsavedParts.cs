using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Simulation.State;

/// <summary>
/// Which chunks and lumps of a region the database does not have as they are, and the number of the log entry that last changed each. The backup keeps
/// the same account, so that whoever is promoted writes what is missing, and no more.
/// </summary>
internal sealed class UnsavedParts
{
    private readonly List<ChunkId> _savedChunks = [];
    private readonly List<BodyId> _savedLumps = [];

    public Dictionary<ChunkId, ulong> Chunks { get; } = [];

    public Dictionary<BodyId, ulong> Lumps { get; } = [];

    public bool Any => Chunks.Count + Lumps.Count > 0;

    /// <summary>The database holds everything up to a number.</summary>
    public void Saved(ulong number)
    {
        foreach (var (chunk, changed) in Chunks)
        {
            if (changed <= number)
                _savedChunks.Add(chunk);
        }

        foreach (var (lump, changed) in Lumps)
        {
            if (changed <= number)
                _savedLumps.Add(lump);
        }

        foreach (var chunk in _savedChunks)
            Chunks.Remove(chunk);
        foreach (var lump in _savedLumps)
            Lumps.Remove(lump);
        _savedChunks.Clear();
        _savedLumps.Clear();
    }
}
