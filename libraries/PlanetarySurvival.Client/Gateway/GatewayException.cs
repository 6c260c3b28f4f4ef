using System.Net;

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

    /// <summary>The status of the response, if it was an error.</summary>
    internal HttpStatusCode? Status { get; init; }

    /// <summary>The gateway's own sentence, without its address and status; null if the response had none.</summary>
    internal string? Detail { get; init; }

    /// <summary>The place in the login queue, if that is why a ticket was refused.</summary>
    internal (int Position, string Pass)? Queue { get; init; }

    /// <summary>Whether the client has refused the world's game.</summary>
    internal bool IsOtherGame { get; init; }

    /// <summary>Whether the client cannot read the world's planet.</summary>
    internal bool NeedsUpdate { get; init; }

    /// <summary>Whether the download of the planet has advanced, and only needs more time.</summary>
    internal bool IsProgress { get; init; }

    /// <summary>What the failure of a login or a ticket request means to the player.</summary>
    internal ProblemReason Reason => (Failure, Status) switch
    {
        _ when IsOtherGame => ProblemReason.OtherGame,
        _ when NeedsUpdate => ProblemReason.UpdateNeeded,
        (GatewayFailure.Unreachable, _) => ProblemReason.GatewayUnreachable,
        (GatewayFailure.Unavailable or GatewayFailure.TooManyRequests, _) => ProblemReason.GatewayBusy,
        (_, HttpStatusCode.Unauthorized) => ProblemReason.WrongPassword,
        (_, HttpStatusCode.Forbidden) => ProblemReason.Banned,
        (_, HttpStatusCode.Conflict) => ProblemReason.PlayedElsewhere,
        _ => ProblemReason.GatewayRefused,
    };
}
