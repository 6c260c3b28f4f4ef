using System.Buffers.Binary;
using System.Numerics;
using PlanetarySurvival.World.Movement;
using PlanetarySurvival.World.Space;

namespace PlanetarySurvival.Game;

/// <summary>A change of a player's velocity that no input has applied yet. The default is none.</summary>
/// <param name="Velocity">In m/s, rounded as it is stored.</param>
/// <param name="AtInput">The lowest byte of the number of the last input before it.</param>
/// <remarks>48 bits, from the lowest: AtInput (8), then X, Y and Z (13 each, signed, in 1/64 m/s).</remarks>
internal readonly record struct PlayerPush(Vector3 Velocity, byte AtInput)
{
    public const int Size = 6;

    private const int AxisBits = 13;
    private const float StepsPerMetre = 64;

    public bool IsNone => Velocity == Vector3.Zero;

    /// <summary>Rounds a velocity, and limits it to the highest speed of a body.</summary>
    public static PlayerPush Of(Vector3 velocity, uint input)
    {
        var steps = Propulsion.Bounded(DoubleVector.From(velocity)).ToSingle() * StepsPerMetre;
        return new(new Vector3(MathF.Round(steps.X), MathF.Round(steps.Y), MathF.Round(steps.Z)) / StepsPerMetre, (byte)input);
    }

    public static PlayerPush Read(ReadOnlySpan<byte> bytes)
    {
        var bits = BinaryPrimitives.ReadUInt32LittleEndian(bytes[1..]) | (long)bytes[5] << 32;
        return new PlayerPush(new Vector3(Axis(0), Axis(1), Axis(2)) / StepsPerMetre, bytes[0]);

        long Axis(int index) => bits << (64 - (index + 1) * AxisBits) >> (64 - AxisBits);
    }

    /// <summary>The sum is as old as the older push.</summary>
    public PlayerPush Plus(PlayerPush later) => IsNone ? later : Of(Velocity + later.Velocity, AtInput);

    public void Write(Span<byte> bytes)
    {
        var bits = Axis(Velocity.X) | Axis(Velocity.Y) << AxisBits | Axis(Velocity.Z) << 2 * AxisBits;
        bytes[0] = AtInput;
        BinaryPrimitives.WriteUInt32LittleEndian(bytes[1..], (uint)bits);
        bytes[5] = (byte)(bits >> 32);

        static long Axis(float metres) => (long)(metres * StepsPerMetre) & ((1 << AxisBits) - 1);
    }
}
