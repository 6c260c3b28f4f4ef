using System.Diagnostics;
using Microsoft.Extensions.Logging;

namespace PlanetarySurvival.Hosting.Engines;

/// <summary>A command that ends by itself.</summary>
internal static partial class ShortCommand
{
    private const int LastLinesMax = 12;

    /// <summary>Returns its standard output.</summary>
    /// <exception cref="DistributedApplicationException">It fails; its last lines are in the message.</exception>
    public static async Task<string> RunAsync(
        string command, string[] arguments, string folder, string? input, ILogger log, CancellationToken cancellationToken)
    {
        var (exitCode, lines) = await CaptureAsync(new(command, arguments) { WorkingDirectory = folder }, input, log, cancellationToken);
        return exitCode == 0 ? lines.Text(standardError: false) : throw new DistributedApplicationException(string.Join(
            Environment.NewLine,
            lines.Select(line => line.Content).Where(line => !string.IsNullOrWhiteSpace(line)).TakeLast(LastLinesMax)
                .Prepend($"'{Path.GetFileName(command)} {string.Join(' ', arguments)}' failed with exit code {exitCode}:")));
    }

    /// <summary>Unlike <c>Process.RunAndCaptureTextAsync</c>, this gives it input, logs each line at once, and ends its children too if cancelled.</summary>
    public static async Task<(int ExitCode, List<ProcessOutputLine> Lines)> CaptureAsync(
        ProcessStartInfo start, string? input, ILogger log, CancellationToken cancellationToken)
    {
        start.RedirectStandardInput = start.RedirectStandardOutput = start.RedirectStandardError = true;
        using var process = Process.Start(start)!;
        try
        {
            var writing = WriteAsync(process.StandardInput);
            var lines = new List<ProcessOutputLine>();
            await foreach (var line in process.ReadAllLinesAsync(cancellationToken))
            {
                lines.Add(line);
                if (!string.IsNullOrWhiteSpace(line.Content))
                    Log.Said(log, line.Content);
            }

            await writing;
            await process.WaitForExitAsync(cancellationToken);
            return (process.ExitCode, lines);
        }
        catch (OperationCanceledException)
        {
            process.Kill(entireProcessTree: true);
            throw;
        }

        async Task WriteAsync(StreamWriter writer)
        {
            await using (writer)
                await writer.WriteAsync(input.AsMemory(), cancellationToken);
        }
    }

    /// <summary>What it wrote to one of its two streams.</summary>
    public static string Text(this List<ProcessOutputLine> lines, bool standardError) =>
        string.Join(Environment.NewLine, lines.Where(line => line.StandardError == standardError).Select(line => line.Content)).Trim();

    private static partial class Log
    {
        [LoggerMessage(5020, LogLevel.Information, "{Line}")]
        public static partial void Said(ILogger logger, string line);
    }
}
