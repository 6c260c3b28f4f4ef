using System.ComponentModel.DataAnnotations;
using PlanetarySurvival.ServiceDefaults;

namespace PlanetarySurvival.Gateway.Providers;

/// <summary>Sign-in with an OpenID Connect ID token. Off without an issuer.</summary>
internal sealed class OidcOptions
{
    public const string Section = "Oidc";

    /// <summary>The provider's issuer URL. The URL of its discovery document means the same.</summary>
    public string Issuer { get; init => field = UrlOf(SecretText.Trim(value)); } = "";

    /// <summary>The game's client ids at the provider, separated by commas.</summary>
    public string ClientIds { get; init => field = SecretText.Trim(value); } = "";

    /// <summary>Further providers, separated by semicolons or lines. Each is an issuer URL, followed by its client ids.</summary>
    public string OtherIssuers { get; init => field = SecretText.Trim(value); } = "";

    /// <summary>How long after it was issued a token is accepted.</summary>
    [Range(typeof(TimeSpan), "00:01:00", "1.00:00:00")]
    public TimeSpan TokenAgeMax { get; init; } = TimeSpan.FromMinutes(10);

    internal string[] Clients => ClientIds.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);

    internal IEnumerable<(string Url, string[] Clients)> All => OtherIssuers.Split([';', '\n']).Select(SettingList.Words)
        .Where(words => words.Length > 0).Select(words => (Url: UrlOf(words[0]), words[1..]))
        .Prepend((Url: Issuer, Clients)).Where(provider => provider.Url.Length > 0);

    private static string UrlOf(string text) => text.Replace("/.well-known/openid-configuration", "", StringComparison.Ordinal);
}

/// <summary>Sign-in with a Steam web API ticket. Off without an app id.</summary>
internal sealed class SteamOptions
{
    public const string Section = "Steam";

    public uint? AppId { get; init; }

    /// <summary>Further apps of the same publisher, such as a demo, separated by commas.</summary>
    public string OtherAppIds { get; init => field = SecretText.Trim(value); } = "";

    /// <summary>The publisher's web API key.</summary>
    public string ApiKey { get; init => field = SecretText.Trim(value); } = "";

    /// <summary>What the game passes to <c>GetAuthTicketForWebApi</c>. Steam refuses a ticket that was made for another service.</summary>
    [Required]
    public string Identity { get; init => field = SecretText.Trim(value); } = "planetary-survival";

    public string Url { get; init; } = "https://partner.steam-api.com";
}

/// <summary>Sign-in with a Meta user proof. Off without an app id.</summary>
internal sealed class MetaOptions
{
    public const string Section = "Meta";

    public ulong? AppId { get; init; }

    /// <summary>The app secret, alone or as part of the credentials <c>OC|ID|SECRET</c>.</summary>
    public string AppSecret { get; init => field = SecretText.Trim(value).Split('|')[^1]; } = "";

    /// <summary>The credentials <c>OC|ID|SECRET</c> of further apps, separated by commas.</summary>
    public string OtherApps { get; init => field = SecretText.Trim(value); } = "";

    public string Url { get; init; } = "https://graph.oculus.com";

    /// <summary>The id is 0 where the credentials are malformed.</summary>
    internal IEnumerable<(ulong Id, string Secret)> All => SettingList.Words(OtherApps)
        .Select(app => app.Split('|') is [.., var id, [_, ..] secret] && ulong.TryParse(id, out var number) ? (number, secret) : (0, ""))
        .Prepend((AppId ?? 0, AppSecret));
}

internal static class SettingList
{
    public static string[] Words(string text) => text.Split([',', ';', ' ', '\t', '\r', '\n'], StringSplitOptions.RemoveEmptyEntries);
}
