namespace PlanetarySurvival.Simulation.State;

/// <summary>Whether the database answers a server.</summary>
public enum DatabaseContact
{
    /// <summary>The server has only just started.</summary>
    Unknown,

    /// <summary>It answered within the last four seconds.</summary>
    Reached,

    /// <summary>It did not.</summary>
    Lost,
}
