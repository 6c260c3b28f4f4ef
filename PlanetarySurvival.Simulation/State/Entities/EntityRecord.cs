using System.Numerics;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Snapshots;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Edits;

namespace PlanetarySurvival.Simulation.State;

/// <summary>A body that is some units of one item, as they are counted in inventories; or a structure, which never moves.</summary>
/// <param name="Body">Where it is and how it moves.</param>
/// <param name="Item">Of what.</param>
/// <param name="Units">How much of it; of a structure 1, and one more for each blow that it has taken.</param>
/// <param name="Structure">What is known of a structure; null of what lies about.</param>
/// <remarks>In the log and the database. Shape and weight follow from what it holds, or from the kind of structure.
/// <code>
/// offset  size  field
///      0     8  Id
///      8     1  Item
///      9     4  Units
///     13    24  X, Y, Z    doubles, metres from the planet's centre
///     37    16  Rotation
///     53    12  Velocity
///     65    12  Spin
///     77     8  Island
///     85     2  RestTicks
///     87     1  IsAsleep   0 or 1
///     88     n  Structure  only if Item is a structure
/// </code></remarks>
internal readonly record struct EntityRecord(BodyRecord Body, Item Item, uint Units, Structure? Structure = null)
{
    /// <summary>The most bytes that one takes, in the log and in the database.</summary>
    public const int SizeMax = 88 + Structure.SizeMax;

    /// <summary>Units of a material in the largest one: a cube of 1.27 m.</summary>
    public const uint UnitsMax = 255 * PlayerAction.UnitsPerSize;

    // What is carried is pressed: 64 units of stone, a voxel of ground, are a cube of 0.2 m that weighs 16 kg. Whatever else there is is as dense.
    private const double MetresOfCube = 0.05;
    private const double GramsOfCube = 250;
    private const float Friction = 0.8f;
    private const float Restitution = 0.1f;

    /// <summary>An entity at rest, not turned. Its size and weight follow from what it holds. A cube, since a ball would roll to the lowest valley.</summary>
    public static EntityRecord AtRest(BodyId id, Item item, uint units, double x, double y, double z)
    {
        var grams = (double)units * (GameContent.Standard.Find(item)?.Grams ?? 0);
        var half = Math.Max(BodyShape.HalfMetresMin, (float)(Math.Cbrt(grams / GramsOfCube) * MetresOfCube / 2));
        return new EntityRecord(
            new BodyRecord(
                id, BodyShape.Box(half, half, half), (float)(grams / 1000), Friction, Restitution, x, y, z, new Vector4(0, 0, 0, 1), default,
                default, id, 0, false),
            item, units);
    }

    /// <inheritdoc cref="AtRest(BodyId, Item, uint, double, double, double)"/>
    public static EntityRecord AtRest(BodyId id, Item item, uint units, WorldPosition place)
    {
        const double metresPerUnit = 1.0 / WorldPosition.UnitsPerMetre;
        return AtRest(id, item, units, place.X * metresPerUnit, place.Y * metresPerUnit, place.Z * metresPerUnit);
    }

    /// <summary>
    /// The player whose share of the region an item drop counts against; none if that is not known. Releases that lack it must be able to read the bytes
    /// of <see cref="Write"/>, so logs, transfers and rows carry it beside them.
    /// </summary>
    public PlayerId DroppedBy { get; init; }

    /// <summary>Who built or dropped it.</summary>
    public PlayerId Owner => Structure?.Owner ?? DroppedBy;

    /// <summary>The definition of a structure.</summary>
    public StructureKind Kind => GameContent.Standard.FindStructure(Item.Number) ?? throw new InvalidOperationException($"Body {Body.Id} is no structure.");

    /// <summary>What a structure has taken.</summary>
    public uint Blows => Structure is null ? 0 : Units - 1;

    /// <summary>Where it is as snapshots tell it.</summary>
    public EntityFrame Frame()
    {
        var turn = new Rotation(Body.Rotation.X, Body.Rotation.Y, Body.Rotation.Z, Body.Rotation.W);
        return new EntityFrame(GridPlace.Of(Body.Place), SmallestThree.Pack(turn), false, default);
    }

    /// <summary>Adds the materials that it consists of, and those that are kept in it.</summary>
    public void AddMaterials(ref MaterialAmounts sum)
    {
        var content = GameContent.Standard;
        if (Structure is null)
        {
            content.AddMaterials(ref sum, Item, Units);
            return;
        }

        content.AddMaterials(ref sum, content.FindStructure(Item.Number)!.Takes);
        content.AddMaterials(ref sum, Structure.Contents);
    }

    /// <summary>The same, awake: it finds out anew what it lies on.</summary>
    public EntityRecord Awake() => this with { Body = Body with { IsAsleep = false, RestTicks = 0, Island = Body.Id } };

    public void Write(ref WireWriter writer)
    {
        writer.UInt64(Body.Id.Value);
        writer.Byte(Item.Number);
        writer.UInt32(Units);
        writer.UInt64(BitConverter.DoubleToUInt64Bits(Body.X));
        writer.UInt64(BitConverter.DoubleToUInt64Bits(Body.Y));
        writer.UInt64(BitConverter.DoubleToUInt64Bits(Body.Z));
        writer.Vector3(new Vector3(Body.Rotation.X, Body.Rotation.Y, Body.Rotation.Z));
        writer.Single(Body.Rotation.W);
        writer.Vector3(Body.Velocity);
        writer.Vector3(Body.Spin);
        writer.UInt64(Body.Island.Value);
        writer.UInt16(Body.RestTicks);
        writer.Byte(Body.IsAsleep ? (byte)1 : (byte)0);
        Structure?.Write(ref writer, GameContent.Standard.FindStructure(Item.Number)!);
    }

    /// <summary>Reads an entity; whether there can be such a one, <see cref="RegionEntities.Add"/> says.</summary>
    public static EntityRecord Read(ref WireReader reader)
    {
        var id = new BodyId(reader.UInt64());
        var (item, units) = (new Item(reader.Byte()), reader.UInt32());
        var kind = GameContent.Standard.FindStructure(item.Number);
        if ((kind is null && GameContent.Standard.Find(item) is null) || units is 0 or > UnitsMax)
            reader.Fail();

        var (x, y, z) = (Double(ref reader), Double(ref reader), Double(ref reader));
        var entity = kind is null ? AtRest(id, item, units, x, y, z) : new EntityRecord(BodyRecord.AtRest(id, kind.Shape, 0, x, y, z), item, units);
        var turned = reader.Vector3();
        entity = entity with
        {
            Body = entity.Body with
            {
                Rotation = new Vector4(turned, reader.Single()),
                Velocity = reader.Vector3(),
                Spin = reader.Vector3(),
                Island = new BodyId(reader.UInt64()),
                RestTicks = reader.UInt16(),
                IsAsleep = reader.Byte() != 0,
            },
        };
        return kind is null ? entity : entity with { Structure = Structure.Read(ref reader, kind) };
    }

    private static double Double(ref WireReader reader) => BitConverter.UInt64BitsToDouble(reader.UInt64());
}
