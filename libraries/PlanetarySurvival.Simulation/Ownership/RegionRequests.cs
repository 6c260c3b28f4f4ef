using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.Simulation.Paths;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Replication;
using PlanetarySurvival.Simulation.Snapshots;
using PlanetarySurvival.Simulation.Streaming;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.Simulation.Transfers;
using PlanetarySurvival.Simulation.Visibility;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.Simulation.Ownership;

/// <summary>Tell the coordinators that this process will never act for the pair again.</summary>
/// <param name="Region">The region.</param>
/// <param name="Epoch">Of this process.</param>
/// <param name="Settled">The database has everything of it, and no transfer out of it is open: it can be divided, or united with others.</param>
public sealed record ReleaseRegion(RegionId Region, ulong Epoch, bool Settled = false) : SimulationRequest
{
    /// <summary>It was never loaded, because its space holds more item drops and structures than one region can: its eight parts are to open instead.</summary>
    public bool IsOverfull { get; init; }
}

/// <summary>A region of ours was handed over on purpose.</summary>
/// <param name="Region">Which.</param>
/// <param name="Epoch">Of this process; the next owner has the next.</param>
/// <param name="To">Who has everything of it.</param>
/// <param name="Players">Players in it, who wait for the next owner.</param>
/// <param name="Ticks">From its last tick until everything was safe elsewhere.</param>
public sealed record RegionHandedOver(RegionId Region, ulong Epoch, string? To, int Players, uint Ticks) : Happening;

/// <summary>A region that another process had is simulated here.</summary>
/// <param name="Region">Which.</param>
/// <param name="Epoch">Of this process.</param>
/// <param name="From">Who had it.</param>
/// <param name="Players">Players that came with it.</param>
/// <param name="Ticks">From the map that gave it to this process to its first tick.</param>
/// <param name="PauseTicks">From the former owner's last word about it to its first tick here; null if this process was not its backup.</param>
public sealed record RegionTakenOver(RegionId Region, ulong Epoch, string From, int Players, uint Ticks, uint? PauseTicks) : Happening;

/// <summary>The database no longer has a checkpoint that it had committed. The region writes everything that it holds (rule C2).</summary>
public sealed record CheckpointLost(RegionId Region, LogPosition Checkpoint, int PagedOutChunks) : Happening;

/// <summary>A region stopped waiting for a neighbour that does not save. Until that does, the database is not a consistent cut (rule C1).</summary>
public sealed record DependencyDropped(RegionId Region, LogPosition Need) : Happening;
