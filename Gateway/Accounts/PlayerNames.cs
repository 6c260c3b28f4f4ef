using System.Security.Claims;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Gateway.Admission;
using PlanetarySurvival.Gateway.Tokens;

namespace PlanetarySurvival.Gateway.Accounts;

/// <summary>Resolves the player ids in snapshots to names. Ids are random, so the accounts cannot be enumerated.</summary>
internal static class PlayerNames
{
    public const int PlayersMax = 100;

    public static async Task<IResult> ShowAsync(
        HttpContext context, ClaimsPrincipal user, AccountStore accounts, RateLimits limits, CancellationToken cancellation, string players = "")
    {
        if (!PlayerTokens.TryRead(user, out var asker, out _))
            return Problems.Unauthorized("The token does not identify a player.");

        var ids = players.Split(',').Select(text => PlayerId.TryParse(text, out var id) ? id : (PlayerId?)null).ToList();
        if (ids.Count > PlayersMax || ids.Contains(null))
            return Problems.Bad($"'players' must be 1 to {PlayersMax} player ids of 16 hex digits, separated by commas.");

        // A bucket of its own: a walk through a crowd must not use up the requests that a reconnect needs.
        if (await limits.TakeAsync($"names:{asker}", cancellation) is { } retryAfter)
            return Problems.TooMany(context, retryAfter);

        var names = await accounts.NamesAsync(ids.OfType<PlayerId>(), cancellation);
        return Results.Json(new NamesReply(names.ToDictionary(entry => entry.Key.ToString(), entry => entry.Value)));
    }
}

/// <summary>Names by player id. Ids without an account are left out.</summary>
internal sealed record NamesReply(IReadOnlyDictionary<string, string> Names);
