using Mono.Cecil;
using Mono.Cecil.Cil;
using static Mono.Cecil.Cil.Instruction;

namespace PlanetarySurvival.Weaver;

/// <summary>The code before one library call. It moves the operands into variables, pays for their sizes, and loads them again.</summary>
internal sealed class CallCharge(MethodBody body, MethodReference call, Cost cost, GuardMethods guard)
{
    private const double SortFactor = 16;

    // Each 8 bytes of a pattern, separator or replacement pay for the other operand once more.
    private const double ProductFactor = 1.0 / 8;

    // What a collection needs for an item besides the item itself.
    private const int OverheadBytes = 8;

    private const GenericParameterAttributes AllowsRefStruct = (GenericParameterAttributes)0x20;

    private readonly ModuleDefinition _module = body.Method.Module;
    private readonly List<Instruction> _code = [];

    // The size of a product's first operand.
    private VariableDefinition? _factor;

    /// <summary>Returns nothing if no operand has a size.</summary>
    /// <param name="isConstrained">Whether the receiver is a reference to a value of a type that is only known at run time.</param>
    public Instruction[] Write(bool isConstrained)
    {
        var parameters = call.Resolve().Parameters;
        var operands = call.Parameters.Select(parameter => new VariableDefinition(parameter.ParameterType.In(call))).ToList();
        var arguments = operands.ToArray();
        var readsReceiver = cost.Growth != Growth.Arguments && call.Name is not ("AppendJoin" or "AppendFormat" or ".ctor");
        if (call.HasThis && readsReceiver && !isConstrained)
        {
            var type = call.DeclaringType;
            operands.Insert(0, new VariableDefinition(type.IsValueType ? new ByReferenceType(type) : type));
            if (cost.Growth == Growth.Match)
                Replace(operands[0], [.. SizeOf(arguments[0])!, guard.Call("Bounded")]);
            else
                Pay(SizeOf(operands[0], isReceiver: true));
        }

        foreach (var (parameter, argument) in parameters.Zip(arguments))
            PayFor(parameter, argument);
        if (_code is [])
            return [];

        operands.ForEach(body.Variables.Add);
        if (_factor is not null)
            body.Variables.Add(_factor);
        return [.. Enumerable.Reverse(operands).Select(operand => Create(OpCodes.Stloc, operand)), .. _code, .. operands.Select(Load)];
    }

    private void PayFor(ParameterDefinition parameter, VariableDefinition argument)
    {
        var type = argument.VariableType;
        if (cost.IsCount(parameter))
        {
            PayForCount(argument, isSigned: parameter.Name == "alignment");
        }
        else if (parameter.ParameterType.IsGenericParameter && type.MetadataType is not (MetadataType.String or MetadataType.Object))
        {
            // An item that is stored or compared, not searched.
            if (type.IsGenericParameter || type.EstimateSize() > Charges.LargeValueBytes)
                Spend([Create(OpCodes.Sizeof, type), Create(OpCodes.Conv_R8)]);
        }
        else if (parameter.ParameterType.OpenName() == Signatures.Sequence)
        {
            PayForSequence(argument);
        }
        else if (type.FullName == "System.Collections.IEnumerable")
        {
            Replace(argument, [guard.Call("CountedObjects")]);
        }
        else
        {
            Pay(SizeOf(argument));
            if (parameter.Name == "format" && type.MetadataType == MetadataType.String)
                Spend([Load(argument), guard.Call("SizeOfPadding")]);
        }
    }

    private void PayForCount(VariableDefinition count, bool isSigned)
    {
        TypeReference[] items = [.. call.DeclaringType.TypeArguments(), .. call.TypeArguments()];
        foreach (var sign in isSigned ? [1, -1] : new[] { 1 })
        {
            Spend(
            [
                Create(OpCodes.Ldc_I4, items is [] ? sizeof(char) : OverheadBytes),
                .. items.SelectMany(item => new[] { Create(OpCodes.Sizeof, item), Create(OpCodes.Add) }),
                Create(OpCodes.Conv_R8), Load(count), Create(OpCodes.Conv_R8), Create(OpCodes.Mul), .. Times(sign),
            ]);
        }
    }

