using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Game;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Simulation.State;

/// <summary>All that a pending message says beside its payload.</summary>
/// <param name="Kind">What it is for.</param>
/// <param name="Number">The game's message; 0 for the other kinds.</param>
/// <param name="To">The recipient, and the place around which it is looked for.</param>
/// <param name="From">The sender.</param>
/// <param name="ExpiresAt">The running time at which it becomes undelivered, or the world's time of a timer, in milliseconds.</param>
/// <remarks>
/// A near message without items is an <see cref="Envelope"/> and its payload, and its entity type is its number. Anything else has the type
/// 256, and these fields before the payload: Kind (1), Number (1), Flags (1), Item (2),
/// Units (4), and the place (24) and named type (2) of To and then of From. The flags are 1: IsWaiting and 2: WasTimer; 4 is ignored.
/// </remarks>
internal readonly record struct Letter(LetterKind Kind, byte Number, EntityAddress To, EntityAddress From, long ExpiresAt)
{
    public const long NearMilliseconds = 10_000;
    public const long PostedMilliseconds = 30 * 24 * 3_600_000L;

    private const ushort Type = 256;
    private const int FieldsSize = 61;

    public ItemId Item { get; init; }

    public uint Units { get; init; }

    /// <summary>Whether it has one of its region's places for messages that wait for long.</summary>
    public bool IsWaiting { get; init; }

    /// <summary>Whether it is a timer that has become due.</summary>
    public bool WasTimer { get; init; }

    /// <summary>
    /// Whether it was undelivered, and is on its way to the place where it was sent. It has no recipient, so it expires there.
    /// </summary>
    public bool IsBounced => Kind == LetterKind.Posted && To.Id.IsNone;

    /// <summary>Whether its payload is a <see cref="StructureOrder"/>.</summary>
    public bool IsForStructure => Kind is >= LetterKind.Damage and <= LetterKind.Build;

    public Stock Items => Units == 0 ? default : new Stock { [Item] = Units };

    /// <summary>Whether it goes to the region at <see cref="To"/>, and may stay there.</summary>
    public bool Travels => Kind is LetterKind.Posted or LetterKind.Returned or LetterKind.Dig or LetterKind.Fill || IsForStructure;

    public static Letter Of(in EntityRecord message)
    {
        var components = message.Components;
        var (to, from, expiresAt) = Envelope.Of(components);
        if (message.Type < Type)
        {
            var place = message.Body.Place;
            return new Letter(
                LetterKind.Near, (byte)message.Type, new() { Id = to, Place = place }, new() { Id = from, Place = place }, expiresAt);
        }

        var reader = new WireReader(components.Bytes[Envelope.HeaderSize..]);
        var (kind, number, flags) = ((LetterKind)reader.Byte(), reader.Byte(), reader.Byte());
        var (item, units) = (new ItemId(reader.UInt16()), reader.UInt32());
        var letter = new Letter(kind, number, Read(ref reader, to), Read(ref reader, from), expiresAt)
        {
            Item = item,
            Units = units,
            IsWaiting = (flags & 1) != 0,
            WasTimer = (flags & 2) != 0,
        };
        return reader.Failed || message.Type > Type || kind > LetterKind.Build ||
            item.Number is >= Inventory.ItemCount and < ItemId.BagMin
            ? new Letter(LetterKind.Unknown, 0, default, default, expiresAt)
            : letter;
    }

    /// <summary>The kind of a record that is stored as a message.</summary>
    public static RecordKind KindOf(ushort type, ReadOnlySpan<byte> components) => type == 0 ? RecordKind.OwedItems
        : type == Type && components.Length >= Envelope.HeaderSize + FieldsSize ? KindOf((LetterKind)components[Envelope.HeaderSize])
        : RecordKind.Message;

    public static ReadOnlySpan<byte> PayloadOf(ushort type, in EntityComponents message) =>
        message.Bytes[Math.Min(message.Bytes.Length, Envelope.HeaderSize + (type < Type ? 0 : FieldsSize))..];

    /// <summary>The message as an entity at a place.</summary>
    public EntityRecord Seal(BodyId id, ReadOnlySpan<byte> payload, WorldPosition place)
    {
        var envelope = new Envelope(To.Id, From.Id, ExpiresAt);
        if (Kind == LetterKind.Near && Units == 0)
            return envelope.Seal(id, Number, payload, place);

        Span<byte> bytes = stackalloc byte[FieldsSize + payload.Length];
        var writer = new WireWriter(bytes);
        writer.Byte((byte)Kind);
        writer.Byte(Number);
        writer.Byte((byte)((IsWaiting ? 1 : 0) | (WasTimer ? 2 : 0)));
        writer.UInt16(Item.Number);
        writer.UInt32(Units);
        Write(ref writer, To);
        Write(ref writer, From);
        writer.Bytes(payload);
        return envelope.Seal(id, 0, bytes, place) with { Type = Type, Kind = KindOf(Kind) };
    }

    /// <summary>A pending message with these fields instead of its own.</summary>
    public EntityRecord Reseal(in EntityRecord message, WorldPosition place)
    {
        var components = message.Components;
        return Seal(message.Body.Id, PayloadOf(message.Type, components), place);
    }

    private static RecordKind KindOf(LetterKind kind) =>
        kind == LetterKind.Timer ? RecordKind.Timer : kind == LetterKind.Visits ? RecordKind.Visits : RecordKind.Message;

    private static EntityAddress Read(ref WireReader reader, EntityId id) =>
        new() { Id = id, Place = new WorldPosition(reader.Int64(), reader.Int64(), reader.Int64()), NamedType = reader.UInt16() };

    private static void Write(ref WireWriter writer, in EntityAddress address)
    {
        writer.Int64(address.Place.X);
        writer.Int64(address.Place.Y);
        writer.Int64(address.Place.Z);
        writer.UInt16(address.NamedType);
    }
}

/// <summary>The values are stored.</summary>
internal enum LetterKind : byte
{
    /// <summary>A message of the game to a recipient near the place where it was sent.</summary>
    Near = 0,

    /// <summary>A message of the game to anywhere.</summary>
    Posted = 1,

    /// <summary>The items of an undelivered message, on their way back.</summary>
    Returned = 2,

    /// <summary>One region's part of a <see cref="PlaceOrder"/>.</summary>
    Dig = 3,
    Fill = 4,

    /// <summary>The teleport of its sender, to the place of a <see cref="PlaceOrder"/>.</summary>
    Move = 5,

    /// <summary>Of a later release, and kept as it is. This value is never stored.</summary>
    Unknown = 6,

    /// <summary>A message of the game that becomes <see cref="Posted"/> when it is due.</summary>
    Timer = 7,

    /// <summary>No message: see <see cref="VisitedCells"/>.</summary>
    Visits = 8,

    /// <summary>The kinds of a <see cref="StructureOrder"/>.</summary>
    Damage = 9,
    Mend = 10,
    Remove = 11,
    Build = 12,
}
