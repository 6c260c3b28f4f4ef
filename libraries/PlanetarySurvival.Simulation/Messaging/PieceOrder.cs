using PlanetarySurvival.World.Pieces;

namespace PlanetarySurvival.Simulation.Messaging;

/// <summary>
/// The payload of a <see cref="Message"/> that damages, mends or removes the pieces in a ball, or places a blueprint: X, Y, Z (24),
/// Metres (4), Value (4), Yaw (2), By (8), flags (1; bit 0: it has a Builder; bit 1: IsByOperator), Builder (8), Kind (1), Chunk (8),
/// After (8).
/// </summary>
/// <param name="Place">The centre of the ball, or the blueprint's place.</param>
/// <param name="Metres">The radius.</param>
/// <param name="Value">The damage points, or the blueprint's key.</param>
/// <param name="By">On whose behalf; the owner of a blueprint's pieces.</param>
internal readonly record struct PieceOrder(WorldPosition Place, float Metres, uint Value, PlayerId By)
{
    public const int Bytes = 68;

    /// <summary>Of a blueprint, in 1/65536 turn.</summary>
    public ushort Yaw { get; init; }

    /// <summary>Only this player's pieces are meant; null for all.</summary>
    public PlayerId? Builder { get; init; }

    /// <summary>Only pieces of this kind are meant; 0 for all.</summary>
    public byte Kind { get; init; }

    /// <summary>An operator's order asks no rule, and also removes what carries a structure.</summary>
    public bool IsByOperator { get; init; }

    /// <summary>The chunk that it has come to; none at first.</summary>
    public ChunkId Chunk { get; init; }

    /// <summary>The pieces of that chunk are done up to this id.</summary>
    public ulong After { get; init; }

    public static PieceOrder Read(ReadOnlySpan<byte> payload)
    {
        var reader = new WireReader(payload);
        var (place, metres, value, yaw, by) = (reader.Place(), reader.Single(), reader.UInt32(), reader.UInt16(), reader.UInt64());
        var (flags, builder) = (reader.Byte(), new PlayerId(reader.UInt64()));
        return new PieceOrder(place, metres, value, new PlayerId(by))
        {
            Yaw = yaw,
            Builder = (flags & 1) != 0 ? builder : null,
            IsByOperator = (flags & 2) != 0,
            Kind = reader.Byte(),
            Chunk = ChunkId.TryUnpack(reader.UInt64(), out var chunk) ? chunk : default,
            After = reader.UInt64(),
        };
    }

    public bool Takes(Piece piece) =>
        (Builder is null || piece.Builder == Builder) && (Kind == 0 || piece.Kind == Kind) && piece.Centre.DistanceMetres(Place) <= Metres;

    public Span<byte> Write(Span<byte> bytes)
    {
        var writer = new WireWriter(bytes);
        writer.Put(Place).Single(Metres);
        writer.Put(Value).Put(Yaw).Put(By).Put((byte)((Builder is null ? 0 : 1) | (IsByOperator ? 2 : 0))).Put(Builder ?? default);
        writer.Put(Kind).Put(Chunk).Put(After);
        return bytes;
    }
}
