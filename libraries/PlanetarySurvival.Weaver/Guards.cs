using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;
using static Mono.Cecil.Cil.Instruction;

namespace PlanetarySurvival.Weaver;

/// <summary>Adds the calls of <c>HandlerGuard</c> to the methods of a game.</summary>
internal sealed class Guards(ModuleDefinition module)
{
    public const string Library = "PlanetarySurvival.Game";

    private readonly TypeDefinition _guard =
        module.AssemblyResolver.Resolve(new AssemblyNameReference(Library, null)).MainModule.GetType(Library, "HandlerGuard");

    public void AddTo(MethodDefinition method)
    {
        var body = method.Body;
        var loops = body.Instructions.Where(JumpsBack).ToList();
        var calls = body.Instructions.Any(instruction => instruction.OpCode.FlowControl == FlowControl.Call);
        if (loops.Count == 0 && !calls)
            return;

        body.SimplifyMacros();
        if (method is { IsConstructor: true, IsStatic: true })
        {
            Surround(body, "Suspend", "Resume", module.TypeSystem.Int64);
        }
        else
        {
            loops.ForEach(jump => Prefix(body, jump, Call("Step")));
            var depth = Surround(body, "Enter", "SetDepth", module.TypeSystem.Int32);
            foreach (var block in body.ExceptionHandlers)
                SkipDuringOverrun(body, block, depth);
        }

        body.OptimizeMacros();
    }

    private static bool JumpsBack(Instruction jump) =>
        (jump.Operand is Instruction one ? [one] : jump.Operand as Instruction[] ?? []).Any(target => target.Offset <= jump.Offset);

    /// <summary>Puts code before an instruction, so that jumps, block boundaries and breakpoints there reach it first.</summary>
    private static void Prefix(MethodBody body, Instruction at, params Instruction[] code)
    {
        var moved = Create(OpCodes.Nop);
        moved.OpCode = at.OpCode;
        moved.Operand = at.Operand;
        at.OpCode = OpCodes.Nop;
        at.Operand = null;
        var index = body.Instructions.IndexOf(at);
        foreach (var instruction in code.Append(moved))
            body.Instructions.Insert(++index, instruction);
    }

    // A loop may jump to the method's first instruction, so the entry code goes before it.
    private VariableDefinition Surround(MethodBody body, string enter, string leave, TypeReference type)
    {
        var saved = new VariableDefinition(type);
        body.Variables.Add(saved);
        foreach (var tail in body.Instructions.Where(instruction => instruction.OpCode == OpCodes.Tail))
            tail.OpCode = OpCodes.Nop;
        foreach (var exit in body.Instructions.Where(instruction => instruction.OpCode == OpCodes.Ret).ToList())
            Prefix(body, exit, Create(OpCodes.Ldloc, saved), Call(leave));
        body.Instructions.Insert(0, Call(enter));
        body.Instructions.Insert(1, Create(OpCodes.Stloc, saved));
        return saved;
    }

    /// <summary>A block that throws again does so on top of the stack, which a thousand nested ones would overflow.</summary>
    private void SkipDuringOverrun(MethodBody body, ExceptionHandler block, VariableDefinition depth)
    {
        var isWithinLimits = Call("get_IsWithinLimits");
        if (block.HandlerType is ExceptionHandlerType.Finally or ExceptionHandlerType.Fault)
        {
            var run = Create(OpCodes.Nop);
            Prefix(body, block.HandlerStart, isWithinLimits, Create(OpCodes.Brtrue, run), Create(OpCodes.Endfinally), run);
            return;
        }

        if (block.HandlerType == ExceptionHandlerType.Catch)
        {
            var cast = Create(OpCodes.Castclass, block.CatchType);
            block.FilterStart = block.HandlerStart;
            Prefix(
                body, block.HandlerStart, Create(OpCodes.Isinst, block.CatchType), Create(OpCodes.Ldnull), Create(OpCodes.Cgt_Un),
                Create(OpCodes.Endfilter), cast);
            block.HandlerStart = cast;
            block.HandlerType = ExceptionHandlerType.Filter;
            block.CatchType = null;
        }

        Prefix(body, block.HandlerStart.Previous, isWithinLimits, Create(OpCodes.And));
        Prefix(body, block.HandlerStart, Create(OpCodes.Ldloc, depth), Create(OpCodes.Ldc_I4_1), Create(OpCodes.Add), Call("SetDepth"));
    }

    private Instruction Call(string name) => Create(OpCodes.Call, module.ImportReference(_guard.Methods.Single(one => one.Name == name)));
}
