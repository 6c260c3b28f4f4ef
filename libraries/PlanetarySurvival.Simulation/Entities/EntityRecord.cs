using System.Numerics;
using PlanetarySurvival.Contracts.Snapshots;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Movement;
using PlanetarySurvival.World.Space;

namespace PlanetarySurvival.Simulation.Entities;

/// <summary>The state of anything in a region that is not a player: an item drop, a structure, or an entity of the game.</summary>
/// <param name="Body">The entity's position and motion.</param>
/// <param name="Item">The item that an item drop holds, or a structure's type.</param>
/// <param name="Units">An item drop's quantity. For a structure, 1 plus its damage points; otherwise 1.</param>
/// <param name="Structure">A structure's owner and contents; otherwise null.</param>
internal readonly record struct EntityRecord(BodyRecord Body, ItemId Item, uint Units, Structure? Structure = null)
{
    /// <summary>The units of a material in the largest item drop: a cube of 1.27 m.</summary>
    public const uint UnitsMax = 255 * PlayerAction.UnitsPerSize;

    // Items are compressed: 64 units of stone, one voxel, are a cube of 0.2 m that weighs 16 kg. All items have that density.
    private const double MetresOfCube = 0.05;
    private const uint GramsOfCube = 250;
    private const float Friction = 0.8f;
    private const float Restitution = 0.1f;

    /// <summary>
    /// The player whose share of the region an item drop counts against; none if that is not known. The stored encoding
    /// has no room for it, so logs, transfers and rows carry it separately.
    /// </summary>
    public PlayerId DroppedBy { get; init; }

    /// <summary>Whether the standard content does not determine its shape, which is therefore stored.</summary>
    public bool HasOwnShape { get; init; }

    public RecordKind Kind { get; init; } = Structure is null ? RecordKind.Drop : RecordKind.Structure;

    /// <summary>The stored form of its kind.</summary>
    public EntityMotion Motion => Kind switch
    {
        RecordKind.Drop or RecordKind.Structure => EntityMotion.None,
        RecordKind.Static => EntityMotion.Static,
        RecordKind.Rigid => EntityMotion.Rigid,
        RecordKind.Walker => EntityMotion.Walking,
        _ => EntityMotion.Message,
    };

    /// <summary>The number of the game's entity type.</summary>
    public ushort Type { get; init; }

    /// <summary>Rises when a handler changes it, and when an entity of the game changes its region. Of two copies, the higher one is newer.</summary>
    public uint Revision { get; init; }

    /// <summary>A walker's heading and speed.</summary>
    public Gait Gait { get; init; }

    /// <summary>Whether the game has turned off a structure's collisions.</summary>
    public bool IsPassable { get; init; }

    /// <summary>The entity's <see cref="ComponentBlock"/>; without a body, see <see cref="BodilessFormat"/>.</summary>
    public EntityComponents Components { get; init; }

    public bool IsDrop => Kind == RecordKind.Drop;

    public bool HasBody => Kind != RecordKind.Bodiless;

    public bool IsOfGame => Kind is RecordKind.Static or RecordKind.Rigid or RecordKind.Walker;

    /// <summary>See <see cref="Expiry"/>.</summary>
    public uint ExpiresAt => Components is var components && HasBody ? Expiry.In(components.Bytes) : Expiry.Never;

    /// <summary>Item drops have none: they can wait for a visitor.</summary>
    public WakeTime WakeTime => !HasBody ? BodilessFormat.WakeTimeOf(BodilessFormat.Read(this))
        : IsOfGame && ExpiresAt is not Expiry.Never and var seconds ? new(ExpiresAt: 1000L * seconds)
        : default;

    /// <summary>Whether the entity is neither a rigid body nor a structure.</summary>
    public bool IsOutsidePhysics => Kind is not (RecordKind.Drop or RecordKind.Structure or RecordKind.Rigid);

    /// <summary>Who built or dropped it.</summary>
    public PlayerId Owner => Structure?.Owner ?? DroppedBy;

    /// <summary>A structure's damage points.</summary>
    public uint Blows => Structure is null ? 0 : Units - 1;

    /// <summary>The entity's centre. A walker's body has the position of its feet.</summary>
    public WorldPosition Centre => Kind == RecordKind.Walker ? Vertical.Above(Body.Place, Body.Shape.HalfY) : Body.Place;

    /// <summary>A new item drop. It is a cube, since a ball would roll to the lowest valley, and its size and weight follow from what it holds.</summary>
    /// <param name="id">The entity's id.</param>
    /// <param name="item">What the entity holds.</param>
    /// <param name="units">How much.</param>
    /// <param name="place">The entity's centre.</param>
    /// <param name="content">The world's content; null for the standard one.</param>
    public static EntityRecord AtRest(BodyId id, ItemId item, uint units, WorldPosition place, GameContent? content = null)
    {
        const double metresPerUnit = 1.0 / WorldPosition.UnitsPerMetre;
        return AtRest(id, item, units, place.X * metresPerUnit, place.Y * metresPerUnit, place.Z * metresPerUnit, content);
    }

    /// <summary>The same, at coordinates in metres.</summary>
    public static EntityRecord AtRest(BodyId id, ItemId item, uint units, double x, double y, double z, GameContent? content = null)
    {
        // An item of a newer build weighs as much as a unit of material.
        var unitGrams = (content ?? GameContent.Standard).FindItem(item)?.Grams ?? GramsOfCube;
        var grams = (double)units * unitGrams;
        var half = Math.Max(BodyShape.HalfMetresMin, (float)(Math.Cbrt(grams / GramsOfCube) * MetresOfCube / 2));
        var kilograms = Math.Max(BodyWorld.MassKilogramsMin, (float)(grams / 1000));
        return new EntityRecord(FreeBody(id, BodyShape.Box(half, half, half), kilograms, x, y, z), item, units)
        {
            HasOwnShape = GameContent.Standard.FindItem(item)?.Grams != unitGrams,
        };
    }

    /// <summary>A new structure.</summary>
    public static EntityRecord Built(StructureKind kind, in BodyRecord body, Structure structure) => new(body, kind.Item, 1, structure)
    {
        HasOwnShape = GameContent.Standard.FindStructure(kind.Item.Number) is not { } standard || standard.Shape != kind.Shape ||
            (standard.Machine is null) != (kind.Machine is null),
    };

    /// <summary>A new entity of the game, upright.</summary>
    public static EntityRecord Spawned(BodyId id, EntityType type, WorldPosition place)
    {
        const double metresPerUnit = 1.0 / WorldPosition.UnitsPerMetre;
        var body = FreeBody(id, type.Shape, type.Kilograms, place.X * metresPerUnit, place.Y * metresPerUnit, place.Z * metresPerUnit);
        return new EntityRecord(body with { Rotation = Walking.Upright(place, 0), IsAsleep = type.Motion == EntityMotion.Static }, default, 1)
        {
            Kind = KindOf(type.Motion),
            Type = type.Number,
        };
    }

    /// <summary>A place without a body.</summary>
    public static EntityRecord Bodiless(BodyId id, WorldPosition place)
    {
        var metres = DoubleVector.From(place);
        var body = FreeBody(id, default, 0, metres.X, metres.Y, metres.Z) with { IsAsleep = true };
        return new(body, default, 1) { Kind = RecordKind.Bodiless };
    }

    /// <summary>The kind of a static, rigid or walking entity.</summary>
    public static RecordKind KindOf(EntityMotion motion) =>
        motion == EntityMotion.Static ? RecordKind.Static : motion == EntityMotion.Rigid ? RecordKind.Rigid : RecordKind.Walker;

    /// <summary>An entity that a player holds, as it would be in the world.</summary>
    public static EntityRecord Of(in HeldEntity held, EntityType type, WorldPosition place) =>
        Spawned(held.Id, type, place) with { Revision = held.Revision, Components = new EntityComponents(held.Components) };

    /// <summary>The body of anything but a structure, awake and unrotated.</summary>
    public static BodyRecord FreeBody(BodyId id, BodyShape shape, float kilograms, double x, double y, double z) =>
        new(id, shape, kilograms, Friction, Restitution, x, y, z, new Vector4(0, 0, 0, 1), default, default, id, 0, false);

    /// <summary>A structure's definition; null if it is none, or if its type or recipe is of a newer build. Such a structure is kept as it is.</summary>
    public StructureKind? KindIn(GameContent content) => Structure is not null && content.FindStructure(Item.Number) is { } kind &&
        (kind.Machine?.Work != MachineWork.Make || content.FindRecipe(Structure.State.Recipe) is not null) ? kind : null;

    /// <summary>The entity's type in a game; null if the game gives it no components, or does not know it.</summary>
    public EntityType? TypeIn(GameDefinition game) =>
        Kind == RecordKind.Structure ? game.StructureOf(Item.Number) : IsOfGame ? game.TypeOf(Type) : null;

    /// <summary>The entity's position and rotation as snapshots send them.</summary>
    public EntityFrame Frame() => FrameOf(Centre, Body.Rotation);

    public static EntityFrame FrameOf(WorldPosition centre, Vector4 rotation) =>
        new(GridPlace.Of(centre), SmallestThree.Pack(new Rotation(rotation.X, rotation.Y, rotation.Z, rotation.W)), false, default);

    /// <summary>The items that an item drop, entity or message holds, or that a structure consists of and stores.</summary>
    public Stock Items(GameContent content)
    {
        var components = Components;
        var items = Structure?.State.Items ?? (HasBody ? HeldItems.In(components.Bytes) : BodilessFormat.Read(this).Items);
        if (Structure is not null)
            items.Add(content.FindStructure(Item.Number)?.Cost ?? default);
        if (IsDrop)
            items[Item] = Units;
        return items;
    }

    /// <summary>A new item drop with an <see cref="Expiry"/>. Its revision selects the encoding that has components.</summary>
    public EntityRecord ExpiringAt(uint expiry)
    {
        Span<byte> block = stackalloc byte[Expiry.Size];
        var length = 0;
        Expiry.TrySet(block, ref length, expiry);
        return length == 0 ? this : this with { Components = new EntityComponents(block[..length]), Revision = 1 };
    }

    /// <summary>The same entity of the game, at rest and upright at another place.</summary>
    public EntityRecord At(WorldPosition place)
    {
        var moved = DoubleVector.From(place);
        var body = Body with { X = moved.X, Y = moved.Y, Z = moved.Z, Rotation = Walking.Upright(place, Gait.Yaw) };
        return (this with { Body = body with { Velocity = default, Spin = default }, Gait = new Gait(Gait.Yaw, 0, false, default) })
            .Awake();
    }

    /// <summary>The same entity, awake, so that it finds its contacts again.</summary>
    public EntityRecord Awake() => this with { Body = Body with { IsAsleep = Kind == RecordKind.Static, RestTicks = 0, Island = Body.Id } };
}
