using System.Text.Json;
using Microsoft.IdentityModel.Protocols;
using Microsoft.IdentityModel.Protocols.OpenIdConnect;

namespace PlanetarySurvival.Gateway.Providers;

/// <summary>
/// Caches the provider's discovery document and keys. The library's ConfigurationManager keeps its old keys when a refresh fails, so an outage could not be
/// told from a forged token.
/// </summary>
internal sealed class OidcDiscovery(string url, ProviderClient client, TimeProvider time)
{
    // A key that the provider has withdrawn is accepted for this long.
    private static readonly TimeSpan KeepFor = TimeSpan.FromHours(1);

    // Forged tokens must not make the gateway flood the provider.
    private static readonly TimeSpan PauseMin = TimeSpan.FromSeconds(5);

    private readonly Lock _lock = new();
    private Download? _latest;
    private Download? _good;

    /// <exception cref="HttpRequestException">The keys are needed from the provider, and it gives no usable answer.</exception>
    public Task<OpenIdConnectConfiguration> GetAsync(bool needsNewKeys, CancellationToken cancellation)
    {
        lock (_lock)
        {
            var now = time.GetUtcNow();
            if (_latest is { Result.IsCompletedSuccessfully: true })
                _good = _latest;
            if (!needsNewKeys && _good is not null && now - _good.Began < KeepFor)
                return _good.Result;

            if (_latest is null || (_latest.Result.IsCompleted && now - _latest.Began >= PauseMin))
                _latest = new Download(DownloadAsync(url.TrimEnd('/')), now);
            return _latest.Result.WaitAsync(cancellation);
        }
    }

    private async Task<OpenIdConnectConfiguration> DownloadAsync(string issuer)
    {
        try
        {
            var documents = new HttpDocumentRetriever(client.Http) { RequireHttps = !new Uri(issuer).IsLoopback };
            var found = await OpenIdConnectConfigurationRetriever.GetAsync($"{issuer}/.well-known/openid-configuration", documents, CancellationToken.None);
            return OidcIssuers.IsPublishedAt(found.Issuer ?? "", issuer) && found.SigningKeys.Count > 0
                ? found
                : throw new HttpRequestException($"Oidc:Issuer is {issuer}, but the document there has '{found.Issuer}' and {found.SigningKeys.Count} keys.");
        }
        catch (Exception problem) when (problem is IOException or ArgumentException or JsonException)
        {
            throw new HttpRequestException($"The discovery document or the keys of {issuer} cannot be read: {problem.GetBaseException().Message}", problem);
        }
    }

    private sealed record Download(Task<OpenIdConnectConfiguration> Result, DateTimeOffset Began);
}
