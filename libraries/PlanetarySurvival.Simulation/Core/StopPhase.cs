namespace PlanetarySurvival.Simulation.Core;

/// <summary>The steps of an orderly stop. The simulation ticks through all of them, because a final checkpoint needs the replica's acknowledgement.</summary>
public enum StopPhase
{
    /// <summary>No stop was requested.</summary>
    Running,

    /// <summary>Regions migrate away. Each writes a final checkpoint first, since its next owner may be stopping too.</summary>
    Draining,

    /// <summary>The remaining regions stop simulating and write a final checkpoint.</summary>
    Closing,
}
