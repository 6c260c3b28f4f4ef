namespace PlanetarySurvival.Client;

/// <summary>Why a gateway request failed.</summary>
public enum GatewayFailure
{
    /// <summary>There was no response: the gateway is not running, or the network is down. Retry.</summary>
    Unreachable,

    /// <summary>
    /// The gateway is temporarily unavailable, or the player is moving between servers. Retry after <see cref="GatewayException.RetryAfter"/>.
    /// </summary>
    Unavailable,

    /// <summary>The request was rate-limited. Retry after <see cref="GatewayException.RetryAfter"/>.</summary>
    TooManyRequests,

    /// <summary>Access was denied (HTTP 401 or 403): the name or password is wrong, the session has expired, or the account is banned.</summary>
    Unauthorized,

    /// <summary>The request is invalid, for example because a name is too long. Retrying gives the same result.</summary>
    Refused,

    /// <summary>The response could not be parsed. Most likely another service or version is running at that address.</summary>
    Malformed,
}
