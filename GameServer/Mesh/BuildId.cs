using System.Reflection;
using System.Reflection.Metadata;
using System.Reflection.PortableExecutable;
using System.Security.Cryptography;

namespace PlanetarySurvival.GameServer.Mesh;

/// <summary>
/// Tells builds apart by the module ids of all assemblies in the program's folder. A compiler derives those from the code.
/// </summary>
internal static class BuildId
{
    public static string Current => field ??= Of(AppContext.BaseDirectory);

    public static string Of(string folder)
    {
        // A single-file program has no assemblies beside it.
        var modules = Directory.EnumerateFiles(folder, "*.dll").Select(ModuleOf)
            .Append(Assembly.GetEntryAssembly()?.ManifestModule.ModuleVersionId ?? default);
        return Convert.ToHexStringLower(SHA256.HashData([.. modules.Order().SelectMany(id => id.ToByteArray())]), 0, 4);
    }

    // Native libraries have no module id.
    private static Guid ModuleOf(string file)
    {
        try
        {
            using var image = new PEReader(File.OpenRead(file));
            return image.HasMetadata && image.GetMetadataReader() is var metadata
                ? metadata.GetGuid(metadata.GetModuleDefinition().Mvid)
                : default;
        }
        catch (BadImageFormatException)
        {
            return default;
        }
    }
}
