using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.MeshCoordinator.Planning;
using PlanetarySurvival.Simulation.Replication;

namespace PlanetarySurvival.Simulator;

/// <summary>Checks rule L10, and tells the <see cref="Observer"/> for how long a replaced owner may still run beside its successor.</summary>
internal sealed class EarlyPromotions(Timeline time, Action<string> fail, Action<string>? count)
{
    private readonly Dictionary<(RegionId Region, FormerOwner Owner), long> _listedUntil = [];
    private readonly Dictionary<(RegionId Region, Guid Server), (ulong Epoch, long At)> _told = [];
    private readonly Dictionary<(MeshReports Leader, string Server), TimeSpan> _suspectedAt = [];

    /// <summary>Whether the map listed an owner at that time, and had opened the region for another one.</summary>
    public bool MayOverlap(RegionId region, ulong epoch, GameServerProcess owner, long at) =>
        _listedUntil.TryGetValue((region, new FormerOwner(epoch, new IncarnationId(owner.Incarnation))), out var until) && at <= until;

    public void Committed(MeshState state)
    {
        // A new log does not know the lists of the former one.
        foreach (var ((id, former), until) in _listedUntil)
        {
            if (until == long.MaxValue && former.Epoch >> MeshLimits.GenerationShift == state.Generation &&
                state.Regions.GetValueOrDefault(id)?.FormerOwners.Contains(former) != true)
                _listedUntil[(id, former)] = time.Now;
        }

        foreach (var region in state.Regions.Values.Where(region => region.Open))
        {
            foreach (var former in region.FormerOwners.Where(former => _listedUntil.TryAdd((region.Id, former), long.MaxValue)))
                count?.Invoke("early promotions");
        }
    }

    /// <summary>A server has read that it is replaced.</summary>
    public void Told(GameServerProcess server, OwnerReplaced frame) => _told[(frame.Region, server.Incarnation)] = (frame.Epoch, time.Now);

    public void Acts(GameServerProcess server, RegionId region, ulong epoch, long leftAt)
    {
        if (_told.TryGetValue((region, server.Incarnation), out var told) && epoch <= told.Epoch && leftAt > told.At)
            fail($"L10: {server.Name} acts for {region} at epoch {epoch} after it was told that it is replaced");
    }

    /// <summary>A leader is about to suspect a server.</summary>
    public void Suspects(MeshReports leader, ServerRecord server, TimeSpan now)
    {
        if (leader.IsMissed(server.Incarnation, now))
            return;

        if (now - leader.Of(server.Incarnation)?.At < Witnesses.SilenceMin)
            fail($"L10: the leader suspects {server.Name}, although it hears it");
        if (_suspectedAt.TryGetValue((leader, server.Name), out var before) && now - before < PlanRules.Minute)
            fail($"L10: the leader suspects {server.Name} early for the second time in a minute");
        _suspectedAt[(leader, server.Name)] = now;
    }
}
