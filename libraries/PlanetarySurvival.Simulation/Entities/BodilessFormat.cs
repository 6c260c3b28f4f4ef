using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.Simulation.Regions;

namespace PlanetarySurvival.Simulation.Entities;

/// <summary>Maps each <see cref="BodilessRecord"/> to an <see cref="EntityRecord"/> for the log, transfers and checkpoints.</summary>
/// <remarks><code>
/// In the place of the entity's components:
/// size  field
///   18  To, From     id (8) and whether it is a player's (1)
///    8  Time         a message's expiry, or when a timer is due
/// then, if the entity's type is 0 (owed items):
///   10  Item (2), Units (4), Expiry (4)
/// if it is 1 to 255 (a near message with that number, as release 1.3 stored it):
///    n  Payload
/// if it is 256:
///    1  Kind         a MessagePurpose, or 7: timer; 8: visited cells; 15: receipt
///    1  Number
///    1  Flags        2: a posted message was a timer (release 1.3); 8 and 16: ParcelCause; 32 and 64: MessagePhase; 128: detached timer
///    6  Item (2), Units (4)
///   52  To, From     place (24) and named type (2). A player that is aimed at has 1 + its teleport count in the place of a type
///    n  Payload, or the bits of visited cells
/// A parcel is its content with a cause. The entity's revision says when it is due, in seconds.
/// </code></remarks>
internal static class BodilessFormat
{
    public const int HeaderSize = 26;

    private const ushort OwedType = 0;
    private const ushort LongType = 256;
    private const int FieldsSize = 61;
    private const MessagePurpose TimerCode = (MessagePurpose)7;
    private const MessagePurpose VisitsCode = (MessagePurpose)8;
    private const MessagePurpose ReceiptCode = (MessagePurpose)15;
    private const int WasTimerFlag = 2;
    private const int CauseShift = 3;
    private const int PhaseShift = 5;
    private const int DetachedFlag = 128;

    public static EntityRecord ToEntity(this BodilessRecord record) => record switch
    {
        Parcel parcel => Write(parcel.Inner, (int)parcel.Cause << CauseShift) with
        {
            Revision = (uint)Math.Clamp(parcel.DueAt / 1000, 0, uint.MaxValue),
        },
        UnknownRecord unknown => unknown.Entity,
        OwedItems owed => Write(owed),
        _ => Write(record, flags: 0),
    };

    public static BodilessRecord Read(in EntityRecord entity)
    {
        var components = entity.Components;
        var reader = new WireReader(components.Bytes);
        var (id, place) = (entity.Body.Id, entity.Body.Place);
        var to = new EntityAddress { Id = ReadId(ref reader), Place = place };
        var from = new EntityAddress { Id = ReadId(ref reader), Place = place };
        var time = reader.Int64();
        if (entity.Type == OwedType)
            return new OwedItems(id, place, new Pile(new ItemId(reader.UInt16()), reader.UInt32(), reader.UInt32()));

        var message = new Message(id, MessagePurpose.Near, (byte)entity.Type, to, from, time);
        var flags = 0;
        if (entity.Type == LongType)
        {
            var (kind, number) = ((MessagePurpose)reader.Byte(), reader.Byte());
            flags = reader.Byte();
            var (item, units) = (new ItemId(reader.UInt16()), reader.UInt32());
            to = ReadPlace(ref reader, to);
            message = new Message(id, kind, number, to.Id.IsPlayer ? to with { NamedType = 0 } : to, ReadPlace(ref reader, from), time)
            {
                Place = place,
                TeleportCount = to is { Id.IsPlayer: true, NamedType: > 0 } ? (byte)(to.NamedType - 1) : null,
                Item = item,
                Units = units,
            };
        }

        if (reader.Failed || entity.Type > LongType || reader.Remaining > Payload.BytesMax ||
            message.Item.Number is >= Inventory.ItemCount and < ItemId.BagMin)
            return new UnknownRecord(entity);

        var record = Read(message with { Payload = new Payload(reader.Bytes(reader.Remaining)) }, flags) ?? new UnknownRecord(entity);
        var cause = (ParcelCause)(flags >> CauseShift & 3);
        return cause == 0 || record.Content is null ? record : new Parcel(record, cause, 1000L * entity.Revision);
    }

