namespace PlanetarySurvival.Simulation.Core;

/// <summary>Something rare that the simulation wants done outside of the tick.</summary>
public abstract record SimulationRequest;

/// <summary>Something that ended here: told for the log, the metrics and the traces, and nothing has to be done about it.</summary>
public abstract record SimulationEvent : SimulationRequest;
