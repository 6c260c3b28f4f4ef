using System.Runtime.CompilerServices;

namespace PlanetarySurvival.World.Terrain;

/// <summary>Some voxels, which give an <see cref="Interpreter"/> the values of the operations without operands.</summary>
internal interface IVoxels
{
    int Count { get; }

    void Fill<T>(Tape tape, in Instruction leaf, ref float values)
        where T : struct, ILanes<T>;
}

/// <summary>Runs a plan one instruction at a time, each for all voxels. Scratch of one thread.</summary>
/// <param name="pitch">The floats in a register.</param>
internal sealed class Interpreter(int pitch)
{
    private AlignedFloats _registers = new(32 * pitch);

    [MethodImpl(MethodImplOptions.NoInlining)]
    public void Run<T, TVoxels>(Tape tape, Plan plan, in TVoxels voxels, bool isFirstOnly = false)
        where T : struct, ILanes<T>
        where TVoxels : struct, IVoxels
    {
        if (_registers.Span.Length < plan.Registers * pitch)
            _registers = new AlignedFloats(2 * plan.Registers * pitch);

        ref var registers = ref _registers.First;
        foreach (ref readonly var instruction in plan.Instructions(isFirstOnly))
        {
            ref var result = ref Unsafe.Add(ref registers, instruction.Result * pitch);
            if (instruction.Operation is < Operation.Depth or Operation.Middle or Operation.Outward)
                voxels.Fill<T>(tape, instruction, ref result);
            else if (instruction.Operation == Operation.Map)
                Sample(tape.Maps[instruction.Item], instruction.A, instruction.B, voxels.Count, ref result);
            else
                Arithmetic<T>.Apply(instruction, ref registers, pitch, voxels.Count);
        }
    }

    public float ValueOf(Operand operand, int index = 0) => Arithmetic<Lanes1>.Read(operand, ref _registers.First, pitch, index).Value;

    /// <summary>Writes values as bytes, rounded half away from 0. The destination needs room for whole vectors.</summary>
    public void Store<T>(Operand operand, int count, ref byte destination)
        where T : struct, ILanes<T>
    {
        ref var values = ref Unsafe.Add(ref _registers.First, operand.Register * pitch);
        var (scale, offset) = (T.Of(operand.Scale), T.Of(operand.Offset));
        for (var i = 0; i < (operand.Register == 0 ? 1 : count); i += T.Count)
        {
            var value = T.Load(ref values, i) * scale + offset;
            T.StoreBytes(value + T.WhereGreater(T.Of(0), value, T.Of(-0.5f), T.Of(0.5f)), ref destination, i);
        }

        if (operand.Register == 0)
            Unsafe.InitBlockUnaligned(ref destination, destination, (uint)count);
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private void Sample(HeightMap map, Operand column, Operand row, int count, ref float result)
    {
        for (var i = 0; i < count; i++)
            Unsafe.Add(ref result, i) = map.At(ValueOf(column, i), ValueOf(row, i));
    }
}
