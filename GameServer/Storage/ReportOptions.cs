using System.ComponentModel.DataAnnotations;

namespace PlanetarySurvival.GameServer.Storage;

/// <summary>Players' reports of each other.</summary>
internal sealed class ReportOptions
{
    /// <summary>The configuration section.</summary>
    public const string Section = "Reports";

    /// <summary>The age at which a report is deleted. At least a day, because the stored reports are what the limit counts.</summary>
    [Range(typeof(TimeSpan), "1.00:00:00", "365.00:00:00")]
    public TimeSpan KeepFor { get; init; } = TimeSpan.FromDays(30);

    /// <summary>The reports that one player may make in 24 hours, on all servers together.</summary>
    [Range(0, 1000)]
    public int PerPlayerPerDay { get; init; } = 10;
}
