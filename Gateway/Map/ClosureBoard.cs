using System.Collections.Concurrent;
using PlanetarySurvival.Contracts.Mesh;

namespace PlanetarySurvival.Gateway.Map;

/// <summary>The regions that each game server last reported as closed. The coordinators do not know them: only an owner tries to load a region.</summary>
internal sealed class ClosureBoard
{
    private readonly ConcurrentDictionary<Guid, ILookup<ulong, ClosedRegion>> _byIncarnation = [];

    /// <summary>Replaces what a server reported before.</summary>
    public void Post(MeshServer server, IEnumerable<ClosedRegion> closed) => _byIncarnation[server.Incarnation] = closed.ToLookup(entry => entry.Region);

    /// <summary>Forgets the reports of all other servers.</summary>
    public void KeepOnly(IEnumerable<MeshServer> servers)
    {
        foreach (var incarnation in _byIncarnation.Keys.Except(servers.Select(server => server.Incarnation)))
            _byIncarnation.TryRemove(incarnation, out _);
    }

    /// <summary>Why the region's present owner keeps it closed; null if it does not.</summary>
    public ClosedRegion? Of(MeshRegion region) =>
        _byIncarnation.TryGetValue(region.OwnerIncarnation, out var closed) ? closed[region.Id.Packed].FirstOrDefault() : null;
}
