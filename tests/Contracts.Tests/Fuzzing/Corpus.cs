using System.Security.Cryptography;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Contracts.Tests.Fuzzing;

/// <summary>
/// Inputs that once made a decoder do something new, kept in the repository: <c>Corpus/DECODER/HASH.bin</c>. To grow it, run these tests with
/// PLANETARY_FUZZ set to a number of seconds.
/// </summary>
internal static class Corpus
{
    private const int FilesPerDecoderMax = 64;

    /// <summary>What is kept for a decoder, in an order that does not change.</summary>
    public static List<byte[]> Read(string decoder)
    {
        var folder = Folder(decoder);
        return Directory.Exists(folder) ? [.. Directory.GetFiles(folder).Order(StringComparer.Ordinal).Select(File.ReadAllBytes)] : [];
    }

    /// <summary>Keeps an input; false if there are enough.</summary>
    public static bool TryAdd(string decoder, byte[] input)
    {
        var folder = Directory.CreateDirectory(Folder(decoder)).FullName;
        if (Directory.GetFiles(folder).Length >= FilesPerDecoderMax)
            return false;

        File.WriteAllBytes(Path.Combine(folder, $"{Convert.ToHexStringLower(SHA256.HashData(input)[..8])}.bin"), input);
        return true;
    }

    private static string Folder(string decoder) => SourceRoot.Find($"tests/Contracts.Tests/Corpus/{decoder}");
}
