using System.Numerics;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.World.Automation;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Movement;

namespace PlanetarySurvival.Simulation.Entities;

/// <summary>
/// The encoding of an <see cref="EntityRecord"/> in logs, transfers and the database. An item drop or structure of the standard content has the released form.
/// Anything else is extended, which describes itself: a server reads and keeps it without knowing its item, type or components.
/// </summary>
/// <remarks><code>
/// offset  size  field
///      0     8  Id
///      8     1  Item       0 for an item from 256 on, and for the game's entities
///      9     4  Units
///     13    24  X, Y, Z    doubles, metres from the planet's centre
///     37    16  Rotation
///     53    12  Velocity
///     65    12  Spin
///     77     8  Island
///     85     2  RestTicks
///     87     1  Flags      1: IsAsleep; 128: extended, and then 2: IsPassable; 4: Gait.Jumps; 8: HasOwnShape
/// of a structure:
///     88     8  Owner
///     96     n  Contents   an Inventory; of a machine, or if extended, a MachineState, BuiltAt (8) and StateAt (8); if extended then a Bag
/// if extended:
///      .     9  Item (2), Type (2), Motion (1), Revision (4)
///      .    17  Shape (1 + 12), kilograms (4)
///      .     4  Gait       Yaw (2), Forward (1), Flags (1)
///      .   2+n  Components
/// </code></remarks>
internal static class EntityFormat
{
    public const int StructureOffset = 88;

    /// <summary>The most bytes of an entity without a bag.</summary>
    public const int SizeMax = StructureOffset + 24 + MachineState.SizeMax + 32 + ComponentBlock.EntityBytesMax;

    private const int AsleepFlag = 1;
    private const int PassableFlag = 2;
    private const int JumpsFlag = 4;
    private const int OwnShapeFlag = 8;
    private const int ExtendedFlag = 128;

    /// <summary>The most bytes that an entity takes.</summary>
    public static int SizeBound(this in EntityRecord entity) => SizeMax + (entity.Structure?.State.Bag.Size ?? 0);

    public static bool IsExtended(ReadOnlySpan<byte> encoded) => encoded.Length >= StructureOffset && (encoded[StructureOffset - 1] & ExtendedFlag) != 0;

    /// <summary>Logs an entity's state, and whether the database has it.</summary>
    public static ulong Entity(this RegionLog log, in EntityRecord entity, bool isSaved = false)
    {
        var isOwned = !entity.DroppedBy.IsNone;
        var writer = log.Begin(isOwned ? LogEntryKind.OwnedDrop : LogEntryKind.Entity, RegionLog.EntrySizeMax + entity.SizeBound());
        entity.Write(ref writer.Put(isSaved));
        return log.End(isOwned ? writer.Put(entity.DroppedBy).Length : writer.Length);
    }

    public static ulong EntityGone(this RegionLog log, BodyId entity) => log.Append(LogEntryKind.EntityGone, entity.Value);

    public static void Write(this in EntityRecord entity, ref WireWriter writer)
    {
        var (body, isExtended) = (entity.Body, IsExtended(entity));
        writer.Put(body.Id.Value).Put(entity.Item.IsInBag ? (byte)0 : (byte)entity.Item.Number).Put(entity.Units);
        writer.Put(BitConverter.DoubleToUInt64Bits(body.X)).Put(BitConverter.DoubleToUInt64Bits(body.Y)).Put(BitConverter.DoubleToUInt64Bits(body.Z));
        writer.Vector3(new Vector3(body.Rotation.X, body.Rotation.Y, body.Rotation.Z));
        writer.Single(body.Rotation.W);
        writer.Vector3(body.Velocity);
        writer.Vector3(body.Spin);
        writer.Put(body.Island.Value).Put(body.RestTicks);
        writer.Byte((byte)((body.IsAsleep ? AsleepFlag : 0) | (entity.IsPassable ? PassableFlag : 0) | (entity.Gait.Jumps ? JumpsFlag : 0) |
            (entity.HasOwnShape ? OwnShapeFlag : 0) | (isExtended ? ExtendedFlag : 0)));
        if (entity.Structure is { } structure)
            Write(ref writer, structure, isExtended ? null : GameContent.Standard.FindStructure(entity.Item.Number));
        if (isExtended)
            WriteExtension(ref writer, entity);
    }

    public static byte[] ToBytes(this in EntityRecord entity)
    {
        var bytes = entity.SizeBound() <= 2048 ? stackalloc byte[entity.SizeBound()] : new byte[entity.SizeBound()];
        var writer = new WireWriter(bytes);
        entity.Write(ref writer);
        return bytes[..writer.Length].ToArray();
    }

