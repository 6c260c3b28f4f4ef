namespace PlanetarySurvival.Gateway.Providers;

/// <summary>The providers with which players sign in without a password.</summary>
internal static class ProvidersSetup
{
    private const string UrlRule = "must be an https URL, or an http URL of this machine.";

    public static void AddProviders(this WebApplicationBuilder builder)
    {
        builder.Services.AddOptions<OidcOptions>().BindConfiguration(OidcOptions.Section).ValidateDataAnnotations()
            .Validate(oidc => (oidc.Issuer.Length == 0) == (oidc.Clients.Length == 0), "Oidc:Issuer and Oidc:ClientIds (comma-separated) must be set together.")
            .Validate(oidc => oidc.Issuer.Length == 0 || IsSecure(oidc.Issuer), $"Oidc:Issuer {UrlRule}").ValidateOnStart();
        builder.Services.AddOptions<SteamOptions>().BindConfiguration(SteamOptions.Section).ValidateDataAnnotations()
            .Validate(steam => (steam.AppId is null) == (steam.ApiKey.Length == 0), "Steam:AppId and Steam:ApiKey must be set together.")
            .Validate(steam => IsSecure(steam.Url), $"Steam:Url {UrlRule}").ValidateOnStart();
        builder.Services.AddOptions<MetaOptions>().BindConfiguration(MetaOptions.Section)
            .Validate(meta => (meta.AppId is null) == (meta.AppSecret.Length == 0), "Meta:AppId and Meta:AppSecret must be set together.")
            .Validate(meta => IsSecure(meta.Url), $"Meta:Url {UrlRule}").ValidateOnStart();

        builder.Services.AddSingleton<ProviderClient>();
        builder.Services.AddSingleton<OidcDiscovery>();
        builder.Services.AddSingleton<IIdentityProvider, OidcProvider>();
        builder.Services.AddSingleton<IIdentityProvider, SteamProvider>();
        builder.Services.AddSingleton<IIdentityProvider, MetaProvider>();
        builder.Services.AddSingleton<IdentityProviders>();
    }

    private static bool IsSecure(string text) =>
        Uri.TryCreate(text, UriKind.Absolute, out var url) && url is { Scheme: "https" } or { Scheme: "http", IsLoopback: true };
}
