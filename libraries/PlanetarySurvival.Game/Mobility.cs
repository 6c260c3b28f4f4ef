using System.Buffers.Binary;
using System.Numerics;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.World.Movement;

namespace PlanetarySurvival.Game;

/// <summary>
/// A player's movement factors and pending pushes. Each change begins a generation, and each input names the generation that its client
/// predicted it with, so both sides change at the same input. A client has a second to name a new generation.
/// </summary>
/// <remarks>
/// The first bytes of a player's component 0: speed and jump of Factors (2) and of Previous (2), their generations (1 + 1), and
/// ChangedAtInput (4). The extension follows the hands: jetpack of Previous and of Factors (1 + 1), Queued (6), Offered (6), and
/// OfferedGeneration (1). It is all zeros, and takes no room, unless a push is pending or the jetpack has a factor.
/// </remarks>
internal readonly record struct Mobility(
    MovementFactors Factors, MovementFactors Previous, byte Generation, byte PreviousGeneration, uint ChangedAtInput)
{
    public const int Size = 10;

    /// <summary>The most bytes of a player's component 0.</summary>
    public const int ExtendedSize = StoredAt + ExtensionSize;

    /// <summary>Where a client finds the extension: in a part of the right hand's slot that is otherwise sent as zeros.</summary>
    public const int SentAt = Size + HeldEntity.HeaderSize;

    /// <summary>Generation 0 is that of a client which has been told nothing.</summary>
    public const int Generations = 8;

    public const int GraceInputs = 90;

    private const int StoredAt = HeldEntity.PlayerBytes;
    private const int ExtensionSize = 3 + 2 * PlayerPush.Size;

    /// <summary>Inputs carry the generation in the highest three bits of their buttons.</summary>
    private const int Shift = 5;

    /// <summary>The push that the client is told of. The first input that names its generation, or a later one, applies it.</summary>
    public PlayerPush Offered { get; init; }

    /// <summary>0 if no push is offered.</summary>
    public byte OfferedGeneration { get; init; }

    /// <summary>The sum of the later pushes. It is offered next, so that no push changes while the client predicts it.</summary>
    public PlayerPush Queued { get; init; }

    public bool IsPushed => OfferedGeneration != 0;

    private byte NextGeneration => (byte)(Generation % (Generations - 1) + 1);

    public static bool IsExtendedIn(ReadOnlySpan<byte> block) => block is [0, > StoredAt, ..];

    public static Mobility In(ReadOnlySpan<byte> block, int extensionAt = StoredAt)
    {
        if (block is not [0, ..])
            return default;

        Span<byte> bytes = stackalloc byte[Size];
        var stored = ComponentBlock.Find(block, 0);
        stored[..Math.Min(Size, stored.Length)].CopyTo(bytes);
        var mobility = new Mobility(
            new MovementFactors((sbyte)bytes[0], (sbyte)bytes[1]), new MovementFactors((sbyte)bytes[2], (sbyte)bytes[3]),
            (byte)(bytes[4] % Generations), bytes[5], BinaryPrimitives.ReadUInt32LittleEndian(bytes[6..]));
        return stored.Length > extensionAt ? mobility.With(stored[extensionAt..]) : mobility;
    }

    public static int GenerationOf(in PlayerInput input) => (byte)input.Buttons >> Shift;

    public static PlayerInput WithGeneration(in PlayerInput input, int generation) =>
        input with { Buttons = (PlayerButtons)((byte)input.Buttons & ((1 << Shift) - 1) | generation << Shift) };

    /// <summary>Factors and a push that come together share one generation.</summary>
    public Mobility ChangedTo(MovementFactors factors, uint input, PlayerPush push = default)
    {
        var changed = factors == Factors ? this : this with
        {
            Factors = factors,
            Previous = Factors,
            Generation = NextGeneration,
            PreviousGeneration = Generation,
            ChangedAtInput = input,
        };
        return push.IsNone ? changed
            : IsPushed ? changed with { Queued = Queued.Plus(push) }
            : changed with { Offered = push, Generation = NextGeneration, OfferedGeneration = NextGeneration };
    }

    public Mobility WithoutPushes() => this with { Offered = default, OfferedGeneration = 0, Queued = default };

    /// <summary>A client that names no generation cannot predict any factors. It is slowed down, but never sped up.</summary>
    public MovementFactors For(int generation, uint input) => generation == Generation ? Factors
        : HadPrevious(generation) && input - ChangedAtInput <= GraceInputs ? Previous
        : generation == 0 ? Factors.AtMostStandard
        : Factors;

    /// <summary>Returns what is left after one step of the player.</summary>
    /// <param name="generation">That of the step's input; 0 without one.</param>
    /// <param name="input">The number of the last input.</param>
    /// <param name="ticksBehind">Ticks for which the client has sent no input. They count towards the grace like inputs.</param>
    /// <param name="push">What the step must add to the velocity first.</param>
    public Mobility After(int generation, uint input, int ticksBehind, out Vector3 push)
    {
        // Pushes use generations up, so the previous one may soon be that of the present factors.
        var next = generation == Generation ? this with { Previous = Factors } : this;
        var isNamed = KnowsOffered(generation);
        push = Vector3.Zero;
        if (!IsPushed || (!isNamed && (byte)(input - Offered.AtInput) + ticksBehind <= GraceInputs))
            return next;

        push = isNamed ? Offered.Velocity : Offered.Velocity + Queued.Velocity;
        return isNamed ? next.WithoutPushes().ChangedTo(Factors, input, Queued) : next.WithoutPushes();
    }

    /// <summary>Returns a player's component 0 with this mobility, in a buffer of <see cref="ExtendedSize"/> zeros.</summary>
    public Span<byte> Replace(scoped ReadOnlySpan<byte> block, Span<byte> buffer)
    {
        ComponentBlock.Find(block, 0).CopyTo(buffer);
        Write(buffer, StoredAt);
        return buffer;
    }

    public void Write(Span<byte> bytes, int extensionAt)
    {
        bytes[0] = (byte)Factors.SpeedPercent;
        bytes[1] = (byte)Factors.JumpPercent;
        bytes[2] = (byte)Previous.SpeedPercent;
        bytes[3] = (byte)Previous.JumpPercent;
        bytes[4] = Generation;
        bytes[5] = PreviousGeneration;
        BinaryPrimitives.WriteUInt32LittleEndian(bytes[6..], ChangedAtInput);

        var extension = bytes[extensionAt..];
        extension[0] = (byte)Previous.JetpackPercent;
        extension[1] = (byte)Factors.JetpackPercent;
        Queued.Write(extension[2..]);
        Offered.Write(extension[8..]);
        extension[14] = OfferedGeneration;
    }

    private Mobility With(ReadOnlySpan<byte> extension)
    {
        Span<byte> bytes = stackalloc byte[ExtensionSize];
        extension[..Math.Min(ExtensionSize, extension.Length)].CopyTo(bytes);
        return this with
        {
            Previous = Previous with { JetpackPercent = (sbyte)bytes[0] },
            Factors = Factors with { JetpackPercent = (sbyte)bytes[1] },
            Queued = PlayerPush.Read(bytes[2..]),
            Offered = PlayerPush.Read(bytes[8..]),
            OfferedGeneration = bytes[14],
        };
    }

    // If the factors changed after the offer, a client that has not heard of the push has the previous factors too.
    private bool HadPrevious(int generation) =>
        generation == PreviousGeneration || (KnowsOffered(PreviousGeneration) && !KnowsOffered(generation));

    private bool KnowsOffered(int generation) => IsPushed && generation != 0 && AgeOf(generation) <= AgeOf(OfferedGeneration);

    private int AgeOf(int generation) => (Generation - generation + Generations - 1) % (Generations - 1);
}
