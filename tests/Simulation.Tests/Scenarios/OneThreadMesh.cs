using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Contracts.Tickets;
using PlanetarySurvival.Simulation.Recovery;
using PlanetarySurvival.Simulation.State;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.World;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Edits;

namespace PlanetarySurvival.Simulation.Tests.Scenarios;

/// <summary>
/// Several real simulations and their clients in one thread, from a seed: links that delay and break, servers that die, a database that
/// answers late, and one hand that plays the coordinators. After each tick the invariants are checked from outside.
/// </summary>
internal sealed class OneThreadMesh
{
    private const long MicrosecondsPerTick = 11_111;
    private readonly HashSet<(TransferId Id, string Server)> _taken = [];
    private readonly Random _random;

    // Of its own, so that the ground changes nothing about what a seed does to the mesh.
    private readonly Random _terrain;
    private readonly int _seed;
    private readonly Planet _planet = new(7, 8000);
    private readonly SortedList<(uint Tick, long Order), Action> _later = [];
    private readonly HashSet<(string, string)> _cutLinks = [];
    private readonly Dictionary<PlayerId, Row> _rows = [];
    private readonly Dictionary<RegionId, (ulong Epoch, Guid Incarnation)> _fences = [];
    private readonly HashSet<RegionId> _made = [];
    private readonly SortedDictionary<ChunkId, ChunkEdits> _chunks = [];
    private readonly SortedDictionary<(RegionId Region, ulong Entity), EntitySave> _lumps = [];
    private readonly Dictionary<RegionId, RegionView> _regions = [];
    private readonly Dictionary<RegionId, (ulong Epoch, Guid Incarnation)> _reservations = [];
    private readonly HashSet<(RegionId Region, ulong Epoch)> _settled = [];
    private readonly Dictionary<RegionId, JournalNote> _notes = [];
    private readonly Dictionary<string, SimulatedDisk> _disks = [];
    private readonly bool _hasDisks;
    private readonly TerrainOptions _terrainOptions;

    // Of its own, too.
    private readonly Random _disk;
    private ulong _revision;
    private long _order;
    private long _stalledMicroseconds;
    private int _connections;

    /// <param name="servers">How many.</param>
    /// <param name="seed">For all that happens by chance.</param>
    /// <param name="hasDisks">Whether the servers keep journals.</param>
    /// <param name="editedChunksKept">Replaces the default of that setting.</param>
    public OneThreadMesh(int servers, int seed, bool hasDisks = false, int? editedChunksKept = null)
    {
        _terrainOptions = editedChunksKept is { } kept ? new TerrainOptions { EditedChunksKept = kept } : new TerrainOptions();
        _seed = seed;
        _hasDisks = hasDisks;
        _disk = new Random(seed * 31 + 7);
        _random = new Random(seed);
        _terrain = new Random(~seed);
        for (var i = 0; i < servers; i++)
            Start($"game-server-{i}");

        var pole = WorldPosition.FromMetres(0, _planet.RadiusMetres, 0);
        var index = 0;
        foreach (var (x, y, z) in from x in new[] { -1, 0 } from y in new[] { 3, 4 } from z in new[] { -1, 0 } select (x, y, z))
        {
            var owner = Servers.Values.ElementAt(index % servers);
            var backup = Servers.Values.ElementAt((index + 1) % servers);
            var region = new RegionId(0, x, y, z);
            Assert.True(region.DistanceMetres(pole) < 1);
            _regions[region] = new RegionView(
                region, 1, owner.Name, owner.Incarnation, servers > 1 ? backup.Name : null, servers > 1 ? backup.Incarnation : default, false, true, false);
            index++;
        }

        PublishMap();
    }

    public Dictionary<string, Node> Servers { get; } = [];

    public List<OneThreadClient> Clients { get; } = [];

    public uint Tick { get; private set; }

    /// <summary>The time of day: it goes on with the ticks, and can be set ahead.</summary>
    public DateTimeOffset Time { get; set; } = new(2026, 1, 1, 0, 0, 0, TimeSpan.Zero);

    public bool DatabaseAnswers { get; set; } = true;

    /// <summary>With 2, servers leave out every other tick.</summary>
    public int TicksPerStep { get; set; } = 1;

    public int DatabaseTicksMax { get; set; } = 3;

    public int LinkTicksMax { get; set; } = 1;

    /// <summary>Between a client and a server, each way.</summary>
    public int ClientTicks { get; set; } = 1;

