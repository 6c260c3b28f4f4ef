using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.State;
using PlanetarySurvival.World.Movement;

namespace PlanetarySurvival.Simulation.Rules;

/// <summary>Moves a region's walkers that are awake.</summary>
internal static class Walkers
{
    /// <summary>Motion is logged five times a second, so a crash sets a running walker back by 1.4 m at most.</summary>
    private const uint TicksPerLog = 18;

    /// <summary>A walker that stands still checks this often whether its ground is still there.</summary>
    private const uint TicksPerRestCheck = 9;

    /// <summary>How far beyond the hysteresis a walker gets while no neighbour takes it over.</summary>
    private const double WallMetres = 4;

    public static void Step(OwnedRegion region, ServerWorld world)
    {
        foreach (var entity in region.Entities.Game.Awake)
        {
            // A type of a newer build has no systems here that would ever stop it.
            if (entity is not { Record.Motion: EntityMotion.Walking, IsFrozen: false, Type: not null })
                continue;

            var phase = world.Tick + (uint)entity.Record.Body.Id.Value;
            if (entity.Record is not { Body.IsAsleep: true, Gait: { Forward: 0, Jumps: false } } || phase % TicksPerRestCheck == 0)
                Move(region, entity, world);
            if (entity.HasMoved && phase % TicksPerLog == 0)
                region.Entities.LogUpdate(entity);
        }
    }

    private static void Move(OwnedRegion region, GameEntity entity, ServerWorld world)
    {
        var (before, gait) = (entity.Record.Body, entity.Record.Gait);
        if (region.Paging.PagedOut.IsNear(before.Place))
            return;

        var body = before;
        Walking.Step(ref body, ref gait, world.Field, world.Structures);
        if (body.IsAsleep && before.IsAsleep && gait == entity.Record.Gait)
            return;

        var outside = region.Id.DistanceMetres(body.Place);
        if (outside > world.Options.TransferHysteresisMetres + WallMetres && outside > region.Id.DistanceMetres(before.Place))
            body = before with { Velocity = default };
        if (body.IsAsleep)
            region.Entities.Changed.Add(body.Id);
        entity.Record = entity.Record with { Body = body, Gait = gait };
        entity.HasMoved = true;
    }
}
