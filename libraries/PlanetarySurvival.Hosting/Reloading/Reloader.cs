using System.ComponentModel;
using System.Diagnostics;
using System.Globalization;
using Microsoft.Extensions.Hosting;

namespace PlanetarySurvival.Hosting.Reloading;

/// <summary>Puts each saved change of the game into the running world, and says in the terminal how that went.</summary>
internal sealed class Reloader(
    SourceFiles sources, ProjectBuild project, BuildFolders builds, Canary canary, RollingUpdate update, IHostApplicationLifetime lifetime)
    : BackgroundService
{
    private const int ReasonsMax = 20;

    /// <summary>After a build that was not used, the canary stays stopped for this long, because a correction often follows.</summary>
    private static readonly TimeSpan CorrectionTime = TimeSpan.FromSeconds(10);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(stoppingToken, lifetime.ApplicationStopping);
        while (!stop.IsCancellationRequested)
        {
            try
            {
                await ReloadAsync(await WaitForChangesAsync(stop.Token), stop.Token);
            }
            catch (OperationCanceledException) when (stop.IsCancellationRequested)
            {
                // The application ends.
            }
            catch (Exception problem) when (
                problem is IOException or UnauthorizedAccessException or Win32Exception or DistributedApplicationException)
            {
                Report("The reload failed. Save a file to try again.", [problem.Message]);
            }
        }
    }

    private async Task<string[]> WaitForChangesAsync(CancellationToken cancellation)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        limit.CancelAfter(CorrectionTime);
        try
        {
            return await sources.WaitForChangesAsync(limit.Token);
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            await canary.ReleaseAsync(cancellation);
            return await sources.WaitForChangesAsync(cancellation);
        }
    }

    private async Task ReloadAsync(string[] changed, CancellationToken cancellation)
    {
        var since = Stopwatch.StartNew();
        var others = changed.Length > 1 ? $" and {changed.Length - 1} more" : "";
        Console.WriteLine($"{Path.GetFileName(changed[0])}{others} changed. Building …");
        canary.Prepare(cancellation);
        var errors = await project.RunAsync(changed, cancellation);

        // A world keeps the numbers and names of each build that it has run, so it is spared those of an unfinished edit.
        if (sources.HaveChanged)
            return;

        var buildTime = since.Elapsed;
        if (errors.Length > 0)
            Report("The build failed, so the previous one plays on.", errors);
        else if (builds.IsOutputCurrent())
            Console.WriteLine("The world runs this build already.");
        else if (await update.RunAsync(cancellation) is [_, ..] reasons)
            Report("The new build was refused, so the previous one plays on.", reasons);
        else
            Console.WriteLine($"The world runs the new build, after {Seconds(since.Elapsed)} (build: {Seconds(buildTime)}).");
    }

    private static string Seconds(TimeSpan time) => string.Create(CultureInfo.InvariantCulture, $"{time.TotalSeconds:0.0} s");

    private static void Report(string what, IEnumerable<string> reasons) =>
        Console.Error.WriteLine(string.Join($"{Environment.NewLine}    ", [what, .. reasons.Take(ReasonsMax)]));
}
