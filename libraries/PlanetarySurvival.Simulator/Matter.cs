using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Replication;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.Simulation.Transfers;
using PlanetarySurvival.World.Edits;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.Simulator;

/// <summary>
/// Units of each material that are carried, stored, built or lie about, and that edits put into the ground, less those that they took
/// out. Only gathering, burning coal, some recipes and harvests change the sums, and those are left out, so an edit or an item that is lost or
/// doubled shows. What mail and a game's handlers add is subtracted.
/// </summary>
internal sealed class Matter(WholeMesh mesh)
{
    private EntityRecord[] Spawned => field ??= ThinWorld.SpawnedOn(ThinWorld.PlanetOf(mesh.Game?.Game));

    private readonly Dictionary<(ChunkId Chunk, ulong Stamp), (MaterialAmounts Units, byte[] Delta)> _chunks = [];

    // The differences that a forfeit has left: of each material, then of messages and of entities.
    private readonly long[] _accepted = new long[MaterialAmounts.MaterialsMax + 2];
    private MaterialAmounts _given;
    private int _oldChunksFound;
    private long[] _difference = [];
    private List<EntityRecord> _lastEntities = [];
    private Duplicates _duplicates = new([]);

    private int[] Unconserved => field ??=
    [
        .. Enumerable.Range(0, MaterialAmounts.MaterialsMax).Where(material => material == (int)Material.Coal || mesh.Content.Recipes.Any(
            recipe => mesh.Content.MaterialsOf(recipe.Inputs)[material] != mesh.Content.MaterialsOf(recipe.Outputs)[material]) ||
            mesh.Content.Plants.Any(plant => mesh.Content.MaterialsOf(plant.Gives)[material] > 0)),
    ];

    /// <summary>How often the running mesh was compared.</summary>
    public int Checks { get; private set; }

    /// <summary>How many edited chunks the world began with. They are counted, not read.</summary>
    public int OldChunks { get; set; }

    /// <summary>Null if the mesh runs no game.</summary>
    public GameLedger? Game { get; } = mesh.Game is { } game ? new GameLedger(mesh, game) : null;

    /// <summary>The world starts with this.</summary>
    public void Give(in EntityRecord drop) => Add(ref _given, drop.Items(mesh.Content));

    /// <summary>A player starts with this.</summary>
    public void Give(in Stock items) => Add(ref _given, items);

    /// <summary>Compares what the owners hold now, unless a region is between two owners.</summary>
    public void CheckOwners()
    {
        var regions = mesh.Map.Regions.Values.Select(record => mesh.Servers[record.Owner.Server] is { IsAlive: true } server &&
            !server.IsPoisoned &&
            server.Simulation.Regions.Of(record.Id) is { Lifecycle.IsLoaded: true, Lease.WasGranted: true } region &&
                region.Epoch == record.Epoch ? region : null).ToArray();
        if (regions.Contains(null) || !ThinWorld.Regions.All(mesh.Map.Overlaps) ||
            (Game is not null && !mesh.Database.Entities.All(row => mesh.Map.Overlaps(row.Cell))))
            return;

        var (sum, census) = (new MaterialAmounts(), new Census(mesh.Game?.Game));
        var players = regions.SelectMany(region => region!.Records()).OrderBy(record => record.Epoch).ToArray();
        foreach (var id in Carriers())
        {
            // The source of a transfer may still hold a player that has logged out at the target.
            var (row, live) = (mesh.Database.Find(id)!, players.LastOrDefault(record => record.Id == id));
            if (live.Id == id && live.Epoch >= row.Epoch)
                census.Add(id, WorldPosition.From(live.Region.Origin, live.Body.Position), live.Inventory, live.Extension);
            else
                census.Add(id, row.Place, row.Inventory, row.Extension);
        }

        foreach (var region in regions)
            Add(ref sum, census, region!, regions!);
        Checks++;
        Compare(sum, census, "the owners hold");
    }

    /// <summary>The sums are as they are: the next comparison starts from the last difference.</summary>
    public void Rebase()
    {
        for (var i = 0; i < _difference.Length; i++)
            _accepted[i] += _difference[i];
        _duplicates = new Duplicates(_lastEntities);
    }

