using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.MeshCoordinator.Planning;

namespace PlanetarySurvival.Simulator;

/// <summary>Changes a round's commands into those of a leader without the <see cref="Rule"/> that the mesh lacks.</summary>
internal static class LeaderMutations
{
    public static void Apply(WholeMesh mesh, List<MeshCommand> commands, MeshState state, MeshReports reports, TimeSpan now)
    {
        var closed = state.Regions.Values.Where(region => !region.Open);
        if (mesh.Lacks(Rule.WaitBeforeOpening))
            commands.AddRange(closed.Select(Open));
        if (mesh.Lacks(Rule.FormerOwnerStaysListed))
            commands.AddRange(closed.Where(region => region.FormerOwners.All(former => former.Epoch + 1 < region.Epoch)).Select(Open));
        if (mesh.Lacks(Rule.ReplicaIsKept))
            commands.AddRange(reports.Changes.All.Select(Unprepared));
        for (var i = 0; i < commands.Count && mesh.Lacks(Rule.ReservedEpochIsSkipped); i++)
        {
            if (commands[i] is MeshCommand.TakeOver next)
                commands[i] = next with { Epoch = state.Regions[next.Region].Epoch + 1, Stranger = null };
        }

        foreach (var server in mesh.Lacks(Rule.TwoWitnesses) || mesh.Lacks(Rule.SuspicionIsLimited) ? state.Servers.Values : [])
        {
            if (mesh.Lacks(Rule.SuspicionIsLimited))
                reports.Witnesses.Suspected(server.Name, now - PlanRules.Minute);
            else if (server.IsLive && reports.Witnesses.Against(server.Incarnation, now).Any())
                commands.Add(new MeshCommand.SetState(server.Incarnation, ServerState.Suspect));
        }
    }

    private static MeshCommand Open(RegionRecord region) => new MeshCommand.Open(region.Id, region.Epoch);

    private static MeshCommand Unprepared(MeshCoordinator.Planning.ReplicaChange change) => change is { Next: null, Reason: PlanReason.Quiet }
        ? new MeshCommand.Retire(change.Region, change.Epoch)
        : new MeshCommand.SetBackup(change.Region, change.Epoch, change.Next?.Incarnation);
}
