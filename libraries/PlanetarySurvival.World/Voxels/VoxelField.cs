using System.Buffers.Binary;
using System.Runtime.InteropServices;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Edits;
using PlanetarySurvival.World.Pieces;
using PlanetarySurvival.World.Space;
using PlanetarySurvival.World.Terrain;

namespace PlanetarySurvival.World.Voxels;

/// <summary>
/// The terrain of one simulation: the planet, a cache of loaded chunks, and all edits. Voxels of a chunk that is not loaded are computed
/// on demand, which is slower but bit-identical; no call waits for a chunk or generates a whole one. Chunks that are all air or all rock
/// need no voxel storage. Everything outside the range of chunk coordinates is air. Not thread-safe.
/// </summary>
/// <remarks>
/// Limits: at most <see cref="ChunksMax"/> chunks are loaded; the least recently wanted one is evicted, and its edits are kept. Edits are rejected beyond
/// <see cref="EditedChunksMax"/> edited chunks or <see cref="EditedBlocksMax"/> edited blocks of 4³ voxels.
/// </remarks>
public sealed class VoxelField
{
    /// <summary>The default for <see cref="ChunksMax"/>: 256 MiB of voxels.</summary>
    public const int ChunksMaxDefault = 4096;

    /// <summary>The maximum number of edited chunks in one field.</summary>
    public const int EditedChunksMax = 16_384;

    /// <summary>The default for <see cref="EditedBlocksMax"/>: 66 MiB.</summary>
    public const int EditedBlocksMaxDefault = 131_072;

    /// <summary>The maximum number of chunk buffers pooled for reuse. Further ones are left to the garbage collector.</summary>
    public const int SparesMax = 64;

    private const int NearChunks = 1024;

    // A chunk of one density is read like any other.
    private static readonly sbyte[] Air = Filled(VoxelDensity.Min);
    private static readonly sbyte[] Rock = Filled(VoxelDensity.Max);

    private static readonly ChunkDelta NoEdits = new();

    // A direct-mapped cache of the chunks that were read last, with room for those of a few hundred players. The eight around any corner all fit.
    private readonly NearChunk[] _near = new NearChunk[NearChunks];
    private readonly ChunkTable<HeldChunk> _chunks = new();
    private readonly (ChunkId Chunk, int Index, ulong Densities)[] _generated = new (ChunkId, int, ulong)[2048];
    private readonly KnownKinds _kinds;
    private readonly DeltaBlocks _blocks;
    private readonly ChunkVoxels[] _spares = new ChunkVoxels[SparesMax];
    private readonly ChunkDelta _scratch = new();
    private int _spareCount;
    private HeldChunk? _spareHolds;
    private ChunkDelta[] _spareDeltas = new ChunkDelta[16];
    private int _spareDeltaCount;
    private HeldChunk? _newest;
    private HeldChunk? _oldest;

    /// <summary>Creates a field without chunks or edits. Throws <see cref="ArgumentOutOfRangeException"/> for a limit below 1.</summary>
    /// <param name="planet">The planet that provides the unedited terrain.</param>
    /// <param name="chunksMax">The maximum number of loaded chunks.</param>
    /// <param name="editedBlocksMax">The maximum number of edited blocks of 4³ voxels.</param>
    public VoxelField(Planet planet, int chunksMax = ChunksMaxDefault, int editedBlocksMax = EditedBlocksMaxDefault)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(chunksMax, 1);
        ArgumentOutOfRangeException.ThrowIfLessThan(editedBlocksMax, 1);
        Planet = planet;
        ChunksMax = chunksMax;
        EditedBlocksMax = editedBlocksMax;
        _kinds = new KnownKinds(planet);
        _blocks = new DeltaBlocks(editedBlocksMax);

