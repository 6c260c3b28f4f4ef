using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.MeshCoordinator.Leases;
using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.MeshCoordinator.Planning;
using PlanetarySurvival.MeshCoordinator.Tests.Mesh;

namespace PlanetarySurvival.MeshCoordinator.Tests.Planning;

/// <summary>The pure parts put together under a clock of the test's own: servers that do as they are told, a leader, a database that answers.</summary>
internal sealed class PlannedMesh(MeshState state)
{
    private static readonly TimeSpan Step = TimeSpan.FromMilliseconds(100);
    private readonly LeaseBook _book = new(TimeSpan.Zero);

    public MeshState State { get; private set; } = state;

    public MeshReports Reports { get; private set; } = new(TimeSpan.Zero);

    public TimeSpan Now { get; private set; }

    public PlanRules Rules { get; init; } = Given.Rules with { DividesRegions = true };

    /// <summary>Servers that send no heartbeats.</summary>
    public HashSet<IncarnationId> Silent { get; } = [];

    public HashSet<IncarnationId> Draining { get; } = [];

    public HashSet<RegionId> Wanted { get; } = [];

    /// <summary>Regions that are wanted without a player.</summary>
    public HashSet<RegionId> Work { get; } = [];

    /// <summary>Regions that their owners neither run nor release.</summary>
    public HashSet<RegionId> Closed { get; } = [];

    public Dictionary<RegionId, int> Players { get; } = [];

    public Func<ServerRecord, string> ZoneOf { get; init; } = _ => "";

    /// <summary>How busy each server says it is.</summary>
    public Func<ServerRecord, ReportedLoad>? LoadOf { get; set; }

    public int RegionsOf(int server) => State.Regions.Values.Count(r => r.Owner == Given.Holder(server));

    public void Apply(MeshCommand command) => State = State.Apply(command);

    /// <summary>Another coordinator leads, which has heard nothing yet.</summary>
    public void Elect() => Reports = new MeshReports(Now);

    /// <summary>Lets time pass; returns how many regions moved at once at most.</summary>
    public int Pass(TimeSpan time)
    {
        var movingMax = 0;
        for (var end = Now + time; Now < end;)
        {
            Now += Step;
            Hear();
            Open();
            foreach (var command in Given.Plan(State, Reports, Rules, Now))
                State = State.Apply(command);
            Reports.Committed();
            movingMax = Math.Max(movingMax, State.Regions.Values.Count(r => r.Intent == RegionIntent.Move));
        }

        return movingMax;
    }

    /// <summary>Lets half a minute pass.</summary>
    public int Settle() => Pass(TimeSpan.FromSeconds(30));

    private void Hear()
    {
        foreach (var (_, server) in State.Servers)
        {
            if (server.State == ServerState.Dead || Silent.Contains(server.Incarnation))
                continue;

            var players = State.Regions.Values.Where(r => r.Owner == server.Holder).Sum(r => PlayersIn(r.Id));
            var report = Given.Report(
                State, server.Incarnation, Now, (uint)players, Wanted, Draining.Contains(server.Incarnation),
                r => (uint)PlayersIn(r.Id));
            report = report with
            {
                Held = [.. report.Held.Select(held => held with { IsRunning = held.IsRunning && !Closed.Contains(held.Region) })],
                WantedForWork = [.. Work],
            };
            Reports.Observe(Given.Prepared(report, Reports) with { Zone = ZoneOf(server), Load = LoadOf?.Invoke(server) ?? report.Load });
            var owned = State.Regions.Values.Where(r => r.Owner == server.Holder && !r.OwnerGone).ToArray();
            var leaving = owned.Where(r => r.Intent is RegionIntent.Move or RegionIntent.Retire);
            foreach (var region in leaving.Where(r => !Closed.Contains(r.Id)))
                Apply(new MeshCommand.Release(server.Incarnation, [new(region.Id, region.Epoch)], Leaving: false, default));
            foreach (var region in owned.Where(r => r.Intent is RegionIntent.Split or RegionIntent.Merge))
            {
                Apply(new MeshCommand.Settle(region.Id, region.Epoch, server.Incarnation));
                Apply(new MeshCommand.Release(server.Incarnation, [new(region.Id, region.Epoch)], Leaving: false, default));
            }
        }
    }

    /// <summary>An odd number of players stands close together, an even one is spread over the region.</summary>
    private int PlayersIn(RegionId region)
    {
        var players = Players.GetValueOrDefault(region.Around(0));
        for (; region.Level > 0; region = region.Parent)
            players = players % 2 == 1 ? (region == region.Parent.Child(3) ? players : 0) : players / 8;

        return players;
    }

    private void Open()
    {
        foreach (var region in State.Regions.Values.Where(r => !r.Open).ToArray())
        {
            _book.AskFence(region.Id, region.Epoch, Now);
            if (Reports.FencesWritable)
                _book.RaiseFence(region.Id, region.Epoch, Now);
            if (_book.MayOpen(region, Now))
                Apply(new MeshCommand.Open(region.Id, region.Epoch));
        }
    }
}
