using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.Bodies;
using PlanetarySurvival.Simulation.State;
using PlanetarySurvival.Simulation.Transfers;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Edits;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.Mesh_Tests.Whole;

/// <summary>
/// Units of each material that are carried, stored, built or lie about, and that edits put into the ground, less those that they took out. Only gathering and
/// burning coal change the sums, and both are left out, so an edit or an item that is lost or doubled shows.
/// </summary>
internal sealed class Matter(WholeMesh mesh)
{
    private static readonly EntityRecord[] Spawned = [.. ThinWorld.Regions.SelectMany(region => SpawnDrops.In(region, ThinWorld.Planet))];

    private readonly Dictionary<(ChunkId Chunk, ulong Stamp), MaterialAmounts> _chunks = [];
    private MaterialAmounts _given;
    private int _oldChunksFound;
    private long[] _difference = [];

    /// <summary>How often the running mesh was compared.</summary>
    public int Checks { get; private set; }

    /// <summary>How many edited chunks the world began with. They are counted, not read.</summary>
    public int OldChunks { get; set; }

    /// <summary>The world starts with this.</summary>
    public void Give(in EntityRecord drop) => drop.AddMaterials(ref _given);

    /// <summary>A player starts with this.</summary>
    public void Give(in Inventory inventory) => GameContent.Standard.AddMaterials(ref _given, inventory);

    /// <summary>Compares what the owners hold now, unless a region is between two owners.</summary>
    public void CheckOwners()
    {
        var regions = mesh.Map.Regions.Values.Select(record => mesh.Servers[record.Owner.Server] is { IsAlive: true } server &&
            server.World.Region(record.Id) is { Lifecycle.IsLoaded: true, Lease.WasGranted: true } region &&
                region.Epoch == record.Epoch ? region : null).ToArray();
        if (regions.Contains(null) || !ThinWorld.Regions.All(mesh.Map.Overlaps))
            return;

        var sum = new MaterialAmounts();
        var players = regions.SelectMany(region => region!.Records()).OrderBy(record => record.Epoch).ToArray();
        foreach (var id in Carriers())
        {
            // The source of a transfer may still hold a player that has logged out at the target.
            var (row, live) = (mesh.Database.Find(id)!, players.LastOrDefault(record => record.Id == id));
            GameContent.Standard.AddMaterials(ref sum, live.Id == id && live.Epoch >= row.Epoch ? live.Inventory : row.Inventory);
        }

        foreach (var region in regions)
            Add(ref sum, region!, regions!);
        Checks++;
        Compare(sum, "the owners hold");
    }

    /// <summary>The sums are as they are: the next comparison starts from the last difference.</summary>
    public void Rebase()
    {
        for (var i = 0; i < _difference.Length; i++)
            _given[i] += _difference[i];
    }

    /// <summary>The outgoing transfers that are open in the checkpoints.</summary>
    public IEnumerable<OutgoingTransfer> SavedTransfers() => SavedRegions().SelectMany(region => region.Transfers.Outgoing.Values);

    /// <summary>Compares what the database holds: at any moment, that is what a backup would.</summary>
    public void CheckRows()
    {
        var sum = new MaterialAmounts();
        foreach (var player in Carriers())
            GameContent.Standard.AddMaterials(ref sum, mesh.Database.Find(player)!.Inventory);

        var regions = SavedRegions();
        var unsaved = Spawned.Where(lump => !mesh.Database.IsMade(RegionId.At(lump.Body.Place, 0))).ToList();
        foreach (var (cell, state) in mesh.Database.Entities)
        {
            var reader = new WireReader(state);
            var lump = EntityRecord.Read(ref reader);
            unsaved.RemoveAll(spawned => spawned.Body.Id == lump.Body.Id);
            if (!regions.Any(region => region.Id.Overlaps(cell) && HasArrived(lump, region, regions)))
                lump.AddMaterials(ref sum);
        }

        foreach (var lump in unsaved)
            lump.AddMaterials(ref sum);
        foreach (var row in mesh.Database.Chunks)
            Add(ref sum, row.Chunk, row.Stamp, row.Delta);

        Compare(sum, "the database holds");
    }

