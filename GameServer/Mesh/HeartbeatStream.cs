using Grpc.Core;
using PlanetarySurvival.GameServer.Runtime;
using Wire = PlanetarySurvival.Contracts.Mesh;

namespace PlanetarySurvival.GameServer.Mesh;

/// <summary>
/// Sends heartbeats to one coordinator over a stream that stays open. A stream carries one request at a time, and a heartbeat that finds it in use opens
/// another, so none waits behind a slow one. Safe for use by several threads.
/// </summary>
internal sealed class HeartbeatStream(Wire.MeshCoordinator.MeshCoordinatorClient client)
{
    /// <summary>A coordinator of a release without the stream gets unary calls for a minute. It may have been upgraded by then.</summary>
    private const long UnaryMicroseconds = 60_000_000;

    private AsyncDuplexStreamingCall<Wire.HeartbeatRequest, Wire.HeartbeatReply>? _idle;
    private long _unaryUntil;

    /// <summary>Returns the reply. Throws <see cref="RpcException"/> if none comes in time.</summary>
    public async Task<Wire.HeartbeatReply> SendAsync(Wire.HeartbeatRequest request, TimeSpan timeout, CancellationToken cancellation)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        limit.CancelAfter(timeout);
        try
        {
            if (MonotonicClock.NowMicroseconds >= Volatile.Read(ref _unaryUntil))
                return await ExchangeAsync(request, limit.Token);
        }
        catch (RpcException exception) when (exception.StatusCode == StatusCode.Unimplemented)
        {
            Volatile.Write(ref _unaryUntil, MonotonicClock.NowMicroseconds + UnaryMicroseconds);
        }

        using var call = client.HeartbeatAsync(request, cancellationToken: limit.Token);
        return await call.ResponseAsync;
    }

    private async Task<Wire.HeartbeatReply> ExchangeAsync(Wire.HeartbeatRequest request, CancellationToken cancellation)
    {
        var call = Interlocked.Exchange(ref _idle, null) ?? client.Heartbeats(cancellationToken: CancellationToken.None);
        try
        {
            // A failed write has ended the call, and the read throws its status.
            await call.RequestStream.WriteAsync(request, cancellation).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (!await call.ResponseStream.MoveNext(cancellation))
                throw new RpcException(new Status(StatusCode.Unavailable, "The coordinator closed the heartbeat stream."));

            // Only the leader's stream is kept.
            var reply = call.ResponseStream.Current;
            if (reply.Ok)
                call = Interlocked.Exchange(ref _idle, call);
            return reply;
        }
        finally
        {
            call?.Dispose();
        }
    }
}
