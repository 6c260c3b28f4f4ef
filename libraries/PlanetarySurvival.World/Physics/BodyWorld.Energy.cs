namespace PlanetarySurvival.World.Bodies;

/// <summary>Keeps contacts from adding kinetic energy.</summary>
public sealed partial class BodyWorld
{
    private readonly ContactWork[] _workOfRoot = new ContactWork[bodiesMax];

    /// <summary>
    /// The solver does not converge within a tick when a light body is squeezed between heavy ones. Its warm-started impulses then outlast the load and
    /// throw the bodies apart. This scales down all impulses of such an island by one factor, which conserves momentum, until they add no energy.
    /// </summary>
    private void LimitEnergy()
    {
        _workOfRoot.AsSpan(0, _awakeCount).Clear();
        foreach (ref readonly var ground in _grounds.AsSpan(0, _groundCount))
        {
            foreach (ref readonly var point in _groundPoints.AsSpan(ground.First, ground.Count))
            {
                if (point.Carried.LengthSquared > 0)
                    _workOfRoot[Root(ground.Body)].IsPushedByPlayer = true;
            }
        }

        for (var i = 0; i < _awakeCount; i++)
            _workOfRoot[Root(i)].Bodies++;

        for (var i = 0; i < _awakeCount; i++)
        {
            // Most islands are a single body, which nothing squeezes.
            ref var work = ref _workOfRoot[Root(i)];
            if (work.Bodies > 1 && !work.IsPushedByPlayer)
                AddWork(ref work, i);
        }

        for (var i = 0; i < _awakeCount; i++)
        {
            var work = _workOfRoot[Root(i)];
            if (work.Quadratic == 0 || work.Linear + work.Quadratic <= 0)
                continue;

            ref var body = ref _solved[i];
            var (velocity, spin) = MotionWithoutContacts(i);
            var factor = Math.Max(0, -work.Linear / work.Quadratic);
            body.Velocity = velocity + (body.Velocity - velocity) * factor;
            body.Spin = spin + (body.Spin - spin) * factor;
        }
    }

    private void AddWork(ref ContactWork work, int index)
    {
        var row = _awake[index];
        var (velocity, spin) = MotionWithoutContacts(index);
        var velocityChange = _solved[index].Velocity - velocity;
        var spinChange = _axes[row].In(_solved[index].Spin - spin);
        var inverse = _inverseInertias[row];
        var impulse = velocityChange * _masses[row];
        var angularImpulse = new FloatVector(spinChange.X / inverse.X, spinChange.Y / inverse.Y, spinChange.Z / inverse.Z);
        work.Linear += FloatVector.Dot(impulse, velocity) + FloatVector.Dot(angularImpulse, _axes[row].In(spin));
        work.Quadratic += 0.5f * (FloatVector.Dot(impulse, velocityChange) + FloatVector.Dot(angularImpulse, spinChange));
    }

    private (FloatVector Velocity, FloatVector Spin) MotionWithoutContacts(int index) =>
        (_velocities[_awake[index]] + _solved[index].Gravity * ContactSolver.Substeps, _spins[_awake[index]]);

    /// <summary>An island's contact impulses of one tick, scaled by a factor f, add <c>Linear * f + Quadratic * f * f</c> joules.</summary>
    private struct ContactWork
    {
        public float Linear;
        public float Quadratic;
        public int Bodies;

        /// <summary>A moving player does add energy.</summary>
        public bool IsPushedByPlayer;
    }
}
