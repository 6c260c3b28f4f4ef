namespace PlanetarySurvival.Client;

/// <summary>A gateway request failed. <see cref="Failure"/> gives the category, and the message is human-readable.</summary>
public sealed class GatewayException(GatewayFailure failure, string message, TimeSpan? retryAfter = null, Exception? inner = null)
    : Exception(message, inner)
{
    /// <summary>The category of the failure.</summary>
    public GatewayFailure Failure { get; } = failure;

    /// <summary>How long to wait before retrying (the <c>Retry-After</c> header, capped at 30 s); null if the gateway did not say.</summary>
    public TimeSpan? RetryAfter { get; } = retryAfter;

    /// <summary>Whether the same request may succeed later.</summary>
    public bool Transient => Failure is GatewayFailure.Unreachable or GatewayFailure.Unavailable or GatewayFailure.TooManyRequests;
}
