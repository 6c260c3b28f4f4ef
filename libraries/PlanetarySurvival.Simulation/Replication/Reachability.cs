using PlanetarySurvival.Simulation.Regions;

namespace PlanetarySurvival.Simulation.Replication;

/// <summary>
/// Finds the servers that this one cannot replicate to although the coordinators still hear them. The coordinators then choose other replicas (rule T7).
/// </summary>
internal sealed class Reachability(TickContext context, OwnedRegions regions)
{
    /// <summary>1.5 s: longer than a redial or a garbage collection, and far below the 5.7 s of inputs that a client may have unacknowledged.</summary>
    private const uint SilenceTicksMax = 3 * ProtocolLimits.TickRate / 2;

    /// <summary>A replica that stopped answering is avoided for 4 s. By then its link has timed out, if the cause was the network.</summary>
    private const uint AvoidedTicks = 4 * ProtocolLimits.TickRate;

    private readonly LinkPlan _links = new(context.Server);
    private readonly Dictionary<Guid, uint> _unlinkedSince = [];
    private readonly Dictionary<Guid, uint> _avoidedUntil = [];

    /// <summary>The names of those servers. Called several times a second.</summary>
    public IReadOnlyList<string> Unreachable()
    {
        foreach (var region in regions)
        {
            foreach (var stream in region.Log.Streams)
            {
                if (!region.Lease.HasEnded && stream.UnansweredTicks > SilenceTicksMax)
                    _avoidedUntil[stream.Replica.Incarnation] = context.Tick + AvoidedTicks;
            }
        }

        foreach (var (incarnation, until) in _avoidedUntil)
        {
            if (context.Tick >= until)
                _avoidedUntil.Remove(incarnation);
        }

        _links.Update(context.Map, TimeSpan.FromMicroseconds(context.Now));
        var (names, unlinked) = (default(List<string>), 0);
        foreach (var server in context.Map.Servers)
        {
            var since = context.Tick;
            if (!server.Alive || !_links.Needs(server.Name) || context.IsLinked(server.Name))
                _unlinkedSince.Remove(server.Incarnation);
            else
                (since, unlinked) = (_unlinkedSince[server.Incarnation] = _unlinkedSince.GetValueOrDefault(server.Incarnation, since), unlinked + 1);

            if (context.Tick - since > SilenceTicksMax || _avoidedUntil.ContainsKey(server.Incarnation))
                (names ??= []).Add(server.Name);
        }

        // Incarnations that the map has dropped.
        if (unlinked == 0)
            _unlinkedSince.Clear();
        return names ?? (IReadOnlyList<string>)[];
    }
}