    /// <summary>Until the coordinators have committed a release and the next epoch.</summary>
    public int ReleaseTicks { get; set; } = 2;

    /// <summary>A flush of a disk takes so long at most.</summary>
    public int DiskTicksMax { get; set; } = 2;

    /// <summary>Whether flushes end at all.</summary>
    public bool DisksAnswer { get; set; } = true;

    /// <summary>A map reaches each server by itself: one may hear of a move long after the other.</summary>
    public int MapTicksMax { get; set; } = 3;

    /// <summary>Bytes that the simulations' steps allocated.</summary>
    public long BytesAllocated { get; set; }

    /// <summary>Transfers that sources saw arrive, by whether they stayed on one server.</summary>
    public int TransfersBetweenServers { get; private set; }

    public string At => $"seed {_seed}, tick {Tick}";

    /// <summary>What the servers told of, in order.</summary>
    public List<Happening> Happenings { get; } = [];

    /// <summary>Whether a frame from one server to another gets there; for single moments that chance would not find.</summary>
    public Func<Node, string, byte[], bool> Carries { get; set; } = (_, _, _) => true;

    /// <summary>Asked after a server's tick. If true, all leases expire before the tick's messages leave; the next heartbeat renews them.</summary>
    public Func<Node, bool> Stalls { get; set; } = _ => false;

    /// <summary>Called with each record that goes to a journal.</summary>
    public Action<byte[]>? Journaled { get; set; }

    /// <summary>Called when a planned move is committed.</summary>
    public Action<RegionId>? Released { get; set; }

    /// <summary>Called when the division or the union of a region is committed.</summary>
    public Action<RegionId>? Reshaped { get; set; }

    public IEnumerable<RegionView> Regions => _regions.Values;

    /// <summary>By the names of the servers; they outlive the processes.</summary>
    public IReadOnlyDictionary<string, SimulatedDisk> Disks => _disks;

    public IDictionary<ChunkId, ChunkEdits> ChunkRows => _chunks;

    /// <summary>Whom players let use what they have built.</summary>
    public Dictionary<PlayerId, HashSet<PlayerId>> Friends { get; } = [];

    /// <summary>The teleports that are not finished.</summary>
    public List<TeleportOrder> Teleports { get; } = [];

    /// <summary>What the database says of chat and removals.</summary>
    public Directives Directives { get; set; } = new();

    /// <summary>Regions that opened with what a journal had.</summary>
    public int Replays { get; private set; }

    private long Now => Tick * MicrosecondsPerTick + _stalledMicroseconds;

    public OneThreadClient Join(ulong id)
    {
        var client = new OneThreadClient(this, new PlayerId(id), _planet);
        Clients.Add(client);
        return client;
    }

    public void Start(string name)
    {
        var incarnation = Guid.NewGuid();
        var simulation = new Simulation(name, incarnation, _planet, new SimulationOptions(), _terrainOptions);
        var node = new Node(name, incarnation, simulation);
        Servers[name] = node;
        if (_hasDisks)
            BeginJournal(node);
        foreach (var other in Servers.Values.Where(other => other.Alive && other.Name != name).ToArray())
            Link(name, other.Name);
    }

    /// <summary>Kill without warning, and what the coordinators then do: the synced backup goes on at the next epoch.</summary>
    public void Kill(string name)
    {
        var dead = Servers[name];
        dead.Alive = false;
        if (_hasDisks)
            _disks[name].Crash(_disk);
        foreach (var other in Servers.Values.Where(other => other.Alive))
            other.Simulation.PeerDown(name, dead.Incarnation);
        foreach (var client in Clients)
            client.ServerDied(dead);
        After(_random.Next(5, 30), () => TakeOver(dead));
    }

    /// <summary>A planned move to the backup, as the coordinators order it.</summary>
    public void Move(RegionId region)
    {
        _regions[region] = Unasked(_regions[region]) with { Moving = true };
        _reservations[region] = (_regions[region].Epoch + 1, _regions[region].BackupIncarnation);
        PublishMap();
    }

    /// <summary>A region is to be divided into its eight parts, as the coordinators order it.</summary>
    public void Divide(RegionId region)
    {
        _regions[region] = _regions[region] with { Dividing = true };
        PublishMap();
    }

