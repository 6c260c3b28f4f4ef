using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Paths;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.World.Movement;
using PlanetarySurvival.World.Paths;
using PlanetarySurvival.World.Space;
using PlanetarySurvival.World.Structures;

namespace PlanetarySurvival.Simulation.Rules;

/// <summary>Moves the walkers that are awake.</summary>
internal sealed class Walkers(TickContext context, TerrainLedger terrain, SolidStructures solids)
{
    /// <summary>Motion is logged five times a second, so a crash sets a running walker back by 1.4 m at most.</summary>
    private const uint TicksPerLog = 18;

    /// <summary>A walker that stands still checks this often whether its ground is still there.</summary>
    private const uint TicksPerRestCheck = 9;

    /// <summary>How far beyond the hysteresis a walker gets while no neighbour takes it over.</summary>
    private const double WallMetres = 4;

    private readonly Footing _footing = new(terrain.Field, solids);

    // Its buffers take 2 MB, so a server has none until a walker has a goal.
    private PathPlanner? _planner;

    public void Step(OwnedRegion region)
    {
        foreach (var entity in region.Entities.Game.Awake)
        {
            // A type of a newer build has no systems here that would ever stop it.
            if (entity is not { Record.Motion: EntityMotion.Walking, IsFrozen: false, Type: not null })
                continue;

            var phase = context.Tick + (uint)entity.Record.Body.Id.Value;
            var route = entity.Route?.IsActive(context.Tick) == true ? entity.Route : null;
            if (route is not null)
                Steer(entity, route);

            var rests = entity.Record is { Body.IsAsleep: true, Gait: { Forward: 0, Jumps: false } } && route is null or { Forward: 0 };
            if (!rests || phase % TicksPerRestCheck == 0)
                Move(region, entity, route);
            var turn = entity.Record.Body.Id.Value % (TicksPerLog / RegionLog.TicksPerMotion);
            if (entity.HasMoved && context.Tick % TicksPerLog == turn * RegionLog.TicksPerMotion)
                region.Entities.LogUpdate(entity);
        }
    }

    /// <summary>Spends the tick's budget on the walkers of all regions that have stepped.</summary>
    public void SearchPaths() => _planner?.Step();

    private void Steer(GameEntity entity, Route route)
    {
        ref var record = ref entity.Record;
        if (Steering.IsDue(route, context.Tick))
        {
            var (body, gait) = (record.Body, record.Gait);
            new Steering(_footing, route, context.Tick).Steer(ref body, ref gait);
            record = record with { Body = body, Gait = gait };
        }

        _planner ??= new PathPlanner(context, _footing);
        if (route.WantsSearch && Steering.HasFooting(record.Gait))
            _planner.Offer(route, new DoubleVector(record.Body.X, record.Body.Y, record.Body.Z));
    }

    private void Move(OwnedRegion region, GameEntity entity, Route? route)
    {
        var (before, gait) = (entity.Record.Body, entity.Record.Gait);
        if (region.Paging.PagedOut.IsNear(before.Place))
            return;

        var body = before;
        gait = gait with { Forward = route?.Forward ?? gait.Forward };
        Walking.Step(ref body, ref gait, terrain.Field, solids);
        gait = gait with { Forward = entity.Record.Gait.Forward };
        if (body.IsAsleep && before.IsAsleep && gait == entity.Record.Gait)
            return;

        var outside = region.Id.DistanceMetres(body.Place);
        if (outside > SimulationOptions.TransferHysteresisMetres + WallMetres && outside > region.Id.DistanceMetres(before.Place))
            body = before with { Velocity = default };
        if (body.IsAsleep)
            region.Entities.Changed.Add(body.Id);
        entity.Record = entity.Record with { Body = body, Gait = gait };
        entity.HasMoved = true;
    }
}
