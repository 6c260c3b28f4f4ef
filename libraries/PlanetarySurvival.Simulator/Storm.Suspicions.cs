using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.Simulation.Players;

namespace PlanetarySurvival.Simulator;

/// <summary>Owners that are taken for gone, and run on or wake up again with a valid lease (rule L10).</summary>
internal sealed partial class Storm
{
    /// <summary>The owner is paused or cut off, and any other fault may hit its successor while the old lease lasts.</summary>
    public void SuspectFalsely() => AtPlayedRegion((owner, replica) =>
    {
        var microseconds = Lasting(300 * Millisecond, _time.Chance(0.5) ? Second : 3 * Second);
        if (_time.Chance(0.4))
            Stop(owner, microseconds);
        else
            Silence(owner, _time.Chance(0.5) ? [replica] : _mesh.Servers.Values, microseconds);

        Action[] faults =
        [
            () => { }, () => { }, () => Kill(replica, losesDisk: false), () => Terminate(replica), () => Stop(replica, microseconds),
            LoseDatabase, SlowDisks, Reshape, Drain, Elect,
        ];
        var delay = _time.Between(Millisecond, 700 * Millisecond);
        if (_time.Now + delay < _end)
            _time.After(delay, faults[_time.Pick(faults.Length)]);
    });

    /// <summary>The owner is silent for both witnesses, and runs on.</summary>
    public void SilenceOwner() => AtPlayedRegion((owner, replica) => Silence(owner, [replica], Lasting(Second, 2 * Second)));

    /// <summary>The promoted replica crashes at once, so the region is recovered cold while its first owner still has a lease.</summary>
    public void KillPromoted() => AtPlayedRegion((owner, replica) =>
    {
        Silence(owner, [replica], Lasting(2 * Second, 3 * Second));
        Deafen(owner);
        _time.After(300 * Millisecond, () => _mesh.Kill(replica, isReported: true, inTick: false, restartAfter: 50 * Millisecond));
    });

    /// <summary>
    /// When the leader stops hearing the owner, it has no replica to promote, and no journal that a recovery would wait for.
    /// </summary>
    public void SilenceOwnerWithoutReplica() => AtPlayedRegion((owner, _) =>
    {
        owner.FailJournal(4 * Second);
        _time.After(500 * Millisecond, () =>
        {
            foreach (var region in _mesh.Map.Regions.Values.Where(region => region.Owner.Server == owner.Name))
                _mesh.Order(new MeshCommand.SetBackup(region.Id, region.Epoch, null));
            Silence(owner, [], Lasting(3 * Second, 4 * Second));
            Deafen(owner);
        });
    });

    /// <summary>The owner's frames reach its replica late, and its heartbeats reach no coordinator.</summary>
    public void DelayOwner() => AtPlayedRegion((owner, replica) =>
    {
        owner.LinkTo(replica.Name)?.HoldUp(owner, 500 * Millisecond);
        Silence(owner, [], Lasting(Second, 2 * Second));
    });

    private void Silence(GameServerProcess owner, IEnumerable<GameServerProcess> peers, long microseconds)
    {
        foreach (var peer in peers.Where(peer => peer != owner))
            Cut(owner.Name, peer.Name, microseconds);
        CutFromCoordinators(owner, microseconds);
    }

    // No peer's frame tells the owner of a later epoch in time.
    private void Deafen(GameServerProcess owner)
    {
        foreach (var peer in _mesh.Servers.Values)
            peer.LinkTo(owner.Name)?.HoldUp(peer, 2 * Second);
    }

    private void AtPlayedRegion(Action<GameServerProcess, GameServerProcess> strike)
    {
        var played = _mesh.Owned.Where(region => region is { Players.Count: > 0, View.IsReplicaSynced: true }).ToArray();
        if (played.Length == 0)
            return;

        var view = played[_time.Pick(played.Length)]!.View;
        strike(_mesh.Servers[view.Owner!], _mesh.Servers[view.Replica!]);
    }
}
