using PlanetarySurvival.Bots.Behaviours;

namespace PlanetarySurvival.Bots.Light;

/// <summary>Where a light bot walks.</summary>
public interface IRoute : IBehaviour
{
    /// <summary>Whether the bot has come from its login to the route.</summary>
    bool IsReached { get; }
}
