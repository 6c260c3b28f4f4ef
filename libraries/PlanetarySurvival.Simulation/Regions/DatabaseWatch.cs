using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Simulation.State;

namespace PlanetarySurvival.Simulation.Regions;

/// <summary>
/// Probes the database, also while there is nothing to save. That shows whether this server reaches it (rule D1), and whether it has lost checkpoints
/// (rule C2). It counts in ticks, so a pause of the process is no outage.
/// </summary>
internal sealed class DatabaseWatch(ServerWorld world, SaveSchedule saves)
{
    private const uint TicksPerProbe = 2 * ProtocolLimits.TickRate;
    private const uint TicksPerRetry = ProtocolLimits.TickRate / 2;
    private const uint SilenceTicksMax = 2 * TicksPerProbe;

    // One probe is in flight at a time, so the request is used again.
    private readonly List<LogPosition> _checkpoints = [];
    private ProbeDatabase? _probe;
    private uint? _ticksToProbe = TicksPerRetry;
    private uint _silentTicks;

    public void Step()
    {
        if (++_silentTicks > SilenceTicksMax)
            world.Database = DatabaseContact.Lost;
        if (--_ticksToProbe != 0)
            return;

        _ticksToProbe = null;
        _checkpoints.Clear();
        foreach (var region in world.Regions)
        {
            if (IsSaving(region))
                _checkpoints.AddRange(region.Unsaved.Bases.Values);
        }

        world.Output.Requests.Add(_probe ??= new ProbeDatabase(_checkpoints));
    }

    public void Probed(DatabaseProbed answer)
    {
        _ticksToProbe = answer.Missing is null ? TicksPerRetry : TicksPerProbe;
        if (answer.Missing is null)
            return;

        _silentTicks = 0;
        world.Database = DatabaseContact.Reached;
        foreach (var lost in answer.Missing)
        {
            foreach (var region in world.Regions.Where(region => IsSaving(region) && region.Unsaved.Bases.ContainsValue(lost)))
                saves.Rewrite(region, lost);
        }
    }

    private static bool IsSaving(OwnedRegion region) => region is { Lifecycle.IsLoaded: true, Lease.WasGranted: true };
}
