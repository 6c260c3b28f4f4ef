using Mono.Cecil;
using Mono.Cecil.Cil;
using static Mono.Cecil.Cil.Instruction;

namespace PlanetarySurvival.Weaver;

/// <summary>Makes <see cref="UnboundedCode"/> fail the handler that reaches it. Outside a handler it runs as before.</summary>
internal sealed class Prohibitions(ModuleDefinition module, UnboundedCode unbounded, GuardMethods guard)
{
    private readonly Dictionary<(string Delegate, Offence Offence), MethodReference> _sharedGuards = [];
    private int _added;

    /// <param name="method">Without short forms of instructions.</param>
    /// <param name="isReported">
    /// Whether the build has found a way from a handler to it. It can miss one, as from another assembly, so waits and exits are forbidden
    /// everywhere. Mere work is not: the factory of a static <c>Lazy</c> may build a <c>Regex</c>.
    /// </param>
    public void AddTo(MethodDefinition method, bool isReported)
    {
        foreach (var instruction in method.Body.Instructions.ToList())
        {
            if (unbounded.Of(instruction) is not { } offence || (!isReported && offence.Hazard == Hazard.Work))
                continue;

            if (instruction.OpCode.Code is not (Code.Ldftn or Code.Ldvirtftn))
                AddToCall(method.Body, instruction, offence);
            else if (instruction.Next.OpCode == OpCodes.Newobj)
                AddToDelegate(method, instruction.Next, offence);
        }
    }

    /// <summary>A frame is allocated before its first instruction runs, so the body moves into a new method.</summary>
    public void AddToFrame(MethodDefinition method, Offence offence)
    {
        var parameters = method.Parameters.Select(parameter => parameter.ParameterType);
        var (inner, reference) = AddMethod(method.DeclaringType, method.GenericParameters, method.IsStatic, method.ReturnType, parameters);
        inner.NoInlining = true;
        inner.Body.InitLocals = method.Body.InitLocals;
        AddAll(method.Body.Variables, inner.Body.Variables);
        AddAll(method.Body.Instructions, inner.Body.Instructions);
        AddAll(method.Body.ExceptionHandlers, inner.Body.ExceptionHandlers);
        AddAll(method.DebugInformation.SequencePoints, inner.DebugInformation.SequencePoints);
        inner.DebugInformation.Scope = method.DebugInformation.Scope;
        method.DebugInformation.SequencePoints.Clear();
        method.DebugInformation.Scope = null;

        method.Body = new MethodBody(method);
        AddAll(
            [
                .. Check(offence), .. method.IsStatic ? [] : new[] { Create(OpCodes.Ldarg_0) },
                .. method.Parameters.Select(parameter => Create(OpCodes.Ldarg, parameter)),
                Create(OpCodes.Call, reference), Create(OpCodes.Ret),
            ],
            method.Body.Instructions);
    }

    private void AddToCall(MethodBody body, Instruction at, Offence offence)
    {
        var code = Check(offence);
        if (at.Operand is MethodReference { Name: "Assert" } assertion && offence.Hazard == Hazard.Exit)
        {
            var others = assertion.Parameters.Skip(1).Select(parameter => new VariableDefinition(parameter.ParameterType)).ToList();
            others.ForEach(body.Variables.Add);
            code =
            [
                .. Enumerable.Reverse(others).Select(other => Create(OpCodes.Stloc, other)),
                Create(OpCodes.Dup), Create(OpCodes.Ldstr, offence.Text), guard.Call("ForbidExit"),
                .. others.Select(other => Create(OpCodes.Ldloc, other)),
            ];
        }

        while (at.Previous?.OpCode.OpCodeType == OpCodeType.Prefix)
            at = at.Previous;
        Guards.Prefix(body, at, code);
    }

    // The delegate may be made outside a handler and invoked inside one. Sharing the guard keeps delegates equal that were equal before.
    private void AddToDelegate(MethodDefinition method, Instruction creation, Offence offence)
    {
        var constructor = (MethodReference)creation.Operand;
        var type = constructor.DeclaringType;
        MethodReference? check;
        if (type.ContainsGenericParameter)
            check = AddGuard(method.DeclaringType, method.GenericParameters, constructor, offence);
        else if (!_sharedGuards.TryGetValue((type.FullName, offence), out check))
            _sharedGuards[(type.FullName, offence)] = check = AddGuard(module.GetType("<Module>"), [], constructor, offence);

        var index = method.Body.Instructions.IndexOf(creation);
        Instruction[] code =
            [Create(OpCodes.Ldnull), Create(OpCodes.Ldftn, check), Create(OpCodes.Newobj, constructor), guard.Call("Precede", type)];
        foreach (var instruction in code)
            method.Body.Instructions.Insert(++index, instruction);
    }

    private MethodReference AddGuard(TypeDefinition host, IList<GenericParameter> generics, MethodReference constructor, Offence offence)
    {
        var invoke = constructor.DeclaringType.Resolve().Methods.Single(method => method.Name == "Invoke");
        var result = invoke.ReturnType.In(constructor);
        var parameters = invoke.Parameters.Select(parameter => parameter.ParameterType.In(constructor));
        var (check, reference) = AddMethod(host, generics, isStatic: true, result, parameters);
        AddAll(Check(offence), check.Body.Instructions);
        if (result.MetadataType != MetadataType.Void)
        {
            check.Body.InitLocals = true;
            check.Body.Variables.Add(new VariableDefinition(result));
            check.Body.Instructions.Add(Create(OpCodes.Ldloc_0));
        }

        check.Body.Instructions.Add(Create(OpCodes.Ret));
        return reference;
    }

    // Signatures refer to generic parameters by position, so the types of the method that has these parameters are valid in the new one.
    private (MethodDefinition Definition, MethodReference Reference) AddMethod(
        TypeDefinition host, IList<GenericParameter> generics, bool isStatic, TypeReference result, IEnumerable<TypeReference> parameters)
    {
        var attributes = MethodAttributes.Assembly | MethodAttributes.HideBySig | (isStatic ? MethodAttributes.Static : 0);
        var definition = new MethodDefinition($"<Guarded>{_added++}", attributes, result);
        host.Methods.Add(definition);
        Declare(definition);
        MethodReference reference = definition;
        if (host.HasGenericParameters)
        {
            var instance = new GenericInstanceType(host);
            AddAll(host.GenericParameters, instance.GenericArguments);
            reference = new MethodReference(definition.Name, result, instance) { HasThis = !isStatic };
            Declare(reference);
        }

        if (generics.Count == 0)
            return (definition, reference);

        var call = new GenericInstanceMethod(reference);
        AddAll(generics, call.GenericArguments);
        return (definition, call);

        void Declare(MethodReference method)
        {
            AddAll(parameters.Select(type => new ParameterDefinition(type)), method.Parameters);
            foreach (var generic in generics)
            {
                var copy = new GenericParameter(generic.Name, method) { Attributes = generic.Attributes };
                AddAll(generic.Constraints.Select(one => new GenericParameterConstraint(one.ConstraintType)), copy.Constraints);
                method.GenericParameters.Add(copy);
            }
        }
    }

    private Instruction[] Check(Offence offence) => offence.Hazard == Hazard.Exit
        ? [Create(OpCodes.Ldc_I4_0), Create(OpCodes.Ldstr, offence.Text), guard.Call("ForbidExit")]
        : [Create(OpCodes.Ldstr, offence.Text), guard.Call("Forbid")];

    private static void AddAll<T>(IEnumerable<T> items, ICollection<T> to)
    {
        foreach (var item in items)
            to.Add(item);
    }
}
