namespace PlanetarySurvival.Client;

/// <summary>A login: the token that is shown when a ticket is asked for, until when it is good, and what gives the next one.</summary>
internal sealed record GatewaySession(string Token, DateTimeOffset Expires, string? Refresh, string Name = "")
{
    /// <summary>The random value with which <see cref="Refresh"/> may have been sent. Only that value can repeat the request.</summary>
    public string? Retry { get; init; }

    /// <summary>What the game stores.</summary>
    public string? Stored => Retry is null ? Refresh : $"{Refresh}.{Retry}";

    public static GatewaySession OfStored(string stored) => stored.Split('.', 2) is [var refresh, var retry]
        ? new GatewaySession("", DateTimeOffset.UnixEpoch, refresh) { Retry = retry }
        : new GatewaySession("", DateTimeOffset.UnixEpoch, stored);
}
