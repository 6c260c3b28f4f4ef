using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Paths;
using PlanetarySurvival.World.Movement;
using PlanetarySurvival.World.Space;

namespace PlanetarySurvival.Simulation.Rules;

// Where a handler sends its walker.
internal sealed partial class Transaction
{
    public override PathStatus WalkTo(WorldPosition place, double metresPerSecond)
    {
        EndWalk(Walker(nameof(WalkTo), metresPerSecond) with { Forward = 0 });
        if (place.DistanceMetres(_self.Place) > RangeMetresMax)
            return PathStatus.TooFar;

        var goal = DoubleVector.From(place);
        _motion.Walk = (goal, metresPerSecond);
        var route = _region.Entities.Game.Find(_entity.Body.Id)?.Route;
        return route?.StatusFor(DoubleVector.From(_self.Place), goal, context.Tick) ?? PathStatus.Searching;
    }

    public override void WalkTowards(WorldPosition place, double metresPerSecond)
    {
        var gait = Walker(nameof(WalkTowards), metresPerSecond);
        var yaw = Steering.Yaw(DoubleVector.From(_self.Place), DoubleVector.From(place));
        EndWalk(gait with { Yaw = yaw, Forward = Steering.Forward(metresPerSecond) });
        _entity = _entity with { Body = _entity.Body with { Rotation = Walking.Upright(_self.Place, yaw) } };
    }

    public override void Stop() => EndWalk(Walker(nameof(Stop)) with { Forward = 0 });

    private void EndWalk(Gait gait)
    {
        _entity = _entity with { Gait = gait };
        _motion.Walk = (null, 0);
    }

    private Gait Walker(string method, double metresPerSecond)
    {
        var gait = Walker(method);
        return metresPerSecond is >= 0 and <= Propulsion.RunMetresPerSecond
            ? gait
            : throw new ArgumentOutOfRangeException(
                nameof(metresPerSecond), $"The speed must be 0 to {Propulsion.RunMetresPerSecond} m/s: {metresPerSecond}.");
    }
}
