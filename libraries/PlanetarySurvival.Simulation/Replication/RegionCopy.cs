using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.Simulation.Transfers;

namespace PlanetarySurvival.Simulation.Replication;

/// <summary>A copy of a region in its own log. Players and transfers are logged at once; entities and terrain follow in turns.</summary>
internal sealed class RegionCopy : ILogCopy
{
    /// <summary>Every copy advances, and its first frame is never empty.</summary>
    private const int EntityBytesMin = 1024;

    private readonly OwnedRegion _region;
    private readonly TerrainLedger _terrain;
    private readonly Queue<BodyId> _entities;
    private readonly Queue<(ChunkId Chunk, bool IsGroup)> _chunks;

    public RegionCopy(OwnedRegion region, TerrainLedger terrain)
    {
        _region = region;
        _terrain = terrain;
        foreach (var player in region.Records())
            Log.Player(player, player.Extension.Bytes, isExtensionLogged: false);
        region.Transfers.LogAll();
        foreach (var player in region.FormerPlayers.All)
            Log.FormerPlayer(player);
        region.Dependencies.LogAll();

        _entities = new Queue<BodyId>(region.Entities.Count);
        for (var row = 0; row < region.Entities.Count; row++)
            _entities.Enqueue(region.Entities.IdOf(row));

        // What is gone here may still be in the database.
        foreach (var id in region.Unsaved.Entities.Keys.Where(id => !region.Entities.Contains(id)))
            _entities.Enqueue(id);

        _chunks = new(region.Paging.PagedOut.Groups.Select(group => (group.Corner, true))
            .Concat(terrain.Of(region.Id).Union(region.Unsaved.Chunks.Keys).Select(chunk => (chunk, false))));
    }

    private RegionLog Log => _region.Log;

    public bool Continue(ref int entityRoom, int room)
    {
        entityRoom -= CopyEntities(_region.KeepsPlayersWaiting ? RegionLog.CopyBytesPerTick : Math.Max(entityRoom, EntityBytesMin));
        CopyTerrain(Math.Min(room, RegionLog.CopyBytesPerTick));
        return _chunks.Count + _entities.Count == 0;
    }

    // Entities do not wait for a slow link: there are few enough, and most copies are then complete in their first frame.
    private int CopyEntities(int bytes)
    {
        var start = Log.UnsentBytes;
        var end = start + Math.Min(bytes, Log.RoomForCopy);
        while (Log.UnsentBytes < end && _entities.TryDequeue(out var id))
        {
            var isSaved = !_region.Unsaved.Entities.ContainsKey(id);
            if (_region.Entities.TryGet(id, out var entity))
                Log.Entity(entity, isSaved);
            else if (!isSaved)
                Log.EntityGone(id);
        }

        return Log.UnsentBytes - start;
    }

    private void CopyTerrain(int bytes)
    {
        var end = Log.UnsentBytes + Math.Min(bytes, Log.RoomForCopy);
        while (Log.UnsentBytes < end && _chunks.TryDequeue(out var next))
        {
            // A chunk that was paged in or out since the copy began has had its own entry.
            var chunk = next.Chunk;
            var pagedOut = _region.Paging.PagedOut;
            var isSaved = !_region.Unsaved.Chunks.ContainsKey(chunk);
            if (next.IsGroup)
                Log.Append(LogEntryKind.PagedOut, pagedOut.Within(ChunkGroup.Around(chunk)));
            else if (!pagedOut.Contains(chunk))
                Log.Chunk(chunk, _terrain.StampOf(chunk), isChange: false, isSaved, _terrain.Encode(chunk));
        }
    }
}
