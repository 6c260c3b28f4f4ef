using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.World.Space;

namespace PlanetarySurvival.World.Bodies;

/// <summary>The directions of a body's own x, y and z: the columns of its rotation matrix.</summary>
internal readonly struct BodyAxes(FloatVector x, FloatVector y, FloatVector z)
{
    public readonly FloatVector X = x;
    public readonly FloatVector Y = y;
    public readonly FloatVector Z = z;

    /// <summary>Those of something that stands at a place and faces a yaw in 1/65536 turn.</summary>
    public static BodyAxes Upright(DoubleVector place, ushort yaw)
    {
        var frame = new SurfaceFrame(place);
        var (sine, cosine) = Angle.SineCosine(yaw);
        return new BodyAxes(
            FloatVector.From(frame.Right * cosine - frame.Forward * sine), FloatVector.From(frame.Up),
            FloatVector.From(frame.Forward * cosine + frame.Right * sine));
    }

    public Rotation ToRotation()
    {
        var rotation = BodyRotation.Of(this);
        return new Rotation(rotation.X, rotation.Y, rotation.Z, rotation.W);
    }

    /// <summary>Axes that are given in the body's own frame, in the world's.</summary>
    public BodyAxes Out(in BodyAxes own) => new(Out(own.X), Out(own.Y), Out(own.Z));

    /// <summary>From the body's own frame to the world's.</summary>
    public FloatVector Out(FloatVector own) => X * own.X + Y * own.Y + Z * own.Z;

    /// <summary>From the world's frame to the body's own.</summary>
    public FloatVector In(FloatVector world) => new(FloatVector.Dot(X, world), FloatVector.Dot(Y, world), FloatVector.Dot(Z, world));
}
