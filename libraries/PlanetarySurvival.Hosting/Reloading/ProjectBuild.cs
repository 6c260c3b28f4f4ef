using System.Diagnostics;
using Microsoft.Extensions.Logging.Abstractions;
using PlanetarySurvival.Hosting.Engines;
using PlanetarySurvival.Hosting.Launch;

namespace PlanetarySurvival.Hosting.Reloading;

/// <summary>Builds a project and those that it references.</summary>
internal sealed class ProjectBuild(string project, string configuration)
{
    private static readonly TimeSpan TimeMax = TimeSpan.FromMinutes(10);

    private bool _needsRestore;

    /// <summary>Returns the errors; none if the build succeeded.</summary>
    /// <param name="changed">The files that have changed since the last call.</param>
    /// <param name="cancellation">Ends the build.</param>
    public async Task<string[]> RunAsync(IEnumerable<string> changed, CancellationToken cancellation)
    {
        _needsRestore |= changed.Any(SourceFiles.IsProjectFile);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        limit.CancelAfter(TimeMax);
        try
        {
            var (exitCode, lines) = await ShortCommand.CaptureAsync(Describe(), input: null, NullLogger.Instance, limit.Token);
            if (exitCode == 0)
            {
                _needsRestore = false;
                return [];
            }

            string[] errors = [.. lines.Select(line => line.Content).Where(line => line.Length > 0).Distinct()];
            return errors is [] ? [$"MSBuild exited with code {exitCode}."] : errors;
        }
        catch (OperationCanceledException)
        {
            cancellation.ThrowIfCancellationRequested();
            return [$"The build did not end within {TimeMax.TotalMinutes} minutes."];
        }
    }

    // One MSBuild process: further ones would outlive the build and keep its output pipe open.
    private ProcessStartInfo Describe() => new(BuiltPrograms.Dotnet,
    [
        "msbuild", project, $"-property:Configuration={configuration}", $"-restore:{_needsRestore}", "-maxCpuCount:1", "-nologo",
        "-terminalLogger:off", "-verbosity:quiet", "-consoleLoggerParameters:ErrorsOnly;ShowProjectFile=false",
    ])
    {
        WorkingDirectory = Path.GetDirectoryName(project),

        // The build is too short for profiling to pay, and much of it is JIT compilation, which W^X slows down.
        Environment = { ["DOTNET_TieredPGO"] = "0", ["DOTNET_EnableWriteXorExecute"] = "0" },
    };
}
