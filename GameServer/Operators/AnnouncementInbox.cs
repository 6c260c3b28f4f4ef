using System.Diagnostics.CodeAnalysis;
using PlanetarySurvival.Contracts.Cache;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.Storage;
using StackExchange.Redis;

namespace PlanetarySurvival.GameServer.Operators;

/// <summary>What operators say to all players, on its way from Redis to the tick thread.</summary>
internal sealed class AnnouncementInbox(SharedCache cache) : BackgroundService
{
    /// <summary>Lines that wait for the next tick; more are dropped.</summary>
    public const int WaitingMax = 16;

    private readonly BoundedQueue<string> _waiting = new(WaitingMax);

    /// <summary>Gives the simulation what was said since the last tick. Called by the tick thread.</summary>
    public void DrainInto(Simulation.Simulation simulation)
    {
        while (TryTake(out var text))
            simulation.Announce(text);
    }

    /// <summary>The next line; false if none waits.</summary>
    public bool TryTake([NotNullWhen(true)] out string? text) => _waiting.TryDequeue(out text);

    /// <inheritdoc/>
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        // Nobody waits for the answer: the client subscribes whenever Redis is there again.
        var redis = await cache.MadeAsync(stoppingToken);
        await redis.GetSubscriber().SubscribeAsync(RedisChannel.Literal(CacheKeys.Announcements), (_, text) => Take(text), CommandFlags.FireAndForget);
    }

    private void Take(string? text)
    {
        if (text is not null && Say.IsSayable(text))
            _waiting.TryEnqueue(text);
    }
}
