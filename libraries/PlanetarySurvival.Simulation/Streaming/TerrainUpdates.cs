using System.Numerics;
using PlanetarySurvival.Contracts.Transport;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.World.Edits;

namespace PlanetarySurvival.Simulation.Streaming;

/// <summary>
/// Distributes terrain edits. Each change goes at once to the region's log, to nearby clients and to the neighbours. A client also gets the
/// edited chunks around it that it lacks, nearest first and as fast as its link allows.
/// </summary>
internal sealed class TerrainUpdates(
    TickContext context, OwnedRegions regions, TerrainLedger terrain, PlayerRoster players, TerrainCopies copies, TerrainFeeds feeds)
{
    /// <summary>A client gets the chunks within this distance of its player.</summary>
    private const int NearChunks = 4;

    /// <summary>Between two looks at what a client lacks.</summary>
    private const uint TicksPerLook = 15;

    /// <summary>
    /// The share of a client's budget that edits may take. Beyond it, chunks wait and are then sent whole, nearest first.
    /// </summary>
    private const float EditShareMax = 0.4f;

    /// <summary>Edits of a chunk this near to a player do not wait for the budget, because its prediction needs them.</summary>
    private const float UrgentMetres = 4;

    // By distance from the one in the middle.
    private static readonly (int X, int Y, int Z)[] Around =
    [
        .. from x in Enumerable.Range(-NearChunks, 2 * NearChunks + 1)
           from y in Enumerable.Range(-NearChunks, 2 * NearChunks + 1)
           from z in Enumerable.Range(-NearChunks, 2 * NearChunks + 1)
           let distance = x * x + y * y + z * z
           where distance <= NearChunks * NearChunks
           orderby distance
           select (x, y, z),
    ];

    private readonly List<(long Distance, ChunkId Chunk)> _far = [];
    private readonly byte[] _part = new byte[ProtocolLimits.GroundBytesMax];

    /// <summary>The bytes a second that edits leave of a client's budget. Urgent ones may exceed their share.</summary>
    public static int BudgetLeft(Client client, int budget) => Math.Max(budget - (int)client.Terrain.EditBytes, budget / 3);

    /// <summary>Another server changes the client's terrain from now on. If its player comes back, the client lists its chunks again.</summary>
    public static void OnMoved(Client client, string? to) => client.Terrain.IsKnown = false;

    /// <summary>A client said which edits it has.</summary>
    public static void OnHeld(Client client, ReadOnlySpan<byte> message)
    {
        Span<GroundStamp> chunks = stackalloc GroundStamp[ProtocolLimits.GroundChunksMax];
        if (client.Player is null || !GroundHeld.TryRead(message, chunks, out var count))
            return;

        client.Terrain.Take(chunks[..count]);
    }

    /// <summary>An edit was made in a region of this server.</summary>
    public void Changed(OwnedRegion region, TerrainChanges changes)
    {
        for (var i = 0; i < changes.Count; i++)
        {
            var chunk = changes.Chunk(i);
            var bytes = changes.Bytes(i);
            var before = terrain.StampOf(chunk);
            var plainBefore = terrain.PlainStampOf(chunk);
            var stamp = region.Log.NextStamp(region.Epoch);
            region.Unsaved.Chunks[chunk] = region.Log.Chunk(chunk, stamp, isChange: true, isSaved: false, bytes);
            terrain.Changed(chunk, stamp);
            TellClients(chunk, before, plainBefore, bytes);
            feeds.Changed(region, chunk, before, bytes);
        }
    }

    public void Step()
    {
        foreach (var region in regions.Due)
        {
            foreach (var player in region.Players)
            {
                if (!region.IsAuthoritative || player.Client is not { Terrain.IsKnown: true } client)
                    continue;

                TellPlants(client);
                var path = client.Path;
                client.Terrain.EditBytes = client.Terrain.EditBytes < 1 ? 0 : client.Terrain.EditBytes * (1 - 1f / ProtocolLimits.TickRate);
                client.Terrain.Credit = Math.Min(client.Terrain.Credit + path.BytesPerSecondMax / (2 * ProtocolLimits.TickRate), path.BytesPerSecondMax / 4);
                if ((context.Tick + (uint)client.Connection) % TicksPerLook == 0)
                    Look(player, client);
            }
        }
    }

    private void TellClients(ChunkId chunk, ulong before, ulong plainBefore, ReadOnlySpan<byte> change)
    {
        // A change is either to voxels or to scenery. Of the latter, a client that cannot show it only learns the new stamp.
        var plain = ChunkDelta.HasVoxels(change) ? change : ChunkDelta.None;
        foreach (var player in players.All)
        {
            if (player.Client is not { Terrain.IsKnown: true } client || !IsNear(player, chunk))
                continue;

            // Who has another state, or no room now, gets all of the chunk at a next look.
            var (held, stamp) = (client.Terrain.Chunks.GetValueOrDefault(chunk), StampFor(client, chunk));
            if (HasRoom(client) && MayUpdate(player, chunk) && held == (client.SeesScenery ? before : plainBefore) && held != stamp &&
                (held != 0 || client.Terrain.Chunks.Count < ProtocolLimits.GroundChunksMax))
                client.Terrain.EditBytes += Send(client, new GroundDelta(chunk, stamp, isChange: true, client.SeesScenery ? change : plain));
        }
    }

    private ulong StampFor(Client client, ChunkId chunk) => client.SeesScenery ? terrain.StampOf(chunk) : terrain.PlainStampOf(chunk);

    private void TellPlants(Client client)
    {
        if (!context.HasScenery || !client.SeesScenery || client.Terrain.Planted == context.Planted)
            return;

        // What it was sent before it named the game lacks the scenery.
        client.Terrain.Checked = default;
        client.Terrain.Planted = context.Planted;
        var length = new PlantedKinds(context.Planted).Write(context.Output.Reserve(PlantedKinds.Size));
        context.Output.CommitClient(client.Connection, length, Delivery.Reliable);
    }

    private void Look(Player player, Client client)
    {
        var centre = ChunkId.At(player.Place);
        if (client.Terrain.Checked == (centre, terrain.Revision))
            return;

        var isAll = true;
        foreach (var (x, y, z) in Around)
        {
            if (!TryUpdate(player, client, centre.Neighbour(x, y, z), ref isAll))
                return;
        }

        foreach (var (_, chunk) in FarScenery(centre, client))
        {
            if (!TryUpdate(player, client, chunk, ref isAll))
                return;
        }

        if (isAll)
            client.Terrain.Checked = (centre, terrain.Revision);
    }

    /// <summary>The chunks beyond <see cref="Around"/> whose scenery the client lacks, or has although it is gone; nearest first.</summary>
    private List<(long Distance, ChunkId Chunk)> FarScenery(ChunkId centre, Client client)
    {
        const int reach = ProtocolLimits.SceneryMetres / ChunkId.EdgeMetres + 1;
        _far.Clear();
        if (!context.HasScenery || !client.SeesScenery)
            return _far;

        var first = ChunkGroup.Of(centre.Neighbour(-reach, -reach, -reach)).Corner;
        for (var x = first.X; x <= centre.X + reach && terrain.WithScenery.Count > 0; x += ChunkGroup.Edge)
        {
            for (var y = first.Y; y <= centre.Y + reach; y += ChunkGroup.Edge)
            {
                for (var z = first.Z; z <= centre.Z + reach; z += ChunkGroup.Edge)
                {
                    foreach (var chunk in terrain.WithScenery.Within(ChunkGroup.Around(new ChunkId(x, y, z))))
                        Consider(chunk);
                }
            }
        }

        foreach (var chunk in client.Terrain.Chunks.Keys)
        {
            if (!terrain.WithScenery.Contains(chunk))
                Consider(chunk);
        }

        _far.Sort();
        return _far;

        void Consider(ChunkId chunk)
        {
            if (IsInSight(centre, chunk) && client.Terrain.Chunks.GetValueOrDefault(chunk) != terrain.StampOf(chunk))
                _far.Add((Distance(centre, chunk), chunk));
        }
    }

    /// <summary>Sends a chunk that the client lacks. False if it can take no more for now.</summary>
    private bool TryUpdate(Player player, Client client, ChunkId chunk, ref bool isAll)
    {
        if (client.Terrain.Chunks.GetValueOrDefault(chunk) == StampFor(client, chunk))
            return true;

        if (!copies.IsKnown(chunk) || (client.Terrain.Chunks.ContainsKey(chunk) && !MayUpdate(player, chunk)))
        {
            isAll = false;
            return true;
        }

        if (!HasRoom(client) || (client.Terrain.Chunks.Count >= ProtocolLimits.GroundChunksMax &&
            !client.Terrain.Chunks.ContainsKey(chunk) && !TryForgetFarther(player, client, chunk)))
            return false;

        SendAll(client, chunk);
        return true;
    }

    private void SendAll(Client client, ChunkId chunk)
    {
        // Terrain that is new to a client comes only once, and as fast as its link allows.
        var isUpdate = client.Terrain.Chunks.ContainsKey(chunk);
        var stamp = StampFor(client, chunk);
        for (var next = 0; next < ChunkDelta.BlocksMax;)
        {
            var isChange = next > 0;
            var length = terrain.Field.EncodeDelta(chunk, _part, ref next, client.SeesScenery);

            // The client may follow another server before it has all parts.
            var stampSoFar = next < ChunkDelta.BlocksMax ? GroundStamp.InDoubt : stamp;
            var bytes = Send(client, new GroundDelta(chunk, stampSoFar, isChange, _part.AsSpan(0, length)));
            client.Terrain.EditBytes += isUpdate ? bytes : 0;
        }
    }

    /// <summary>Makes room for a nearer chunk: the client forgets the farthest that it has.</summary>
    private bool TryForgetFarther(Player player, Client client, ChunkId chunk)
    {
        var centre = ChunkId.At(player.Place);
        var farthest = client.Terrain.Chunks.Keys.MaxBy(held => Distance(held, centre));
        if (Distance(farthest, centre) <= Distance(chunk, centre))
            return false;

        Send(client, new GroundDelta(farthest, 0, isChange: false, ChunkDelta.None));
        return true;
    }

    /// <summary>Returns the bytes that it takes, with the transport's header.</summary>
    private int Send(Client client, in GroundDelta delta)
    {
        if (delta.Stamp == 0)
            client.Terrain.Chunks.Remove(delta.Chunk);
        else
            client.Terrain.Chunks[delta.Chunk] = delta.Stamp;

        var length = delta.Write(context.Output.Reserve(GroundDelta.HeaderSize + delta.Delta.Length));
        context.Output.CommitClient(client.Connection, length, Delivery.Bulk);
        client.Terrain.Credit -= length;
        return length + SealedConnection.Overhead;
    }

    private bool MayUpdate(Player player, ChunkId chunk) =>
        player.Client!.Terrain.EditBytes < EditShareMax * context.Options.SnapshotBytesPerSecondMax ||
        IsUrgent(player.Place.RelativeTo(chunk.Origin));

    private static bool IsUrgent(Vector3 inChunk) =>
        Vector3.Distance(inChunk, Vector3.Clamp(inChunk, Vector3.Zero, new Vector3(ChunkId.EdgeMetres))) < UrgentMetres;

    /// <summary>Terrain gets half of the link's bandwidth, in bursts of at most a quarter of a second.</summary>
    private static bool HasRoom(Client client) => client.Terrain.Credit > 0 && client.Path.BulkBytesWaiting < client.Path.BytesPerSecondMax / 4;

    private bool IsNear(Player player, ChunkId chunk) => ChunkId.At(player.Place) is var centre &&
        (Distance(centre, chunk) <= NearChunks * NearChunks || (context.HasScenery && player.Client!.SeesScenery &&
            IsInSight(centre, chunk) && (terrain.WithScenery.Contains(chunk) || player.Client.Terrain.Chunks.ContainsKey(chunk))));

    // From the middle of the player's chunk to the nearest point of the other.
    private static bool IsInSight(ChunkId centre, ChunkId chunk)
    {
        return new Vector3(Gap(centre.X - chunk.X), Gap(centre.Y - chunk.Y), Gap(centre.Z - chunk.Z)).Length() <= ProtocolLimits.SceneryMetres;

        static float Gap(int chunks) => Math.Max(Math.Abs(chunks) - 0.5f, 0) * ChunkId.EdgeMetres;
    }

    private static long Distance(ChunkId a, ChunkId b)
    {
        long x = a.X - b.X, y = a.Y - b.Y, z = a.Z - b.Z;
        return x * x + y * y + z * z;
    }
}
