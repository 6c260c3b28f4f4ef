using System.Globalization;
using System.Text.Json.Serialization;
using Microsoft.Extensions.Options;

namespace PlanetarySurvival.Gateway.Providers;

/// <summary>Verifies the nonce from <c>Users.GetUserProof</c> of Meta's Platform SDK, which is good for one check.</summary>
internal sealed class MetaProvider(IOptions<MetaOptions> options, ProviderClient client) : IIdentityProvider
{
    // The Graph API's other codes are about our access token, its rate limits or its own faults.
    private const int InvalidParameter = 100;

    public string Name => "meta";

    public bool IsConfigured => options.Value.AppId is not null;

    public async Task<Verdict> VerifyAsync(string token, IdentityProof proof, CancellationToken cancellation)
    {
        // The id is stored as the number that it is: another spelling must not give a banned player a new account.
        if (!ulong.TryParse(proof.User, CultureInfo.InvariantCulture, out var id) || id == 0)
            return Verdict.Refused("A Meta proof needs the user's id, a number above 0, in the field 'user'.");

        // A nonce is good for one check, so the apps cannot be tried in turn. Each has user ids of its own.
        var meta = options.Value;
        if (meta.All.FirstOrDefault(app => proof.App is null || proof.App.Trim() == $"{app.Id}") is not { Id: > 0 } app)
            return Verdict.Refused("The Meta app in the field 'app' is not configured on this gateway.");

        using var request = new HttpRequestMessage(HttpMethod.Post, $"{meta.Url.TrimEnd('/')}/user_nonce_validate")
        {
            Content = new FormUrlEncodedContent(
                [new("access_token", $"OC|{app.Id}|{app.Secret}"), new("nonce", token), new("user_id", $"{id}")]),
        };
        return await client.AskAsync<Answer>(request, cancellation) switch
        {
            { IsValid: true } => Verdict.Accepted(new Identity(Name, $"{id}", app.Id == meta.AppId ? "" : $"{app.Id}"), token),
            { IsValid: false } or { Error.Code: InvalidParameter } => Verdict.Refused("Meta refused the proof: it is used up, or for another user or app."),
            { Error.Code: var code } => throw new HttpRequestException($"It returned error {code}. If that lasts, check Meta:AppId and Meta:AppSecret."),
            _ => throw new HttpRequestException("The response has neither a result nor an error."),
        };
    }

    private sealed record Answer([property: JsonPropertyName("is_valid")] bool? IsValid, GraphError? Error);

    private sealed record GraphError(int Code);
}
