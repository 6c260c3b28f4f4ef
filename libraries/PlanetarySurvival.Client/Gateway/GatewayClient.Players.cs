using System.Net;
using System.Net.Http.Headers;
using System.Text.Json.Serialization.Metadata;
using PlanetarySurvival.Contracts.Players;

namespace PlanetarySurvival.Client;

// Requests about players: friends, blocks, the return to the spawn, names, the leaderboard and the account. PlayerLogin supplies their session.
public sealed partial class GatewayClient
{
    internal async Task<IReadOnlyList<Friend>> GetFriendsAsync(GatewaySession session, CancellationToken cancellation) => Array.ConvertAll(
        await GetAsync(session, "v1/friends", GatewayJson.Default.FriendsAnswer, answer => answer.Details, cancellation)
            .ConfigureAwait(false),
        friend => PlayerId.TryParse(friend.Player, out var id)
            ? new Friend(friend.Name, id, friend.IsOnline)
            : throw new GatewayException(GatewayFailure.Malformed, $"The gateway has sent no valid id for the friend {friend.Name}."));

    internal async Task<IReadOnlyList<string>> GetBlocksAsync(GatewaySession session, CancellationToken cancellation) =>
        await GetAsync(session, "v1/blocks", GatewayJson.Default.BlocksAnswer, answer => answer.Blocks, cancellation).ConfigureAwait(false);

    /// <summary>Adds (PUT) or removes (DELETE) a name in the list <c>friends</c> or <c>blocks</c>. False if the name is not found.</summary>
    internal async Task<bool> ChangeListAsync(GatewaySession session, HttpMethod method, string list, string name, CancellationToken cancellation)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(name);
        using var request = Authorized(session, method, $"v1/{list}/{Uri.EscapeDataString(name)}");
        using var answer = await SendAsync(request, cancellation).ConfigureAwait(false);
        if (answer.StatusCode != HttpStatusCode.NotFound)
            await ThrowUnlessSuccessAsync(answer, cancellation).ConfigureAwait(false);
        return answer.IsSuccessStatusCode;
    }

    internal async Task<SpawnReturn> ReturnToSpawnAsync(GatewaySession session, CancellationToken cancellation)
    {
        using var request = Authorized(session, HttpMethod.Post, "v1/return-to-spawn");
        request.Content = JsonContent.Create(new NoFields(), GatewayJson.Default.NoFields);
        using var answer = await SendAsync(request, cancellation).ConfigureAwait(false);
        if (answer.StatusCode != HttpStatusCode.Conflict)
            await ThrowUnlessSuccessAsync(answer, cancellation).ConfigureAwait(false);
        return await ReadAsync(answer, GatewayJson.Default.ReturnAnswer, cancellation).ConfigureAwait(false) is { SecondsLeft: >= 0 and var seconds }
            ? new SpawnReturn(answer.IsSuccessStatusCode, TimeSpan.FromSeconds(seconds))
            : throw Malformed(answer, "secondsLeft is missing or negative");
    }

    internal async Task<IReadOnlyList<RankedPlayer>> GetLeaderboardAsync(GatewaySession session, int top, CancellationToken cancellation) =>
        await GetAsync(session, $"v1/leaderboard?top={top}", GatewayJson.Default.LeaderboardAnswer, answer => answer.Players, cancellation)
            .ConfigureAwait(false);

    /// <summary>The names of those players that exist.</summary>
    internal async Task<Dictionary<PlayerId, string>> GetNamesAsync(GatewaySession session, PlayerId[] players, CancellationToken cancellation)
    {
        var path = $"v1/names?players={string.Join(',', players)}";
        var names = await GetAsync(session, path, GatewayJson.Default.NamesAnswer, answer => answer.Names, cancellation).ConfigureAwait(false);
        return players.Where(player => names.ContainsKey(player.ToString())).ToDictionary(player => player, player => names[player.ToString()]);
    }

    /// <summary>Null if the world runs no game.</summary>
    internal async Task<string?> GetGameNameAsync(GatewaySession session, CancellationToken cancellation) =>
        (await GetAsync(session, "v1/game", GatewayJson.Default.GameAnswer, answer => answer, cancellation).ConfigureAwait(false)).Game;

    /// <summary>The game and its recorded content.</summary>
    internal async Task<GameAnswer> GetGameAsync(GatewaySession session, CancellationToken cancellation)
    {
        using var request = Authorized(session, HttpMethod.Get, "v1/game?content=true");
        using var answer = await SendAsync(request, cancellation, _contentHttp).ConfigureAwait(false);
        await ThrowUnlessSuccessAsync(answer, cancellation).ConfigureAwait(false);
        return await ReadAsync(answer, GatewayJson.Default.GameAnswer, cancellation).ConfigureAwait(false)
            ?? throw Malformed(answer, "the game is missing");
    }

    internal async Task<byte[]> GetPlanetPartAsync(GatewaySession session, string id, int part, CancellationToken cancellation)
    {
        using var request = Authorized(session, HttpMethod.Get, $"v1/planets/{Uri.EscapeDataString(id)}/{part}");
        using var answer = await SendAsync(request, cancellation, _contentHttp).ConfigureAwait(false);
        await ThrowUnlessSuccessAsync(answer, cancellation).ConfigureAwait(false);
        return await answer.Content.ReadAsByteArrayAsync(cancellation).ConfigureAwait(false);
    }

    internal Task<IdentityAnswer[]> GetIdentitiesAsync(GatewaySession session, CancellationToken cancellation) =>
        GetAsync(session, "v1/account/identities", GatewayJson.Default.IdentitiesAnswer, answer => answer.Identities, cancellation);

    /// <summary>Returns true, or throws.</summary>
    internal async Task<bool> ChangeAccountAsync(GatewaySession session, HttpMethod method, string part, AccountChange change, CancellationToken cancellation)
    {
        using var request = Authorized(session, method, $"v1/account/{part}");
        request.Content = JsonContent.Create(change, GatewayJson.Default.AccountChange);
        using var answer = await SendAsync(request, cancellation).ConfigureAwait(false);
        await ThrowUnlessSuccessAsync(answer, cancellation).ConfigureAwait(false);
        return true;
    }

    private async Task<TField> GetAsync<TBody, TField>(
        GatewaySession session, string path, JsonTypeInfo<TBody> type, Func<TBody, TField?> field, CancellationToken cancellation)
    {
        using var request = Authorized(session, HttpMethod.Get, path);
        using var answer = await SendAsync(request, cancellation).ConfigureAwait(false);
        await ThrowUnlessSuccessAsync(answer, cancellation).ConfigureAwait(false);
        return await ReadAsync(answer, type, cancellation).ConfigureAwait(false) is { } body && field(body) is { } value
            ? value
            : throw Malformed(answer, "the list is missing");
    }

    private static HttpRequestMessage Authorized(GatewaySession session, HttpMethod method, string path) =>
        new(method, path) { Headers = { Authorization = new AuthenticationHeaderValue("Bearer", session.Token) } };
}
