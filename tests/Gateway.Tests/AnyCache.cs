using Garnet;
using PlanetarySurvival.Hosting.Cache;

namespace PlanetarySurvival.Testing;

/// <summary>What a mesh may have for Redis, empty and for one test: the machine's <c>redis-server</c>, or the Garnet within the AppHost.</summary>
internal sealed class AnyCache : IAsyncDisposable
{
    private readonly RedisServer? _redis;
    private readonly GarnetServer? _garnet;

    private AnyCache(RedisServer redis) => (_redis, ConnectionString) = (redis, redis.ConnectionString);

    private AnyCache(GarnetServer garnet, int port) => (_garnet, ConnectionString) = (garnet, $"127.0.0.1:{port}");

    /// <summary>For StackExchange.Redis.</summary>
    public string ConnectionString { get; }

    /// <summary>Starts the one or the other.</summary>
    public static async Task<AnyCache> StartAsync(bool isEmbedded)
    {
        if (!isEmbedded)
            return new AnyCache(await RedisServer.StartAsync());

        var port = FreePorts.Next();
        var garnet = EmbeddedCache.Create(port);
        garnet.Start();
        return new AnyCache(garnet, port);
    }

    /// <summary>Stops it.</summary>
    public async ValueTask DisposeAsync()
    {
        _garnet?.Dispose();
        if (_redis is not null)
            await _redis.DisposeAsync();
    }
}
