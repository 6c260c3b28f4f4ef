using Mono.Cecil;
using Mono.Cecil.Cil;

namespace PlanetarySurvival.Weaver;

/// <summary>Finds the methods that handlers can reach. A game's assembly may also hold start-up code, tests and bots.</summary>
internal sealed class HandlerReach(ModuleDefinition module)
{
    // What .NET's libraries and interfaces call on a game's objects.
    private static readonly HashSet<string> Callbacks =
    [
        "GetEnumerator", "MoveNext", "get_Current", "Dispose", "get_Count", "get_Item", "Contains", "CopyTo",
        "Equals", "GetHashCode", "CompareTo", "Compare", "ToString", "TryFormat", "get_Message",
    ];

    private readonly List<MethodDefinition> _all = [.. module.GetTypes().SelectMany(type => type.Methods)];
    private readonly HashSet<MethodDefinition> _reached = [];
    private readonly Queue<MethodDefinition> _open = [];

    /// <param name="isLibrary">Whether the handlers are in another assembly, and can call any public method.</param>
    public IEnumerable<MethodDefinition> Methods(bool isLibrary)
    {
        var delegates = _all.Where(method => method.HasBody).SelectMany(method => method.Body.Instructions)
            .Where(instruction => instruction.OpCode.Code is Code.Ldftn or Code.Ldvirtftn && instruction.Next.OpCode == OpCodes.Newobj)
            .Select(load => (Type: ((MethodReference)load.Next.Operand).DeclaringType, Target: (MethodReference)load.Operand, Load: load))
            .ToList();
        var stored = delegates.Where(one => IsStored(one.Load.Next)).ToLookup(one => one.Type.FullName, one => one.Target);

        foreach (var method in _all.Where(method => TakesContext(method) || isLibrary && method.IsPublic))
            Reach(method);
        foreach (var handler in delegates.Where(one => one.Type.Namespace == Guards.Library))
            Reach(handler.Target);

        while (_open.TryDequeue(out var method))
        {
            foreach (var instruction in method.Body.Instructions)
            {
                Follow(instruction.Operand);
                var type = instruction.Operand switch
                {
                    MethodReference { Name: "Invoke" } call => call.DeclaringType,
                    FieldReference field when !IsCache(field) => field.FieldType,
                    _ => null,
                };
                foreach (var target in stored[type?.FullName ?? ""])
                    Reach(target);
            }
        }

        return _all.Where(method => method.HasBody && _reached.Contains(method));
    }

    private static bool TakesContext(MethodDefinition method) =>
        method.Parameters.Any(parameter => parameter.ParameterType.GetElementType().FullName == $"{Guards.Library}.GameContext");

    // The compiler keeps lambdas that capture nothing in fields such as <>9__0_0 and <0>__Name.
    private static bool IsCache(FieldReference field) =>
        field.Name.StartsWith("<>9__", StringComparison.Ordinal) || field.DeclaringType.Name == "<>O";

    // A delegate that goes straight to a library, as to Task.Run or Where, is not one that a handler finds in a field later.
    private bool IsStored(Instruction creation)
    {
        var use = creation.Next;
        while (use.OpCode == OpCodes.Dup || use.Operand is FieldReference field && IsCache(field))
            use = use.Next;
        return use.Operand is not MethodReference { DeclaringType: var callee } || callee.Scope == module ||
            callee.Namespace.StartsWith("System.Collections", StringComparison.Ordinal);
    }

    private void Follow(object? operand)
    {
        switch (operand)
        {
            case MethodReference call:
                Reach(call);
                Array.ForEach(call.TypeArguments(), ReachCallbacks);
                if (call.Name == ".ctor")
                    ReachCallbacks(call.DeclaringType);
                break;
            case FieldReference field:
                ReachCallbacks(field.FieldType);
                break;
            case TypeReference type:
                ReachCallbacks(type);
                break;
        }
    }

    private void ReachCallbacks(TypeReference type)
    {
        Array.ForEach(type.TypeArguments(), ReachCallbacks);
        if (type.Scope != module || type.Find<TypeDefinition>() is not { } definition || definition.IsInterface)
            return;

        foreach (var method in definition.Methods.Where(method => method.IsVirtual && Callbacks.Contains(method.Name.Split('.')[^1])))
            Reach(method);
    }

    private void Reach(MethodReference call)
    {
        if (call.DeclaringType.Scope != module || call.Find<MethodDefinition>() is not { } method || !_reached.Add(method))
            return;

        if (method.HasBody)
            _open.Enqueue(method);
        if (method.IsVirtual)
        {
            foreach (var other in _all.Where(other => Overrides(other, method)))
                Reach(other);
        }
    }

    private bool Overrides(MethodDefinition other, MethodDefinition method) =>
        (other.Name == method.Name || other.Overrides.Any(one => one.Name == method.Name)) &&
        Derives(other.DeclaringType, method.DeclaringType);

    private bool Derives(TypeReference? type, TypeDefinition ancestor) =>
        type?.Scope == module && type.Find<TypeDefinition>() is { } definition && (definition == ancestor ||
            Derives(definition.BaseType, ancestor) || definition.Interfaces.Any(one => Derives(one.InterfaceType, ancestor)));
}
