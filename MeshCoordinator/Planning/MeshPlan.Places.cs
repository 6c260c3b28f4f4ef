using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.MeshCoordinator.Mesh;

namespace PlanetarySurvival.MeshCoordinator.Planning;

/// <summary>Where a region or its backup is best.</summary>
internal sealed partial class MeshPlan
{
    private static readonly (int X, int Y, int Z)[] Faces = [(-1, 0, 0), (1, 0, 0), (0, -1, 0), (0, 1, 0), (0, 0, -1), (0, 0, 1)];

    // Who owns what lies beyond each face of the region that is being looked at, and what it is worth to be on the same server.
    private readonly (ServerShare? Owner, double Worth)[] _around = new (ServerShare?, double)[Faces.Length];

    private ServerShare? BestOwner(RegionId region, IncarnationId except) =>
        BestOwner(region, share => share is { IsReady: true, IsFull: false } && share.Server.Incarnation != except) ??
        BestOwner(region, share => share.IsReady && share.Server.Incarnation != except) ??
        BestOwner(region, share => !share.Server.Leaving && share.Server.Incarnation != except);

    /// <summary>The least loaded server, or one that owns a neighbour and is not much fuller: all others have only disadvantages.</summary>
    private ServerShare? BestOwner(RegionId region, Func<ServerShare, bool> fits)
    {
        if (LeastLoaded(fits, share => share.Load) is not { } best)
            return null;

        LookAround(region);
        var weight = Balance.Weight(reports.PlayersIn(region));
        foreach (var (neighbour, _) in _around)
        {
            if (neighbour is not null && Cost(neighbour) < Cost(best) && fits(neighbour))
                best = neighbour;
        }

        return best;

        double Cost(ServerShare share) => Balance.Added(share, weight) - Nearness(share);
    }

    /// <summary>Another server than the owner's, in another zone if there is one: the least loaded, counting what it stands by for.</summary>
    private ServerShare? BestBackup(RegionRecord region)
    {
        var zone = ShareOf(region.Owner)?.Zone ?? "";
        return LeastLoaded(share => IsElsewhere(share) && (zone.Length == 0 || (share.Zone != zone && share.Zone.Length > 0)), Load)
            ?? LeastLoaded(IsElsewhere, Load);

        bool IsElsewhere(ServerShare share) =>
            share.IsReady && share.Server.Name != region.Owner.Server && reports.AreConnected(region.Owner, share.Server.Holder);
        static double Load(ServerShare share) => share.Load + share.StandbyLoad;
    }

    /// <summary>A replica on a server that is excluded or set aside is better than none.</summary>
    private ServerShare? ExcludedBackup(RegionRecord region) => _shares.Values.FirstOrDefault(share =>
        share is { IsReady: false, Server: { State: ServerState.Ready, Leaving: false } } && share.Server.Name != region.Owner.Server &&
        reports.AreConnected(region.Owner, share.Server.Holder));

    /// <summary>By their size; of equals the first by name.</summary>
    private ServerShare? LeastLoaded(Func<ServerShare, bool> fits, Func<ServerShare, double> load)
    {
        var (best, least) = (default(ServerShare), double.MaxValue);
        foreach (var share in _shares.Values)
        {
            if (load(share) / share.FairLoad is var own && own < least && fits(share))
                (best, least) = (share, own);
        }

        return best;
    }

    private void LookAround(RegionId region)
    {
        var players = reports.PlayersIn(region);
        for (var i = 0; i < Faces.Length; i++)
        {
            var (x, y, z) = Faces[i];
            _around[i] = ActiveAround(region.Neighbour(x, y, z)) is { } neighbour
                ? (ShareOf(neighbour.Owner), Balance.Together(players + reports.PlayersIn(neighbour.Id)))
                : default;
        }
    }

    // What is divided more finely than the region that is looked at counts for nothing.
    private RegionRecord? ActiveAround(RegionId region)
    {
        for (; !region.IsNone; region = region.Parent)
        {
            if (_state.Regions.TryGetValue(region, out var active))
                return active;
        }

        return null;
    }

    /// <summary>What it is worth to have the region that was looked around on this server.</summary>
    private double Nearness(ServerShare share)
    {
        var worth = 0.0;
        foreach (var (owner, shared) in _around)
            worth += owner == share ? shared : 0;

        return worth;
    }
}