    /// <summary>The eight parts of a region are to become one, if they have one owner and one backup, as the coordinators order it.</summary>
    public bool TryUnite(RegionId region)
    {
        var parts = Enumerable.Range(0, 8).Select(i => _regions.GetValueOrDefault(region.Child(i))).OfType<RegionView>().ToArray();
        if (parts.Length < 8 || parts.Any(part => part is not { BackupSynced: true, Moving: false, Dividing: false, Uniting: false } ||
            part.OwnerIncarnation != parts[0].OwnerIncarnation || part.BackupIncarnation != parts[0].BackupIncarnation))
            return false;

        foreach (var part in parts)
            _regions[part.Region] = part with { Uniting = true };
        PublishMap();
        return true;
    }

    /// <summary>The coordinators have lost their log too: regions are whole, and their epochs beyond all former ones (rule L7).</summary>
    public void BeginAnew()
    {
        var epoch = _regions.Values.Max(view => view.Epoch) + 1000;
        foreach (var parts in _regions.Values.GroupBy(view => view.Region.Around(0)).ToArray())
        {
            foreach (var part in parts)
                _regions.Remove(part.Region);
            _regions.Add(parts.Key, Unasked(parts.First()) with { Region = parts.Key, Epoch = epoch });
        }
    }

    /// <summary>Evicts edited chunks, by default all, although players are near them.</summary>
    public void EvictTerrain(Func<ChunkId, bool>? isChosen = null)
    {
        foreach (var simulation in Servers.Values.Where(node => node.Alive).Select(node => node.Simulation))
            simulation.World.Ground.Chunks.Where(isChosen ?? (_ => true)).ToList().ForEach(simulation.Paging.Evict);
    }

    public void Cut(string a, string b, int ticks)
    {
        _cutLinks.Add((a, b));
        _cutLinks.Add((b, a));
        foreach (var (from, to) in new[] { (a, b), (b, a) })
        {
            if (Servers[from].Alive)
                Servers[from].Simulation.PeerDown(to, Servers[to].Incarnation);
        }

        After(ticks, () => Link(a, b));
    }

    public void Run(int ticks, Action? eachTick = null)
    {
        for (var i = 0; i < ticks; i++)
        {
            eachTick?.Invoke();
            Step();
        }
    }

    public int Connect(string server, OneThreadClient client, Ticket ticket, ConnectReason reason)
    {
        var connection = ++_connections;
        var node = Servers[server];
        After(1, () =>
        {
            if (node.Alive)
                node.Simulation.ClientConnected(connection, ticket, reason);
        });
        node.Connections[connection] = client;
        return connection;
    }

    public void ToServer(Node node, int connection, byte[] message) => After(ClientTicks, () =>
    {
        if (node.Alive)
            node.Simulation.ClientMessage(connection, message);
    });

    public void Disconnect(Node node, int connection)
    {
        node.Connections.Remove(connection);
        After(1, () =>
        {
            if (node.Alive)
                node.Simulation.ClientDisconnected(connection);
        });
    }

    public RegionView? RegionAt(WorldPosition place) =>
        _regions.Values.FirstOrDefault(region => region.Region.Contains(place));

    public Row? RowOf(PlayerId player) => _rows.GetValueOrDefault(player);

    /// <summary>The lump that is nearest to a place, whoever has it; 0 if there is none.</summary>
    public ulong LumpNear(WorldPosition place) => Nearest(place, lump => lump.Structure is null);

    /// <summary>The nearest structure, of one owner or of anybody; 0 if there is none.</summary>
    public ulong StructureNear(WorldPosition place, ulong owner = 0) =>
        Nearest(place, lump => lump.Structure is { } structure && (owner == 0 || structure.Owner.Value == owner));

    private ulong Nearest(WorldPosition place, Func<EntityRecord, bool> isMeant) =>
        AllLumps().Where(isMeant).OrderBy(lump => lump.Body.Place.DistanceMetres(place)).FirstOrDefault().Body.Id.Value;

    /// <summary>What owners that act have of each region.</summary>
    public IEnumerable<(ServerWorld World, OwnedRegion Region)> Acting() =>
        from node in Servers.Values
        where node.Alive
        from region in node.Simulation.World.Regions
        where region.IsAuthoritative && _regions.GetValueOrDefault(region.Id)?.Epoch == region.Epoch
        select (node.Simulation.World, region);

    public IEnumerable<EntityRecord> AllLumps() =>
        from owned in Acting()
        from row in Enumerable.Range(0, owned.Region.Entities.Count)
        select owned.Region.Entities[row];

