using System.Text.Json.Serialization;
using System.Text.RegularExpressions;
using PlanetarySurvival.Gateway.Passwords;

namespace PlanetarySurvival.Gateway.Accounts;

/// <summary>An account's name and password. Never logged.</summary>
internal sealed partial record Credentials(string? Name, string? Password)
{
    /// <summary>Characters of a password at least.</summary>
    public const int PasswordLengthMin = 8;

    /// <summary>Characters of a password at most.</summary>
    public const int PasswordLengthMax = 128;

    private static readonly string[] Reserved =
        ["admin", "administrator", "gamemaster", "gm", "mod", "moderator", "official", "operator", "ops", "root", "server", "staff", "support", "system"];

    /// <summary>Names that differ only in case are one name.</summary>
    [JsonIgnore]
    public string NameKey => Name!.ToLowerInvariant();

    /// <summary>What is wrong with them; null if nothing is.</summary>
    [JsonIgnore]
    public string? Problem =>
        Name is null || !AllowedName().IsMatch(Name) ? "The name must have 3 to 32 letters a-z, digits, hyphens or underscores." :
        ProblemOf(Password, PasswordForms.All);

    /// <summary>Whether other players would take the name for one of the staff. Separators and a number at its end do not change that.</summary>
    [JsonIgnore]
    public bool HasReservedName => Reserved.Contains(string.Concat(NameKey.Where(char.IsAsciiLetterOrDigit)).TrimEnd([.. "0123456789"]));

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

/// <summary>The current and the new password. Never logged.</summary>
internal sealed record PasswordChange(string? Password, string? New)
{
    /// <inheritdoc cref="Credentials.ToString"/>
    public override string ToString() => nameof(PasswordChange);
}
