using Mono.Cecil;
using Mono.Cecil.Cil;

namespace PlanetarySurvival.Weaver;

/// <summary>A diagnostic in the parts of MSBuild's format.</summary>
internal sealed record Finding(string Place, string Code, string Text);

/// <summary>Finds the code whose work or stack the guards cannot bound.</summary>
internal sealed class UnboundedCode(LibraryCalls libraries)
{
    private const string CallCode = "PSG001";
    private const string FrameCode = "PSG002";

    // A frame is allocated before the method's guard runs, so it must fit into the reserve that its caller's guard has checked.
    private const int FrameBytesMax = 32 * 1024;

    public IEnumerable<Finding> In(IEnumerable<MethodDefinition> methods)
    {
        foreach (var method in methods)
        {
            var variables = method.Body.Variables.Select(variable => variable.VariableType)
                .Concat(method.Parameters.Select(parameter => parameter.ParameterType)).Append(method.ReturnType);
            if (variables.Sum(type => type.EstimateSize()) is > FrameBytesMax and var bytes)
                yield return new Finding(PlaceOf(method, offset: 0), FrameCode, DescribeFrame(bytes));

            foreach (var instruction in method.Body.Instructions)
            {
                if (Describe(instruction) is { } text)
                    yield return new Finding(PlaceOf(method, instruction.Offset), CallCode, text);
                else if (LargestTypeArgument(instruction) is > FrameBytesMax and var argumentBytes)
                    yield return new Finding(PlaceOf(method, instruction.Offset), FrameCode, DescribeFrame(argumentBytes));
            }
        }
    }

    private string? Describe(Instruction instruction)
    {
        if (instruction.OpCode.Code is Code.Calli or Code.Cpblk or Code.Initblk && !IsStackInitializer(instruction))
            return "A handler can reach this use of a pointer, whose work cannot be bounded. Use a delegate or a span.";
        if (instruction.Operand is not MethodReference call || instruction.OpCode == OpCodes.Ldtoken)
            return null;

        var cost = libraries.CostOf(call);
        var name = $"{call.DeclaringType.Name.Split('`')[0]}.{call.Name.Replace("get_", "").Replace("set_", "")}";
        if (call.Name == ".ctor")
            name = $"new {name[..^"..ctor".Length]}";
        if (cost.Growth == Growth.Unbounded)
            return $"A handler can reach {name}, whose work cannot be bounded. {cost.Remedy}";

        var isDelegate = instruction.OpCode.Code is Code.Ldftn or Code.Ldvirtftn;
        return isDelegate && cost.Growth != Growth.None && (cost.Growth != Growth.Arguments || call.Resolve().Parameters.Any(IsOpenEnded))
            ? $"A handler can reach {name} through a delegate, where its work cannot be counted. Call it from a lambda."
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

    private static string DescribeFrame(double bytes) =>
        $"A handler can reach {bytes:0} bytes of structs on the stack here; the limit is {FrameBytesMax}. Use an array.";

    private static string PlaceOf(MethodDefinition method, int offset)
    {
        var lines = method.DebugInformation.SequencePoints.Where(point => !point.IsHidden).ToList();
        return (lines.LastOrDefault(point => point.Offset <= offset) ?? lines.FirstOrDefault()) is { } line
            ? $"{line.Document.Url}({line.StartLine},{line.StartColumn})"
            : $"{method.DeclaringType.FullName}.{method.Name}";
    }
}
