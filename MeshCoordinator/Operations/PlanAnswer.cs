using System.Text.Json;
using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.MeshCoordinator.Planning;

namespace PlanetarySurvival.MeshCoordinator.Operations;

/// <summary>The steps that the planner would take now.</summary>
/// <param name="BalancingPaused">Whether load balancing is paused. If so, balancing steps are listed but not taken.</param>
/// <param name="Steps">The steps, in order.</param>
internal sealed record PlanAnswer(bool BalancingPaused, IReadOnlyList<PlanStepAnswer> Steps)
{
    /// <summary>Plans as if balancing were not paused, and for all servers at once instead of in turns.</summary>
    public static PlanAnswer Of(MeshState state, MeshReports reports, PlanRules rules, TimeSpan now)
    {
        var unpaused = state with { BalancingPaused = false };
        var round = MeshPlanner.Plan(unpaused, reports, rules with { ServersPerRound = MeshLimits.ServersMax }, now);
        var commands = round.Changes.Select(change => PlanStepAnswer.Of(change, state));
        var replicas = round.Replicas.All.Where(change => !change.IsProposed).Select(PlanStepAnswer.Of);
        return new(state.BalancingPaused, [.. commands, .. replicas]);
    }
}

/// <summary>One step of a plan.</summary>
/// <param name="What">The step as a sentence, such as "Region 0:1,4,0 moves from game-server-1 to game-server-2."</param>
/// <param name="Reason">The reason for the step, such as balance, overload, drain or silence.</param>
internal sealed record PlanStepAnswer(string What, string Reason)
{
    public static PlanStepAnswer Of(PlannedChange change, MeshState state) => new(Describe(change.Command, state), Word(change.Reason));

    public static PlanStepAnswer Of(ReplicaChange change) => change.Next is { } next
        ? new($"{next.Server} is brought in sync to become the replica of region {change.Region}.", Word(change.Reason))
        : new($"Region {change.Region} is saved to do without its replica.", Word(change.Reason));

    private static string Word(PlanReason reason) => JsonNamingPolicy.KebabCaseLower.ConvertName(reason.ToString());

    private static string Describe(MeshCommand command, MeshState state)
    {
        return command switch
        {
            MeshCommand.SetState c => $"{Name(c.Incarnation)} becomes {MeshMapJson.Word(c.State)}.",
            MeshCommand.Forget c => $"{Name(c.Incarnation)} is removed from the map.",
            MeshCommand.Activate c => $"Region {c.Region} is assigned to {Name(c.Owner)}.",
            MeshCommand.TakeOver c when state.Regions.GetValueOrDefault(c.Region) is { } region =>
                $"{Name(c.Owner)} takes over region {c.Region} from {region.Owner.Server}.",
            MeshCommand.SetBackup { Backup: { } backup } c => $"{Name(backup)} becomes the replica of region {c.Region}.",
            MeshCommand.SetBackup c => $"The replica of region {c.Region} is removed.",
            MeshCommand.SetSynced { Synced: true } c => $"The replica of region {c.Region} on {Name(c.Backup)} is marked in sync.",
            MeshCommand.SetSynced c => $"The replica of region {c.Region} on {Name(c.Backup)} is marked out of sync.",
            MeshCommand.Move c when state.Regions.GetValueOrDefault(c.Region) is { } region =>
                $"Region {c.Region} moves from {region.Owner.Server} to {region.Backup?.Server}.",
            MeshCommand.Divide c => $"Region {c.Region} prepares to split.",
            MeshCommand.Unite c => $"The eight parts of region {c.Region} prepare to merge.",
            MeshCommand.ReplaceByParts c => $"Region {c.Region} is split into eight regions.",
            MeshCommand.ReplaceByWhole c => $"Eight regions are merged into region {c.Region}.",
            MeshCommand.Retire c => $"Region {c.Region} is saved before its deactivation.",
            MeshCommand.Stay c => $"The pending change of region {c.Region} is cancelled.",
            MeshCommand.Deactivate c => $"Region {c.Region} is deactivated.",
            _ => command.ToString(),
        };

        string Name(IncarnationId incarnation) => state.Find(incarnation)?.Name ?? incarnation.ToString();
    }
}
