using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Paths;
using PlanetarySurvival.World.Paths;
using PlanetarySurvival.World.Space;

namespace PlanetarySurvival.Simulation.Tests.Rules;

/// <summary><see cref="GameContext.WalkTo"/>.</summary>
public sealed class PathTests
{
    private static readonly (int, int)[] Yard = [(0, -4), (4, -4), (4, 4), (-4, 4), (-4, -4), (0, -4)];

    private readonly PathRig _site = new();

    [Fact]
    public void A_walker_goes_round_a_long_wall()
    {
        _site.WithWalls("wall", (-30, 0), (30, 0)).WithWalker(0, -5, _site.At(0, 5)).Start();

        _site.RunUntil(PathStatus.Arrived, seconds: 14);

        Assert.InRange(_site.Walker.Body.Place.DistanceMetres(_site.At(0, 5)), 0, 1);
    }

    [Fact]
    public void A_walker_leaves_a_dead_end_and_takes_the_same_way_each_time()
    {
        Assert.Equal(Walk(), Walk());

        static (uint, double) Walk()
        {
            var site = new PathRig();
            site.WithWalls("wall", (-8, -16), (-8, 0), (8, 0), (8, -16)).WithWalker(0, -2, site.At(0, 5)).Start();
            site.RunUntil(PathStatus.Arrived, seconds: 11);
            return (site.Rig.Owner.Context.Tick, site.Walker.Body.X);
        }
    }

    [Fact]
    public void A_walker_finds_a_doorway_at_any_angle()
    {
        for (var i = 0; i < 12; i++)
        {
            var (x, z) = (i % 4 * 14 - 30, i / 4 * 14);
            _site.With("habitat", _site.At(x, z), yaw: (ushort)(i * 5000)).WithWalker(x + 0.13 * i, z + 5, _site.At(x, z));
        }

        _site.Start().RunSeconds(7);

        Assert.All(_site.Statuses, status => Assert.Equal(PathStatus.Arrived, status));
    }

    [Theory]
    [InlineData(null, 6)]
    [InlineData(1.6, 15)]
    [InlineData(3.7, 10)]
    public void A_walker_jumps_a_fence(double? gravity, int seconds)
    {
        _site.Gravity = gravity;
        _site.WithWalls("fence", Yard).WithWalker(0, -8, _site.At(0, 0)).Start();

        _site.RunUntil(PathStatus.Arrived, seconds);
    }

    [Fact]
    public void A_walker_jumps_onto_a_structure()
    {
        _site.With("storage", _site.At(0, 0), yaw: 0).With("storage", _site.At(0, 0.8), yaw: 0).With("storage", _site.At(0, -0.8), yaw: 0);
        _site.WithWalker(0, -8, Vertical.Above(_site.At(0, 0), 0.8)).Start();

        _site.RunUntil(PathStatus.Arrived, seconds: 5);
    }

    [Fact]
    public void A_walker_goes_round_a_pit_that_is_dug_while_it_walks()
    {
        _site.WithWalker(0, -20, _site.At(0, 8)).Start().RunUntil(PathStatus.Walking, seconds: 1);

        _site.Dig(-6, 6, z: 0);

        _site.RunUntil(PathStatus.Arrived, seconds: 9, () =>
            Assert.InRange(_site.Walker.Body.Place.DistanceMetres(GameRig.Planet.Surface(_site.Walker.Body.Place)), 0, 1.5));
    }

    [Fact]
    public void A_walker_swims()
    {
        var x = Enumerable.Range(10, 400).Select(i => 20 * i)
            .First(x => GameRig.Beside(x, 1000).MetresFromCentre < GameRig.Planet.WaterMetres - 4 && x % 2000 is > 400 and < 1600);
        var site = new PathRig(x, 1000);
        site.WithWalker(0, 0, site.At(0, 12)).Start();

        site.RunUntil(PathStatus.Arrived, seconds: 7, () => Assert.NotEqual(PathStatus.NoWay, site.Status));
    }

