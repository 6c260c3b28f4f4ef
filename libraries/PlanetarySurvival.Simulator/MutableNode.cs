using Microsoft.Extensions.Logging.Abstractions;
using PlanetarySurvival.GameServer.Mesh;
using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.ServiceDefaults;
using Wire = PlanetarySurvival.Contracts.Mesh;

namespace PlanetarySurvival.Simulator;

/// <summary>The shipped node, without the <see cref="Rule"/> that the mesh lacks.</summary>
internal sealed class MutableNode(
    WholeMesh mesh, MeshOptions options, Simulation.Simulation core, MeshInbox inbox, RegionReleases releases, MeshClock clock)
    : ServerNode(new() { GameHost = "127.0.0.1", GamePort = 7777 }, options, core, inbox, releases, clock, NullLoggerFactory.Instance)
{
    private readonly Simulation.Simulation _world = core;
    private MeshState _expected = MeshState.Empty;

    protected override TimeSpan NamedLease => mesh.Lacks(Rule.LeaseIsNamed) ? base.NamedLease / 3 : base.NamedLease;

    public override bool MayLeave(in OutputEntry entry, long now) => mesh.Lacks(Rule.DeadlineOfOutput) || base.MayLeave(entry, now);

    /// <summary>Removes the fields that a missing rule or a directed test keeps from the coordinators.</summary>
    public void Withhold(Wire.HeartbeatRequest request)
    {
        if (mesh.Lacks(Rule.GiveWay))
            request.Database = default;
        if (mesh.HidesBrokenLinks)
            request.Unreachable.Clear();
    }

    /// <summary>The map of the next reply must read as this state.</summary>
    public void Expect(MeshState state) => _expected = state;

    protected override bool FollowWorldTime(Wire.HeartbeatReply reply, long sentAt) =>
        mesh.Lacks(Rule.WorldClock) || base.FollowWorldTime(reply, sentAt);

    protected override long LeaseStart(long sentAt, long receivedAt) =>
        mesh.Lacks(Rule.CountFromSending) ? receivedAt : base.LeaseStart(sentAt, receivedAt);

    protected override bool TryReadMap(Wire.MeshMap map, MeshView known, out MeshView? view)
    {
        view = base.TryReadMap(map, known, out var read)
            ? mesh.Read(read!, known, _expected, _world.Context.Incarnation)
            : throw new InvalidOperationException($"Revision {map.Revision} of the map cannot be read with revision {known.Revision}.");
        return true;
    }
}
