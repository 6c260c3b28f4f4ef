using PlanetarySurvival.World.Movement;
using PlanetarySurvival.World.Paths;
using PlanetarySurvival.World.Space;
using PlanetarySurvival.World.Terrain;

namespace PlanetarySurvival.Simulation.Paths;

/// <summary>
/// Keeps a walker on its route. It examines one place ahead ten times a second, and asks for a search if that is blocked or the walker
/// makes no progress. That is how it notices changes of the terrain and of structures.
/// </summary>
internal readonly struct Steering(Footing footing, Route route, uint tick)
{
    private const uint TicksPerLook = 9;

    /// <summary>The way between two looks and the braking distance, at the highest speed.</summary>
    private const double LookMetres = 1.3;

    private const uint TicksPerProgressCheck = 54;
    private const double WaypointMetres = 0.25;
    private const double LandingMetres = 0.75;

    /// <summary>A walker that has come this far from where it was blocked has got past it.</summary>
    private const double UnblockedMetres = 2;

    public static bool HasFooting(in Gait gait) => (gait.Flags & (BodyFlags.OnGround | BodyFlags.InWater)) != 0;

    /// <summary>The <see cref="Gait.Yaw"/> from one place to another.</summary>
    public static ushort Yaw(DoubleVector from, DoubleVector to)
    {
        var (frame, way) = (new SurfaceFrame(from), to - from);
        var turns = Math.Atan2(DoubleVector.Dot(way, frame.Right), DoubleVector.Dot(way, frame.Forward)) / Math.Tau;
        return (ushort)(int)Math.Round(turns * 65536);
    }

    /// <summary>The <see cref="Gait.Forward"/> of a speed.</summary>
    public static sbyte Forward(double metresPerSecond) =>
        (sbyte)Math.Round(metresPerSecond / Propulsion.RunMetresPerSecond * sbyte.MaxValue);

    /// <summary>A walker on a straight line, or one that stands, is left alone between two looks.</summary>
    public static bool IsDue(Route route, uint tick) =>
        tick >= route.LookTick || route.Mode == RouteMode.Path || route.Mode == RouteMode.Straight == (route.Forward == 0);

    /// <summary>Sets a walker's heading and the route's speed for this tick.</summary>
    public void Steer(ref BodyRecord body, ref Gait gait)
    {
        var feet = new DoubleVector(body.X, body.Y, body.Z);
        if (tick >= route.LookTick)
        {
            route.LookTick = tick + TicksPerLook;
            Look(feet, ref gait);
        }

        if (route.Mode == RouteMode.Path && HasFooting(gait) && IsAtWaypoint(feet))
            route.PassWaypoint(tick);

        if (route.Mode is RouteMode.Waiting or RouteMode.Arrived)
        {
            route.Forward = 0;
        }
        else if (route.Mode == RouteMode.Path)
        {
            if (route is { Waypoint.IsJump: true, JumpMetresPerSecond: null } && HasFooting(gait))
                TakeOff(feet, ref body, ref gait);
            Head(route.Waypoint.Feet, ref body, ref gait);
        }
        else
        {
            Head(route.Goal, ref body, ref gait);
        }
    }

    private bool IsAtWaypoint(DoubleVector feet) =>
        (route.Waypoint.Feet - feet).Length < LandingMetres && (route.Waypoint.IsJump
            ? route.JumpMetresPerSecond is not null
            : Footing.Level(feet, route.Waypoint.Feet).Length < WaypointMetres);

    // A body can hardly steer in the air, so it takes off with the speed that brings it down on the waypoint.
    private void TakeOff(DoubleVector feet, ref BodyRecord body, ref Gait gait)
    {
        const double jump = Propulsion.JumpMetresPerSecond;
        var gravity = footing.Gravity;

        var rise = Math.Max(0, route.Waypoint.Feet.Length - feet.Length);
        var seconds = (jump + Math.Sqrt(Math.Max(0, jump * jump - 2 * gravity * rise))) / gravity;
        var way = Footing.Level(feet, route.Waypoint.Feet);
        route.JumpMetresPerSecond =
            Math.Clamp(way.Length / seconds, Math.Min(1, gravity / StandardPlanet.Gravity), Propulsion.RunMetresPerSecond);
        body = body with { Velocity = (way.NormalizedOr(default) * route.JumpMetresPerSecond.Value).ToSingle() };
        gait = gait with { Jumps = true };
    }

    private void Head(DoubleVector place, ref BodyRecord body, ref Gait gait)
    {
        route.Forward = Forward(route.JumpMetresPerSecond ?? route.MetresPerSecond);
        gait = gait with { Yaw = Yaw(new DoubleVector(body.X, body.Y, body.Z), place) };
        body = body with { Rotation = Walking.Upright(body.Place, gait.Yaw) };
    }

    private void Look(DoubleVector feet, ref Gait gait)
    {
        var toGoal = Footing.Level(feet, route.Goal).Length;
        if (toGoal <= Footing.ArrivalMetres && (footing.Reaches(feet, route.Goal) || footing.Reaches(feet, footing.FloorOf(route.Goal))))
        {
            route.Arrive(tick);
            return;
        }

        if (route.Mode == RouteMode.Arrived)
            route.Follow([], tick);
        if (route.Mode == RouteMode.Waiting || !HasFooting(gait))
            return;

        if (route.Blocks.Count > 0 && (feet - route.Blocks.Feet).Length > UnblockedMetres)
            route.Blocks = default;
        if (route.Mode == RouteMode.Path && (route.Goal - route.SearchedGoal).Length > Math.Max(UnblockedMetres, toGoal / 4))
            route.AskForSearch(tick);

        var isStuck = IsStuck(feet);
        if (isStuck && route.Blocks.Count == 0)
        {
            // What the look ahead misses is usually low.
            gait = gait with { Jumps = true };
            route.Blocks = (feet, 1);
        }
        else if (isStuck || !IsFreeAhead(feet))
        {
            route.Block(feet, tick);
        }
    }

    private bool IsStuck(DoubleVector feet)
    {
        var (before, since) = route.Progress;
        if (before.LengthSquared > 0 && tick - since < TicksPerProgressCheck)
            return false;

        const double seconds = TicksPerProgressCheck * BodyMovement.SecondsPerTick;
        route.Progress = (feet, tick);
        return (feet - before).Length < Math.Min(route.MetresPerSecond, Propulsion.SwimMetresPerSecond) * seconds / 4;
    }

    private bool IsFreeAhead(DoubleVector feet)
    {
        var isStraight = route.Mode == RouteMode.Straight;
        var way = Footing.Level(feet, isStraight ? route.Goal : route.Waypoint.Feet);
        var metres = Math.Min(LookMetres, way.Length - (isStraight ? Footing.ArrivalMetres : 0));
        return metres <= 0 || (!isStraight && route.Waypoint.IsJump) || footing.IsFreeAhead(feet, way.NormalizedOr(default) * metres);
    }
}
