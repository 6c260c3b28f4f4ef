using System.Globalization;
using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.MeshCoordinator.Planning;

namespace PlanetarySurvival.MeshCoordinator.Cluster;

/// <summary>
/// When the mesh does with one game server less. A StatefulSet always ends the pod with the highest number, so that is the one to be emptied first. Pure, and
/// for one term: the next leader knows nothing of it, uses the server again and judges anew.
/// </summary>
internal sealed class ScaleDown(ClusterOptions options)
{
    /// <summary>A server that is not empty after this time is used again.</summary>
    public static readonly TimeSpan DrainingMax = TimeSpan.FromMinutes(2);

    private int _replicas;
    private TimeSpan _busyAt;
    private TimeSpan? _drainingSince;

    /// <summary>What to do now, if the StatefulSet is to have so many pods.</summary>
    public ScaleStep Judge(int replicas, MeshState state, MeshReports reports, TimeSpan now)
    {
        if (replicas > _replicas || now - _drainingSince > DrainingMax || !CanSpareOne(replicas, state, reports))
            _busyAt = now;

        // Not while servers come: the autoscaler wants them, or an update is under way.
        var isCalm = now - _busyAt >= options.CalmFor && now - reports.NewestServerAt >= options.CalmFor;
        _drainingSince = isCalm ? (replicas == _replicas ? _drainingSince : null) ?? now : null;
        _replicas = replicas;

        // Those beyond the replicas are about to be told to end.
        var staying = isCalm ? replicas - 1 : replicas;
        var surplus = state.Servers.Keys.Where(name => OrdinalOf(name) >= staying).ToHashSet();
        return new ScaleStep(surplus, isCalm && IsEmpty(NameOf(staying), state, reports) ? staying : replicas);
    }

    private bool CanSpareOne(int replicas, MeshState state, MeshReports reports)
    {
        // Pods that have not come, for want of a node, bear nothing and hinder nothing.
        var staying = state.Servers.Values.Where(server => OrdinalOf(server.Name) < replicas - 1).ToArray();
        if (staying.Length < options.ServersMin || state.BalancingPaused ||
            staying.Any(server => server.State != ServerState.Ready || reports.Measures.Exclusions.ContainsKey(server.Name)))
            return false;

        var loads = state.Servers.Values.Where(server => server.IsLive).Select(server => reports.Of(server.Incarnation)?.Load ?? default).ToArray();
        return Fits(load => load.Players, options.PlayersPerServerMax) && Fits(load => load.CpuShare, options.CpuShareMax) &&
            Fits(load => load.MemoryShare, options.MemoryShareMax) && loads.Average(load => load.TickMillisecondsP99) <= options.TickMillisecondsMax;

        bool Fits(Func<ReportedLoad, double> used, double most) => loads.Sum(used) <= most * staying.Length;
    }

    /// <summary>
    /// Nothing is there any more, and all is safe elsewhere. One that is away can go as well, unless a region waits: perhaps for the journal on its disk.
    /// </summary>
    private static bool IsEmpty(string name, MeshState state, MeshReports reports) =>
        (state.Servers.GetValueOrDefault(name) is not { IsLive: true } server ||
            (server.State == ServerState.Draining && reports.Of(server.Incarnation) is { Load.Players: 0, Held.IsEmpty: true })) &&
        state.Regions.Values.All(region =>
            region.Owner.Server != name && region.Backup?.Server != name && region.Open &&
            (region.BackupSynced || region.Intent == RegionIntent.Retire));

    private static string NameOf(int ordinal) => string.Create(CultureInfo.InvariantCulture, $"{ClusterOptions.StatefulSet}-{ordinal}");

    private int? OrdinalOf(string name) =>
        int.TryParse(name.AsSpan(name.LastIndexOf('-') + 1), CultureInfo.InvariantCulture, out var ordinal) && name == NameOf(ordinal) ? ordinal : null;
}

/// <summary>The names of the servers that are to be emptied, and how many pods there are to be now.</summary>
internal readonly record struct ScaleStep(IReadOnlySet<string> Surplus, int Replicas);
