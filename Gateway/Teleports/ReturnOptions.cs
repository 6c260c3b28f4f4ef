using System.ComponentModel.DataAnnotations;

namespace PlanetarySurvival.Gateway.Teleports;

/// <summary>How a player returns to its spawn point.</summary>
internal sealed class ReturnOptions
{
    public const string Section = "ReturnToSpawn";

    /// <summary>From the request to the move, so that a return is no instant escape.</summary>
    [Range(typeof(TimeSpan), "00:00:00", "01:00:00")]
    public TimeSpan Delay { get; set; } = TimeSpan.FromSeconds(10);

    /// <summary>From the end of the delay until the player may ask again.</summary>
    [Range(typeof(TimeSpan), "00:00:00", "7.00:00:00")]
    public TimeSpan CoolDown { get; set; } = TimeSpan.FromMinutes(5);
}