    /// <summary>Lays a lump down, in whichever region.</summary>
    public void Lay(RegionId region, in EntityRecord lump)
    {
        var owned = Acting().Single(owned => owned.Region.Id == region).Region;
        Assert.Equal(BodyRefusal.None, owned.Entities.Add(lump));
        owned.Unsaved.Entities[lump.Body.Id] = owned.Log.Entity(lump);
    }

    /// <summary>Gives every lump that can move another velocity.</summary>
    public void Kick(Func<EntityRecord, System.Numerics.Vector3> velocity)
    {
        foreach (var (_, region) in Acting().ToArray())
        {
            foreach (var lump in Enumerable.Range(0, region.Entities.FreeCount).Select(row => region.Entities[row]).ToArray())
            {
                region.Entities.Remove(lump.Body.Id);
                region.Entities.Add(lump.Awake() with { Body = lump.Awake().Body with { Velocity = velocity(lump) } });
            }
        }
    }

    /// <summary>
    /// By material: all that is carried or lies about, as what it is or was made of, and what edits took out of the ground, less. It never changes unless
    /// somebody gathers.
    /// </summary>
    public long[] Material()
    {
        var carried = new MaterialAmounts();
        foreach (var lump in AllLumps())
            GameContent.Standard.AddMaterials(ref carried, lump.Items(GameContent.Standard).Inventory);
        foreach (var (_, region) in Acting())
        {
            foreach (var player in region.Players)
                GameContent.Standard.AddMaterials(ref carried, player.Inventory);
        }

        long[] sum = [.. carried];
        foreach (var (world, region) in Acting())
        {
            foreach (var chunk in world.Ground.Of(region.Id))
                AddEdits(sum, chunk, world.Field.DeltaOf(chunk)!);
            foreach (var row in _chunks.Values.Where(row => region.Paging.PagedOut.Contains(row.Chunk)))
            {
                var delta = new ChunkDelta();
                Assert.True(delta.TryDecode(row.Delta));
                AddEdits(sum, row.Chunk, delta);
            }
        }

        return sum;
    }

    private void AddEdits(long[] sum, ChunkId chunk, ChunkDelta delta)
    {
        for (var i = 0; i < ChunkId.Voxels; i++)
        {
            if (!delta.TryGet(i, out var density, out var material))
                continue;

            var (x, y, z) = (chunk.X * 32 + (i & 31), chunk.Y * 32 + (i >> 5 & 31), chunk.Z * 32 + (i >> 10));
            sum[material] += VoxelContent.Of(density);
            sum[(int)_planet.MaterialOfVoxel(x, y, z)] -= VoxelContent.Of(_planet.DensityOfVoxel(x, y, z));
        }
    }

    public void After(int ticks, Action action) => _later.Add((Tick + (uint)ticks, _order++), action);

    private void Step()
    {
        Tick++;
        Time += TimeSpan.FromMicroseconds(MicrosecondsPerTick);
        while (_later.Count > 0 && _later.Keys[0].Tick <= Tick)
        {
            var action = _later.Values[0];
            _later.RemoveAt(0);
            action();
        }

        if (Tick % 9 == 0)
            Heartbeats();
        foreach (var node in Servers.Values.Where(node => node.Alive && Tick % TicksPerStep == 0).ToArray())
        {
            var before = GC.GetAllocatedBytesForCurrentThread();
            node.Simulation.Step(Now, Time);
            BytesAllocated += GC.GetAllocatedBytesForCurrentThread() - before;
            if (Stalls(node))
                _stalledMicroseconds += Lease.HeldMicrosecondsMax;
            HandOut(node);
        }

        foreach (var client in Clients)
            client.Step();
        CheckOneAuthority();
    }

    private void Heartbeats()
    {
        foreach (var node in Servers.Values.Where(node => node.Alive))
        {
            foreach (var region in node.Simulation.Status.Regions)
            {
                if (region.IsProvisional || !_regions.TryGetValue(region.Region, out var view))
                    continue;

                var isGranted = view.Open && view.OwnerIncarnation == node.Incarnation && view.Epoch == region.Epoch;
                var sent = Now - MicrosecondsPerTick;
                node.Simulation.LeaseAnswered(new LeaseGrant(
                    region.Region, region.Epoch, isGranted ? LeaseAnswer.Granted : LeaseAnswer.NotYet, sent));
                var isSynced = view.Backup is not null && region.SyncedBackup == view.BackupIncarnation;
                if (isGranted && isSynced != view.BackupSynced)
                {
                    _regions[region.Region] = (isSynced ? view : Unasked(view)) with { BackupSynced = isSynced, Cold = view.Cold && !isSynced };
                    PublishMap();
                }
            }

            foreach (var (region, epoch) in node.Simulation.Status.Expected)
            {
                if (_reservations.GetValueOrDefault(region) == (epoch, node.Incarnation))
                    node.Simulation.LeaseAnswered(new LeaseGrant(region, epoch, LeaseAnswer.Reserved, Now - MicrosecondsPerTick));
            }
        }
    }

