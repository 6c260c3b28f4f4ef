using System.Buffers;
using System.Collections.Concurrent;
using System.Globalization;
using System.Numerics;
using System.Text.Json;
using PlanetarySurvival.Contracts.Cache;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.Simulation.Status;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.GameServer.Storage;

/// <summary>Publishes each region's overlap zones and their entities to Redis once a second, for operators and tools. The mesh never reads them.</summary>
internal sealed class BoundaryCache(ServerIdentity identity, Simulation.Simulation simulation, SharedCache cache, TimeProvider time) : BackgroundService
{
    private const int WritesAtOnceMax = 8;

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Expiry = TimeSpan.FromSeconds(5);

    // Reused, because a large entry would be a large object, and those cause full garbage collections.
    private readonly ConcurrentQueue<ArrayBufferWriter<byte>> _buffers = new();

    /// <inheritdoc/>
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(Interval, time);
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            var status = simulation.Status;
            foreach (var regions in status.Regions.Where(region => region.Acting && cache.Connection is not null).Chunk(WritesAtOnceMax))
                await Task.WhenAll(regions.Select(region => PublishAsync(region, status)));
        }
    }

    private static OverlapZone ZoneOf(RegionId region, RegionId neighbour)
    {
        var (own, other) = (region.Origin.RelativeTo(default), neighbour.Origin.RelativeTo(default));
        var reach = new Vector3(RegionId.BorderZoneMetres);
        var min = Vector3.Max(own, other - reach);
        var max = Vector3.Min(own + new Vector3(region.EdgeMetres), other + new Vector3(neighbour.EdgeMetres) + reach);
        return new OverlapZone(neighbour.ToString(), [min.X, min.Y, min.Z], [max.X, max.Y, max.Z]);
    }

    private static OverlapEntity Describe(BoundaryEntity entity) => new(
        ServerMetrics.SnakeCase(entity.Kind), entity.Id.ToString("x16", CultureInfo.InvariantCulture), [entity.Place.X, entity.Place.Y, entity.Place.Z]);

    private async Task PublishAsync(RegionStatus region, SimulationStatus status)
    {
        var entry = new RegionBoundary(
            region.Region.ToString(), region.Epoch, identity.Name, time.GetUtcNow(),
            [.. status.Neighbours.Where(pair => pair.Region == region.Region).Select(pair => ZoneOf(pair.Region, pair.Neighbour))],
            [.. status.BoundaryEntities.Where(entity => entity.Region == region.Region).Select(Describe)], status.IsBoundaryTruncated);
        var buffer = _buffers.TryDequeue(out var free) ? free : new();
        buffer.ResetWrittenCount();
        using (var writer = new Utf8JsonWriter(buffer))
            JsonSerializer.Serialize(writer, entry, RegionBoundary.Json);

        // A write that was not answered in time may still be queued with the buffer.
        if (await cache.AskAsync(redis => redis.StringSetAsync(CacheKeys.BoundaryOf(region.Region, region.Epoch), buffer.WrittenMemory, Expiry), false))
            _buffers.Enqueue(buffer);
    }
}
