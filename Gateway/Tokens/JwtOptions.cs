using System.ComponentModel.DataAnnotations;

namespace PlanetarySurvival.Gateway.Tokens;

/// <summary>The tokens that a login gives. All gateways say the same.</summary>
internal sealed class JwtOptions
{
    public const string Section = "Jwt";

    /// <summary>Who made the token.</summary>
    [Required]
    public string Issuer { get; init; } = "planetary-survival-gateway";

    /// <summary>For whom.</summary>
    [Required]
    public string Audience { get; init; } = "planetary-survival";

    /// <summary>How long a token is good for.</summary>
    [Range(typeof(TimeSpan), "00:01:00", "1.00:00:00")]
    public TimeSpan Lifetime { get; init; } = TimeSpan.FromMinutes(15);

    /// <summary>How old a key that signs them may become.</summary>
    [Range(typeof(TimeSpan), "1.00:00:00", "365.00:00:00")]
    public TimeSpan KeyAgeMax { get; init; } = TimeSpan.FromDays(30);
}
