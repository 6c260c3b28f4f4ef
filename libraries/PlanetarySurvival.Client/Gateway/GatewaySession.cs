namespace PlanetarySurvival.Client;

/// <summary>A login: the token that is shown when a ticket is asked for, until when it is good, and what gives the next one.</summary>
internal sealed record GatewaySession(string Token, DateTimeOffset Expires, string? Refresh, string Name = "");