    [Fact]
    public void A_walker_that_keeps_getting_stuck_has_no_way()
    {
        // No server has the region beyond x = 2000. The ground there is level, so every search succeeds.
        var z = Enumerable.Range(5, 40).Select(i => 20 * i).MinBy(z => Enumerable.Range(2030, 60)
            .Max(x => Math.Abs(GameRig.Beside(x, z).MetresFromCentre - GameRig.Beside(x + 1, z).MetresFromCentre)));
        var x = Enumerable.Range(2000, 100).First(x => GameRig.Beside(x, z).X > 2000L * WorldPosition.UnitsPerMetre);
        var site = new PathRig(x - 25, z);
        site.WithWalker(20, 0, site.At(55, 0)).Start();

        site.RunUntil(PathStatus.NoWay, seconds: 12);

        Assert.InRange(site.Walker.Body.X, 2000, 2020);
    }

    [Fact]
    public void A_walker_notices_that_a_gate_closes_and_opens()
    {
        _site.IsGateOpen = true;
        _site.WithWalls("wall", Yard).WithWalker(-12, -20, _site.At(2, 2)).Start().RunUntil(PathStatus.Walking, seconds: 3);

        _site.IsGateOpen = false;
        _site.RunUntil(PathStatus.NoWay, seconds: 8);
        for (var second = 0; second < 12; second++)
        {
            _site.RunSeconds(1);
            Assert.Equal(PathStatus.NoWay, _site.Status);
        }

        _site.IsGateOpen = true;
        _site.RunUntil(PathStatus.Arrived, seconds: 12);
    }

    [Theory]
    [InlineData(-3)]
    [InlineData(-9)]
    [InlineData(6)]
    public void A_detour_may_cross_a_border(int siteX)
    {
        var site = new PathRig(siteX, 0);
        site.WithWalls("wall", (-40, 0), (20, 0)).WithWalker(0, -8, site.At(0, 8)).Start();

        site.RunUntil(PathStatus.Arrived, seconds: 14);
    }

    [Fact]
    public void One_call_lasts_a_stated_time_and_no_record_keeps_the_walker_running()
    {
        _site.WithWalker(0, -30, _site.At(0, 40)).Start().RunUntil(PathStatus.Walking, seconds: 1);
        _site.Order = _ => { };

        _site.RunSeconds(GameContext.WalkSecondsMax - 1);
        Assert.Equal((true, 0), (_site.Walker.Body.Velocity.Length() > 5, _site.Walker.Gait.Forward));
        _site.RunSeconds(2);

        Assert.Equal(default, _site.Walker.Body.Velocity);
    }

    [Fact]
    public void A_walker_that_is_not_told_again_stops_behind_a_border()
    {
        var site = new PathRig(0, 100);
        site.WithWalker(-4, 0, site.At(60, 0)).Start().RunUntil(PathStatus.Walking, seconds: 1);
        site.Order = _ => { };

        site.RunSeconds(GameContext.WalkSecondsMax - 1);

        Assert.Equal((true, default), (site.Walker.Body.X > 0, site.Walker.Body.Velocity));
    }

    [Theory]
    [InlineData("Stop", false)]
    [InlineData("WalkTowards", false)]
    [InlineData("too far", false)]
    [InlineData("refused", true)]
    public void A_later_order_ends_the_walk(string order, bool walksOn)
    {
        _site.WithWalker(0, -30, _site.At(0, 40)).Start().RunUntil(PathStatus.Walking, seconds: 1);
        var status = PathStatus.TooFar;

        _site.Order = c =>
        {
            if (order == "WalkTowards")
                c.WalkTowards(_site.At(0, 40), metresPerSecond: 0);
            else if (order == "too far")
                status = c.WalkTo(_site.At(0, 70), metresPerSecond: 6);
            else
                c.Stop();
            if (order == "refused")
                c.Refuse(ActionRefusal.Impossible);
        };
        _site.RunSeconds(1);

        Assert.Equal((walksOn, PathStatus.TooFar), (_site.Walker.Body.Velocity != default, status));
    }