    private void HandOut(Node node)
    {
        var output = node.Simulation.Output;
        foreach (var entry in output.Entries)
        {
            // As the tick loop does: what permission does not cover any more, or not yet, stays here.
            if (entry.Deadline <= Now)
                continue;

            var bytes = output.Bytes(entry).ToArray();
            if (entry.Connection == OutputEntry.Journal)
                Journaled?.Invoke(bytes);
            if (entry.Connection == OutputEntry.Journal)
                _disks[node.Name].Write(bytes);
            else if (entry.Peer is not null)
                ToPeer(node, entry.Peer!, bytes);
            else if (node.Connections.TryGetValue(entry.Connection, out var client))
                After(ClientTicks, () => client.Receive(node, entry.Connection, bytes));
        }

        foreach (var request in output.Requests)
            Handle(node, request);
        output.Clear();
        if (_hasDisks && _disks[node.Name].HasUnflushed && !node.IsFlushing)
            Flush(node, _disks[node.Name]);
    }

    private void BeginJournal(Node node)
    {
        if (!_disks.TryGetValue(node.Name, out var disk))
            _disks.Add(node.Name, disk = new SimulatedDisk());
        disk.Begin(node.Incarnation);
        node.Simulation.JournalBegun();
    }

    private void Flush(Node node, SimulatedDisk disk)
    {
        var count = disk.Unflushed;
        node.IsFlushing = true;
        After(_disk.Next(1, DiskTicksMax + 1), () =>
        {
            node.IsFlushing = false;
            if (!node.Alive || !DisksAnswer)
                return;

            foreach (var (key, number) in disk.Flush(count))
                node.Simulation.JournalWritten(key.Region, key.Epoch, number);
            if (!disk.IsFileFull)
                return;

            BeginJournal(node);
            disk.RemoveUnneeded((region, epoch) =>
                JournalNote.Settles(region, epoch, node.Name, node.Simulation.World.Region(region)?.Epoch == epoch, _notes));
        });
    }

    private void ToPeer(Node node, string peer, byte[] bytes)
    {
        if (_cutLinks.Contains((node.Name, peer)) || !Servers.TryGetValue(peer, out var target) || !Carries(node, peer, bytes))
            return;

        // Reliable and in order: later ones never overtake earlier ones.
        node.LinkTick[peer] = Math.Max(node.LinkTick.GetValueOrDefault(peer), Tick + (uint)_random.Next(0, LinkTicksMax + 1));
        After((int)(node.LinkTick[peer] - Tick), () =>
        {
            if (target.Alive && Servers[peer] == target && !_cutLinks.Contains((node.Name, peer)))
                target.Simulation.PeerMessage(node.Name, node.Incarnation, bytes);
        });
    }

    private void Link(string a, string b)
    {
        _cutLinks.Remove((a, b));
        _cutLinks.Remove((b, a));
        if (!Servers[a].Alive || !Servers[b].Alive)
            return;

        Servers[a].Simulation.PeerUp(b, Servers[b].Incarnation);
        Servers[b].Simulation.PeerUp(a, Servers[a].Incarnation);
    }

