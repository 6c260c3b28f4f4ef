using Microsoft.IdentityModel.JsonWebTokens;
using Microsoft.IdentityModel.Protocols.OpenIdConnect;

namespace PlanetarySurvival.Gateway.Providers;

/// <summary>Where Entra and Google differ from the rule that a provider's URL, its document and its tokens name one issuer.</summary>
internal static class OidcIssuers
{
    private const string AnyTenant = "{tenantid}";

    /// <summary>Entra's tenant of personal accounts.</summary>
    private const string Consumers = "9188040d-6c67-4c5b-b112-36a304b66dad";

    /// <summary>In Entra's documents, a template or a tenant's id replaces <c>common</c>, <c>consumers</c> or a domain name.</summary>
    public static bool IsPublishedAt(string issuer, string url) => issuer.TrimEnd('/') == url ||
        (issuer.Split('/') is [var scheme, "", var host, var tenant, "v2.0"] && (tenant == AnyTenant || Guid.TryParse(tenant, out _)) &&
            url.Split('/') is [_, _, _, var alias, _] && !Guid.TryParse(alias, out _) && url == $"{scheme}//{host}/{alias}/v2.0");

    /// <summary>Whether a token could be of the provider at a URL. It needs no document, so one provider's outage stops no other.</summary>
    public static bool MayBeOf(JsonWebToken token, string url) =>
        IsPublishedAt(token.Issuer, url.TrimEnd('/')) || token.Issuer == WithoutScheme(url.TrimEnd('/'));

    /// <summary>The one spelling in which a signed token's issuer is stored; null if it is not the provider's.</summary>
    public static string? Of(JsonWebToken token, OpenIdConnectConfiguration provider, string url)
    {
        var tenant = token.TryGetPayloadValue<string>("tid", out var id) && Guid.TryParse(id, out _) ? id : "";
        var issuer = provider.Issuer.Replace(AnyTenant, tenant, StringComparison.Ordinal);
        if (issuer == provider.Issuer)
            return token.Issuer == issuer || token.Issuer == WithoutScheme(issuer) ? issuer : null;

        // Some of Entra's keys may sign for only one tenant.
        var key = provider.JsonWebKeySet.Keys.FirstOrDefault(key => key.Kid == token.SigningKey?.KeyId);
        var signsFor = key?.AdditionalData.TryGetValue("issuer", out var named) == true ? $"{named}" : provider.Issuer;
        var isExcluded = tenant.Length == 0 || (tenant == Consumers && url.Contains("/organizations/", StringComparison.OrdinalIgnoreCase));
        return token.Issuer == issuer && (signsFor == issuer || signsFor == provider.Issuer) && !isExcluded ? issuer : null;
    }

    private static string WithoutScheme(string issuer) => issuer.Split("://", 2)[^1];
}
