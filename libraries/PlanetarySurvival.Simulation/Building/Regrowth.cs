using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Streaming;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.Simulation.Visibility;
using PlanetarySurvival.World.Pieces;
using PlanetarySurvival.World.Plants;
using PlanetarySurvival.World.Space;
using PlanetarySurvival.World.Structures;

namespace PlanetarySurvival.Simulation.Building;

/// <summary>
/// Around the players, lets harvested plants grow back where there is room, and takes away those that stand in a building. That happens
/// when a world gets its plants later, and when the game builds. Both are edits, so that clients need no clock to agree.
/// </summary>
internal sealed class Regrowth(
    TickContext context, OwnedRegions regions, TerrainLedger terrain, SolidStructures solids, KnownStructures structures,
    Vicinity vicinity, OccupiedSpace space, SceneryEdits edits)
{
    private const uint TicksPerRound = ProtocolLimits.TickRate;
    private const int PlantsPerTick = 4;
    private const int ClearedMax = 16_384;

    /// <summary>From a chunk's middle to all that is built in it.</summary>
    private const double ChunkMetres = 27;

    private readonly HashSet<ChunkId> _cleared = [];
    private readonly List<ChunkId> _built = [];
    private readonly List<Plant> _doubtful = [];
    private readonly Queue<(ChunkId Chunk, ulong Plant)> _due = [];
    private Scenery? _scenery;
    private uint _roundTick;

    public void Step()
    {
        if (solids.Scenery is not { Plants: { } sites } scenery)
            return;

        if (scenery != _scenery || _cleared.Count > ClearedMax)
            Restart();
        _scenery = scenery;
        if (context.Tick >= _roundTick)
            BeginRound();

        for (var i = 0; i < PlantsPerTick && _due.TryDequeue(out var stump); i++)
            Regrow(stump.Chunk, stump.Plant, sites);
        for (var i = 0; i < PlantsPerTick && _doubtful is [.., var plant]; i++)
        {
            _doubtful.RemoveAt(_doubtful.Count - 1);
            Clear(plant);
        }

        if (_doubtful.Count == 0 && _built is [.., var chunk])
        {
            _built.RemoveAt(_built.Count - 1);
            sites.AddNear(DoubleVector.From(TerrainFeeds.Middle(chunk)), ChunkMetres, _doubtful);
        }
    }

    /// <summary>
    /// Something has been built at a place: by the game, without regard to plants, or where one is uprooted and a fill would bring it back.
    /// </summary>
    public void Recheck(WorldPosition place)
    {
        var near = new List<Plant>();
        solids.Scenery?.Plants?.AddNear(DoubleVector.From(place), Piece.ReachMetres, near);
        _doubtful.AddRange(near.FindAll(plant => !_doubtful.Contains(plant)));
    }

    /// <summary>Other chunks may be this server's now.</summary>
    public void Restart()
    {
        _cleared.Clear();
        _built.Clear();
    }

    private void BeginRound()
    {
        _roundTick = context.Tick + TicksPerRound;
        var (now, listsStumps) = (context.RunningTime.ToUnixTimeSeconds(), _due.Count == 0);
        foreach (var group in terrain.WithScenery.Groups)
        {
            foreach (var chunk in group)
            {
                if (terrain.Field.SceneryOf(chunk) is not { } scenery || !IsSeen(chunk))
                    continue;

                if (scenery.HasPieces)
                    NoteBuilt(chunk);
                foreach (var stump in listsStumps ? scenery.Stumps : [])
                {
                    if (stump.RegrowsAt <= now)
                        _due.Enqueue((chunk, stump.Plant));
                }
            }
        }

        foreach (var known in structures.All.Values)
        {
            if (ChunkId.At(known.Place) is var chunk && !_cleared.Contains(chunk) && IsSeen(chunk))
                NoteBuilt(chunk);
        }
    }

    private bool IsSeen(ChunkId chunk) => vicinity.MayHavePlayer(chunk.Origin, ProtocolLimits.SceneryMetres);

    // The last one is taken first, so what a player is in goes to the end.
    private void NoteBuilt(ChunkId chunk)
    {
        if (_cleared.Add(chunk))
            _built.Insert(vicinity.MayHavePlayer(TerrainFeeds.Middle(chunk), ChunkMetres) ? _built.Count : 0, chunk);
    }

    private void Regrow(ChunkId chunk, ulong id, PlantSites sites)
    {
        var now = context.RunningTime.ToUnixTimeSeconds();
        if (Holder(chunk) is not { IsAuthoritative: true } region || region.Paging.PagedOut.IsNear(chunk.Origin) ||
            terrain.Field.SceneryOf(chunk)?.Stumps.Any(stump => stump.Plant == id && stump.RegrowsAt <= now) != true)
            return;

        if (sites.Find(id) is not { } plant || !IsCovered(plant, Occupants.All & ~Occupants.Plants))
            edits.Regrow(region, chunk, id);
    }

    private void Clear(Plant plant)
    {
        if (Holder(plant.Chunk) is not { } region || terrain.Field.SceneryOf(plant.Chunk)?.IsHarvested(plant.Id) == true ||
            !IsCovered(plant, Occupants.Structures | Occupants.Pieces))
            return;

        if (region.IsAuthoritative && region.Paging.TryUse(plant.Foot) && edits.HasRoomIn(plant.Chunk))
            edits.Fell(region, plant);
        else
            _cleared.RemoveWhere(chunk => TerrainFeeds.Middle(chunk).DistanceMetres(plant.Foot) < 2 * ChunkMetres);
    }

    private OwnedRegion? Holder(ChunkId chunk) => regions.Around(chunk.Region(RegionId.LevelMax));

    // One without a solid box, such as a flower, still needs a little room.
    private bool IsCovered(Plant plant, Occupants occupants)
    {
        var boxes = new List<SolidBox>();
        SolidBox.Add(plant, boxes);
        if (boxes.Count == 0)
            boxes.Add(new SolidBox(default, DoubleVector.From(plant.Foot), BodyShape.Box(0.2f, 0.5f, 0.2f), plant.Axes, false, null));
        return boxes.Exists(box => space.IsTaken(box, occupants));
    }
}
