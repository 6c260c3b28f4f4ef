using Mono.Cecil;
using Mono.Cecil.Cil;
using static Mono.Cecil.Cil.Instruction;

namespace PlanetarySurvival.Weaver;

/// <summary>Makes one method pay for its allocations and library calls before they happen.</summary>
internal sealed class Charges(MethodBody body, LibraryCalls libraries, GuardMethods guard)
{
    /// <summary>A smaller value is covered by the step of the loop or call that makes it.</summary>
    public const int LargeValueBytes = 256;

    public void Add()
    {
        foreach (var instruction in body.Instructions.ToList())
        {
            switch (instruction.OpCode.Code, instruction.Operand)
            {
                case (Code.Localloc, _):
                    Guards.Prefix(body, instruction, Create(OpCodes.Dup), Create(OpCodes.Conv_U), guard.Call("AllocateOnStack"));
                    break;
                case (Code.Newarr, TypeReference item):
                    Guards.Prefix(body, instruction, [Create(OpCodes.Dup), Create(OpCodes.Conv_R8), .. TimesSizeOf(item), Spend()]);
                    break;
                case (Code.Box, TypeReference value) when value.EstimateSize() is > LargeValueBytes and var bytes:
                    Guards.Prefix(body, instruction, Create(OpCodes.Ldc_R8, bytes), Spend());
                    break;
                case (Code.Newobj, MethodReference { DeclaringType: ArrayType array } constructor):
                    AddToArray(instruction, array, constructor.Parameters.Count);
                    break;
                case (Code.Call or Code.Callvirt or Code.Newobj, MethodReference call):
                    AddToCall(instruction, call);
                    break;
            }
        }
    }

    private void AddToArray(Instruction at, ArrayType array, int dimensions)
    {
        var lengths = Enumerable.Range(0, dimensions).Select(_ => new VariableDefinition(body.Method.Module.TypeSystem.Int32)).ToList();
        lengths.ForEach(body.Variables.Add);
        Guards.Prefix(body, at,
        [
            .. Enumerable.Reverse(lengths).Select(length => Create(OpCodes.Stloc, length)),
            Create(OpCodes.Ldc_R8, 1.0),
            .. lengths.SelectMany(length => new[] { Create(OpCodes.Ldloc, length), Create(OpCodes.Conv_R8), Create(OpCodes.Mul) }),
            .. TimesSizeOf(array.ElementType),
            Spend(),
            .. lengths.Select(length => Create(OpCodes.Ldloc, length)),
        ]);
    }

    private void AddToCall(Instruction at, MethodReference call)
    {
        if (at.OpCode == OpCodes.Newobj && call.DeclaringType.EstimateFieldsSize() is > LargeValueBytes and var bytes)
        {
            Guards.Prefix(body, at, Create(OpCodes.Ldc_R8, bytes), Spend());
            at = at.Next.Next.Next;
        }

        // Only the overload for sequences can be given a counted one. Its parameter has the type of its result.
        if (call is { Name: "Reverse", DeclaringType.FullName: "System.Linq.Enumerable" })
            call.Parameters[0].ParameterType = call.ReturnType;

        var cost = libraries.CostOf(call);
        if (cost.Growth is Growth.None or Growth.Unbounded)
            return;

        // The length of these results is not that of any argument.
        if (call is { ReturnType.MetadataType: MetadataType.String, Name: "ToString" or "ToStringAndClear" or "Substring" or "get_Value" })
        {
            var index = body.Instructions.IndexOf(at);
            foreach (var instruction in new[] { Create(OpCodes.Dup), guard.Call("SizeOfText"), Spend() })
                body.Instructions.Insert(++index, instruction);
        }

        var isConstrained = at.Previous?.OpCode == OpCodes.Constrained;
        if (new CallCharge(body, call, cost, guard).Write(isConstrained) is [_, ..] code)
            Guards.Prefix(body, isConstrained ? at.Previous! : at, code);
    }

    private static Instruction[] TimesSizeOf(TypeReference type) =>
        [Create(OpCodes.Sizeof, type), Create(OpCodes.Conv_R8), Create(OpCodes.Mul)];

    private Instruction Spend() => guard.Call("Spend");
}