        // A place that is in no chunk (and so in air): nothing is near at first.
        Array.Fill(_near, new NearChunk(int.MinValue, int.MinValue, int.MinValue, Air));
    }

    /// <summary>The planet that provides the unedited terrain.</summary>
    public Planet Planet { get; }

    /// <summary>The maximum number of loaded chunks.</summary>
    public int ChunksMax { get; }

    /// <summary>The maximum number of edited blocks of 4³ voxels.</summary>
    public int EditedBlocksMax { get; }

    /// <summary>
    /// Whether <see cref="LoadDelta"/>, <see cref="MergeDelta"/> and <see cref="ApplyChange"/> may exceed the limits on edits, which then only stop digging
    /// and filling. A server sets it, because it must hold every stored edit of a region that it takes over.
    /// </summary>
    public bool TakesAllDeltas { get; init; }

    /// <summary>Whether the limits on edits apply; true by default. A server turns them off while it can page edits out to its database.</summary>
    public bool LimitsEdits { get; set; } = true;

    /// <summary>The number of loaded chunks that have voxel storage.</summary>
    public int Chunks { get; private set; }

    /// <summary>The number of edited chunks.</summary>
    public int EditedChunks { get; private set; }

    /// <summary>The number of edited blocks of 4³ voxels.</summary>
    public int EditedBlocks => EditedBlocksMax - _blocks.Left;

    /// <summary>Changes with every edit, so that what was derived from the edits can be kept until then.</summary>
    internal uint Revision { get; private set; }

    /// <summary>Returns the eight densities of the cell whose minimum corner is voxel (x, y, z).</summary>
    public CellCorners Cell(int x, int y, int z)
    {
        ref readonly var near = ref _near[NearSlot(x, y, z)];

        // Inside one chunk, all but 9 % of cells: the corners are pairs of neighbours in one array.
        if ((uint)(x - near.X) < 31 && (uint)(y - near.Y) < 31 && (uint)(z - near.Z) < 31)
        {
            var corners = MemoryMarshal.AsBytes(near.Density.AsSpan(ChunkVoxels.IndexOf(x, y, z), 1024 + 32 + 2));
            return new CellCorners(
                BinaryPrimitives.ReadUInt16LittleEndian(corners) |
                ((ulong)BinaryPrimitives.ReadUInt16LittleEndian(corners[32..]) << 16) |
                ((ulong)BinaryPrimitives.ReadUInt16LittleEndian(corners[1024..]) << 32) |
                ((ulong)BinaryPrimitives.ReadUInt16LittleEndian(corners[1056..]) << 48));
        }

        return CellOfSeveral(x, y, z);
    }

    /// <summary>Returns the density of one voxel in <see cref="VoxelDensity"/> units.</summary>
    public sbyte DensityOfVoxel(int x, int y, int z)
    {
        ref readonly var near = ref _near[NearSlot(x, y, z)];
        return (uint)(x - near.X) < 32 && (uint)(y - near.Y) < 32 && (uint)(z - near.Z) < 32
            ? near.Density[ChunkVoxels.IndexOf(x, y, z)]
            : FarDensity(x, y, z);
    }

    /// <summary>Returns the material of one voxel. For air, it is the material that rock would have there.</summary>
    public Material MaterialOfVoxel(int x, int y, int z)
    {
        var id = ChunkId.OfVoxel(x, y, z);
        if (id.IsNone)
            return Material.Stone;

        var (held, index) = (_chunks.Find(id), ChunkVoxels.IndexOf(x, y, z));
        if (held?.Voxels is { } voxels)
            return (Material)voxels.Material[index];
        return held?.Delta is { } delta && delta.TryGet(index, out _, out var material) ? (Material)material : Planet.MaterialOfVoxel(x, y, z);
    }

    /// <summary>Depth in rock (positive) or height over it (negative) at a place, and the direction in which it grows; interpolated between the eight
    /// voxels around. Beyond two metres it only says which side.</summary>
    /// <param name="place">Metres from the planet's centre. What is no number, or outside of every chunk, is in air.</param>
    /// <param name="gradient">Metres a metre, into the rock; zero far from the surface.</param>
    /// <returns>Metres.</returns>
    internal double Sample(DoubleVector place, out DoubleVector gradient)
    {
        const double voxelsPerMetre = 1 / ChunkId.VoxelMetres;
        const double metresPerUnit = 1.0 / VoxelDensity.UnitsPerMetre;
        const double slope = metresPerUnit * voxelsPerMetre;
        const double limit = (double)ChunkId.CoordinateLimit * ChunkId.EdgeVoxels;
        var (vx, vy, vz) = (place.X * voxelsPerMetre, place.Y * voxelsPerMetre, place.Z * voxelsPerMetre);
        if (!(Math.Abs(vx) < limit && Math.Abs(vy) < limit && Math.Abs(vz) < limit))
        {
            gradient = default;
            return VoxelDensity.Min * metresPerUnit;
        }

        var (fx, fy, fz) = (Math.Floor(vx), Math.Floor(vy), Math.Floor(vz));
        var (tx, ty, tz) = (vx - fx, vy - fy, vz - fz);
        var cell = Cell((int)fx, (int)fy, (int)fz);

        double d000 = cell.D000, d100 = cell.D100, d010 = cell.D010, d110 = cell.D110;
        double d001 = cell.D001, d101 = cell.D101, d011 = cell.D011, d111 = cell.D111;
        var (x00, x10, x01, x11) = (Blend(d000, d100, tx), Blend(d010, d110, tx), Blend(d001, d101, tx), Blend(d011, d111, tx));
        var (y0, y1) = (Blend(x00, x10, ty), Blend(x01, x11, ty));
        gradient = new DoubleVector(
            Blend(Blend(d100 - d000, d110 - d010, ty), Blend(d101 - d001, d111 - d011, ty), tz) * slope,
            Blend(x10 - x00, x11 - x01, tz) * slope,
            (y1 - y0) * slope);
        return Blend(y0, y1, tz) * metresPerUnit;
    }

    /// <summary>Whether a chunk needs no generation: its voxels are loaded, or it is uniform and unedited.</summary>
    public bool IsAtHand(ChunkId id) => _chunks.Find(id) is { } held ? held.Voxels is not null : id.IsNone || _kinds.Of(id) != ChunkKind.Mixed;

    /// <summary>Marks a chunk as recently used, which delays its eviction. Reads do not do this, because it would slow every read.</summary>
    /// <returns>Whether the chunk needs no generation, as for <see cref="IsAtHand"/>.</returns>
    public bool Want(ChunkId id)
    {
        if (_chunks.Find(id) is not { } held)
            return id.IsNone || _kinds.Of(id) != ChunkKind.Mixed;
        if (held.Voxels is null)
            return false;

        if (held != _newest)
        {
            Unlink(held);
            Link(held);
        }

        return true;
    }

    /// <summary>Whether asking for a chunk is a look-up: the planet, which may take some microseconds, has been asked what it is, or need not be.</summary>
    internal bool IsKnown(ChunkId id) => id.IsNone || _kinds.IsKnown(id) || _chunks.Find(id) is not null;

    /// <summary>Rents a buffer for a chunk that is to be generated: a pooled one with stale contents, or a new one.</summary>
    public ChunkVoxels Blank(ChunkId id)
    {
        if (_spareCount == 0)
            return new ChunkVoxels(id);

        var spare = _spares[--_spareCount];
        spare.Rename(id);
        return spare;
    }

    /// <summary>Returns an unused buffer from <see cref="Blank"/> to the pool.</summary>
    public void Return(ChunkVoxels blank)
    {
        if (_spareCount < SparesMax)
            _spares[_spareCount++] = blank;
    }

    /// <summary>
    /// Takes ownership of a generated, unedited chunk, replacing any loaded copy. It applies the existing edits, drops those that change nothing, and marks the
    /// chunk as recently used. Above <see cref="ChunksMax"/> it evicts the least recently wanted chunk.
    /// </summary>
    public void Install(ChunkVoxels chunk)
    {
        var id = chunk.Id;
        if (id.IsNone)
            throw new ArgumentException("The chunk's id must not be the default value.", nameof(chunk));

        var held = _chunks.Find(id) ?? Hold(id);
        if (held.Voxels is { } old)
        {
            if (ReferenceEquals(old, chunk))
                return;
            Unlink(held);
            Return(old);
        }
        else
        {
            Chunks++;
        }

        held.Voxels = chunk;
        Link(held);
        Forget(id);
        if (held.Delta is { } delta)
        {
            delta.ApplyTo(chunk.Density, chunk.Material);
            DropIfNone(held);
        }

        while (Chunks > ChunksMax)
            Evict(_oldest!);
    }

    /// <summary>Unloads a chunk's voxels, if they are loaded. Its edits are kept.</summary>
    public void Remove(ChunkId id)
    {
        if (_chunks.Find(id) is { Voxels: not null } held)
            Evict(held);
    }

    /// <summary>Returns the edits of a chunk, or null if it has none. Do not modify the result, and use it only until the next edit.</summary>
    public ChunkDelta? DeltaOf(ChunkId id) => _chunks.Find(id)?.Delta;

    /// <summary>Encodes the edits of a chunk.</summary>
    /// <returns>
    /// The number of bytes; 0 if there are no edits or the destination is too short. <see cref="ChunkDelta.DeltaBytesMax"/> bytes are always enough.
    /// </returns>
    public int EncodeDelta(ChunkId id, Span<byte> destination) => DeltaOf(id)?.Encode(destination) ?? 0;

    /// <summary>
    /// Encodes part of a chunk's edits, as <see cref="ChunkDelta.Encode(Span{byte}, ref int)"/> does. A chunk without edits gives an empty delta.
    /// </summary>
    public int EncodeDelta(ChunkId id, Span<byte> destination, ref int next) => (DeltaOf(id) ?? NoEdits).Encode(destination, ref next);

    internal int EncodeDelta(ChunkId id, Span<byte> destination, ref int next, bool withScenery) =>
        (DeltaOf(id) ?? NoEdits).Encode(destination, ref next, withScenery);

    /// <summary>Replaces a chunk's edits with an encoded delta, from storage or from a copy that is known to be newer.</summary>
    public DeltaOutcome LoadDelta(ChunkId id, ReadOnlySpan<byte> bytes) => TakeDelta(id, bytes, Taking.InPlace);

    /// <summary>Merges an encoded delta into a chunk's edits, by the rules of <see cref="ChunkDelta"/>.</summary>
    public DeltaOutcome MergeDelta(ChunkId id, ReadOnlySpan<byte> bytes) => TakeDelta(id, bytes, Taking.Merge);

    /// <summary>
    /// Applies an incremental change from <see cref="TerrainChanges"/>. The chunk must have the same edits as the source had before that change.
    /// </summary>
    public DeltaOutcome ApplyChange(ChunkId id, ReadOnlySpan<byte> bytes) => TakeDelta(id, bytes, Taking.OnTop);

    /// <summary>The pieces and harvested plants of a chunk; null if it has none.</summary>
    internal ChunkScenery? SceneryOf(ChunkId id) => DeltaOf(id)?.PiecesAndPlants;

    /// <summary>What a chunk is before any edit.</summary>
    internal ChunkKind KindOf(ChunkId id) => _kinds.Of(id);

    /// <summary>Whether a chunk is all air or all rock, and not edited. Holds until the next change of the field.</summary>
    internal ChunkKind Look(ChunkId id) => _chunks.Find(id) is not null ? ChunkKind.Mixed : id.IsNone ? ChunkKind.Air : _kinds.Of(id);

    internal HeldChunk? Find(ChunkId id) => _chunks.Find(id);

    /// <summary>Whether there is room for the edits of some more chunks and blocks.</summary>
    internal bool HasRoom(int chunks, int blocks) => !LimitsEdits || (EditedChunks + chunks <= EditedChunksMax && _blocks.Left >= blocks);

    /// <summary>The chunk, made ready to be edited. The caller has looked whether there is room.</summary>
    internal HeldChunk HoldForEdit(ChunkId id)
    {
        Revision++;
        var held = _chunks.Find(id) ?? Hold(id);
        if (held.Delta is null)
        {
            held.Delta = _spareDeltaCount > 0 ? _spareDeltas[--_spareDeltaCount] : new ChunkDelta(_blocks);
            EditedChunks++;

            // A chunk of one density is one no longer.
            if (held.Voxels is null)
                Forget(id);
        }

        return held;
    }

    /// <summary>Lets go of edits that are none any more.</summary>
    internal void DropIfNone(HeldChunk held)
    {
        if (held.Delta is not { IsNone: true } delta)
            return;

        delta.Clear();
        if (_spareDeltaCount == _spareDeltas.Length)
            Array.Resize(ref _spareDeltas, 2 * _spareDeltas.Length);
        _spareDeltas[_spareDeltaCount++] = delta;
        held.Delta = null;
        EditedChunks--;
        LetGo(held);
    }

    private CellCorners CellOfSeveral(int x, int y, int z)
    {
        return new CellCorners(
            Pair(x, y, z) | ((ulong)Pair(x, y + 1, z) << 16) | ((ulong)Pair(x, y, z + 1) << 32) | ((ulong)Pair(x, y + 1, z + 1) << 48));
    }

    // Two neighbours along x; in one chunk they stand side by side.
    private uint Pair(int x, int y, int z)
    {
        ref readonly var near = ref _near[NearSlot(x, y, z)];
        if ((uint)(x - near.X) < 31 && (uint)(y - near.Y) < 32 && (uint)(z - near.Z) < 32)
            return BinaryPrimitives.ReadUInt16LittleEndian(MemoryMarshal.AsBytes(near.Density.AsSpan(ChunkVoxels.IndexOf(x, y, z), 2)));

        return (byte)DensityOfVoxel(x, y, z) | ((uint)(byte)DensityOfVoxel(x + 1, y, z) << 8);
    }

    // A voxel of a chunk that was not read just before.
    private sbyte FarDensity(int x, int y, int z)
    {
        var id = ChunkId.OfVoxel(x, y, z);
        if (id.IsNone)
            return VoxelDensity.Min;

        var index = ChunkVoxels.IndexOf(x, y, z);
        var held = _chunks.Find(id);
        var density = held?.Voxels?.Density;
        if (density is null && held?.Delta is { } delta)
        {
            if (delta.TryGet(index, out var edited, out _))
                return edited;

            return _kinds.Of(id) switch
            {
                ChunkKind.Air => VoxelDensity.Min,
                ChunkKind.Rock => VoxelDensity.Max,
                _ => GeneratedDensity(id, x, y, z),
            };
        }

        density ??= _kinds.Of(id) switch
        {
            ChunkKind.Air => Air,
            ChunkKind.Rock => Rock,
            _ => null,
        };
        if (density is null)
            return GeneratedDensity(id, x, y, z);

        _near[NearSlot(x, y, z)] = new NearChunk(x & ~31, y & ~31, z & ~31, density);
        return density[index];
    }

    // A direct-mapped cache of blocks of 2³ voxels: a body in a chunk that is not loaded reads the same few in every tick.
    internal sbyte GeneratedDensity(ChunkId id, int x, int y, int z)
    {
        var index = ChunkVoxels.IndexOf(x & ~1, y & ~1, z & ~1);
        ref var cached = ref _generated[((x >> 1) + 67 * (y >> 1) + 541 * (z >> 1)) & (_generated.Length - 1)];
        if (cached.Chunk != id || cached.Index != index)
            cached = (id, index, Planet.Voxels.CellOf(x & ~1, y & ~1, z & ~1));
        return (sbyte)(cached.Densities >> 8 * ((x & 1) + 2 * (y & 1) + 4 * (z & 1)));
    }

    private DeltaOutcome TakeDelta(ChunkId id, ReadOnlySpan<byte> bytes, Taking taking)
    {
        if (id.IsNone || !ChunkDelta.IsWellFormed(bytes, out var blocks, isChange: taking == Taking.OnTop))
            return DeltaOutcome.Malformed;

        // In place of its own edits, a chunk has the room of those as well.
        var own = DeltaOf(id);
        if (!TakesAllDeltas && !HasRoom(own is null ? 1 : 0, taking != Taking.InPlace || own is null ? blocks : blocks - own.Blocks))
            return DeltaOutcome.Full;
        var scenery = ChunkDelta.SceneryIn(bytes);
        if (taking == Taking.OnTop && scenery.Length + own?.PiecesAndPlants?.Bytes.Length > ChunkScenery.BytesMax)
            return DeltaOutcome.Full;

        if (blocks == 0 && scenery.IsEmpty && own is null)
            return DeltaOutcome.Taken;

        var held = HoldForEdit(id);
        var delta = held.Delta!;
        var voxels = blocks > 0 || taking == Taking.InPlace ? held.Voxels : null;
        if (voxels is not null)
            delta.TakeOff(voxels.Density, voxels.Material);

        (taking == Taking.InPlace ? delta : _scratch).DecodeTrusted(bytes);
        if (taking == Taking.Merge)
            delta.Merge(_scratch);
        else if (taking == Taking.OnTop)
            delta.Apply(_scratch);

        if (voxels is not null)
            delta.ApplyTo(voxels.Density, voxels.Material);
        DropIfNone(held);
        return DeltaOutcome.Taken;
    }

    private HeldChunk Hold(ChunkId id)
    {
        var held = _spareHolds ?? new HeldChunk();
        _spareHolds = held.Newer;
        held.Newer = null;
        held.Id = id;
        _chunks.Add(id, held);
        return held;
    }

    private void Evict(HeldChunk held)
    {
        Unlink(held);
        Forget(held.Id);
        Return(held.Voxels!);
        held.Voxels = null;
        Chunks--;
        LetGo(held);
    }

    private void LetGo(HeldChunk held)
    {
        if (held.Voxels is not null || held.Delta is not null)
            return;

        _chunks.Remove(held.Id);
        held.Newer = _spareHolds;
        _spareHolds = held;
    }

    private void Link(HeldChunk held)
    {
        (held.Older, held.Newer) = (_newest, null);
        if (_newest is null)
            _oldest = held;
        else
            _newest.Newer = held;
        _newest = held;
    }

    private void Unlink(HeldChunk held)
    {
        if (held.Older is null)
            _oldest = held.Newer;
        else
            held.Older.Newer = held.Newer;
        if (held.Newer is null)
            _newest = held.Older;
        else
            held.Newer.Older = held.Older;
        (held.Older, held.Newer) = (null, null);
    }

    private void Forget(ChunkId id)
    {
        var (x, y, z) = (id.X << ChunkId.EdgeShift, id.Y << ChunkId.EdgeShift, id.Z << ChunkId.EdgeShift);
        ref var near = ref _near[NearSlot(x, y, z)];
        if (near.X == x && near.Y == y && near.Z == z)
            near = new NearChunk(int.MinValue, int.MinValue, int.MinValue, Air);
    }

    private static int NearSlot(int x, int y, int z) => ((x >> 5) + 331 * (y >> 5) + 37 * (z >> 5)) & (NearChunks - 1);

    private static double Blend(double from, double to, double t) => from + (to - from) * t;

    private static sbyte[] Filled(sbyte density)
    {
        var voxels = new sbyte[ChunkId.Voxels];
        Array.Fill(voxels, density);
        return voxels;
    }

    private enum Taking
    {
        InPlace,
        Merge,
        OnTop,
    }

    private readonly record struct NearChunk(int X, int Y, int Z, sbyte[] Density);
}
