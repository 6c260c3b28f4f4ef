using PlanetarySurvival.GameServer.Ticking;
using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.Simulation.State;

namespace PlanetarySurvival.Simulator;

/// <summary>The orderly stop after SIGTERM, as <c>Departure</c> runs it.</summary>
internal sealed partial class GameServerProcess
{
    private const long PollEvery = 50 * Timeline.Millisecond;

    private bool _hasLastTickRun;

    public bool IsTerminating { get; private set; }

    public void Terminate() => Do(() =>
    {
        if (IsTerminating)
            return;

        Time.Tell($"{Name} is asked to stop");
        IsTerminating = true;
        _simulation.BeginStop(StopPhase.Draining);
        Await(() => !Departure.IsListedAsReady(Map, Name), (long)Departure.AnnouncingMax.TotalMicroseconds, Drain);
    });

    private void ExitAsRetired()
    {
        if (IsTerminating)
            return;

        Terminate();
        _mesh.Restart(this, Timeline.Second, isReported: true);
    }

    private void Drain() => Await(() => !Departure.IsAboutToBeRelieved(Map, Status, Name, Incarnation), _mesh.DrainingMax, () =>
    {
        _simulation.BeginStop(StopPhase.Closing);
        Await(() => Status.IsClosed, (long)Departure.SavingMax.TotalMicroseconds, Leave);
    });

    private void Await(Func<bool> isDone, long left, Action then)
    {
        if (left <= 0 || isDone())
            then();
        else
            Later(PollEvery, () => Await(isDone, left - PollEvery, then));
    }

    private void Leave()
    {
        _hasLastTickRun = true;
        _simulation.Shutdown();
        HandOut();
        var release = new MeshCommand.Release(
            new IncarnationId(Incarnation), [.. Status.Regions.Select(region => new RegionEpochPair(region.Region, region.Epoch))], Leaving: true, default);
        if (IsAlive)
            Call<(bool Ok, int? Leader)>((coordinator, answer) => coordinator.Commit([release], (ok, leader) => answer((ok, leader))), (_, _) => Die());
    }
}
