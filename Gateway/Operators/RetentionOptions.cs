using System.ComponentModel.DataAnnotations;

namespace PlanetarySurvival.Gateway.Operators;

/// <summary>How long the tables that grow with each grant keep their rows. Without a value they keep them for good.</summary>
internal sealed class RetentionOptions
{
    public const string Section = "Retention";

    /// <summary>Older delivered grants are deleted when their player gets another. Their keys then grant again.</summary>
    [Range(30, 3650)]
    public int? MailDays { get; init; }

    [Range(30, 3650)]
    public int? AuditLogDays { get; init; }
}
