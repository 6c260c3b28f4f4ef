using PlanetarySurvival.Simulation.Regions;

namespace PlanetarySurvival.Simulation.Ownership;

/// <summary>Tell the coordinators that this process will never run the region at this epoch again.</summary>
/// <param name="Region">The region.</param>
/// <param name="Epoch">Of this process.</param>
/// <param name="Settled">The region has a complete checkpoint and no open transfer, so it can be split or merged.</param>
public sealed record ReleaseRegion(RegionId Region, ulong Epoch, bool Settled = false) : SimulationRequest
{
    /// <summary>The region holds too many entities to load, so its eight parts are to open instead.</summary>
    public bool IsOverfull { get; init; }
}

/// <summary>A region of this server was handed over on purpose.</summary>
/// <param name="Region">Which.</param>
/// <param name="Epoch">Of this process; the next owner has the next.</param>
/// <param name="To">Who has everything of it.</param>
/// <param name="Players">Players in it, who wait for the next owner.</param>
/// <param name="Ticks">From its last tick until everything was safe elsewhere.</param>
public sealed record RegionHandedOver(RegionId Region, ulong Epoch, string? To, int Players, uint Ticks) : SimulationEvent;

/// <summary>A region that another process had is simulated here.</summary>
/// <param name="Region">Which.</param>
/// <param name="Epoch">Of this process.</param>
/// <param name="From">Who had it.</param>
/// <param name="Players">Players that came with it.</param>
/// <param name="Ticks">From the map that gave it to this process to its first tick.</param>
/// <param name="PauseTicks">From the former owner's last word about it to its first tick here; null if this process was not its replica.</param>
public sealed record RegionTakenOver(RegionId Region, ulong Epoch, string From, int Players, uint Ticks, uint? PauseTicks) : SimulationEvent;

/// <summary>The database no longer has a checkpoint that it had committed. The region writes everything that it holds (rule C2).</summary>
public sealed record CheckpointLost(RegionId Region, LogPosition Checkpoint, int PagedOutChunks) : SimulationEvent;

/// <summary>A region stopped waiting for a neighbour that does not save. Until that does, the database is not a consistent cut (rule C1).</summary>
public sealed record DependencyDropped(RegionId Region, LogPosition Need) : SimulationEvent;
