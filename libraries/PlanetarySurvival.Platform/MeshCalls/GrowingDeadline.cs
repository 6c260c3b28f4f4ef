using System.Diagnostics;
using Grpc.Core;

namespace PlanetarySurvival.ServiceDefaults;

/// <summary>
/// The deadline of repeated gRPC calls to one peer. It doubles after each call that exceeds it, so a slow peer is heard in the end, and returns to its
/// minimum after a quick answer. Safe for use by several threads.
/// </summary>
public sealed class GrowingDeadline(TimeSpan min, TimeSpan max)
{
    // The first call includes the TLS handshake and runs on code that is not compiled yet.
    private long _ticks = max.Ticks;

    /// <summary>Makes a call with the current deadline (UTC). Throws what the call throws.</summary>
    public Task<T> CallAsync<T>(Func<DateTime, AsyncUnaryCall<T>> start) => SendAsync(async timeout =>
    {
        using var call = start(DateTime.UtcNow + timeout);
        return await call;
    });

    /// <summary>The same for a call that takes a timeout.</summary>
    public async Task<T> SendAsync<T>(Func<TimeSpan, Task<T>> send)
    {
        var (limit, began) = (Volatile.Read(ref _ticks), Stopwatch.GetTimestamp());
        try
        {
            var reply = await send(TimeSpan.FromTicks(limit));
            if (Stopwatch.GetElapsedTime(began) < min / 2)
                Volatile.Write(ref _ticks, min.Ticks);
            return reply;
        }
        catch (RpcException exception) when (exception.StatusCode == StatusCode.DeadlineExceeded)
        {
            Volatile.Write(ref _ticks, Math.Min(2 * limit, max.Ticks));
            throw;
        }
    }
}
