using PlanetarySurvival.MeshCoordinator.Mesh;

namespace PlanetarySurvival.Simulator;

/// <summary>A standby cluster takes the world over, and the mesh that it has replaced comes back (rule L9).</summary>
internal sealed partial class WholeMesh
{
    /// <summary>Two looks of the coordinators at the database, and the servers' exit and restart.</summary>
    private const long StandingDown = 14 * Timeline.Second;

    private readonly bool _isReplaced;
    private bool _isReplacedMeshBack;

    /// <summary>
    /// <c>ops takeover</c>. This mesh goes on as the standby cluster. The lost one becomes a second mesh on the same database, with the
    /// Raft log and journals that it had.
    /// </summary>
    /// <param name="returnsAfter">When its processes start again.</param>
    /// <param name="cutOffFor">For how long they then run without the database.</param>
    public void TakeOver(long returnsAfter, long cutOffFor) => GoBack(() =>
    {
        Time.Tell("a standby cluster takes the world over");
        Count("takeovers");
        var lost = new WholeMesh(_seed, _without, game: Game, replacedBy: this);
        lost._log.CopyFrom(_log);
        foreach (var name in Servers.Keys)
            lost._disks[name] = DiskOf(name);
        _disks.Clear();

        var generation = _log.RaiseGeneration();
        Database.FenceAll(generation);
        _log.Mesh = Time.Id();
        Database.Active = new(_log.Mesh, NextGeneration: generation + 2);
        LoseLogs(electAfter: ElectAgainAfter);

        _isReplacedMeshBack = true;
        var reconnectsAt = Time.Now + returnsAfter + cutOffFor;
        Database.IsAbroadAndCutOff = process =>
            Time.Now < reconnectsAt && (lost.Coordinators.Contains(process) || lost.Servers.Values.Contains(process));
        Time.After(returnsAfter, () => lost.ComeBack([.. Servers.Keys]));
        Time.At(reconnectsAt + StandingDown, () => CheckStandsBy(lost));
    });

    private void ComeBack(string[] servers)
    {
        Time.Tell("the replaced mesh comes back");
        Array.ForEach(servers, Start);
        Elect(0);
        TendInTime();
        if (!Lacks(Rule.ReplacedMeshStandsDown))
            Array.ForEach(Coordinators, coordinator => coordinator.WatchForReplacement());
    }

    private void CheckStandsBy(WholeMesh lost)
    {
        _isReplacedMeshBack = false;
        foreach (var server in lost.Servers.Values.Where(server => !server.IsStandingBy))
            Observer.Fail($"L9: {server.Name} of the replaced mesh does not stand by");
        foreach (var region in Map.Regions.Values.Where(region => region.Epoch >> MeshLimits.GenerationShift != Map.Generation))
            Observer.Fail($"L9: {region.Id} has left the generation of its mesh");
        foreach (var process in lost.Servers.Values.Concat<Process>(lost.Coordinators).Where(process => process.IsAlive))
            process.Die();
    }
}