    [Fact]
    public void A_place_in_the_air_means_the_ground_below()
    {
        _site.WithWalker(0, -8, Vertical.Above(_site.At(0, 0), 10)).Start();

        _site.RunUntil(PathStatus.Arrived, seconds: 3);
    }

    [Fact]
    public void A_crowd_with_an_unreachable_goal_does_not_starve_another_walker_or_allocate()
    {
        _site.WithWalls("wall", Yard).WithWalls("wall", (-60, 40), (-40, 40)).WithWalker(-50, 35, _site.At(-50, 45));
        for (var i = 0; i < 300; i++)
            _site.WithWalker(i % 20 - 10, -10 - i / 20, _site.At(0, 0));
        _site.Start().RunUntil(PathStatus.Arrived, seconds: 8);

        var bytes = 0L;
        for (var tick = 0; tick < 3 * ProtocolLimits.TickRate; tick++)
        {
            _site.Rig.Run(1);
            bytes += _site.Rig.LastTick.HasCheckpointOrRequest ? 0 : _site.Rig.LastTick.Bytes;
        }

        Assert.Equal(0, bytes);
    }

    [Fact]
    public void A_crowd_with_one_goal_has_the_share_of_one_walker()
    {
        var queue = new SearchQueue();
        for (var i = 0u; i <= 1000; i++)
        {
            var route = new Route();
            route.Order(new DoubleVector(i < 1000 ? 0 : 50, 9000, 0), metresPerSecond: 5, tick: i);
            queue.Add(route, feet: default, sinceTick: i);
        }

        Assert.Equal(0, queue.Take()!.Value.Route.Goal.X);
        queue.Charge(nodes: 400);

        Assert.Equal(50, queue.Take()!.Value.Route.Goal.X);
    }

    [Theory]
    [Trait("Tier", "2")]
    [InlineData(0, PathStatus.NoWay)]
    [InlineData(10, PathStatus.Arrived)]
    public void A_pack_shares_its_searches(int goalZ, PathStatus status)
    {
        _site.WithWalls("wall", Yard).WithWalls("wall", (-20, 4), (20, 4));
        for (var i = 0; i < 100; i++)
            _site.WithWalker(i % 10 - 5, -6 - i / 10, _site.At(0, goalZ));

        _site.Start().Rig.RunUntil(() => _site.Statuses.All(one => one == status), seconds: 14);
    }

    [Fact]
    public void Searches_keep_to_the_budget_and_a_failed_one_is_not_repeated_at_once()
    {
        var world = _site.WithWalls("wall", Yard).Start().Rig.Owner;
        var footing = new Footing(world.Terrain.Field, world.Solids);
        var planner = new PathPlanner(world.Context, footing);
        var route = new Route();
        var (feet, goal) = (DoubleVector.From(_site.At(0, -8)), DoubleVector.From(_site.At(0, 0)));

        for (var tick = 0; tick < 7 * ProtocolLimits.TickRate; tick++)
        {
            var before = footing.Nodes;
            world.Context.BeginTick(default, StopPhase.Running);
            if (route.StatusFor(feet, goal, world.Context.Tick) == PathStatus.NoWay)
                route.End();
            route.Order(goal, metresPerSecond: 5, world.Context.Tick);
            planner.Offer(route, feet);
            planner.Step();
            Assert.InRange(footing.Nodes - before, 0, PathPlanner.NodesPerTick + 100);
        }

        Assert.Equal(PathStatus.NoWay, route.StatusFor(feet, goal, world.Context.Tick));
        Assert.InRange(footing.Nodes, GameContext.PathNodesMax, GameContext.PathNodesMax * 1.25);
    }
}
