using System.Text;
using Microsoft.Extensions.Options;
using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.GameServer.Journals;

/// <summary>
/// Lists the incarnations that ran on this journal folder, one a line in the file <c>incarnations</c>. It lets recovery tell a server that wrote nothing
/// for a region from one whose volume was replaced.
/// </summary>
internal sealed partial class JournalVolume(ServerIdentity identity, IOptions<JournalOptions> options, ILogger<JournalVolume> logger) : IHostedService
{
    private readonly string? _path = string.IsNullOrWhiteSpace(options.Value.Folder) ? null : Path.Combine(options.Value.Folder, "incarnations");

    /// <summary>
    /// Whether that incarnation's journal is here. A server without a folder knows only that it has written none itself, because its last
    /// run may have had one. Throws what the disk throws.
    /// </summary>
    public bool Hosted(Guid incarnation) => _path is null
        ? incarnation == identity.Incarnation
        : File.Exists(_path) && File.ReadLines(_path).Contains(incarnation.ToString());

    /// <inheritdoc/>
    public Task StartAsync(CancellationToken cancellationToken)
    {
        try
        {
            if (_path is not null)
                Append(_path);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            Log.NotWritten(logger, _path!, exception.Message);
        }

        return Task.CompletedTask;
    }

    /// <inheritdoc/>
    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    // Line breaks on both sides keep a torn write of another start from spoiling this line. The journal's first file syncs the directory.
    private void Append(string path)
    {
        DurableFolder.Create(Path.GetDirectoryName(path)!);
        using var file = new FileStream(path, FileMode.Append, FileAccess.Write, FileShare.Read);
        file.Write(Encoding.ASCII.GetBytes($"\n{identity.Incarnation}\n"));
        DurableFile.Flush(file);
    }

    private static partial class Log
    {
        [LoggerMessage(2100, LogLevel.Warning,
            "Cannot write {Path}: {Problem} If this server crashes together with a region's owner, that region may need a forfeit.")]
        public static partial void NotWritten(ILogger logger, string path, string problem);
    }
}
