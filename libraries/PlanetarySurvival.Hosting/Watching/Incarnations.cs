using System.Threading.Channels;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Hosting;

namespace PlanetarySurvival.Hosting.Watching;

/// <summary>
/// Finds the deaths of game servers. Each start gets a new incarnation in its environment, and that incarnation is dead only when the operating system no
/// longer has its process: the coordinators give its regions away on this proof (invariant I1), so no state that Aspire reports is enough.
/// </summary>
internal sealed class Incarnations(ResourceNotificationService notifications, IConfiguration configuration) : BackgroundService
{
    public const string Variable = "Mesh__Incarnation";

    private const int DeathsMax = 1_000;

    private readonly Channel<Death> _deaths = Channel.CreateBounded<Death>(
        new BoundedChannelOptions(DeathsMax) { FullMode = BoundedChannelFullMode.DropOldest });

    /// <summary>Where game servers note what their tick works on.</summary>
    public static string TrailFolder { get; } = Directory.Exists("/dev/shm") ? "/dev/shm" : Path.GetTempPath();

    /// <summary>Deaths that are not reported yet, each once.</summary>
    public ChannelReader<Death> Deaths => _deaths.Reader;

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        // An IDE starts the programs itself and may report the id of a launcher. Failover then waits for the lease to expire.
        if (!string.IsNullOrEmpty(configuration["DEBUG_SESSION_PORT"]))
            return;

        var followed = new HashSet<Guid>();
        await foreach (var update in notifications.WatchAsync(stoppingToken))
        {
            // The id and the environment of a snapshot belong to the same process.
            if (ResourceProcess.IdOf(update.Snapshot) is { } id
                && Guid.TryParse(update.Snapshot.EnvironmentVariables.FirstOrDefault(variable => variable.Name == Variable)?.Value, out var incarnation)
                && followed.Add(incarnation))
            {
                _ = FollowAsync(id, new Death(update.Resource.Name, incarnation), stoppingToken);
            }
        }
    }

    private async Task FollowAsync(int id, Death death, CancellationToken cancellationToken)
    {
        using var process = ResourceProcess.Find(id);
        if (process is not null)
            await process.WaitForExitAsync(cancellationToken);

        var trail = Path.Combine(TrailFolder, $"planetary-{death.Incarnation}");
        try
        {
            death = death with { Trail = await File.ReadAllTextAsync(trail, cancellationToken) };
            File.Delete(trail);
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException)
        {
            // A server that stopped in order has left none. The death counts without it.
        }

        _deaths.Writer.TryWrite(death);
    }
}

/// <summary>The end of one start of a game server.</summary>
internal sealed record Death(string Server, Guid Incarnation, string Trail = "");
