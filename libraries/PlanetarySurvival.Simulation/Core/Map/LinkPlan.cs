namespace PlanetarySurvival.Simulation.Core;

/// <summary>Decides which servers need a link to each other. The relation is symmetric, so both ends reach the same result from the same map.</summary>
internal sealed class LinkPlan(string self)
{
    /// <summary>
    /// Up to this many servers, all are linked. An idle link costs one ping a second, and tells the coordinators of a partition before they choose a replica.
    /// </summary>
    public const int FullMeshServersMax = 8;

    /// <summary>
    /// A peer stays needed for so long after the map has no reason for it: transfers may still be closing, and a replica that was replaced for being
    /// unreachable must still be reported as such.
    /// </summary>
    public static readonly TimeSpan KeptFor = TimeSpan.FromMinutes(1);

    private readonly Dictionary<string, TimeSpan> _neededAt = new(StringComparer.Ordinal);
    private HashSet<string> _peers = [];
    private MeshView? _map;

    public bool Needs(string peer) => _neededAt.ContainsKey(peer);

    /// <summary>A peer is needed now, although the map has no reason for it.</summary>
    public void Add(string peer, TimeSpan now) => _neededAt[peer] = now;

    /// <summary>Called with the newest map and a monotonic time, at least once a second.</summary>
    public void Update(MeshView map, TimeSpan now)
    {
        if (_map != map)
            (_map, _peers) = (map, PeersOf(map, self));
        foreach (var peer in _peers)
            _neededAt[peer] = now;
        foreach (var (peer, at) in _neededAt)
        {
            if (now - at > KeptFor)
                _neededAt.Remove(peer);
        }
    }

    /// <summary>
    /// The owners of the regions that touch a server's, its replicas, and the owners that it is a replica for. A replica is also linked to the owners around
    /// its region, so that a failover waits for no new link.
    /// </summary>
    public static HashSet<string> PeersOf(MeshView map, string server)
    {
        var peers = new HashSet<string>(StringComparer.Ordinal);
        if (map.Servers.Length <= FullMeshServersMax)
            peers.UnionWith(map.Servers.Select(view => view.Name));

        foreach (var region in map.Regions)
        {
            var next = map.Advice.ChangeOf(region)?.Next?.Server;
            if (region.Owner == server || next == server)
                Add(region.Owner == server ? next : region.Owner);
            if (region.Owner != server && region.Replica != server)
                continue;

            Add(region.Owner);
            Add(region.Replica);
            foreach (var neighbour in map.Touching(region.Region))
            {
                Add(neighbour.Owner);
                Add(region.Owner == server ? neighbour.Replica : null);
            }
        }

        peers.Remove(server);
        return peers;

        void Add(string? name)
        {
            if (name is not null)
                peers.Add(name);
        }
    }
}
