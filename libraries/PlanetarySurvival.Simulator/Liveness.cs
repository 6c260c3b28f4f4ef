using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.Simulation.Transfers;

namespace PlanetarySurvival.Simulator;

/// <summary>
/// Checks progress while faults strike elsewhere. As long as a region's owner, its replica and the leading coordinator reach each other, the region's log must
/// become safe and its connected players must be acknowledged.
/// </summary>
internal sealed class Liveness(WholeMesh mesh)
{
    private const long StallMax = 3 * Timeline.Second;

    private readonly Dictionary<RegionId, Wait> _regions = [];
    private readonly Dictionary<SimulatedPlayer, long> _players = [];

    public void Check()
    {
        var merging = mesh.Owned.Where(part => part is { View.IsMerging: true, Lifecycle.IsQuiescing: true });
        foreach (var parts in merging.GroupBy(part => part!.Id.Parent))
        {
            if (parts.Sum(part => part!.Entities.DropCount) > 2 * RegionEntities.CountMax)
                mesh.Observer.Fail($"the parts of {parts.Key} close their borders for a merge that cannot succeed");
        }

        var now = mesh.Time.Now;
        var able = mesh.Map.Regions.Values.Where(record => CanProgress(record, mesh.Database.IsHealthy)).ToDictionary(record => record.Id);

        // A checkpoint that depends on a region in trouble is as good as a database that does not answer.
        if (able.Count < Math.Max(4, mesh.Map.Regions.Count))
            able = able.Values.Where(record => Held(record) is not { Unsaved.Needs.Count: > 0 } || CanProgress(record, false)).ToDictionary(one => one.Id);
        foreach (var id in _regions.Keys.Where(id => !able.ContainsKey(id)).ToArray())
            _regions.Remove(id);

        foreach (var (id, record) in able)
        {
            var region = Held(record);
            if (!_regions.TryGetValue(id, out var wait) ||
                (region is { IsAuthoritative: true } && (region.Epoch != wait.Epoch || region.Durability.DurableNumber >= wait.Number)))
                _regions[id] = new Wait(now, record.Epoch, region?.Log.Number ?? 0);
            else if (now - wait.Since > StallMax)
                mesh.Observer.Fail(
                    $"{id}@{record.Epoch} stalls at {record.Owner.Server}: entry {region?.Durability.DurableNumber} of {region?.Log.Number} is safe");
        }

        foreach (var player in mesh.Players)
        {
            if (!_players.TryGetValue(player, out var since) || !CanProgress(player, able))
                _players[player] = now;
            else if (now - Math.Max(since, player.AcknowledgedAt) > StallMax)
                mesh.Observer.Fail($"{player.Name} stalls with input {player.Last.AppliedInput} applied and {player.Last.SafeInput} safe");
        }
    }

    // A closed region says why it waits. Without the database only a region whose journal and replica are on record can go on.
    private bool CanProgress(RegionRecord record, bool hasDatabase) =>
        record is { Open: true, OwnerGone: false } && mesh.Leader is { IsRunning: true } leader && leader.PartedUntil <= mesh.Time.Now &&
        Reaches(record.Owner, leader.Name) && (record.Backup is not { } replica || (Reaches(replica, leader.Name) && Reaches(replica, record.Owner.Server))) &&
        (Held(record)?.Log.NextReplica?.Replica is not { } next ||
            Reaches(new Holder(next.Server, new IncarnationId(next.Incarnation)), record.Owner.Server)) &&
        Held(record)?.Lifecycle.Closure is null && Held(record)?.Lifecycle.HeldFor is null &&
        (hasDatabase || Held(record) is { Lifecycle.IsLoaded: true, Durability: { IsDurableWithoutDatabase: true, IsFinal: false } });

    // A player in a transfer depends on the target region too.
    private bool CanProgress(SimulatedPlayer player, Dictionary<RegionId, RegionRecord> able)
    {
        if (player.Server is not { } server || player.Inputs <= player.Last.SafeInput || server.Simulation.Players.Find(player.Id) is not { } avatar)
            return false;
        if (server.Simulation.Players.IsHeld(player.Id) || mesh.Time.Now < player.Link.CongestedUntil)
            return false;
        if (!mesh.Database.IsHealthy && avatar.Region.Paging.PagedOut.IsNear(avatar.Place))
            return false;

        var targets = avatar.Region.Transfers.Outgoing.Values.Where(transfer => transfer.Traveller.Player == player.Id).Select(transfer => transfer.Target);
        return able.GetValueOrDefault(avatar.Region.Id)?.Owner.Incarnation.Value == server.Incarnation &&
            targets.Append(avatar.Region.Id).All(space => able.Values.Any(record => record.Id.Overlaps(space) && IsReached(record.Owner.Server)));

        // The coordinator relays a transfer across a partition once the link has timed out.
        bool IsReached(string owner) => !mesh.Network.IsAnyCut(player.Name, owner) &&
            !(mesh.Network.IsAnyCut(server.Name, owner) && server.Simulation.Context.IsLinked(owner));
    }

    private bool Reaches(Holder holder, string other) =>
        mesh.Servers[holder.Server] is { IsRunning: true, IsTerminating: false, IsTicking: true } server &&
        server.Incarnation == holder.Incarnation.Value &&
        !mesh.Network.IsAnyCut(holder.Server, other);

    private OwnedRegion? Held(RegionRecord record) =>
        mesh.Servers[record.Owner.Server].Simulation.Regions.Of(record.Id) is { } region && region.Epoch == record.Epoch ? region : null;

    /// <summary>Since when a region's log is expected to become safe up to a number.</summary>
    private readonly record struct Wait(long Since, ulong Epoch, ulong Number);
}
