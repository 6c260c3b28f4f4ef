using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.MeshCoordinator.Mesh;

namespace PlanetarySurvival.MeshCoordinator.Planning;

/// <summary>
/// Decides when a server is suspected early, long before <see cref="MeshReports.IsMissed"/>: neither the leader nor one of its replicas
/// hears it (rule L10). A false suspicion loses nothing, but costs a pause and a copy, so each server gets one a minute.
/// </summary>
internal sealed class Witnesses(MeshReports reports)
{
    /// <summary>Longer than the time between two heartbeats.</summary>
    public static readonly TimeSpan SilenceMin = TimeSpan.FromMilliseconds(250);

    /// <summary>The default. A longer lease says that the host stalls, so the difference is added to the silence.</summary>
    private static readonly TimeSpan UsualLease = TimeSpan.FromSeconds(1.5);

    // By name, so that a restart does not reset the limit.
    private readonly Dictionary<string, TimeSpan> _suspectedAt = [];

    /// <summary>Whether both witnesses miss a server. A new leader is one until it has heard the server.</summary>
    public bool Miss(ServerRecord server, TimeSpan now)
    {
        var longer = reports.LeaseOf(server.Incarnation) - UsualLease;
        var silence = longer > TimeSpan.Zero ? SilenceMin + longer : SilenceMin;
        return (reports.Of(server.Incarnation) is null || reports.SilenceOf(server.Incarnation, now) >= silence) &&
            !(_suspectedAt.TryGetValue(server.Name, out var at) && now - at < PlanRules.Minute) &&
            Against(server.Incarnation, now).Any(report => report.Silence >= silence);
    }

    /// <summary>What replicas have just said of an owner.</summary>
    public IEnumerable<SilentOwner> Against(IncarnationId owner, TimeSpan now) =>
        from report in reports.Servers.Values
        where !report.SilentOwners.IsEmpty && reports.IsRecent(report.Incarnation, now)
        from silent in report.SilentOwners
        where silent.Owner == owner
        select silent;

    /// <summary>Whether a region's replica misses its owner, and could acknowledge writes without the database (rule R1).</summary>
    public bool HasHeirWaiting(RegionRecord region) =>
        region.Backup is { } replica && reports.Of(replica.Incarnation)?.SilentOwners.Any(
            silent => silent.Region == region.Id && silent.Owner == region.Owner.Incarnation && silent.IsHeir) == true;

    /// <summary>Whether a server is a suspect on the witnesses' word alone. It loses only what a replica can take over at once.</summary>
    public bool IsOnlySuspected(ServerRecord? server, TimeSpan now) =>
        server is { State: ServerState.Suspect } && !reports.IsMissed(server.Incarnation, now);

    /// <summary>The leader is about to suspect a server early.</summary>
    public void Suspected(string server, TimeSpan now)
    {
        foreach (var (name, at) in _suspectedAt)
        {
            if (now - at >= PlanRules.Minute)
                _suspectedAt.Remove(name);
        }

        _suspectedAt[server] = now;
    }
}

/// <summary>A replica's report that it has not heard the owner of a region with players for so long.</summary>
internal readonly record struct SilentOwner(IncarnationId Owner, RegionId Region, TimeSpan Silence, bool IsHeir);