    /// <summary>When a record needs its region to be active. A parcel has a row of its own for that.</summary>
    public static WakeTime WakeTimeOf(BodilessRecord record) =>
        record is GameTimer timer ? new(DueAt: timer.DueAt) : record is PendingMessage ? new(DueAt: 0) : default;

    private static BodilessRecord? Read(in Message fields, int flags)
    {
        switch (fields.Purpose)
        {
            case TimerCode:
                return new GameTimer(fields with { Purpose = MessagePurpose.FromTimer, ExpiresAt = 0 }, dueAt: fields.ExpiresAt)
                {
                    IsDetached = (flags & DetachedFlag) != 0,
                };
            case VisitsCode when fields.Payload.Length == VisitedCells.Bytes:
                var bits = fields.Payload;
                return new VisitedCells(fields.Id, fields.Place, bits.Bytes.ToArray());
            case ReceiptCode:
                return new Receipt(fields.Id, fields.Place);
            case MessagePurpose.Reply when fields.Payload.Length == 0:
            case var kind when !Enum.IsDefined(kind):
                return null;
        }

        // Release 1.3 stored no phase, and took the recipient from a message that was returning.
        var phase = fields is { Purpose: MessagePurpose.Posted, To.Id.IsNone: true }
            ? MessagePhase.Returning
            : (MessagePhase)(flags >> PhaseShift & 3);
        var message = (flags & WasTimerFlag) == 0 ? fields : fields with { Purpose = MessagePurpose.FromTimer };
        return new PendingMessage(phase == MessagePhase.Travelling ? message : message.In(phase));
    }

    private static EntityRecord Write(BodilessRecord record, int flags) => record switch
    {
        PendingMessage pending => Write(pending.Message, flags | (int)pending.Message.Phase << PhaseShift),
        GameTimer timer =>
            Write(timer.Message with { Purpose = TimerCode, ExpiresAt = timer.DueAt }, flags | (timer.IsDetached ? DetachedFlag : 0)),
        VisitedCells visits =>
            Write(new Message { Id = record.Id, Purpose = VisitsCode, Place = record.Place, Payload = new(visits.Bits) }, flags),
        Receipt => Write(new Message { Id = record.Id, Purpose = ReceiptCode, Place = record.Place }, flags),
        _ => throw new ArgumentException($"A {record.GetType().Name} has no stored form of its own.", nameof(record)),
    };

    private static EntityRecord Write(in Message message, int flags)
    {
        var payload = message.Payload;
        Span<byte> bytes = stackalloc byte[HeaderSize + FieldsSize + payload.Length];
        var writer = new WireWriter(bytes);
        var to = message.To;
        var from = message.From;
        writer.Put(to.Id.Value).Put(to.Id.IsPlayer).Put(from.Id.Value).Put(from.Id.IsPlayer).Int64(message.ExpiresAt);
        writer.Put((byte)message.Purpose).Put(message.Number).Put((byte)flags).Put(message.Item.Number).Put(message.Units);
        var typeOrCount = (ushort)(message.TeleportCount + 1 ?? to.NamedType);
        writer.Put(to.Place).Put(typeOrCount).Put(from.Place).Put(from.NamedType).Bytes(payload.Bytes);
        return EntityRecord.Bodiless(message.Id, message.Place) with { Type = LongType, Components = new EntityComponents(bytes) };
    }

    private static EntityRecord Write(OwedItems owed)
    {
        Span<byte> bytes = stackalloc byte[HeaderSize + 10];
        var writer = new WireWriter(bytes[HeaderSize..]);
        writer.Put(owed.Pile.Item.Number).Put(owed.Pile.Units).Put(owed.Pile.ExpiresAt);
        return EntityRecord.Bodiless(owed.Id, owed.Place) with { Type = OwedType, Components = new EntityComponents(bytes) };
    }

    private static EntityId ReadId(ref WireReader reader) => new(reader.UInt64(), reader.Bool());

    private static EntityAddress ReadPlace(ref WireReader reader, in EntityAddress address) =>
        address with { Place = reader.Place(), NamedType = reader.UInt16() };

    /// <summary>Of a later release, and kept as it is.</summary>
    private sealed class UnknownRecord(in EntityRecord entity) : BodilessRecord(entity.Body.Id, entity.Body.Place)
    {
        public EntityRecord Entity { get; } = entity;
    }
}