    /// <summary>A source ends this transfer because the entity is back. If no target has accepted it, a duplicate came instead.</summary>
    public void OnArrivalInferred(OutgoingTransfer transfer)
    {
        if (!mesh.Owned.Any(target => target?.Transfers.Outcomes.GetValueOrDefault(transfer.Id).Decision.Arrived is true))
            _duplicates.NoteMerge(transfer.Traveller.Entity);
    }

    /// <summary>The outgoing transfers that are open in the checkpoints.</summary>
    public IEnumerable<OutgoingTransfer> SavedTransfers() => SavedRegions().SelectMany(region => region.Transfers.Outgoing.Values);

    /// <summary>Compares what the database holds: at any moment, that is what a backup would.</summary>
    public Census CheckRows()
    {
        var (sum, census) = (new MaterialAmounts(), new Census(mesh.Game?.Game));
        foreach (var (id, row) in Carriers().Select(id => (id, mesh.Database.Find(id)!)))
            census.Add(id, row.Place, row.Inventory, row.Extension);

        var regions = SavedRegions();
        var unsaved = Spawned.Where(entity => !mesh.Database.IsMade(RegionId.At(entity.Body.Place, RegionId.LevelMax))).ToList();
        foreach (var (cell, state) in mesh.Database.Entities)
        {
            var reader = new WireReader(state);
            var entity = EntityFormat.Read(ref reader);
            unsaved.RemoveAll(spawned => spawned.Body.Id == entity.Body.Id);
            if (!reader.Failed && !regions.Any(region => region.Id.Overlaps(cell) && HasArrived(entity, region, regions)))
                census.Entities.Add(entity);
        }

        census.Entities.AddRange(unsaved);
        foreach (var row in mesh.Database.Chunks)
            Add(ref sum, census, row.Chunk, row.Stamp, row.Delta);

        Compare(sum, census, "the database holds");
        return census;
    }

    private OwnedRegion[] SavedRegions() =>
    [
        .. mesh.Database.Notes.Where(note => SharedSpace.CellsOf(note.Key).Any(cell => JournalNote.Speaker(cell, mesh.Database.Notes) == note.Key))
            .Select(note => WithTransfers(note.Key, note.Value)),
    ];

    private IEnumerable<PlayerId> Carriers() => mesh.Players.Where(player => player.Role != Role.Gatherer).Select(player => player.Id);

    // The source keeps an item drop until it hears the answer, and it counts at the target from the arrival on. So do its timers.
    private static bool HasArrived(EntityRecord entity, OwnedRegion source, OwnedRegion[] all) => source.Transfers.Outgoing.Count > 0 &&
        HasArrived(!entity.HasBody && BodilessFormat.Read(entity) is GameTimer { Carrier: { } id } ? id : entity.Body.Id, source, all);

    private static bool HasArrived(BodyId entity, OwnedRegion source, OwnedRegion[] all) => source.Transfers.Outgoing.Values.Any(transfer =>
        transfer.Traveller == Traveller.Of(entity) &&
        all.Any(target => target.Id.Overlaps(transfer.Target) && target.Transfers.Outcomes.GetValueOrDefault(transfer.Id).Decision.Arrived));

    private OwnedRegion WithTransfers(RegionId id, JournalNote checkpoint)
    {
        var world = mesh.Servers.Values.First().Simulation;
        var region = new OwnedRegion(new RegionView(id, checkpoint.Epoch, checkpoint.Server, default, null, default, false, true, false), world.Context);
        return OpenTransfers.TryRestore(checkpoint.Transfers, region, tick: 0) ? region : throw StoredRows.UnreadableTransfers(id);
    }

