using System.Security.Claims;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Gateway.Accounts;
using PlanetarySurvival.Gateway.Admission;
using PlanetarySurvival.Gateway.Tokens;

namespace PlanetarySurvival.Gateway.Friends;

/// <summary>Whom a player lets use what it has built.</summary>
internal static class FriendsSetup
{
    public static void AddFriends(this WebApplicationBuilder builder) => builder.Services.AddSingleton<FriendStore>();

    public static void MapFriends(this WebApplication app)
    {
        var friends = app.MapGroup("/v1/friends").RequireAuthorization().RequireRateLimiting(RateLimits.PerAddress);
        friends.MapGet("", (ClaimsPrincipal user, FriendStore store, CancellationToken cancellation) => ForAsync(user, async player =>
            Results.Json(new FriendsReply(await store.NamesAsync(player, cancellation)))))
            .WithSummary("List the player's friends, who may use the player's structures").Produces<FriendsReply>();
        friends.MapPut("{name}", (string name, ClaimsPrincipal user, FriendStore store, CancellationToken cancellation) => ForAsync(user, async player =>
            await store.AddAsync(player, Credentials.KeyOf(name), cancellation) switch
            {
                FriendAnswer.NobodyElse => Problems.Of(StatusCodes.Status404NotFound, "No other player has that name."),
                FriendAnswer.TooMany => Problems.Of(StatusCodes.Status409Conflict, $"A player can have at most {FriendStore.FriendsMax} friends."),
                _ => Results.NoContent(),
            }))
            .WithSummary("Add a friend")
            .WithDescription($"404: no other player has that name. 409: the player already has {FriendStore.FriendsMax} friends.")
            .Produces(StatusCodes.Status204NoContent).ProducesProblem(StatusCodes.Status404NotFound).ProducesProblem(StatusCodes.Status409Conflict);
        friends.MapDelete("{name}", (string name, ClaimsPrincipal user, FriendStore store, CancellationToken cancellation) => ForAsync(user, async player =>
            await store.RemoveAsync(player, Credentials.KeyOf(name), cancellation)
                ? Results.NoContent()
                : Problems.Of(StatusCodes.Status404NotFound, "You have no friend of that name.")))
            .WithSummary("Remove a friend").Produces(StatusCodes.Status204NoContent).ProducesProblem(StatusCodes.Status404NotFound);
    }

    private static async Task<IResult> ForAsync(ClaimsPrincipal user, Func<PlayerId, Task<IResult>> answer) =>
        PlayerTokens.TryRead(user, out var player, out _) ? await answer(player) : Problems.Unauthorized("The token does not identify a player.");
}

/// <summary>The names of a player's friends.</summary>
internal sealed record FriendsReply(IReadOnlyList<string> Friends);