    private void Handle(Node node, SimulationRequest request)
    {
        if (request is Happening happening)
            Happenings.Add(happening);

        switch (request)
        {
            case DisconnectClient disconnect when node.Connections.Remove(disconnect.Connection, out var client):
                After(1, () => client.Disconnected(node, disconnect.Connection, disconnect.Reason));
                break;

            case OfferStandby offer when node.Connections.TryGetValue(offer.Connection, out var client):
                After(1, () => client.Offered(offer));
                break;

            case LoadPlayer load:
                Database(node, () => node.Simulation.PlayerLoaded(Load(node, load)));
                break;

            case LoadRegion load:
                Database(node, () => node.Simulation.RegionLoaded(Load(node, load)));
                break;

            case LoadChunks load:
                Database(node, () => node.Simulation.ChunksLoaded(
                    new ChunksLoad(load, DatabaseAnswers ? [.. _chunks.Values.Where(row => load.Chunks.Contains(row.Chunk))] : null)));
                break;

            case LoadDirectives load:
                Database(node, () => node.Simulation.DirectivesLoaded(new DirectivesLoad(load, !DatabaseAnswers ? null : Directives with
                {
                    Friends = load.Owners.SelectMany(owner => Friends.GetValueOrDefault(owner) ?? [], (owner, friend) => (owner, friend))
                        .ToLookup(pair => pair.owner, pair => pair.friend),
                    Teleports = [.. Teleports.Where(order => load.Players.Contains(order.Player))],
                })));
                break;

            case FinishTeleport finish:
                Database(node, () => Teleports.RemoveAll(order => DatabaseAnswers && (order.Player, order.Id) == (finish.Player, finish.Id)));
                break;

            case SaveRegion save:
                Database(node, () => node.Simulation.RegionSaved(Save(node, save)));
                break;

            case GenerateChunk { Blank: var chunk }:
                // Late at times: nothing may depend on when the ground comes.
                After(_terrain.Next(1, 40), () =>
                {
                    chunk.Generate(_planet);
                    node.Simulation.ChunkGenerated(chunk);
                });
                break;

            case ReleaseRegion release:
                After(ReleaseTicks, () => Release(release));
                break;

            // Within one server too: the source's region may move on before it hears of the arrival, and its next owner asks from elsewhere.
            case TransferTaken { Arrived: true } taken:
                _taken.Add((taken.Id, node.Name));
                break;

            case TransferEnded { Arrived: true } ended when ended.TargetServer != node.Name:
                TransfersBetweenServers++;
                Assert.True(_taken.Contains((ended.Id, ended.TargetServer)), $"{At}: {ended.TargetServer} never said that it took {ended.Id} over");
                break;
        }
    }

    private void Database(Node node, Action answer) => After(_random.Next(1, DatabaseTicksMax + 1), () =>
    {
        if (node.Alive)
            answer();
    });

    private PlayerLoad Load(Node node, LoadPlayer load)
    {
        PlayerLoad Answer(LoadOutcome outcome, Row? row = null) => new(
            load.Connection, load.Player, load.Session, outcome, row?.Epoch ?? 0, row?.Region ?? default, row?.Place, row?.Inventory ?? default,
            row?.Progress ?? default);

        if (!DatabaseAnswers)
            return Answer(LoadOutcome.Failed);
        if (!_rows.TryGetValue(load.Player, out var row))
            row = new Row(0, load.Session, load.Home, null, default, null);
        if (row.Session > load.Session)
            return Answer(LoadOutcome.Replaced);
        var region = load.RegionAround(row.Region);
        if (region.IsNone || !HoldsFence(node, region, load.Regions[region]))
            return Answer(LoadOutcome.Elsewhere);

        row = row with { Session = load.Session, Online = node.Incarnation };
        _rows[load.Player] = row;
        return Answer(LoadOutcome.Claimed, row with { Region = region, Epoch = row.Epoch + 1 });
    }

    private bool HoldsFence(Node node, RegionId region, ulong epoch)
    {
        var fence = _fences.GetValueOrDefault(region);
        if (fence.Epoch >= epoch)
            return fence == (epoch, node.Incarnation);

        var around = _fences.Where(row => row.Key != region && row.Key.Overlaps(region)).ToArray();
        if (around.Any(row => row.Value.Epoch >= epoch))
            return false;

        foreach (var (other, row) in around)
            _fences[other] = (row.Epoch, default);
        _fences[region] = (epoch, node.Incarnation);
        return true;
    }

