using System.Runtime.InteropServices;
using PlanetarySurvival.Contracts.Players;

namespace PlanetarySurvival.Contracts.Snapshots;

/// <summary>The type of a replicated entity. The values are sent, so new ones are only appended.</summary>
public enum EntityKind : byte
{
    /// <summary>A player, with head, hands and fingers.</summary>
    Avatar = 0,

    /// <summary>A spherical rigid body.</summary>
    Ball = 1,

    /// <summary>A box-shaped rigid body, or a structure.</summary>
    Box = 2,

    /// <summary>An item drop of an item from 256 on. Sent only after a <see cref="Protocol.GameHello"/>.</summary>
    BagDrop = 3,

    /// <summary>An entity of a type that the game defines. Sent only after a <see cref="Protocol.GameHello"/>.</summary>
    GameEntity = 4,
}

/// <summary>The immutable properties of an entity, sent when it appears.</summary>
/// <param name="Kind">The entity type.</param>
/// <param name="Id">The <see cref="PlayerId"/> of an avatar, or the id of a body.</param>
/// <param name="Item">The item that an item drop holds, or the structure type.</param>
/// <param name="HalfX">The half extent along the body's local x axis in 1/100 m; for a sphere, the radius.</param>
/// <param name="HalfY">The half extent along its local y axis.</param>
/// <param name="HalfZ">The half extent along its local z axis.</param>
/// <param name="Owner">The player who built a structure.</param>
public readonly record struct EntityTraits(
    EntityKind Kind, ulong Id, Item Item = default, byte HalfX = 0, byte HalfY = 0, byte HalfZ = 0, PlayerId Owner = default)
{
    /// <summary>Units of <see cref="HalfX"/> per metre.</summary>
    public const int HalfStepsPerMetre = 100;

    /// <summary>The item of a <see cref="EntityKind.BagDrop"/>, or the type of a <see cref="EntityKind.GameEntity"/>. Their <see cref="Item"/> is 0.</summary>
    public ushort Number { get; init; }

    /// <summary>Creates the traits of an avatar.</summary>
    public static EntityTraits Avatar(PlayerId id) => new(EntityKind.Avatar, id.Value);
}

/// <summary>The quantised state of an entity in one tick.</summary>
/// <param name="Place">For an avatar, the point between the feet; for a body, its centre.</param>
/// <param name="Turn">For an avatar, the yaw in 1/4096 turn; for a body, the rotation packed by <see cref="SmallestThree"/>.</param>
/// <param name="IsGhost">Whether a neighbouring server simulates the entity.</param>
/// <param name="Pose">The pose of an avatar's head, hands and fingers.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct EntityFrame(GridPlace Place, uint Turn, bool IsGhost, QuantisedPose Pose)
{
    /// <summary>Steps of an avatar's yaw per full turn.</summary>
    public const int YawSteps = 4096;

    /// <summary>
    /// Changes with each teleport of an avatar, for a client with <see cref="Protocol.ProtocolExtensions.Teleports"/>; 0 to 15.
    /// </summary>
    public byte TeleportCount { get; init; }

    /// <summary>Rounds a yaw in 1/65536 turn to one of <see cref="YawSteps"/> steps.</summary>
    public static uint Yaw(ushort yaw) => (yaw + 8u) / 16 % YawSteps;
}
