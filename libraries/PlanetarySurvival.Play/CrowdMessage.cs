using System.Runtime.InteropServices;
using PlanetarySurvival.Client;

namespace PlanetarySurvival.Play;

/// <summary>The far tier on its way to the page. As JSON objects, a thousand players would take most of a frame to parse.</summary>
/// <remarks><code>
/// floats  field
///      7  body, as a placement of <see cref="Wire"/>
///      9  positions of the head and the left and right hand
///      1  the low 16 bits of the player's id, which choose its colour
/// </code></remarks>
internal static class CrowdMessage
{
    private const int Floats = 17;

    public static byte[] ToBytes(ReadOnlySpan<AvatarView> crowd)
    {
        var bytes = new byte[crowd.Length * Floats * sizeof(float)];
        var numbers = MemoryMarshal.Cast<byte, float>(bytes.AsSpan());
        foreach (ref readonly var other in crowd)
        {
            var (feet, turn) = other.Body;
            var (head, left, right) = (other.Head.Position, other.Left.Position, other.Right.Position);
            ReadOnlySpan<float> one =
            [
                feet.X, feet.Y, -feet.Z, -turn.X, -turn.Y, turn.Z, turn.W,
                head.X, head.Y, -head.Z, left.X, left.Y, -left.Z, right.X, right.Y, -right.Z, (ushort)other.Id.Value,
            ];
            one.CopyTo(numbers);
            numbers = numbers[Floats..];
        }

        return bytes;
    }
}
