using System.ComponentModel.DataAnnotations;

namespace PlanetarySurvival.GameServer.Storage;

/// <summary>The history of structures.</summary>
internal sealed class HistoryOptions
{
    /// <summary>The configuration section.</summary>
    public const string Section = "History";

    /// <summary>The age at which an event is deleted. Every game server deletes, so the shortest setting in the mesh applies.</summary>
    [Range(typeof(TimeSpan), "01:00:00", "365.00:00:00")]
    public TimeSpan KeepFor { get; init; } = TimeSpan.FromDays(30);
}
