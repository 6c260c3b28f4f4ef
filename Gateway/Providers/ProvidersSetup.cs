namespace PlanetarySurvival.Gateway.Providers;

/// <summary>The providers with which players sign in without a password.</summary>
internal static class ProvidersSetup
{
    private const string UrlRule = "must be an https URL, or an http URL of this machine.";

    public static void AddProviders(this WebApplicationBuilder builder)
    {
        builder.Services.AddOptions<OidcOptions>().BindConfiguration(OidcOptions.Section).ValidateDataAnnotations()
            .Validate(oidc => (oidc.Issuer.Length == 0) == (oidc.Clients.Length == 0), "Oidc:Issuer and Oidc:ClientIds (comma-separated) must be set together.")
            .Validate(
                oidc => oidc.All.Skip(oidc.Issuer.Length > 0 ? 1 : 0).All(other => IsSecure(other.Url) && other.Clients.Length > 0),
                "Oidc:OtherIssuers must be entries such as 'https://issuer.example client-1,client-2', separated by semicolons.")
            .Validate(oidc => oidc.Issuer.Length == 0 || IsSecure(oidc.Issuer), $"Oidc:Issuer {UrlRule}").ValidateOnStart();
        builder.Services.AddOptions<SteamOptions>().BindConfiguration(SteamOptions.Section).ValidateDataAnnotations()
            .Validate(steam => (steam.AppId is null) == (steam.ApiKey.Length == 0), "Steam:AppId and Steam:ApiKey must be set together.")
            .Validate(
                steam => SettingList.Words(steam.OtherAppIds).All(id => steam.AppId is not null && uint.TryParse(id, out _)),
                "Steam:OtherAppIds must be numbers, separated by commas, and needs Steam:AppId.")
            .Validate(steam => IsSecure(steam.Url), $"Steam:Url {UrlRule}").ValidateOnStart();
        builder.Services.AddOptions<MetaOptions>().BindConfiguration(MetaOptions.Section)
            .Validate(meta => (meta.AppId is null) == (meta.AppSecret.Length == 0), "Meta:AppId and Meta:AppSecret must be set together.")
            .Validate(
                meta => meta.OtherApps.Length == 0 || meta.All.All(app => app.Id != 0),
                "Meta:OtherApps must be credentials of the form OC|ID|SECRET, separated by commas, and needs Meta:AppId.")
            .Validate(meta => IsSecure(meta.Url), $"Meta:Url {UrlRule}").ValidateOnStart();

        builder.Services.AddSingleton<ProviderClient>();
        builder.Services.AddSingleton<Func<string, OidcDiscovery>>(
            services => url => ActivatorUtilities.CreateInstance<OidcDiscovery>(services, url));
        builder.Services.AddSingleton<IIdentityProvider, OidcProvider>();
        builder.Services.AddSingleton<IIdentityProvider, SteamProvider>();
        builder.Services.AddSingleton<IIdentityProvider, MetaProvider>();
        builder.Services.AddSingleton<IdentityProviders>();
        builder.Services.AddSingleton<UsedProofs>();
    }

    private static bool IsSecure(string text) =>
        Uri.TryCreate(text, UriKind.Absolute, out var url) && url is { Scheme: "https" } or { Scheme: "http", IsLoopback: true };
}