    private RegionLoad Load(Node node, LoadRegion load)
    {
        var outcome = !DatabaseAnswers ? SaveOutcome.Failed : HoldsFence(node, load.Region, load.Epoch) ? SaveOutcome.Committed : SaveOutcome.Fenced;
        if (outcome != SaveOutcome.Committed)
            return new RegionLoad(load.Region, load.Epoch, outcome, false, [], []);

        var rows = new RegionLoad(
            load.Region, load.Epoch, outcome, !_made.Contains(load.Region.Around(0)),
            [.. _chunks.Where(row => row.Key.Region(load.Region.Level) == load.Region).Select(row => row.Value)],
            [.. _lumps.Where(row => row.Value.Cell.Overlaps(load.Region)).Select(row => row.Value)])
        {
            Notes = JournalNote.SpeakingFor(load.Region, _notes),
        };
        var plan = new RecoveryPlan(rows, _planet);
        foreach (var read in plan.Reads())
        {
            if (Servers[read.Server].Alive)
                _disks[read.Server].Answer(read);
            else
                read.Unavailable();
        }

        var result = plan.Result();
        Replays += plan.Used.Count;
        return result.Journaled is { } replica ? result with { Journaled = Take(node, replica) } : result;
    }

    /// <summary>As <c>ops forfeit</c> does it, for every region.</summary>
    public void Forfeit()
    {
        foreach (var (region, note) in _notes.Where(note => note.Value.Use == JournalUse.Needed).ToArray())
            _notes[region] = note with { Use = JournalUse.Helps };
    }

    private Replica Take(Node node, Replica replica)
    {
        foreach (var (player, epoch, cell) in PlayerWhereabouts.In(replica))
        {
            if (_rows[player].Epoch > epoch)
                replica.Players.Remove(player);
            else
                _rows[player] = _rows[player] with { Region = cell, Online = node.Incarnation };
        }

        return replica;
    }

    private SaveResult Save(Node node, SaveRegion save)
    {
        if (!DatabaseAnswers)
            return new SaveResult(save.Region, save.Epoch, save.Number, SaveOutcome.Failed, []);
        if (!HoldsFence(node, save.Region, save.Epoch))
            return new SaveResult(save.Region, save.Epoch, save.Number, SaveOutcome.Fenced, []);

        _notes[save.Region] = new JournalNote(save.Epoch, save.Number, node.Name, save.Journal) { Transfers = save.Transfers, Heir = save.Heir };
        if (save.Chunks.Count + save.Entities.Count > 0)
            _made.Add(save.Region.Around(0));
        foreach (var chunk in save.Chunks)
        {
            _chunks.Remove(chunk.Chunk);
            if (chunk.Delta is not null)
                _chunks.Add(chunk.Chunk, chunk);
        }

        foreach (var lump in save.Entities)
        {
            _lumps.Remove((save.Region.Around(0), lump.Id));
            if (lump.State is not null)
                _lumps.Add((save.Region.Around(0), lump.Id), lump);
        }

        var stale = new List<PlayerId>();
        foreach (var player in save.Players)
        {
            var row = _rows[player.Player];
            if (row.Epoch > player.Epoch)
                stale.Add(player.Player);
            else
                _rows[player.Player] = row with
                {
                    Epoch = player.Epoch,
                    Region = player.Region,
                    Place = player.Place,
                    Inventory = player.Inventory,
                    Progress = player.Progress,
                    Online = player.Online ? node.Incarnation : null,
                };
        }

        return new SaveResult(save.Region, save.Epoch, save.Number, SaveOutcome.Committed, stale);
    }

    /// <summary>
    /// As <c>MeshState.TakeOver</c> and <c>MeshPlan.Successor</c> do it: the synced backup goes on, and whoever released is its synced backup;
    /// if the backup was lost meanwhile, whoever released goes on itself.
    /// </summary>
    /// <remarks>
    /// The coordinators commit the release and the take-over apart, raise the fence, and open the region up to 0.2 s later; here all is one
    /// moment. Nobody is suspected, drains or leaves here, and a backup is replaced only when it died.
    /// </remarks>
    private void Release(ReleaseRegion release)
    {
        if (!_regions.TryGetValue(release.Region, out var view) || view.Epoch != release.Epoch)
            return;

        if (release.Settled && TryReshape(release, view))
            return;

        var next = Unasked(view) with { Epoch = NextEpoch(view, view.BackupSynced ? view.BackupIncarnation : view.OwnerIncarnation) };
        _regions[release.Region] = !view.BackupSynced ? next : next with
        {
            Owner = view.Backup,
            OwnerIncarnation = view.BackupIncarnation,
            Backup = view.Owner,
            BackupIncarnation = view.OwnerIncarnation,
        };
        Released?.Invoke(release.Region);
        PublishMap();
    }

