using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;
using static Mono.Cecil.Cil.Instruction;

namespace PlanetarySurvival.Weaver;

/// <summary>Adds the calls of <c>HandlerGuard</c> to the methods of a game.</summary>
internal sealed class Guards
{
    public const string Library = "PlanetarySurvival.Game";

    // HandlerGuard's depth at the start of a static constructor.
    private const int InInitializer = 1 << 14;

    private readonly ModuleDefinition _module;
    private readonly LibraryCalls _libraries;
    private readonly GuardMethods _guard;
    private readonly Prohibitions _prohibitions;

    public Guards(ModuleDefinition module, LibraryCalls libraries)
    {
        _module = module;
        _libraries = libraries;
        _guard = new GuardMethods(module);
        _prohibitions = new Prohibitions(module, new UnboundedCode(libraries), _guard);
    }

    /// <param name="method">It has a body.</param>
    /// <param name="isReported">Whether <see cref="HandlerReach"/> has found it.</param>
    public void AddTo(MethodDefinition method, bool isReported)
    {
        var body = method.Body;
        var frame = isReported ? UnboundedCode.OfFrame(method) : null;
        var isStraight = IsStraight(method);
        var loops = body.Instructions.Where(JumpsBack).ToList();
        body.SimplifyMacros();
        new Charges(body, _libraries, _guard).Add();
        _prohibitions.AddTo(method, isReported);
        loops.ForEach(jump => Prefix(body, jump, Call("Step")));
        if (isStraight)
        {
            // A library may call a lambda from a loop of its own.
            if (method.Name.Contains(">b__", StringComparison.Ordinal))
                Prefix(body, body.Instructions[0], Call("Step"));
        }
        else if (method is { IsConstructor: true, IsStatic: true })
        {
            Surround(body, "Suspend", "Resume", _module.TypeSystem.Int64);
            foreach (var block in body.ExceptionHandlers)
                SkipDuringOverrun(body, block, depth: null);
        }
        else
        {
            var depth = Surround(body, "Enter", "SetDepth", _module.TypeSystem.Int32);
            foreach (var block in body.ExceptionHandlers)
                SkipDuringOverrun(body, block, depth);
        }

        body.OptimizeMacros();
        if (frame is not null)
            _prohibitions.AddToFrame(method, frame);
    }

    /// <summary>Whether a method needs no guards, because it has no loop, call, allocation or exception handler.</summary>
    public static bool IsStraight(MethodDefinition method) => method is { HasBody: true, Body.HasExceptionHandlers: false } &&
        !method.Body.Instructions.Any(instruction => instruction.OpCode.FlowControl == FlowControl.Call ||
            instruction.OpCode.Code is Code.Newarr or Code.Localloc || JumpsBack(instruction));

    private static bool JumpsBack(Instruction jump) =>
        (jump.Operand is Instruction one ? [one] : jump.Operand as Instruction[] ?? []).Any(target => target.Offset <= jump.Offset);

    /// <summary>Puts code before an instruction, so that jumps, block boundaries and breakpoints there reach it first.</summary>
    public static void Prefix(MethodBody body, Instruction at, params Instruction[] code)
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
    private void SkipDuringOverrun(MethodBody body, ExceptionHandler block, VariableDefinition? depth)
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
        var loadDepth = depth is null ? Create(OpCodes.Ldc_I4, InInitializer) : Create(OpCodes.Ldloc, depth);
        Prefix(body, block.HandlerStart, loadDepth, Call("Catch"));
    }

    private Instruction Call(string name) => _guard.Call(name);
}