    /// <summary>Reads an entity. Whether a region can hold it, <see cref="RegionEntities.Add"/> decides.</summary>
    public static EntityRecord Read(ref WireReader reader)
    {
        var (id, item, units) = (new BodyId(reader.UInt64()), new Item(reader.Byte()), reader.UInt32());
        var (x, y, z) = (Double(ref reader), Double(ref reader), Double(ref reader));
        var (rotation, velocity, spin) = (new Vector4(reader.Vector3(), reader.Single()), reader.Vector3(), reader.Vector3());
        var (island, restTicks, flags) = (new BodyId(reader.UInt64()), reader.UInt16(), reader.Byte());
        var isExtended = (flags & ExtendedFlag) != 0;
        var kind = isExtended ? null : GameContent.Standard.FindStructure(item.Number);
        if (units is 0 or > EntityRecord.UnitsMax || (!isExtended && kind is null && GameContent.Standard.Find(item) is null))
            reader.Fail();

        var structure = item.IsStructure ? ReadStructure(ref reader, kind) : null;
        var entity = isExtended ? ReadExtension(ref reader, id, units, structure, flags)
            : kind is null ? EntityRecord.AtRest(id, item, units, x, y, z)
            : new EntityRecord(BodyRecord.AtRest(id, kind.Shape, 0, x, y, z), item, units, structure);
        return entity with
        {
            Body = entity.Body with
            {
                X = x,
                Y = y,
                Z = z,
                Rotation = rotation,
                Velocity = velocity,
                Spin = spin,
                Island = island,
                RestTicks = restTicks,
                IsAsleep = (flags & AsleepFlag) != 0,
            },
        };
    }

    private static bool IsExtended(in EntityRecord entity)
    {
        if (entity is not { Motion: EntityMotion.None, HasOwnShape: false, Revision: 0 })
            return true;
        if (entity.Structure is null)
            return false;

        foreach (var (item, _) in entity.Structure.State.Items)
        {
            if (GameContent.Standard.FindItem(item) is null)
                return true;
        }

        return false;
    }

    private static void Write(ref WireWriter writer, Structure structure, StructureKind? standard)
    {
        writer.UInt64(structure.Owner.Value);
        if (standard is { Machine: null })
        {
            structure.Contents.Write(ref writer);
            return;
        }

        structure.State.Write(ref writer);
        writer.Int64(structure.BuiltAt);
        writer.Int64(structure.StateAt);
        if (standard is null)
            structure.State.Bag.Write(ref writer);
    }

    private static Structure ReadStructure(ref WireReader reader, StructureKind? standard)
    {
        var owner = reader.Player();
        if (standard is { Machine: null })
            return new Structure(owner, new MachineState(0, 0, Inventory.Read(ref reader)));
        if (standard is not null)
            return new Structure(owner, MachineState.Read(ref reader, GameContent.Standard), reader.Int64(), reader.Int64());

        var state = new MachineState(reader.UInt16(), reader.UInt32(), Inventory.Read(ref reader));
        var (builtAt, stateAt) = (reader.Int64(), reader.Int64());
        return new Structure(owner, state with { Bag = Bag.Read(ref reader) }, builtAt, stateAt);
    }

    private static void WriteExtension(ref WireWriter writer, in EntityRecord entity)
    {
        var (shape, gait, components) = (entity.Body.Shape, entity.Gait, entity.Components);
        writer.Put(entity.Item.Number).Put(entity.Type).Put((byte)entity.Motion).Put(entity.Revision).Put((byte)shape.Kind);
        writer.Vector3(new Vector3(shape.HalfX, shape.HalfY, shape.HalfZ));
        writer.Single(entity.Body.MassKilograms);
        writer.Put(gait.Yaw).SByte(gait.Forward);
        writer.Put((byte)gait.Flags).Put((ushort)components.Bytes.Length).Bytes(components.Bytes);
    }

    private static EntityRecord ReadExtension(ref WireReader reader, BodyId id, uint units, Structure? structure, byte flags)
    {
        var (item, type, motion, revision) = (new ItemId(reader.UInt16()), reader.UInt16(), (EntityMotion)reader.Byte(), reader.UInt32());
        var shape = new BodyShape((BodyShapeKind)reader.Byte(), reader.Single(), reader.Single(), reader.Single());
        var kilograms = reader.Single();
        var gait = new Gait(reader.UInt16(), reader.SByte(), (flags & JumpsFlag) != 0, (BodyFlags)reader.Byte());
        var components = reader.Bytes(reader.UInt16());
        var isStructure = item.Number is >= Inventory.ItemCount and < ItemId.BagMin;
        if (motion > EntityMotion.Message || isStructure != structure is not null || (isStructure && motion != EntityMotion.None) ||
            components.Length > ComponentBlock.EntityBytesMax ||
            !(motion == EntityMotion.Message ? components.Length >= BodilessFormat.HeaderSize : ComponentBlock.IsValid(components)))
            reader.Fail();

        var body = isStructure ? BodyRecord.AtRest(id, shape, 0, 0, 0, 0) : EntityRecord.FreeBody(id, shape, kilograms, 0, 0, 0);
        return new EntityRecord(body, item, units, structure)
        {
            HasOwnShape = (flags & OwnShapeFlag) != 0,
            Kind = motion == EntityMotion.Message ? RecordKind.Bodiless
                : motion != EntityMotion.None ? EntityRecord.KindOf(motion)
                : isStructure ? RecordKind.Structure
                : RecordKind.Drop,
            Type = type,
            Revision = revision,
            Gait = gait,
            IsPassable = (flags & PassableFlag) != 0,
            Components = reader.Failed ? default : new EntityComponents(components),
        };
    }

    private static double Double(ref WireReader reader) => BitConverter.UInt64BitsToDouble(reader.UInt64());
}
