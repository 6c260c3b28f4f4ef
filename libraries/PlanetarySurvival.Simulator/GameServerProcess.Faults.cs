using PlanetarySurvival.GameServer.Mesh;
using PlanetarySurvival.MeshCoordinator.Planning;

namespace PlanetarySurvival.Simulator;

// A tick that stands still or ends while the rest of the process runs.
internal sealed partial class GameServerProcess
{
    private long _tickResumesAt;
    private long _tickedAt;
    private bool _isComputing;

    // The total of Script.CostOf. All other work takes no time.
    private long _computed;

    public bool IsTicking => Time.Now >= _tickResumesAt && !_isComputing;

    /// <summary>Whether its tick stands still, or has not run since it did.</summary>
    public bool HasSkippedTick => _tickedAt < _tickResumesAt || _isComputing;

    /// <summary>Whether a tick has ended half way.</summary>
    public bool IsPoisoned => _tickResumesAt == long.MaxValue;

    /// <summary>What its parent finds in the trail file.</summary>
    public string Trail { get; private set; } = "";

    /// <summary>What is wrong with its build, if anything.</summary>
    public Poison? Bug { get; }

    /// <summary>Whether it would fail its readiness probe for its build.</summary>
    public bool IsBuildExcluded => _node.BuildProblem is not null;

    public bool IsDebugged { set => _node.IsDebugged = value; }

    public void StallTick(long microseconds)
    {
        Time.Tell($"the tick of {Name} stands still for {microseconds / 1000} ms");
        _tickResumesAt = Math.Max(_tickResumesAt, Time.Now + microseconds);
    }

    private void Visit()
    {
        (Bug ?? _mesh.Poison)?.Check(_simulation);
        if (_mesh.Script is { CostOf: { } costOf } && _simulation.Context.Trail.Place is { Stage: > 0, Region: > 0 } place)
            _computed += costOf(this, place);
    }

    private void EndTickAfter(long microseconds, Action end)
    {
        if (microseconds == 0)
        {
            Do(end);
            return;
        }

        _isComputing = true;
        Later(microseconds, () =>
        {
            _isComputing = false;
            _tickResumesAt = Math.Max(_tickResumesAt, Time.Now);
            end();
        });
    }

    private bool TryStep(long now)
    {
        try
        {
            var input = _mesh.Script is { UsesTrueTime: true } ? new(now, Time.Date) { Builds = _node.Builds } : _node.TickInput(now);
            _loop.Step(input with { Date = input.Date + _mesh.Skipped, SnapshotInterval = SnapshotInterval }, load: 0);
            return true;
        }
        catch (Poison.StrikeException strike) when (_simulation.Context.Trail.Freeze())
        {
            Time.Tell($"the tick of {Name} is poisoned in {_simulation.Describe(_simulation.Context.Trail.Place)}: {strike.Effect}");
            _mesh.Count("poisoned servers");
            _tickResumesAt = long.MaxValue;
            _mesh.Restart(this, Timeline.Second, isReported: true);
            if (strike.Effect == FaultKind.Crashed)
            {
                _node.TickFailed(now);
                StepNode();
            }
            else if (strike.Effect == FaultKind.Vanished)
            {
                var text = new byte[TrailFile.Digits];
                TrailFile.Write(_simulation.Context.Trail.Place, followsFailover: false, text);
                Trail = $"{Incarnation} {System.Text.Encoding.ASCII.GetString(text)}";
                Die();
            }

            return false;
        }
    }
}
