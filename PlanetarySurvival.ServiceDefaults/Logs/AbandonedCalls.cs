using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace PlanetarySurvival.ServiceDefaults;

/// <summary>
/// Drops the error that gRPC logs when a caller gives up before the server has read its request. That is a time-out on a busy machine, and the caller
/// reports it. Kestrel has no exception type for it.
/// </summary>
internal sealed class AbandonedCalls(LoggingSampler next) : LoggingSampler
{
    public override bool ShouldSample<TState>(in LogEntry<TState> logEntry) =>
        logEntry is not { Category: "Grpc.AspNetCore.Server.ServerCallHandler", Exception: IOException { Message: "The client reset the request stream." } }
        && next.ShouldSample(logEntry);
}
