using Google.Protobuf;
using PlanetarySurvival.GameServer.Mesh;
using PlanetarySurvival.MeshCoordinator.Leadership;
using PlanetarySurvival.Simulation.Regions;
using Wire = PlanetarySurvival.Contracts.Mesh;

namespace PlanetarySurvival.Simulator;

// Carries out the node's requests, as MeshLink does.
internal sealed partial class GameServerProcess
{
    private long _nodeDueAt = long.MaxValue;

    public bool IsTerminating => _node.Phase != NodePhase.Running;

    public bool IsStandingBy => IsAlive && _node.IsStandingBy;

    private MeshOptions Options { get; }

    /// <summary>SIGTERM.</summary>
    public void Terminate() => Do(() =>
    {
        Time.Tell($"{Name} is asked to stop");
        Options.DrainingMax = TimeSpan.FromMicroseconds(_mesh.DrainingMax);
        _node.Stop(Clock);
        StepNode();
    });

    /// <inheritdoc cref="ServerNode.Want"/>
    public void Await(RegionId region) => _node.Want(region, Clock);

    private void StepNode()
    {
        var due = _node.Step(Clock);
        if (due < _nodeDueAt || _nodeDueAt <= Clock)
        {
            _nodeDueAt = due;
            Later(due - Clock + 1, () =>
            {
                if (_nodeDueAt == due)
                    StepNode();
            });
        }

        while (IsAlive && _node.Requests.TryDequeue(out var request))
            Handle(request);
    }

    private void Handle(NodeRequest request)
    {
        switch (request)
        {
            case CallCoordinator call:
                Call(call);
                break;
            case RenewLeases renewal:
                var renewed = Once<LeaseAnswer[]>(_node.Lease.ProlongedMicroseconds, answers => _node.Renewed(renewal, answers, Clock));
                _mesh.Database.Ask(this, () => Array.ConvertAll(
                    renewal.Regions, pair => _mesh.Database.Prolong(pair.Region, pair.Epoch, Incarnation)), renewed);
                break;
            case EndTicks when !IsTicking:
                Later(Script.TickLength, () => Handle(request));
                break;
            case EndTicks:
                _hasLastTickRun = true;
                _simulation.Shutdown();
                HandOut();
                _node.TicksEnded(Clock);
                Later(0, StepNode);
                break;
            case Exit exit:
                Die();
                if ((_node.IsRetired || exit.IsTickHung) && !_mesh.IsEnding)
                    _mesh.Restart(this, Timeline.Second, isReported: true);
                break;
        }
    }

    private void Call(CallCoordinator call)
    {
        var name = Options.Coordinators[call.Coordinator];
        var askedAt = Time.Now;
        var end = Once<IMessage>((long)ServerNode.CallDeadline.TotalMicroseconds, reply => _node.Answered(call, reply, Clock));
        if (!_mesh.Network.IsCut(Name, name))
        {
            var ticks = call.Request is Wire.ReleaseRequest ? _mesh.Script?.ReleaseTicks ?? 0 : 0;
            Time.After(_mesh.Network.Near() + ticks * Script.TickLength, () =>
            {
                var coordinator = _mesh.Coordinators.Single(coordinator => coordinator.Name == name);
                coordinator.Do(() => coordinator.Serve(call.Request, Reply));
            });
        }

        if (call.Request is not Wire.HeartbeatRequest heartbeat)
            return;

        _node.Withhold(heartbeat);
        if (StopsInHeartbeatFor > 0)
            Stop(StopsInHeartbeatFor);
        StopsInHeartbeatFor = 0;

        void Reply(IMessage reply, HeartbeatAnswer? judged)
        {
            if (_mesh.Network.IsCut(name, Name))
                return;

            var ticks = _mesh.Script is { } script && reply is Wire.HeartbeatReply { Map: not null } ? Time.Pick(script.MapTicksMax) : 0;
            Time.After(_mesh.Network.Near() + ticks * Script.TickLength, () => Do(() =>
            {
                foreach (var (asked, decision) in judged?.Leases ?? [])
                    _mesh.Check(this, asked, decision, askedAt);
                if (judged is not null)
                    _node.Expect(judged.State);
                end(reply);
            }));
        }
    }

    /// <summary>Passes the node the first answer, or null after the timeout.</summary>
    private Action<T?> Once<T>(long timeout, Action<T?> tell)
        where T : class
    {
        var isOver = false;
        Later(timeout, () => End(null));
        return End;

        void End(T? answer)
        {
            if (isOver)
                return;

            isOver = true;
            tell(answer);
            StepNode();
        }
    }
}
