using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Space;

namespace PlanetarySurvival.World.Structures;

/// <summary>The upright line through a player or walker: to the centres of its outer spheres, and a step beyond each.</summary>
internal readonly struct BodyLine
{
    private const float HalfMetres = 1;

    private readonly DoubleVector _middle;
    private readonly FloatVector _half;

    public BodyLine(DoubleVector feet)
    {
        var up = feet.NormalizedOr(default);
        (_middle, _half) = (feet + up * (PlayerSize.HeightMetres / 2), FloatVector.From(up * HalfMetres));
    }

    /// <summary>Adds those of some boxes that are within a distance of the line, and maybe some more.</summary>
    public void AddWithin(float metres, ReadOnlySpan<SolidBox> boxes, List<SolidBox> near)
    {
        foreach (ref readonly var box in boxes)
        {
            if (box.SquareMetresTo(_middle, _half) <= metres * metres)
                near.Add(box);
        }
    }
}
