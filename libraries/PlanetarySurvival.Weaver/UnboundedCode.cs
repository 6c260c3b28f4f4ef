using Mono.Cecil;
using Mono.Cecil.Cil;

namespace PlanetarySurvival.Weaver;

/// <summary>A diagnostic in the parts of MSBuild's format.</summary>
internal sealed record Finding(string Place, string Code, string Text);

/// <summary>Code that fails a handler.</summary>
/// <param name="Code">Of its diagnostic.</param>
/// <param name="Text">What it is and what to do instead. It continues "The handler reaches".</param>
/// <param name="Hazard">What it can do to a server.</param>
internal sealed record Offence(string Code, string Text, Hazard Hazard = Hazard.Work);

/// <summary>Finds the code whose work or stack the guards cannot bound.</summary>
internal sealed class UnboundedCode(LibraryCalls libraries)
{
    private const string CallCode = "PSG001";
    private const string FrameCode = "PSG002";

    // A frame is allocated before the method's guard runs, so it must fit into the reserve that its caller's guard has checked.
    private const int FrameBytesMax = 32 * 1024;

    public IEnumerable<Finding> In(IEnumerable<MethodDefinition> methods) =>
        from method in methods
        from found in method.Body.Instructions.Select(one => (one.Offset, Offence: Of(one))).Prepend((Offset: 0, Offence: OfFrame(method)))
        where found.Offence is not null
        select new Finding(PlaceOf(method, found.Offset), found.Offence.Code, $"A handler fails if it reaches {found.Offence.Text}");

    public static Offence? OfFrame(MethodDefinition method) => OfStack(method.Body.Variables.Select(variable => variable.VariableType)
        .Concat(method.Parameters.Select(parameter => parameter.ParameterType)).Append(method.ReturnType).Sum(type => type.EstimateSize()));

    public Offence? Of(Instruction instruction) => OfCall(instruction) ?? OfStack(LargestTypeArgument(instruction));

    private Offence? OfCall(Instruction instruction)
    {
        if (instruction.OpCode.Code is Code.Calli or Code.Cpblk or Code.Initblk && !IsStackInitializer(instruction))
            return new Offence(CallCode, "this use of a pointer, whose work cannot be bounded. Use a delegate or a span.");
        if (instruction.Operand is not MethodReference call || instruction.OpCode == OpCodes.Ldtoken)
            return null;

        var cost = libraries.CostOf(call);
        var name = $"{call.DeclaringType.Name.Split('`')[0]}.{call.Name.Replace("get_", "").Replace("set_", "")}";
        if (call.Name == ".ctor")
            name = $"new {name[..^"..ctor".Length]}";
        if (cost.Growth == Growth.Unbounded)
            return new Offence(CallCode, $"{name}, whose work cannot be bounded. {cost.Remedy}", cost.Hazard);

        var isDelegate = instruction.OpCode.Code is Code.Ldftn or Code.Ldvirtftn;
        return isDelegate && cost.Growth != Growth.None && (cost.Growth != Growth.Arguments || call.Resolve().Parameters.Any(IsOpenEnded))
            ? new Offence(CallCode, $"{name} through a delegate, where its work cannot be counted. Call it from a lambda.")
            : null;

        bool IsOpenEnded(ParameterDefinition parameter) =>
            cost.IsCount(parameter) || parameter.ParameterType.OpenName() == Signatures.Sequence;
    }

    // The compiler fills "stackalloc[] { 1, 2 }" with a block operation of constant length.
    private static bool IsStackInitializer(Instruction instruction) =>
        instruction.OpCode != OpCodes.Calli && instruction.Previous.OpCode.Name.Split('.')[0] is "ldc" or "unaligned";

    private static double LargestTypeArgument(Instruction instruction) => instruction.Operand is MethodReference call
        ? call.TypeArguments().Concat(call.DeclaringType.TypeArguments()).Select(type => type.EstimateSize()).DefaultIfEmpty().Max()
        : 0;

    private static Offence? OfStack(double bytes) => bytes > FrameBytesMax
        ? new Offence(FrameCode, $"these {bytes:0} bytes of structs on the stack; the limit is {FrameBytesMax}. Use an array.")
        : null;

    private static string PlaceOf(MethodDefinition method, int offset)
    {
        var lines = method.DebugInformation.SequencePoints.Where(point => !point.IsHidden).ToList();
        return (lines.LastOrDefault(point => point.Offset <= offset) ?? lines.FirstOrDefault()) is { } line
            ? $"{line.Document.Url}({line.StartLine},{line.StartColumn})"
            : $"{method.DeclaringType.FullName}.{method.Name}";
    }
}
