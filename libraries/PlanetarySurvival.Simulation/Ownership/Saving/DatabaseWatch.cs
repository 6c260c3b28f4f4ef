using PlanetarySurvival.Simulation.Regions;

namespace PlanetarySurvival.Simulation.Ownership;

/// <summary>
/// Probes the database, also while there is nothing to save. That shows whether this server reaches it (rule D1), and whether it has lost checkpoints
/// (rule C2). It counts in ticks, so a pause of the process is no outage.
/// </summary>
internal sealed class DatabaseWatch(TickContext context, OwnedRegions regions, SaveSchedule saves)
{
    private const uint TicksPerProbe = 2 * ProtocolLimits.TickRate;
    private const uint TicksPerRetry = ProtocolLimits.TickRate / 2;
    private const uint SilenceTicksMax = 2 * TicksPerProbe;

    // One probe is in flight at a time, so the request is used again.
    private readonly List<LogPosition> _checkpoints = [];
    private ProbeDatabase? _probe;
    private uint? _ticksToProbe = TicksPerRetry;
    private uint _silentTicks;

    public DatabaseContact Contact { get; private set; }

    /// <summary>This server has lost the database and others have not, so its regions are better off elsewhere (rule D1).</summary>
    public bool IsLostAlone => Contact == DatabaseContact.Lost && context.Map.Advice.OthersReachDatabase;

    public void Step()
    {
        if (++_silentTicks > SilenceTicksMax)
            Contact = DatabaseContact.Lost;
        if (--_ticksToProbe != 0)
            return;

        _ticksToProbe = null;
        _checkpoints.Clear();
        foreach (var region in regions)
        {
            if (IsSaving(region))
                _checkpoints.AddRange(region.Unsaved.Bases.Values);
        }

        context.Output.Requests.Add(_probe ??= new ProbeDatabase(_checkpoints));
    }

    public void Probed(DatabaseProbed answer)
    {
        _ticksToProbe = answer.Missing is null ? TicksPerRetry : TicksPerProbe;
        if (answer.Missing is null)
            return;

        _silentTicks = 0;
        Contact = DatabaseContact.Reached;
        foreach (var lost in answer.Missing)
        {
            foreach (var region in regions.Where(region => IsSaving(region) && region.Unsaved.Bases.ContainsValue(lost)))
                saves.Rewrite(region, lost);
        }
    }

    private static bool IsSaving(OwnedRegion region) => region is { Lifecycle.IsLoaded: true, Lease.WasGranted: true };
}

/// <summary>Whether the database answers a server.</summary>
public enum DatabaseContact
{
    /// <summary>The server has only just started.</summary>
    Unknown,

    /// <summary>The database has answered within the last four seconds.</summary>
    Reached,

    /// <summary>The database has been silent for longer.</summary>
    Lost,
}

/// <summary>Find out whether the database answers and still has these checkpoints; answered with <see cref="DatabaseProbed"/>.</summary>
public sealed record ProbeDatabase(IReadOnlyList<LogPosition> Checkpoints) : SimulationRequest;

/// <summary>How a <see cref="ProbeDatabase"/> ended.</summary>
/// <param name="Missing">The checkpoints that the database no longer has; null if it did not answer.</param>
public sealed record DatabaseProbed(IReadOnlyList<LogPosition>? Missing);
