namespace PlanetarySurvival.World.Bodies;

/// <summary>Why a <see cref="BodyWorld"/> rejects a body.</summary>
public enum BodyRefusal : byte
{
    /// <summary>The body was added.</summary>
    None = 0,

    /// <summary>The region already has <see cref="BodyWorld.BodiesMax"/> bodies.</summary>
    RegionFull = 1,

    /// <summary>The id is 0.</summary>
    IdMissing = 2,

    /// <summary>Another body has the same id.</summary>
    IdTaken = 3,

    /// <summary>The shape kind is unknown, or its size is out of range.</summary>
    ShapeOutOfBounds = 4,

    /// <summary>The mass is outside <see cref="BodyWorld.MassKilogramsMin"/> to <see cref="BodyWorld.MassKilogramsMax"/>.</summary>
    MassOutOfBounds = 5,

    /// <summary>Friction is outside 0 to <see cref="BodyWorld.FrictionMax"/>, or restitution is outside 0 to 1.</summary>
    SurfaceOutOfBounds = 6,

    /// <summary>A coordinate, velocity or rotation is not finite.</summary>
    NotFinite = 7,

    /// <summary>The length of the rotation quaternion differs from 1 by more than 0.001.</summary>
    RotationNotUnit = 8,

    /// <summary>
    /// The speed exceeds <see cref="BodyWorld.SpeedMetresPerSecondMax"/>, or the spin exceeds <see cref="BodyWorld.SpinRadiansPerSecondMax"/>.
    /// </summary>
    TooFast = 9,

    /// <summary>The body is more than <see cref="BodyWorld.MarginMetres"/> outside the region, or at the planet's centre.</summary>
    OutsideRegion = 10,
}
