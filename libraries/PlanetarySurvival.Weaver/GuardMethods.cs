using Mono.Cecil;
using Mono.Cecil.Cil;

namespace PlanetarySurvival.Weaver;

/// <summary>The public methods of <c>HandlerGuard</c> and <c>LibraryGuard</c>, by name.</summary>
internal sealed class GuardMethods(ModuleDefinition module)
{
    private readonly Dictionary<string, MethodDefinition> _methods =
        module.AssemblyResolver.Resolve(new AssemblyNameReference(Guards.Library, null)).MainModule.Types
            .Where(type => type.Name is "HandlerGuard" or "LibraryGuard")
            .SelectMany(type => type.Methods).Where(method => method.IsPublic).ToDictionary(method => method.Name);

    public Instruction Call(string name, params TypeReference[] typeArguments)
    {
        var method = module.ImportReference(_methods[name]);
        if (typeArguments is [])
            return Instruction.Create(OpCodes.Call, method);

        var instance = new GenericInstanceMethod(method);
        foreach (var argument in typeArguments)
            instance.GenericArguments.Add(argument);
        return Instruction.Create(OpCodes.Call, instance);
    }
}