    /// <summary>As <c>MeshState.ReplaceByParts</c> and <c>ReplaceByWhole</c> do it, whose eight releases come one by one.</summary>
    private bool TryReshape(ReleaseRegion release, RegionView view)
    {
        if (!IsAlive(view.OwnerIncarnation))
            return false;

        if (view.Dividing)
        {
            _regions.Remove(view.Region);
            for (var i = 0; i < 8; i++)
                _regions.Add(view.Region.Child(i), Unasked(view) with { Region = view.Region.Child(i), Epoch = view.Epoch + 1 });
            Reshape(view.Region);
            return true;
        }

        if (!view.Uniting)
            return false;

        _settled.Add((view.Region, view.Epoch));
        var whole = view.Region.Parent;
        var parts = Enumerable.Range(0, 8).Select(i => _regions[whole.Child(i)]).ToArray();
        if (!parts.All(part => part.Uniting))
            return false;
        if (!parts.All(part => _settled.Contains((part.Region, part.Epoch))))
        {
            // The others follow, or one of them cannot.
            After(3, () => Release(release));
            return true;
        }

        foreach (var part in parts)
            _regions.Remove(part.Region);
        _regions.Add(whole, Unasked(view) with { Region = whole, Epoch = parts.Max(part => part.Epoch) + 1 });
        Reshape(whole);
        return true;
    }

    private void Reshape(RegionId region)
    {
        PublishMap();
        Reshaped?.Invoke(region);
    }

    private ulong NextEpoch(RegionView view, Guid owner) =>
        _reservations.Remove(view.Region, out var reserved) && reserved.Epoch > view.Epoch && reserved.Incarnation != owner ? view.Epoch + 2 : view.Epoch + 1;

    private bool IsAlive(Guid incarnation) => Servers.Values.Any(node => node.Alive && node.Incarnation == incarnation);

    private static RegionView Unasked(RegionView view) => view with { Moving = false, Dividing = false, Uniting = false };

    private void TakeOver(Node dead)
    {
        foreach (var view in _regions.Values.ToArray())
        {
            var alive = Servers.Values.Where(server => server.Alive).ToArray();
            if (alive.Length == 0)
                return;

            if (view.OwnerIncarnation == dead.Incarnation)
            {
                var backup = alive.FirstOrDefault(server => view.BackupSynced && server.Incarnation == view.BackupIncarnation);
                var owner = backup ?? alive[_random.Next(alive.Length)];
                _regions[view.Region] = WithBackup(Unasked(view) with
                {
                    Epoch = NextEpoch(view, owner.Incarnation),
                    Owner = owner.Name,
                    OwnerIncarnation = owner.Incarnation,
                    Cold = backup is null,
                });
            }
            else if (view.BackupIncarnation == dead.Incarnation)
            {
                _regions[view.Region] = WithBackup(Unasked(view));
            }
        }

        PublishMap();
    }

    private RegionView WithBackup(RegionView view)
    {
        var backup = Servers.Values.FirstOrDefault(server => server.Alive && server.Name != view.Owner);
        return view with { Backup = backup?.Name, BackupIncarnation = backup?.Incarnation ?? default, BackupSynced = false };
    }

    private void PublishMap()
    {
        var map = new MeshView(
            ++_revision,
            Servers.Values.Select(node => new ServerView(node.Name, node.Incarnation, node.Alive, node.Alive, "127.0.0.1", 1, "")),
            _regions.Values);
        foreach (var node in Servers.Values.Where(node => node.Alive))
            After(_random.Next(1, MapTicksMax + 1), () => node.Simulation.MapChanged(map));
    }

    /// <summary>Invariant I2: whoever may move a player is one.</summary>
    private void CheckOneAuthority()
    {
        var seen = new HashSet<PlayerId>();
        foreach (var node in Servers.Values.Where(node => node.Alive))
        {
            foreach (var (id, presence) in node.Simulation.Authorities())
                if (!seen.Add(id))
                    Assert.Fail($"{At}: player {id} is simulated twice, the second time in {presence} on {node.Name}");
        }
    }

    internal sealed record Row(ulong Epoch, ulong Session, RegionId Region, WorldPosition? Place, Inventory Inventory, Guid? Online)
    {
        public Progress Progress { get; init; }
    }

    internal sealed record Node(string Name, Guid Incarnation, Simulation Simulation)
    {
        public bool Alive { get; set; } = true;

        public bool IsFlushing { get; set; }

        public Dictionary<int, OneThreadClient> Connections { get; } = [];

        public Dictionary<string, uint> LinkTick { get; } = [];
    }
}
