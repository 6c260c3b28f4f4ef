using System.Text.Json.Serialization;
using System.Text.RegularExpressions;

namespace PlanetarySurvival.Gateway.Accounts;

/// <summary>An account's name and password. Never logged.</summary>
internal sealed partial record Credentials(string? Name, string? Password)
{
    /// <summary>Characters of a password at least.</summary>
    public const int PasswordLengthMin = 8;

    /// <summary>Characters of a password at most.</summary>
    public const int PasswordLengthMax = 128;

    /// <summary>Names that differ only in case are one name.</summary>
    [JsonIgnore]
    public string NameKey => Name!.ToLowerInvariant();

    /// <summary>What is wrong with them; null if nothing is.</summary>
    [JsonIgnore]
    public string? Problem =>
        Name is null || !AllowedName().IsMatch(Name) ? "The name must have 3 to 32 letters a-z, digits, hyphens or underscores." :
        ProblemOf(Password);

    /// <summary>What is wrong with a password; null if nothing is.</summary>
    public static string? ProblemOf(string? password) => password is not { Length: >= PasswordLengthMin and <= PasswordLengthMax }
        ? $"The password must have {PasswordLengthMin} to {PasswordLengthMax} characters."
        : null;

    /// <summary>Says nothing, so that no log ever shows a password.</summary>
    public override string ToString() => nameof(Credentials);

    [GeneratedRegex(@"\A[A-Za-z0-9_-]{3,32}\z")]
    private static partial Regex AllowedName();
}

/// <summary>The current and the new password. Never logged.</summary>
internal sealed record PasswordChange(string? Password, string? New)
{
    /// <inheritdoc cref="Credentials.ToString"/>
    public override string ToString() => nameof(PasswordChange);
}
