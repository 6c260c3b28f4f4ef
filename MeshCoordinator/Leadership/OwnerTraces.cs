using System.Diagnostics;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.MeshCoordinator.Planning;
using PlanetarySurvival.ServiceDefaults;

namespace PlanetarySurvival.MeshCoordinator.Leadership;

/// <summary>
/// Makes the leader's part of the trace of a region that gets another owner: a span <c>move</c> or <c>failover</c> with the parts <c>release</c> or
/// <c>silence</c> (until the next epoch was committed) and <c>fence</c> (until it was certain that nobody else acts). Game servers tell the rest.
/// </summary>
internal sealed class OwnerTraces(SharedTraces traces, TimeProvider time)
{
    private static readonly ActivitySource Source = new("PlanetarySurvival.MeshCoordinator.Owners");

    private readonly Dictionary<RegionId, Change> _changes = [];

    /// <summary>Takes what is about to be proposed, and the state that it was planned for.</summary>
    public void Planned(MeshState state, IEnumerable<PlannedChange> changes, MeshReports reports, TimeSpan now)
    {
        foreach (var (command, reason) in changes)
        {
            if (command is MeshCommand.Move move && state.Regions.TryGetValue(move.Region, out var region))
            {
                _changes[move.Region] = new Change(region.Epoch, reason, region.Owner.Server, time.GetUtcNow());
            }
            else if (command is MeshCommand.TakeOver takeOver && state.Regions.TryGetValue(takeOver.Region, out region))
            {
                if (!_changes.TryGetValue(takeOver.Region, out var change) || change.Epoch != region.Epoch)
                {
                    var heard = time.GetUtcNow() - reports.SilenceOf(region.Owner.Incarnation, now);
                    change = new Change(region.Epoch, reason, region.Owner.Server, heard);
                }

                _changes[takeOver.Region] = change with { To = state.Find(takeOver.Owner)?.Name, TakenOver = time.GetUtcNow() };
            }
        }
    }

    /// <summary>The new owner may act.</summary>
    public void Opened(RegionId region, ulong epoch)
    {
        if (!_changes.Remove(region, out var change) || change.TakenOver is not { } takenOver)
            return;

        var (isFailover, end) = (change.Reason == PlanReason.OwnerGone, time.GetUtcNow());
        using var whole = traces.Begin(
            Source, isFailover ? "failover" : "move", SharedTraces.OfOwner(region.ToString(), epoch), change.Began, isNotable: true);
        SharedTraces.AddPart(Source, isFailover ? "silence" : "release", change.Began, takenOver);
        SharedTraces.AddPart(Source, "fence", takenOver, end);
        whole?.SetTag("region.id", region.ToString());
        whole?.SetTag("region.epoch", (long)epoch);
        whole?.SetTag("region.from", change.From);
        whole?.SetTag("region.to", change.To);
        whole?.SetTag("region.reason", change.Reason.ToString());
        whole?.SetEndTime(end.UtcDateTime);
    }

    /// <summary>A move was taken back.</summary>
    public void Stayed(RegionId region)
    {
        if (!_changes.Remove(region, out var change))
            return;

        using var whole = traces.Begin(Source, "move", SharedTraces.OfOwner(region.ToString(), change.Epoch + 1), change.Began, isNotable: true);
        whole?.SetTag("region.id", region.ToString());
        whole?.SetTag("region.from", change.From);
        whole?.SetTag("region.reason", change.Reason.ToString());
        whole?.SetStatus(ActivityStatusCode.Error, "The migration was cancelled.");
    }

    private readonly record struct Change(ulong Epoch, PlanReason Reason, string From, DateTimeOffset Began)
    {
        public string? To { get; init; }

        public DateTimeOffset? TakenOver { get; init; }
    }
}
