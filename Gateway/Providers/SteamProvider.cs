using Microsoft.Extensions.Options;

namespace PlanetarySurvival.Gateway.Providers;

/// <summary>Verifies a ticket from <c>GetAuthTicketForWebApi</c>: https://partner.steamgames.com/doc/webapi/ISteamUserAuth.</summary>
internal sealed class SteamProvider(IOptions<SteamOptions> options, ProviderClient client) : IIdentityProvider
{
    private const int TicketBytesMax = 2560;

    public string Name => "steam";

    public bool IsConfigured => options.Value.AppId is not null;

    public async Task<Verdict> VerifyAsync(string token, IdentityProof proof, CancellationToken cancellation)
    {
        // BitConverter.ToString puts hyphens between the bytes.
        var ticket = token.Replace("-", "", StringComparison.Ordinal);
        if (ticket.Length is 0 or > 2 * TicketBytesMax || !ticket.All(char.IsAsciiHexDigit))
            return Verdict.Refused($"A Steam ticket must be at most {TicketBytesMax} bytes, written in hex digits.");

        // One service answers for all apps, so its first failure ends the search.
        var verdict = await AskAsync($"{options.Value.AppId}", ticket, cancellation);
        foreach (var app in SettingList.Words(options.Value.OtherAppIds))
        {
            if (verdict.Proof is null && await AskAsync(app, ticket, cancellation) is { Proof: not null } accepted)
                return accepted;
        }

        return verdict;
    }

    private async Task<Verdict> AskAsync(string app, string ticket, CancellationToken cancellation)
    {
        var steam = options.Value;
        var query = QueryString.Create("key", steam.ApiKey).Add("appid", app).Add("identity", steam.Identity).Add("ticket", ticket);
        using var request = new HttpRequestMessage(HttpMethod.Get, $"{steam.Url.TrimEnd('/')}/ISteamUserAuth/AuthenticateUserTicket/v1/{query}");
        return (await client.AskAsync<Answer>(request, cancellation))?.Response switch
        {
            { Error: { } error } => Verdict.Refused($"Steam refused the ticket: {error.ErrorDesc} ({error.ErrorCode})."),
            { Params.PublisherBanned: true } => Verdict.Refused("The game's publisher has banned this Steam account."),
            { Params: { Result: "OK", SteamId: > 0 and var id } } => Verdict.Accepted(new Identity(Name, $"{id}"), FingerprintOf(ticket)),
            _ => throw new HttpRequestException("The response has neither a user nor an error."),
        };
    }

    // A ticket begins with the length 20 and a token of 8 bytes that is new each time. Padding and the fields that Steam does not check
    // must not make it another ticket. Should that layout change, the first 64 bytes stand for it.
    private static string FingerprintOf(string ticket) =>
        ticket.ToUpperInvariant().PadRight(128, '0')[..(ticket.StartsWith("14000000", StringComparison.Ordinal) ? 24 : 128)];

    private sealed record Answer(Outcome? Response);

    private sealed record Outcome(SteamUser? Params, SteamError? Error);

    private sealed record SteamUser(string? Result, ulong SteamId, bool PublisherBanned);

    private sealed record SteamError(int ErrorCode, string? ErrorDesc);
}
