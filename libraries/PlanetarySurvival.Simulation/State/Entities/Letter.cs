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
/// <param name="ExpiresAt">When it becomes undelivered, in milliseconds since 1970.</param>
/// <remarks>
/// A near message without items is an <see cref="Envelope"/> and its payload, and its entity type is its number. Anything else has the type
/// 256, which release 1.1 keeps as an unknown message, and these fields before the payload: Kind (1), Number (1), IsWaiting (1), Item (2),
/// Units (4), and the place (24) and named type (2) of To and then of From.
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

    public Stock Items => Units == 0 ? default : new Stock { [Item] = Units };

    /// <summary>Whether it goes to the region at <see cref="To"/>, and may stay there.</summary>
    public bool Travels => Kind is LetterKind.Posted or LetterKind.Returned or LetterKind.Dig or LetterKind.Fill;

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
        var (kind, number, isWaiting) = ((LetterKind)reader.Byte(), reader.Byte(), reader.Byte() != 0);
        var (item, units) = (new ItemId(reader.UInt16()), reader.UInt32());
        var letter = new Letter(kind, number, Read(ref reader, to), Read(ref reader, from), expiresAt)
        {
            Item = item,
            Units = units,
            IsWaiting = isWaiting,
        };
        return reader.Failed || message.Type > Type || kind > LetterKind.Unknown ||
            item.Number is >= Inventory.ItemCount and < ItemId.BagMin
            ? new Letter(LetterKind.Unknown, 0, default, default, expiresAt)
            : letter;
    }

    /// <summary>The kind of a record that is stored as a message.</summary>
    public static RecordKind KindOf(ushort type, ReadOnlySpan<byte> components) => type == 0 ? RecordKind.OwedItems : RecordKind.Message;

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
        writer.Byte(IsWaiting ? (byte)1 : (byte)0);
        writer.UInt16(Item.Number);
        writer.UInt32(Units);
        Write(ref writer, To);
        Write(ref writer, From);
        writer.Bytes(payload);
        return envelope.Seal(id, 0, bytes, place) with { Type = Type };
    }

    /// <summary>A pending message with these fields instead of its own.</summary>
    public EntityRecord Reseal(in EntityRecord message, WorldPosition place)
    {
        var components = message.Components;
        return Seal(message.Body.Id, PayloadOf(message.Type, components), place);
    }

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
}
