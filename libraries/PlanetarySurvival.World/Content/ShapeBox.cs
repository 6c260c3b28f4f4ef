using System.Numerics;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Space;

namespace PlanetarySurvival.World.Content;

/// <summary>One box of a piece or plant. The axes are those of its foot: x is right, y is up and z is forward.</summary>
/// <param name="Middle">Its centre, in metres from the foot.</param>
/// <param name="Half">Half its width, height and depth in metres.</param>
/// <param name="Tilt">How it rises towards +z, in 1/65536 turn.</param>
/// <param name="Colour">As 0xRRGGBB in sRGB, for clients that have no model of their own.</param>
/// <param name="IsSolid">False for what is only drawn, such as leaves.</param>
public readonly record struct ShapeBox(Vector3 Middle, Vector3 Half, short Tilt, uint Colour, bool IsSolid)
{
    /// <summary><see cref="Tilt"/> as a rotation.</summary>
    public Rotation Rotation => Axes.ToRotation();

    internal BodyAxes Axes
    {
        get
        {
            var (sine, cosine) = Angle.SineCosine((ushort)Tilt);
            return new BodyAxes(new(1, 0, 0), new(0, (float)cosine, (float)-sine), new(0, (float)sine, (float)cosine));
        }
    }
}
