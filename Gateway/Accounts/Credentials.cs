using System.Text.Json.Serialization;
using System.Text.RegularExpressions;
using PlanetarySurvival.Gateway.Passwords;
using PlanetarySurvival.Gateway.Providers;

namespace PlanetarySurvival.Gateway.Accounts;

/// <summary>An account's name and password. Never logged.</summary>
internal sealed partial record Credentials(string? Name, string? Password)
{
    public const int NameLengthMax = 32;

    /// <summary>Characters of a password at least.</summary>
    public const int PasswordLengthMin = 8;

    /// <summary>Characters of a password at most.</summary>
    public const int PasswordLengthMax = 128;

    private static readonly string[] Reserved =
        ["admin", "administrator", "gamemaster", "gm", "mod", "moderator", "official", "operator", "ops", "root", "server", "staff", "support", "system"];

    /// <summary>The name. White space around it is ignored, because on-screen keyboards add a space after a word.</summary>
    [JsonPropertyOrder(-1)]
    public string? Name { get; } = Name?.Trim();

    /// <inheritdoc cref="KeyOf"/>
    [JsonIgnore]
    public string NameKey => KeyOf(Name!);

    [JsonIgnore]
    public bool HasValidName => Name is not null && AllowedName().IsMatch(Name);

    /// <summary>What is wrong with them; null if nothing is.</summary>
    [JsonIgnore]
    public string? Problem =>
        !HasValidName ? $"The name must have 3 to {NameLengthMax} letters a-z, digits, hyphens or underscores." :
        ProblemOf(Password, PasswordForms.All);

    /// <summary>Whether other players would take the name for one of the staff. Separators and a number at its end do not change that.</summary>
    [JsonIgnore]
    public bool HasReservedName => Reserved.Contains(string.Concat(NameKey.Where(char.IsAsciiLetterOrDigit)).TrimEnd([.. "0123456789"]));

    /// <summary>Names that differ only in case or in surrounding white space are one name.</summary>
    public static string KeyOf(string name) => name.Trim().ToLowerInvariant();

    /// <summary>What is wrong with a new password; null if nothing is.</summary>
    public static string? ProblemOfNew(string? password) => ProblemOf(password, typed => [typed, PasswordForms.Composed(typed)]);

    /// <summary>Says nothing, so that no log ever shows a password.</summary>
    public override string ToString() => nameof(Credentials);

    // A decomposed character has at most four code points.
    private static string? ProblemOf(string? password, Func<string, string[]> forms) =>
        password?.Length <= 4 * PasswordLengthMax && forms(password).Any(form => form.Length is >= PasswordLengthMin and <= PasswordLengthMax)
            ? null
            : $"The password must have {PasswordLengthMin} to {PasswordLengthMax} characters.";

    [GeneratedRegex(@"\A[A-Za-z0-9_-]{3,32}\z")]
    private static partial Regex AllowedName();
}

/// <summary>
/// The new password, confirmed by the current one or by a proof of a linked identity, and the refresh token of a login to keep.
/// Never logged.
/// </summary>
internal sealed record PasswordChange(string? Password, string? New, IdentityProof? Proof = null, string? Keep = null)
{
    /// <inheritdoc cref="Credentials.ToString"/>
    public override string ToString() => nameof(PasswordChange);
}
