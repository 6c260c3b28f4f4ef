using PlanetarySurvival.MeshCoordinator.Mesh;

namespace PlanetarySurvival.MeshCoordinator.Leases;

/// <summary>
/// The lease lengths that servers have named to this coordinator, whether it led or not (rule L1). An incarnation never changes its
/// length, so a new leader can rely on them for a server that was lost together with the former leader.
/// </summary>
internal sealed class NamedLeases
{
    /// <summary>Far longer than a failover, and than the time between two heartbeats to a follower.</summary>
    public static readonly TimeSpan KeptFor = TimeSpan.FromMinutes(5);

    private Dictionary<IncarnationId, TimeSpan> _recent = [];
    private Dictionary<IncarnationId, TimeSpan> _older = [];
    private TimeSpan _recentSince;

    public void Note(IncarnationId incarnation, TimeSpan lease, TimeSpan now)
    {
        if (now - _recentSince > KeptFor)
        {
            _older = _recent;
            _recent = [];
            _recentSince = now;
        }

        _recent[incarnation] = lease;
    }

    /// <summary>The longest lease if the incarnation has named none.</summary>
    public TimeSpan Of(IncarnationId incarnation) =>
        _recent.TryGetValue(incarnation, out var lease) ? lease : _older.GetValueOrDefault(incarnation, LeaseRules.LeaseMax);
}