    private OwnedRegion[] SavedRegions() =>
    [
        .. mesh.Database.Notes.Where(note => SharedSpace.CellsOf(note.Key).Any(cell => JournalNote.Speaker(cell, mesh.Database.Notes) == note.Key))
            .Select(note => WithTransfers(note.Key, note.Value)),
    ];

    private IEnumerable<PlayerId> Carriers() => mesh.Players.Where(player => player.Role != Role.Gatherer).Select(player => player.Id);

    // The source keeps an item drop until it hears the answer, and it counts at the target from the arrival on.
    private static bool HasArrived(EntityRecord lump, OwnedRegion source, OwnedRegion[] all) => source.Transfers.Outgoing.Values.Any(transfer =>
        transfer.Traveller == Traveller.Of(lump.Body.Id) &&
        all.Any(target => target.Id.Overlaps(transfer.Target) && target.Transfers.Outcomes.GetValueOrDefault(transfer.Id).Decision.Arrived));

    private OwnedRegion WithTransfers(RegionId id, JournalNote checkpoint)
    {
        var world = mesh.Servers.Values.First().World;
        var region = new OwnedRegion(new RegionView(id, checkpoint.Epoch, checkpoint.Server, default, null, default, false, true, false), world);
        Assert.True(OpenTransfers.TryRestore(checkpoint.Transfers, region, tick: 0));
        return region;
    }

    private void Compare(MaterialAmounts found, string who)
    {
        if (_oldChunksFound < OldChunks)
            mesh.Observer.Lost($"I3: {who} {_oldChunksFound} of {OldChunks} old edited chunks");
        _oldChunksFound = 0;

        var expected = _given;
        foreach (var lump in Spawned)
            lump.AddMaterials(ref expected);
        expected[(int)Material.Coal] = found[(int)Material.Coal] = 0;
        long[] before = [.. expected], after = [.. found];
        _difference = [.. after.Zip(before, (now, then) => now - then)];
        if (!before.SequenceEqual(after))
            mesh.Observer.Lost($"I3: {who} {string.Join(' ', _difference.Select(units => $"{units:+0;-0;0}"))} units of each material");
    }

    private void Add(ref MaterialAmounts sum, OwnedRegion region, OwnedRegion[] all)
    {
        for (var row = 0; row < region.Entities.Count; row++)
        {
            if (!HasArrived(region.Entities[row], region, all))
                region.Entities[row].AddMaterials(ref sum);
        }

        var ground = mesh.Servers[region.View.Owner!].World.Ground;
        foreach (var chunk in ground.Of(region.Id))
            Add(ref sum, chunk, ground.StampOf(chunk), ground.Encode(chunk));
        foreach (var row in region.Paging.PagedOut.Count > 0 ? mesh.Database.Chunks.Where(row => region.Paging.PagedOut.Contains(row.Chunk)) : [])
            Add(ref sum, row.Chunk, row.Stamp, row.Delta);
    }

    private void Add(ref MaterialAmounts sum, ChunkId chunk, ulong stamp, ReadOnlySpan<byte> delta)
    {
        if (chunk.Y <= ThinWorld.OldEditsY)
        {
            _oldChunksFound++;
            return;
        }

        if (!_chunks.TryGetValue((chunk, stamp), out var edits))
            _chunks.Add((chunk, stamp), edits = Edits(chunk, delta));
        for (var i = 0; i < MaterialAmounts.MaterialsMax; i++)
            sum[i] += edits[i];
    }

    private static MaterialAmounts Edits(ChunkId chunk, ReadOnlySpan<byte> bytes)
    {
        var (sum, field) = (new MaterialAmounts(), new VoxelField(ThinWorld.Planet, chunksMax: 1));
        field.LoadDelta(chunk, bytes);
        var delta = field.DeltaOf(chunk)!;
        for (var i = 0; i < ChunkId.Voxels; i++)
        {
            if (!delta.TryGet(i, out var density, out var material))
                continue;

            var (x, y, z) = (chunk.X * 32 + (i & 31), chunk.Y * 32 + (i >> 5 & 31), chunk.Z * 32 + (i >> 10));
            sum[material] += VoxelContent.Of(density);
            sum[(int)ThinWorld.Planet.MaterialOfVoxel(x, y, z)] -= VoxelContent.Of(ThinWorld.Planet.DensityOfVoxel(x, y, z));
        }

        return sum;
    }
}
