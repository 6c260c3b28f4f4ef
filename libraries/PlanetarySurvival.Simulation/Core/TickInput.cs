namespace PlanetarySurvival.Simulation.Core;

/// <summary>What a host tells the simulation with each tick.</summary>
/// <param name="Now">The lease clock, in microseconds.</param>
/// <param name="Date">The world's time (rule F5).</param>
internal readonly record struct TickInput(long Now, DateTimeOffset Date)
{
    /// <summary>The part of <see cref="Date"/> in which the mesh did not run.</summary>
    public TimeSpan Downtime { get; init; }

    /// <summary>How far <see cref="Date"/> is behind the mesh's time, as after a gap that no operator has confirmed.</summary>
    public TimeSpan Lag { get; init; }

    /// <summary>Null if all servers have this one's build.</summary>
    public MeshBuilds? Builds { get; init; }

    /// <summary>Ticks between two snapshots to a client. Values below 1 count as 1.</summary>
    public int SnapshotInterval { get; init; }

    /// <summary>The share of a tick's period that the server needs although it has shed all that it can; 0 until then.</summary>
    public double Overload { get; init; }
}