    private void Compare(MaterialAmounts found, Census census, string who)
    {
        if (_oldChunksFound < OldChunks)
            mesh.Observer.Lost($"I3: {who} {_oldChunksFound} of {OldChunks} old edited chunks");
        _oldChunksFound = 0;

        mesh.Database.Parcels.AddTo(census.Entities);
        var expected = _given;
        foreach (var drop in Spawned)
            Add(ref expected, drop.Items(mesh.Content));
        foreach (var entity in census.Entities)
            Add(ref found, entity.Items(mesh.Content));
        foreach (var (id, inventory, game) in census.Carriers)
        {
            Add(ref found, new Stock(inventory, game.Bag));
            census.Grants.AddRange(mesh.Mailbox.ReceivedBy(id, game.MailNumber));
        }

        foreach (var granted in census.Grants)
            Add(ref expected, granted);


        var (messages, entities) = Game?.Balance(census, ref found) ?? default;
        foreach (var material in Unconserved)
            expected[material] = found[material] = 0;
        long[] before = [.. expected, 0, 0], after = [.. mesh.Game?.ChecksMatter == false ? expected : found, messages, entities];
        _difference = [.. after.Select((now, i) => now - before[i] - _accepted[i])];
        _lastEntities = census.Entities;
        bool[] isWrong =
            [.. _difference.Select((units, i) => units > 0 || -units > _duplicates.MergedMax(census.Entities, entity => ShareOfSums(entity)[i]))];
        if (isWrong[..^2].Contains(true))
            mesh.Observer.Lost($"I3: {who} {string.Join(' ', _difference[..^2].Select(units => $"{units:+0;-0;0}"))} units of each material");
        if (isWrong is not [.., false, false])
            mesh.Observer.Lost($"G2: {who} {_difference[^2]:+0;-0;0} messages and {_difference[^1]:+0;-0;0} entities of the game");
        Game?.Check(census, who);
    }

    private long[] ShareOfSums(in EntityRecord entity) =>
        [.. mesh.Content.MaterialsOf(entity.Items(mesh.Content)), Census.IsPending(entity) ? 1 : 0,
            GameLedger.IsGameEntity(entity) ? 1 : 0];

    private void Add(ref MaterialAmounts sum, in Stock items)
    {
        var materials = mesh.Content.MaterialsOf(items);
        for (var i = 0; i < MaterialAmounts.MaterialsMax; i++)
            sum[i] += materials[i];
    }

    private void Add(ref MaterialAmounts sum, Census census, OwnedRegion region, OwnedRegion[] all)
    {
        for (var row = 0; row < region.Entities.Count; row++)
        {
            if (!HasArrived(region.Entities[row], region, all))
                census.Entities.Add(region.Entities[row]);
        }

        var ground = mesh.Servers[region.View.Owner!].Simulation.Terrain;
        foreach (var chunk in ground.Of(region.Id))
            Add(ref sum, census, chunk, ground.StampOf(chunk), ground.Encode(chunk));
        foreach (var row in region.Paging.PagedOut.Count > 0 ? mesh.Database.Chunks.Where(row => region.Paging.PagedOut.Contains(row.Chunk)) : [])
            Add(ref sum, census, row.Chunk, row.Stamp, row.Delta);
    }

    private void Add(ref MaterialAmounts sum, Census census, ChunkId chunk, ulong stamp, ReadOnlySpan<byte> delta)
    {
        if (chunk.Y <= ThinWorld.OldEditsY)
        {
            _oldChunksFound++;
            return;
        }

        if (!_chunks.TryGetValue((chunk, stamp), out var edits))
            _chunks.Add((chunk, stamp), edits = (Edits(chunk, delta), delta.ToArray()));
        census.EditedChunks[chunk] = edits.Delta;
        for (var i = 0; i < MaterialAmounts.MaterialsMax; i++)
            sum[i] += edits.Units[i];
    }

    private MaterialAmounts Edits(ChunkId chunk, ReadOnlySpan<byte> bytes)
    {
        var (sum, field) = (new MaterialAmounts(), new VoxelField(mesh.Planet, chunksMax: 1));
        field.LoadDelta(chunk, bytes);
        var delta = field.DeltaOf(chunk)!;
        for (var i = 0; i < ChunkId.Voxels; i++)
        {
            if (!delta.TryGet(i, out var density, out var material))
                continue;

            var (x, y, z) = (chunk.X * 32 + (i & 31), chunk.Y * 32 + (i >> 5 & 31), chunk.Z * 32 + (i >> 10));
            sum[material] += VoxelContent.Of(density);
            sum[(int)field.Planet.MaterialOfVoxel(x, y, z)] -= VoxelContent.Of(field.Planet.DensityOfVoxel(x, y, z));
        }

        foreach (var piece in delta.PiecesAndPlants?.Pieces ?? [])
            Add(ref sum, mesh.Content.FindPiece(piece.Kind)!.Cost);
        return sum;
    }
}
