using System.Buffers.Binary;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.World.Movement;

namespace PlanetarySurvival.Game;

/// <summary>
/// A player's movement factors. Each change begins a generation, and each input names the generation that its client predicted it with, so
/// both sides change at the same input. The previous generation is honoured for a second.
/// </summary>
/// <remarks>The first bytes of a player's component 0: Factors (2), Previous (2), their generations (1 + 1), ChangedAtInput (4).</remarks>
internal readonly record struct Mobility(
    MovementFactors Factors, MovementFactors Previous, byte Generation, byte PreviousGeneration, uint ChangedAtInput)
{
    public const int Size = 10;

    /// <summary>Generation 0 is that of a client which has been told nothing.</summary>
    public const int Generations = 8;

    /// <summary>Inputs carry the generation in the highest three bits of their buttons.</summary>
    private const int Shift = 5;

    private const uint GraceInputs = 90;

    public static Mobility In(ReadOnlySpan<byte> block)
    {
        if (block is not [0, ..])
            return default;

        Span<byte> bytes = stackalloc byte[Size];
        var stored = ComponentBlock.Find(block, 0);
        stored[..Math.Min(Size, stored.Length)].CopyTo(bytes);
        return new Mobility(
            new MovementFactors((sbyte)bytes[0], (sbyte)bytes[1]), new MovementFactors((sbyte)bytes[2], (sbyte)bytes[3]),
            (byte)(bytes[4] % Generations), bytes[5], BinaryPrimitives.ReadUInt32LittleEndian(bytes[6..]));
    }

    public static int GenerationOf(in PlayerInput input) => (byte)input.Buttons >> Shift;

    public static PlayerInput WithGeneration(in PlayerInput input, int generation) =>
        input with { Buttons = (PlayerButtons)((byte)input.Buttons & ((1 << Shift) - 1) | generation << Shift) };

    public Mobility ChangedTo(MovementFactors factors, uint input) =>
        factors == Factors ? this : new Mobility(factors, Factors, (byte)(Generation % (Generations - 1) + 1), Generation, input);

    /// <summary>A client that names no generation cannot predict any factors. It is slowed down, but never sped up.</summary>
    public MovementFactors For(int generation, uint input) => generation == Generation ? Factors
        : generation == PreviousGeneration && input - ChangedAtInput <= GraceInputs ? Previous
        : generation == 0 ? new MovementFactors(Math.Min(Factors.SpeedPercent, default), Math.Min(Factors.JumpPercent, default))
        : Factors;

    public void Write(Span<byte> bytes)
    {
        bytes[0] = (byte)Factors.SpeedPercent;
        bytes[1] = (byte)Factors.JumpPercent;
        bytes[2] = (byte)Previous.SpeedPercent;
        bytes[3] = (byte)Previous.JumpPercent;
        bytes[4] = Generation;
        bytes[5] = PreviousGeneration;
        BinaryPrimitives.WriteUInt32LittleEndian(bytes[6..], ChangedAtInput);
    }
}
