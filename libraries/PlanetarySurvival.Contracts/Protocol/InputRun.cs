using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Snapshots;

namespace PlanetarySurvival.Contracts.Protocol;

/// <summary>What an action is judged by, beside its input.</summary>
/// <param name="Pose">The pose when the player acted.</param>
/// <param name="View">What the player saw then.</param>
/// <param name="Tail">What a game's action has beyond six bytes, at most 58; see <see cref="MessageKind.ActionTail"/>.</param>
public readonly record struct ActionContext(QuantisedPose Pose, ActionView View, ReadOnlyMemory<byte> Tail);

/// <summary>
/// Replaces <see cref="InputPacket"/> with <see cref="ProtocolExtensions.InputRuns"/>: consecutive inputs, delta-compressed so that a
/// repeat takes a few bits, and each action with its <see cref="ActionContext"/>. It is a view of the message's bytes.
/// </summary>
/// <remarks><code>
/// offset  size  field
///      0     1  Kind           10
///      1     4  SnapshotTick   as in InputPacket
///      5     4  SnapshotMask
///      9     4  FirstSequence
///     13     1  Count          bits 0 to 6: the number of inputs less 1; bit 7: the client has newer inputs
///     14  0/35  Pose           of the last input; absent if bit 7 is set
///      .     1  ActionCount    0 to 6
///      .     n  Actions        each: the index of its input (1), which rises; PlayerAction; QuantisedPose; ActionView; tail length (1); tail
///      .     m  Inputs         a bit stream, padded with zeros
///      .     k  Frames         of streams, only with ProtocolExtensions.Streams; see SpokenFrame
/// </code></remarks>
public readonly ref struct InputRun
{
    /// <summary>The most inputs in one message: a round trip of 1.4 s.</summary>
    public const int InputsMax = 128;

    /// <summary>The most actions in one message.</summary>
    public const int ActionsMax = 6;

    /// <summary>The maximum message size in bytes. The frames of streams may add to it, up to the size of a datagram.</summary>
    public const int SizeMax = 1100;

    internal const int TailBytesMax = 58;

    private const int HeaderSizeMax = 15 + QuantisedPose.Size;
    private const int ActionSizeMax = 2 + PlayerAction.Bytes + QuantisedPose.Size + ActionView.SizeMax + TailBytesMax;
    private const int HasNewer = 0x80;

    private readonly ReadOnlySpan<byte> _actions;

    private InputRun(
        SnapshotsSeen seen, uint firstSequence, QuantisedPose? pose, ReadOnlySpan<PlayerInput> inputs, ReadOnlySpan<byte> actions)
    {
        Seen = seen;
        FirstSequence = firstSequence;
        Pose = pose;
        Inputs = inputs;
        _actions = actions;
    }

    /// <summary>The snapshots received on this connection.</summary>
    public SnapshotsSeen Seen { get; }

    /// <summary>The sequence number of the first input.</summary>
    public uint FirstSequence { get; }

    /// <summary>The pose of the last input, which is the client's newest; null if the client has more inputs than fit.</summary>
    public QuantisedPose? Pose { get; }

    /// <summary>The inputs, one per tick, in order.</summary>
    public ReadOnlySpan<PlayerInput> Inputs { get; }

    /// <summary>Any number of <see cref="SpokenFrame"/>s.</summary>
    internal ReadOnlySpan<byte> Frames { get; private init; }

    /// <summary>Writes a message with as many of the inputs as fit, and returns its length.</summary>
    /// <param name="buffer">At least <see cref="SizeMax"/> bytes.</param>
    /// <param name="seen">The snapshots received on this connection.</param>
    /// <param name="firstSequence">The sequence number of the first input.</param>
    /// <param name="inputs">At least one, up to the client's newest.</param>
    /// <param name="pose">The pose of the newest input.</param>
    /// <param name="contextOf">Returns the context of the action in the input with a sequence number.</param>
    public static int Write(
        Span<byte> buffer, SnapshotsSeen seen, uint firstSequence, ReadOnlySpan<PlayerInput> inputs, in QuantisedPose pose,
        Func<uint, ActionContext> contextOf)
    {
        ArgumentNullException.ThrowIfNull(contextOf);
        ArgumentOutOfRangeException.ThrowIfZero(inputs.Length, nameof(inputs));
        Span<byte> stream = stackalloc byte[SizeMax];
        var code = new InputCode();
        int count = 0, actions = 0;
        var streamWriter = new BitWriter(stream);
        for (; count < Math.Min(inputs.Length, InputsMax); count++)
        {
            var withNext = actions + (inputs[count].Action.Kind == PlayerActionKind.None ? 0 : 1);
            if (withNext > ActionsMax || HeaderSizeMax + withNext * ActionSizeMax + streamWriter.Bits / 8 + InputCode.BytesMax > SizeMax)
                break;

            code.Write(ref streamWriter, inputs[count]);
            actions = withNext;
        }

        var writer = new WireWriter(buffer);
        writer.Byte((byte)MessageKind.InputRun);
        writer.UInt32(seen.Tick);
        writer.UInt32(seen.Mask);
        writer.UInt32(firstSequence);
        writer.Byte((byte)((count - 1) | (count < inputs.Length ? HasNewer : 0)));
        if (count == inputs.Length)
            pose.Write(ref writer);
        writer.Byte((byte)actions);
        for (var i = 0; i < count; i++)
        {
            if (inputs[i].Action.Kind != PlayerActionKind.None)
                WriteAction(ref writer, i, inputs[i].Action, contextOf(firstSequence + (uint)i));
        }

        writer.Bytes(stream[..streamWriter.Finish()]);
        return writer.Length;
    }

    /// <summary>
    /// Reads a message, using a buffer of at least <see cref="InputsMax"/> inputs. Returns false if it is malformed or of another kind.
    /// </summary>
    public static bool TryRead(ReadOnlySpan<byte> bytes, Span<PlayerInput> inputs, out InputRun run)
    {
        run = default;
        var reader = new WireReader(bytes);
        var kind = (MessageKind)reader.Byte();
        var seen = new SnapshotsSeen(reader.UInt32(), reader.UInt32());
        var first = reader.UInt32();
        var countField = reader.Byte();
        QuantisedPose? pose = (countField & HasNewer) == 0 ? QuantisedPose.Read(ref reader) : null;
        var (count, actionCount) = ((countField & ~HasNewer) + 1, reader.Byte());
        if (kind != MessageKind.InputRun || first == 0 || first > uint.MaxValue - (uint)count ||
            actionCount > ActionsMax || bytes.Length > ProtocolLimits.DatagramBytesMax)
            return false;

        inputs = inputs[..count];
        inputs.Clear();
        var actions = bytes[^reader.Remaining..];
        for (int i = 0, previous = -1; i < actionCount; i++)
        {
            var index = ReadAction(ref reader, out var action, out _, out _, out _);
            if (reader.Failed || index <= previous || index >= count)
                return false;
            inputs[previous = index] = new PlayerInput { Action = action };
        }

        actions = actions[..^reader.Remaining];
        var bits = new BitReader(reader.Bytes(reader.Remaining));
        var code = new InputCode();
        foreach (ref var input in inputs)
            input = code.Read(ref bits) with { Action = input.Action };
        run = new InputRun(seen, first, pose, inputs, actions) { Frames = bits.TakeRest() };
        return !reader.Failed && bits.Complete && SpokenFrame.AreValid(run.Frames);
    }

    /// <summary>Reads the context of the action in one of <see cref="Inputs"/>. Returns false if that has none.</summary>
    public bool TryGetContext(int index, out QuantisedPose pose, out ActionView view, out ReadOnlySpan<byte> tail)
    {
        var reader = new WireReader(_actions);
        do
        {
            if (ReadAction(ref reader, out _, out pose, out view, out tail) == index && !reader.Failed)
                return true;
        }
        while (reader.Remaining > 0);

        return false;
    }

    private static void WriteAction(ref WireWriter writer, int index, in PlayerAction action, in ActionContext context)
    {
        ArgumentOutOfRangeException.ThrowIfGreaterThan(context.Tail.Length, TailBytesMax, nameof(context));
        writer.Byte((byte)index);
        action.Write(ref writer);
        context.Pose.Write(ref writer);
        context.View.Write(ref writer);
        writer.Byte((byte)context.Tail.Length);
        writer.Bytes(context.Tail.Span);
    }

    private static int ReadAction(
        scoped ref WireReader reader, out PlayerAction action, out QuantisedPose pose, out ActionView view, out ReadOnlySpan<byte> tail)
    {
        var index = reader.Byte();
        action = PlayerAction.Read(ref reader);
        pose = QuantisedPose.Read(ref reader);
        view = ActionView.Read(ref reader);
        tail = reader.Bytes(reader.Byte());
        if (tail.Length > TailBytesMax)
            reader.Fail();
        return index;
    }
}
