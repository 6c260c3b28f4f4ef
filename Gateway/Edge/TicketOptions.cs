using System.ComponentModel.DataAnnotations;
using PlanetarySurvival.ServiceDefaults;

namespace PlanetarySurvival.Gateway.Edge;

/// <summary>The tickets that let players in.</summary>
internal sealed class TicketOptions
{
    public const string Section = "Tickets";

    /// <summary>What the Gateway and the game servers share; at least 16 characters, never logged.</summary>
    [Required(ErrorMessage = "Tickets:Secret is not set. The gateway and all game servers need the same secret.")]
    [MinLength(16, ErrorMessage = "Tickets:Secret must be at least 16 characters long.")]
    public string Secret { get; init => field = SecretText.Trim(value); } = "";
}
