using Microsoft.Extensions.Logging.Abstractions;
using PlanetarySurvival.AppHost.Precompiling;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.AppHost.Tests.Precompiling;

/// <summary>The compiler is <c>sh</c>, so the assembly is a script that writes its own image to <c>$2</c>.</summary>
public sealed class MissingImageTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("missing images ").FullName;

    private string Assembly => Path.Combine(_folder, "assembly");

    private string Image => Path.Combine(_folder, "image");

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public async Task An_image_is_compiled_once_and_at_the_lowest_priority()
    {
        await CompileAsync("nice >\"$2\"");
        await CompileAsync("exit 1");

        Assert.Equal("19\n", await File.ReadAllTextAsync(Image));
    }

    [Fact]
    public async Task An_image_is_outdated_if_its_assembly_was_rebuilt_during_the_compilation()
    {
        await CompileAsync("touch \"$0\"; echo old code >\"$2\"");

        Assert.True(File.Exists(Image) && File.GetLastWriteTimeUtc(Image) < File.GetLastWriteTimeUtc(Assembly));
    }

    [Fact]
    public async Task A_failed_compilation_leaves_no_file()
    {
        await Assert.ThrowsAsync<DistributedApplicationException>(() => CompileAsync("echo half >\"$2\"; exit 1"));

        Assert.Equal([Assembly], Directory.GetFiles(_folder));
    }

    private Task CompileAsync(string script)
    {
        SystemPart.RequireLinux();
        File.WriteAllText(Assembly, script);
        File.SetLastWriteTimeUtc(Assembly, DateTime.UnixEpoch.AddYears(50));
        return new MissingImage("sh", "options", Assembly, Image).CompileAsync(NullLogger.Instance, CancellationToken.None);
    }
}
