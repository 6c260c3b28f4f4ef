using System.Numerics;

namespace PlanetarySurvival.World.Terrain;

/// <summary>A register's values, multiplied by a scale and with an offset added as they are read. Register 0 holds only zeros.</summary>
internal readonly record struct Operand(int Register, float Scale = 1, float Offset = 0)
{
    public bool IsPlain => Scale == 1 && Offset == 0;
}

/// <summary>A <see cref="Step"/> with registers.</summary>
internal readonly record struct Instruction(Operation Operation, int Item, int Result, Operand A, Operand B, Operand C, bool IsPlain);

/// <summary>
/// What is left of a tape in some boxes: their bounds remove the steps that are constant there, that only pass an operand on, or that
/// nothing needs any more. The results keep their bits. Scratch of one thread.
/// </summary>
internal sealed class Plan
{
    private const int Unused = -1;

    private Instruction[] _instructions = [];
    private int _count;
    private int _firstCount;

    public int Registers { get; private set; }

    /// <summary>The two outputs.</summary>
    public (Operand First, Operand Second) Results { get; private set; }

    public ReadOnlySpan<Instruction> Instructions(bool isFirstOnly = false) => _instructions.AsSpan(0, isFirstOnly ? _firstCount : _count);

    /// <summary>Makes room for any plan of a tape, and keeps the present one, which may be of another tape.</summary>
    public void Reserve(Tape tape)
    {
        if (_instructions.Length < tape.Steps.Length)
            Array.Resize(ref _instructions, tape.Steps.Length);
    }

    /// <summary>Plans two outputs, which may be the same.</summary>
    /// <param name="tape">The planet's.</param>
    /// <param name="first">An output.</param>
    /// <param name="second">The same or a later one.</param>
    /// <param name="bounds">Found up to that output.</param>
    /// <param name="boxes">Those that have the voxels. With none, the plan holds everywhere.</param>
    public void Make(Tape tape, Output first, Output second, BoxBounds bounds, ulong boxes)
    {
        Reserve(tape);
        var end = tape.EndOf(second);
        Span<int> lastUse = stackalloc int[end];
        Span<Step> steps = stackalloc Step[end];
        lastUse.Fill(Unused);
        lastUse[tape[first]] = int.MaxValue;
        lastUse[tape[second]] = int.MaxValue;
        for (var i = end - 1; i >= 0; i--)
        {
            if (lastUse[i] == Unused)
                continue;

            steps[i] = boxes == 0 ? tape.Steps[i] : Simplify(tape.Steps[i], i, bounds, boxes);
            var until = steps[i].Operation == Operation.Copy ? lastUse[i] : i;
            Use(lastUse, steps[i].A, until);
            Use(lastUse, steps[i].B, until);
            Use(lastUse, steps[i].C, until);
        }

        Span<Operand> values = stackalloc Operand[end];
        Span<int> busyUntil = stackalloc int[end + 1];
        _count = 0;
        Registers = 1;
        for (var i = 0; i < end; i++)
        {
            ref readonly var step = ref steps[i];
            if (lastUse[i] == Unused)
                continue;

            values[i] = step.Operation == Operation.Constant ? new Operand(0, 1, step.Offset)
                : step.Operation == Operation.Copy && Tape.TryChain(values[step.A], step.Scale, step.Offset, out var chained) ? chained
                : new Operand(Emit(step, values, busyUntil, i, lastUse[i]), step.Scale, step.Offset);
            if (i == tape[first])
                _firstCount = _count;
        }

        Results = (values[tape[first]], values[tape[second]]);

        static void Use(Span<int> lastUse, int step, int until)
        {
            if (step >= 0)
                lastUse[step] = Math.Max(lastUse[step], until);
        }
    }

    private static Step Simplify(in Step step, int index, BoxBounds bounds, ulong boxes)
    {
        var value = bounds.Low(index, BitOperations.TrailingZeroCount(boxes));
        if (step.Operation == Operation.Constant || bounds.Is(index, value, boxes))
            return new Step(Operation.Constant, Offset: value);

        var (a, b, c) = (step.A, step.B, step.C);
        var passed = step.Operation switch
        {
            Operation.Add => bounds.Is(b, 0, boxes) ? a : bounds.Is(a, 0, boxes) ? b : -1,
            Operation.Multiply => bounds.Is(b, 1, boxes) ? a : bounds.Is(a, 1, boxes) ? b : -1,
            Operation.Min => bounds.IsBelow(a, b, boxes) ? a : bounds.IsBelow(b, a, boxes) ? b : -1,
            Operation.Max => bounds.IsBelow(b, a, boxes) ? a : bounds.IsBelow(a, b, boxes) ? b : -1,
            Operation.Clamp => bounds.IsBelow(b, a, boxes) && bounds.IsBelow(a, c, boxes) ? a : -1,
            Operation.Where => InAll(bounds.AtLeast(a, float.Epsilon)) ? b : InAll(bounds.AtMost(a, 0)) ? c : -1,
            Operation.Mix => InAll(bounds.AtMost(c, 0)) ? a : InAll(bounds.AtLeast(c, 1)) ? b : -1,
            _ => -1,
        };
        return passed < 0 ? step : new Step(Operation.Copy, passed, Scale: step.Scale, Offset: step.Offset);

        bool InAll(ulong some) => (boxes & ~some) == 0;
    }

    private int Emit(in Step step, ReadOnlySpan<Operand> values, Span<int> busyUntil, int now, int until)
    {
        var register = 1;
        while (register < Registers && busyUntil[register] > now)
            register++;

        Registers = Math.Max(Registers, register + 1);
        busyUntil[register] = until;
        var (a, b, c) = (Value(values, step.A), Value(values, step.B), Value(values, step.C));
        _instructions[_count++] = new Instruction(step.Operation, step.Item, register, a, b, c, a.IsPlain && b.IsPlain && c.IsPlain);
        return register;

        static Operand Value(ReadOnlySpan<Operand> values, int step) => step < 0 ? new Operand(0) : values[step];
    }
}
