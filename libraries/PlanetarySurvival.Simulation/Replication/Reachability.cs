using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Simulation.State;

namespace PlanetarySurvival.Simulation.Replication;

/// <summary>
/// Finds the servers that this one cannot replicate to although the coordinators still hear them. The coordinators then choose other replicas (rule T7).
/// </summary>
internal sealed class Reachability(ServerWorld world)
{
    /// <summary>1.5 s: longer than a redial or a garbage collection, and far below the 5.7 s of inputs that a client may have unacknowledged.</summary>
    private const uint SilenceTicksMax = 3 * ProtocolLimits.TickRate / 2;

    /// <summary>A replica that stopped answering is avoided for 4 s. By then its link has timed out, if the cause was the network.</summary>
    private const uint AvoidedTicks = 4 * ProtocolLimits.TickRate;

    private readonly LinkPlan _links = new(world.Server);
    private readonly Dictionary<Guid, uint> _unlinkedSince = [];
    private readonly Dictionary<Guid, uint> _avoidedUntil = [];

    /// <summary>Their names. Called several times a second.</summary>
    public IReadOnlyList<string> Unreachable()
    {
        foreach (var region in world.Regions)
        {
            foreach (var stream in region.Log.Streams)
            {
                if (!region.Lease.HasEnded && stream.UnansweredTicks > SilenceTicksMax)
                    _avoidedUntil[stream.Replica.Incarnation] = world.Tick + AvoidedTicks;
            }
        }

        foreach (var (incarnation, until) in _avoidedUntil)
        {
            if (world.Tick >= until)
                _avoidedUntil.Remove(incarnation);
        }

        _links.Update(world.Map, TimeSpan.FromMicroseconds(world.Now));
        var (names, unlinked) = (default(List<string>), 0);
        foreach (var server in world.Map.Servers)
        {
            var since = world.Tick;
            if (!server.Alive || !_links.Needs(server.Name) || world.IsLinked(server.Name))
                _unlinkedSince.Remove(server.Incarnation);
            else
                (since, unlinked) = (_unlinkedSince[server.Incarnation] = _unlinkedSince.GetValueOrDefault(server.Incarnation, since), unlinked + 1);

            if (world.Tick - since > SilenceTicksMax || _avoidedUntil.ContainsKey(server.Incarnation))
                (names ??= []).Add(server.Name);
        }

        // Incarnations that the map has dropped.
        if (unlinked == 0)
            _unlinkedSince.Clear();
        return names ?? (IReadOnlyList<string>)[];
    }
}
