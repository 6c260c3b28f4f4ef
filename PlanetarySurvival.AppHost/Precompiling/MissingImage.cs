using Microsoft.Extensions.Logging;
using PlanetarySurvival.Hosting.Engines;

namespace PlanetarySurvival.AppHost.Precompiling;

/// <summary>A ReadyToRun image that the build has left for later. The next build uses it if it is no older than its assembly.</summary>
internal sealed record MissingImage(string Compiler, string Options, string Assembly, string Image)
{
    // Linux divides the cores among sessions first (autogroup), so the compiler needs a session of its own with a low priority.
    private const string AtLowestPriority = "echo 19 2>/dev/null >/proc/self/autogroup; exec nice -n 19 \"$@\"";

    /// <summary>Reads the list that <c>Precompile.targets</c> writes beside a program.</summary>
    public static IEnumerable<MissingImage> Of(string program)
    {
        var list = Path.ChangeExtension(program, "missing-images");
        return File.Exists(list) && File.ReadAllLines(list) is [var compiler, var options, .. var images]
            ? images.Select(line => line.Split('|')).Select(paths => new MissingImage(compiler, options, paths[0], paths[1]))
            : [];
    }

    /// <summary>Compiles it, unless that has happened meanwhile.</summary>
    public async Task CompileAsync(ILogger log, CancellationToken cancellation)
    {
        var built = File.GetLastWriteTimeUtc(Assembly);
        if (File.GetLastWriteTimeUtc(Image) >= built)
            return;

        var folder = Directory.CreateDirectory(Path.GetDirectoryName(Image)!).FullName;
        var unfinished = $"{Image}.{Environment.ProcessId}";
        try
        {
            string[] command = [Compiler, Assembly, "-o", unfinished, "--parallelism:1", $"@{Options}"];
            await ShortCommand.RunAsync("setsid", ["sh", "-c", AtLowestPriority, "sh", .. command], folder, input: null, log, cancellation);

            // If the assembly was rebuilt meanwhile, this time marks the image as outdated.
            File.SetLastWriteTimeUtc(unfinished, built.AddMilliseconds(1));
            File.Move(unfinished, Image, overwrite: true);
        }
        finally
        {
            File.Delete(unfinished);
        }
    }
}
