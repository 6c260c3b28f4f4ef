using Mono.Cecil;

namespace PlanetarySurvival.Weaver;

/// <summary>Resolves to the files that the compiler was given, and not to this tool's own runtime.</summary>
internal sealed class References(string[] paths) : DefaultAssemblyResolver
{
    public override AssemblyDefinition Resolve(AssemblyNameReference name, ReaderParameters parameters) =>
        Array.Find(paths, path => Path.GetFileNameWithoutExtension(path) == name.Name) is { } path
            ? AssemblyDefinition.ReadAssembly(path, new ReaderParameters { AssemblyResolver = this })
            : throw new AssemblyResolutionException(name);
}
