using System.Security.Claims;
using Npgsql;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Gateway.Accounts;
using PlanetarySurvival.Gateway.Admission;
using PlanetarySurvival.Gateway.Tokens;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Gateway.Friends;

/// <summary>A player's two lists of other players: friends, who may use its structures, and blocked players, whose chat it does not receive.</summary>
internal static class FriendsSetup
{
    public static void MapFriends(this WebApplication app)
    {
        var database = app.Services.GetRequiredService<NpgsqlDataSource>();
        var blocks = new PlayerListStore(database, PlayerListSql.Blocks);
        app.MapList(
            "/v1/friends", new PlayerListStore(database, PlayerListSql.Friends), "friend", "who may use the player's structures",
            new FriendList(database, app.Services.GetRequiredService<SharedCache>()).ReadAsync);
        app.MapList(
            "/v1/blocks", blocks, "blocked player", "whose chat the player does not receive",
            async (player, cancellation) => new BlocksReply(await blocks.NamesAsync(player, cancellation)));
    }

    private static void MapList<TReply>(
        this WebApplication app, string path, PlayerListStore store, string member, string meaning,
        Func<PlayerId, CancellationToken, Task<TReply>> read)
    {
        var list = app.MapGroup(path).RequireAuthorization().RequireRateLimiting(RateLimits.PerAddress);
        list.MapGet("", (ClaimsPrincipal user, CancellationToken cancellation) => ForAsync(user, async player =>
            Results.Json(await read(player, cancellation))))
            .WithSummary($"List the player's {member}s, {meaning}").Produces<TReply>();
        list.MapPut("{name}", (string name, ClaimsPrincipal user, CancellationToken cancellation) => ForAsync(user, async player =>
            await store.AddAsync(player, Credentials.KeyOf(name), cancellation) switch
            {
                ListAddition.NoAccount => Problems.Unauthorized("The account no longer exists."),
                ListAddition.NobodyElse => Problems.Of(StatusCodes.Status404NotFound, "No other player has that name."),
                ListAddition.TooMany => Problems.Of(StatusCodes.Status409Conflict, $"A player can have at most {PlayerListStore.PlayersMax} {member}s."),
                _ => Results.NoContent(),
            }))
            .WithSummary($"Add a {member}")
            .WithDescription($"404: no other player has that name. 409: the player already has {PlayerListStore.PlayersMax} {member}s.")
            .Produces(StatusCodes.Status204NoContent).ProducesProblem(StatusCodes.Status404NotFound).ProducesProblem(StatusCodes.Status409Conflict);
        list.MapDelete("{name}", (string name, ClaimsPrincipal user, CancellationToken cancellation) => ForAsync(user, async player =>
            await store.RemoveAsync(player, Credentials.KeyOf(name), cancellation)
                ? Results.NoContent()
                : Problems.Of(StatusCodes.Status404NotFound, $"You have no {member} of that name.")))
            .WithSummary($"Remove a {member}").Produces(StatusCodes.Status204NoContent).ProducesProblem(StatusCodes.Status404NotFound);
    }

    private static async Task<IResult> ForAsync(ClaimsPrincipal user, Func<PlayerId, Task<IResult>> answer) =>
        PlayerTokens.TryRead(user, out var player, out _) ? await answer(player) : Problems.Unauthorized("The token does not identify a player.");
}

/// <summary>The names of the players that a player has blocked.</summary>
internal sealed record BlocksReply(IReadOnlyList<string> Blocks);
