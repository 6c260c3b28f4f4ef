namespace PlanetarySurvival.Simulation.Transfers;

/// <summary>A transfer out of a region of this server was confirmed or refused: for the log, the metrics and the traces.</summary>
/// <param name="Id">Which.</param>
/// <param name="Player">Whose.</param>
/// <param name="TargetRegion">Where to.</param>
/// <param name="TargetServer">Whose it was at the commit; may be this server.</param>
/// <param name="Arrived">False if it was refused or given up.</param>
/// <param name="IntentTicks">From the intent to the commit; 0 if it was inherited from a former owner.</param>
/// <param name="Ticks">From the commit until the target reported the arrival or refusal as durable; 0 if it was inherited.</param>
public sealed record TransferEnded(
    TransferId Id, PlayerId Player, RegionId TargetRegion, string TargetServer, bool Arrived, uint IntentTicks, uint Ticks) : SimulationEvent;

/// <summary>A transfer into a region of this server was answered for the first time: for the traces.</summary>
/// <param name="Id">Which.</param>
/// <param name="Player">Whose.</param>
/// <param name="TargetRegion">Where to.</param>
/// <param name="SourceServer">Who is answered; may be this server.</param>
/// <param name="Arrived">False if it was refused.</param>
/// <param name="Ticks">From the decision to the answer: until it was durable at the replica and in the database.</param>
public sealed record TransferTaken(TransferId Id, PlayerId Player, RegionId TargetRegion, string SourceServer, bool Arrived, uint Ticks)
    : SimulationEvent;

/// <summary>A player's transfer was aborted before its commit, or the player has run into the wall at an unreachable neighbour.</summary>
public sealed record TransferFailed(PlayerId Player, RegionId Region) : SimulationEvent;