    private void PayForSequence(VariableDefinition sequence)
    {
        var item = sequence.VariableType.TypeArguments()[0];
        if (!IsTypeArgument(item))
            return;

        var bytesPerItem = _factor is null ? Create(OpCodes.Ldc_R8, 0.0) : Load(_factor);
        var wrapper = WrapperName();
        if (wrapper == "CountedUnlessCollection")
            Pay(SizeOf(sequence));
        Replace(sequence, [bytesPerItem, guard.Call(wrapper, item)]);
    }

    // A lazy query can be enumerated many times, and one with a predicate may stop early, so their items pay when they are read.
    private string WrapperName()
    {
        if (call.DeclaringType.FullName != "System.Linq.Enumerable")
            return "CountedUnlessCollection";
        if (call.ReturnType.Name is "IEnumerable`1" or "IOrderedEnumerable`1" ||
            call.Parameters.Any(parameter => parameter.ParameterType.Name.StartsWith("Func`", StringComparison.Ordinal)))
            return "Counted";

        return call.Name.Replace("OrDefault", "") is "Any" or "Count" or "First" or "Last" or "ElementAt"
            ? "CountedUnlessList"
            : "CountedUnlessCollection";
    }

    /// <summary>Code that leaves the operand's size on the stack; null if its type has a fixed size.</summary>
    private Instruction[]? SizeOf(VariableDefinition operand, bool isReceiver = false)
    {
        var type = operand.VariableType;
        Instruction[] load = [Load(operand)];
        if (isReceiver && type is ByReferenceType reference)
        {
            type = reference.ElementType;
            load = [Load(operand), Create(OpCodes.Ldobj, type)];
        }

        if (type is ArrayType { IsVector: true } array)
            return IsTypeArgument(array.ElementType) ? [.. load, guard.Call("SizeOfArray", array.ElementType)] : null;

        var name = type.OpenName();
        var method = name switch
        {
            "System.String" => "SizeOfText",
            "System.Span`1" => "SizeOfSpan",
            "System.ReadOnlySpan`1" => "SizeOfReadOnlySpan",
            "System.Collections.Generic.Dictionary`2" => "SizeOfDictionary",
            "System.Object" or "System.Array" or "System.Text.StringBuilder" or "System.Collections.IList" => "SizeOfObject",
            _ => null,
        };
        if (method is not null)
            return [.. load, guard.Call(method, type.TypeArguments())];

        if (type is not GenericInstanceType || !name.StartsWith("System.Collections.", StringComparison.Ordinal) ||
            type.ItemType(_module) is not { } item || !IsTypeArgument(item))
            return null;

        Instruction[] box = type.IsValueType ? [Create(OpCodes.Box, type)] : [];
        return [.. load, .. box, guard.Call("SizeOfItems", item)];
    }

    private void Pay(Instruction[]? size)
    {
        if (size is null)
            return;

        if (cost.Growth is not (Growth.Product or Growth.Match))
        {
            Spend([.. size, .. Times(cost.Growth == Growth.Sort ? SortFactor : 1)]);
        }
        else if (_factor is null)
        {
            _factor = new VariableDefinition(_module.TypeSystem.Double);
            Spend([.. size, Create(OpCodes.Dup), Create(OpCodes.Stloc, _factor)]);
        }
        else
        {
            Spend([.. size, Load(_factor), .. Times(ProductFactor), Create(OpCodes.Ldc_R8, 1.0), Create(OpCodes.Add), Create(OpCodes.Mul)]);
        }
    }

    private void Spend(Instruction[] bytes) => _code.AddRange([.. bytes, guard.Call("Spend")]);

    private void Replace(VariableDefinition operand, Instruction[] conversion) =>
        _code.AddRange([Load(operand), .. conversion, Create(OpCodes.Stloc, operand)]);

    private static Instruction[] Times(double factor) => factor == 1 ? [] : [Create(OpCodes.Ldc_R8, factor), Create(OpCodes.Mul)];

    private static Instruction Load(VariableDefinition variable) => Create(OpCodes.Ldloc, variable);

    // The guard's generic methods accept neither pointers nor ref structs.
    private static bool IsTypeArgument(TypeReference type) => type is GenericParameter parameter
        ? !parameter.Attributes.HasFlag(AllowsRefStruct)
        : type is { IsPointer: false, IsFunctionPointer: false };
}
