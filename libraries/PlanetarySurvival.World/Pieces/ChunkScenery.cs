using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.World.Pieces;

/// <summary>
/// The pieces whose centres are in one chunk, and its harvested plants; or a change to them. Immutable. Pieces are decoded only when they
/// are needed, so that a server takes over a town by copying bytes.
/// </summary>
/// <remarks>
/// In a change, each entry replaces the one with its id. A kind or time of 0 removes that.<code>
/// size  field
///    2  Stumps
///       for each stump:
///   12    the plant's id (8); when it may grow back (4)
///    2  Runs
///       for each run of pieces with the same grid and owners:
///   12    the grid's origin: x, y, z in 1/1024 m
///    2    its yaw
///   16    Builder, Clan
///    2    Pieces
///         for each piece:
///    4      bits 0 to 19: GridSpot; bit 20: damaged; bits 24 to 31: kind
///    2      damage points, if it is damaged
/// </code></remarks>
internal sealed class ChunkScenery
{
    /// <summary>More than a chunk of <see cref="WeightMax"/> with all its stumps, and the largest change to it.</summary>
    public const int BytesMax = 48_000;

    /// <summary>Three times what a single grid can put into a chunk.</summary>
    public const int WeightMax = 4096;

    /// <summary>A piece weighs 1, and a run as much as the pieces that take its bytes.</summary>
    public const int RunWeight = 6;

    private const int RunBytes = 32;
    private const int StumpBytes = 12;
    private const uint Damaged = 1 << 20;

    private Piece[]? _pieces;

    /// <param name="bytes">They are <see cref="IsWellFormed"/>.</param>
    public ChunkScenery(ReadOnlySpan<byte> bytes)
    {
        Bytes = bytes.ToArray();
        var reader = new WireReader(bytes);
        Stumps = new Stump[reader.UInt16()];
        for (var i = 0; i < Stumps.Length; i++)
            Stumps[i] = new Stump(reader.UInt64(), reader.UInt32());
        HasPieces = reader.UInt16() > 0;
    }

    public ChunkScenery(IEnumerable<Piece> pieces, IEnumerable<Stump> stumps)
    {
        _pieces = [.. pieces.OrderBy(piece => piece.Id)];
        Stumps = [.. stumps.OrderBy(stump => stump.Plant)];
        HasPieces = _pieces.Length > 0;
        Bytes = Encode(Pieces, Stumps);
    }

    public static ChunkScenery None { get; } = new([], []);

    public byte[] Bytes { get; }

    /// <summary>By id, so those of a grid are together.</summary>
    public Piece[] Pieces => _pieces ??= Decode(Bytes.AsSpan(sizeof(ushort) + StumpBytes * Stumps.Length));

    public Stump[] Stumps { get; }

    public bool HasPieces { get; }

    public static bool IsWellFormed(ReadOnlySpan<byte> bytes, bool isChange)
    {
        var reader = new WireReader(bytes);
        reader.Bytes(reader.UInt16() * StumpBytes);
        for (int runs = reader.UInt16(); runs > 0 && !reader.Failed; runs--)
        {
            reader.Bytes(RunBytes - sizeof(ushort));
            for (int pieces = reader.UInt16(); pieces > 0 && !reader.Failed; pieces--)
            {
                var word = reader.UInt32();
                if (!new GridSpot(word & 0xFFFFFF & ~Damaged).IsValid || (word >> 24 == 0 && !isChange))
                    return false;

                if ((word & Damaged) != 0)
                    reader.UInt16();
            }
        }

        return reader.Complete && bytes.Length <= BytesMax;
    }

    /// <summary>What some pieces of a chunk count towards its limit.</summary>
    public static int WeightOf(IEnumerable<Piece> pieces) => pieces.GroupBy(RunOf).Sum(run => RunWeight + run.Count());

    /// <summary>The result of a change; null if nothing is left.</summary>
    public ChunkScenery? With(ChunkScenery change)
    {
        var result = new ChunkScenery(
            change.Pieces.UnionBy(Pieces, piece => piece.Id).Where(piece => piece.Kind != 0),
            change.Stumps.UnionBy(Stumps, stump => stump.Plant).Where(stump => stump.RegrowsAt != 0));
        return result is { Pieces: [], Stumps: [] } ? null : result;
    }

    public bool IsHarvested(ulong plant)
    {
        foreach (var stump in Stumps)
        {
            if (stump.Plant == plant)
                return true;
        }

        return false;
    }

    private static Run RunOf(Piece piece) => new(piece.Grid, piece.Builder, piece.Clan);

    private static byte[] Encode(Piece[] pieces, Stump[] stumps)
    {
        var runs = pieces.ToLookup(RunOf);
        var bytes = new byte[4 + RunBytes * runs.Count + pieces.Sum(piece => piece.Damage > 0 ? 6 : 4) + StumpBytes * stumps.Length];
        var writer = new WireWriter(bytes);
        writer.UInt16((ushort)stumps.Length);
        foreach (var stump in stumps)
        {
            writer.UInt64(stump.Plant);
            writer.UInt32(stump.RegrowsAt);
        }

        writer.UInt16((ushort)runs.Count);
        foreach (var run in runs)
        {
            var (grid, builder, clan) = run.Key;
            writer.Int32((int)grid.Origin.X);
            writer.Int32((int)grid.Origin.Y);
            writer.Int32((int)grid.Origin.Z);
            writer.UInt16(grid.Yaw);
            writer.UInt64(builder.Value);
            writer.UInt64(clan.Value);
            writer.UInt16((ushort)run.Count());
            foreach (var piece in run)
            {
                writer.UInt32(piece.Spot.Bits | (piece.Damage > 0 ? Damaged : 0) | (uint)piece.Kind << 24);
                if (piece.Damage > 0)
                    writer.UInt16(piece.Damage);
            }
        }

        return bytes;
    }

    private static Piece[] Decode(ReadOnlySpan<byte> bytes)
    {
        var reader = new WireReader(bytes);
        var pieces = new List<Piece>(bytes.Length / sizeof(uint));
        for (int runs = reader.UInt16(); runs > 0; runs--)
        {
            var grid = new PieceGrid(new WorldPosition(reader.Int32(), reader.Int32(), reader.Int32()), reader.UInt16());
            var (builder, clan) = (new PlayerId(reader.UInt64()), new BodyId(reader.UInt64()));
            for (int left = reader.UInt16(); left > 0; left--)
            {
                var word = reader.UInt32();
                pieces.Add(new Piece(grid, new GridSpot(word & GridSpot.BitsMask), (byte)(word >> 24))
                {
                    Damage = (word & Damaged) != 0 ? reader.UInt16() : default,
                    Builder = builder,
                    Clan = clan,
                });
            }
        }

        return [.. pieces.OrderBy(piece => piece.Id)];
    }

    private readonly record struct Run(PieceGrid Grid, PlayerId Builder, BodyId Clan);
}

/// <summary>A plant that is not there.</summary>
/// <param name="Plant">Its id.</param>
/// <param name="RegrowsAt">The running time from which it may grow back, in seconds since 1970.</param>
internal readonly record struct Stump(ulong Plant, uint RegrowsAt);
