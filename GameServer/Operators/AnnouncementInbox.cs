using PlanetarySurvival.Contracts.Cache;
using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.Storage;
using StackExchange.Redis;

namespace PlanetarySurvival.GameServer.Operators;

/// <summary>What operators say to all players, on its way from Redis to the tick thread.</summary>
internal sealed partial class AnnouncementInbox(SharedCache cache, ILogger<AnnouncementInbox> logger) : BackgroundService
{
    /// <summary>Lines that wait for the next tick; more are dropped.</summary>
    public const int WaitingMax = 16;

    private readonly BoundedQueue<Announcement> _waiting = new(WaitingMax);

    /// <summary>Gives the simulation what was said since the last tick. Called by the tick thread.</summary>
    public void DrainInto(Simulation.Simulation simulation)
    {
        while (TryTake(out var announcement))
            simulation.Announce(announcement);
    }

    /// <summary>The next line; false if none waits.</summary>
    public bool TryTake(out Announcement announcement) => _waiting.TryDequeue(out announcement);

    /// <inheritdoc/>
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        // Nobody waits for the answer: the client subscribes whenever Redis is there again.
        var redis = await cache.MadeAsync(stoppingToken);
        await redis.GetSubscriber().SubscribeAsync(RedisChannel.Literal(CacheKeys.Announcements), (_, text) => Take(text), CommandFlags.FireAndForget);
    }

    private void Take(string? message)
    {
        if (Announcement.Parse(message) is { } announcement)
            _waiting.TryEnqueue(announcement);
        else
            Log.Malformed(logger);
    }

    private static partial class Log
    {
        [LoggerMessage(2440, LogLevel.Warning, "Ignored a malformed announcement from Redis. Use 'ops say' of this release.")]
        public static partial void Malformed(ILogger logger);
    }
}
