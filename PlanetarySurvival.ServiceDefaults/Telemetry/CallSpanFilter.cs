using System.Diagnostics;
using OpenTelemetry;

namespace PlanetarySurvival.ServiceDefaults;

/// <summary>
/// Drops the spans of outgoing Redis, SQL, HTTP and gRPC calls that belong to no recorded trace. Background loops make such calls many times a second,
/// and each would become a trace of its own. This is a processor, not a sampler, so that <c>OTEL_TRACES_SAMPLER</c> still applies.
/// </summary>
internal sealed class CallSpanFilter : BaseProcessor<Activity>
{
    private const string SerializationFailure = "40001";
    private const string DeadlockDetected = "40P01";

    public override void OnStart(Activity data)
    {
        var isOutsideTrace = data.ParentSpanId == default || data.Parent is { Recorded: false };
        if (data.Kind != ActivityKind.Client || !isOutsideTrace || data.Source.Name.StartsWith("PlanetarySurvival", StringComparison.Ordinal))
            return;

        data.IsAllDataRequested = false;
        data.ActivityTraceFlags &= ~ActivityTraceFlags.Recorded;
    }

    // The database asks to run the transaction again, which is routine. If it is given up in the end, the span of the request fails.
    public override void OnEnd(Activity data)
    {
        if (data.Status == ActivityStatusCode.Error &&
            data.GetTagItem("db.response.status_code") is SerializationFailure or DeadlockDetected)
            data.SetStatus(ActivityStatusCode.Unset);
    }
}
