using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Simulation.State;
using PlanetarySurvival.World.Automation;

namespace PlanetarySurvival.Simulation.Structures;

/// <summary>Wakes the bases that players come near, keeps them at the present time, and lets them sleep when nobody is there any more.</summary>
internal sealed class BaseStage(ServerWorld world)
{
    /// <summary>From so far away nobody reaches a base before it has caught up with a day.</summary>
    private const double NearMetres = 60;

    private const uint TicksPerLook = ProtocolLimits.TickRate / 2;

    /// <summary>
    /// Ten minutes. What follows from the log is only ever a day of work, so a base is written down now and then also if somebody stays near it without
    /// touching anything.
    /// </summary>
    private const long KeptForMax = 10 * 60 * Base.TicksPerSecond;

    public void Step()
    {
        var jumps = RunningBase.JumpsMax;
        foreach (var region in world.Regions)
        {
            if (!region.IsAuthoritative || region.Bodies.Count == region.Bodies.FreeCount)
                continue;

            foreach (var one in region.Bases.All)
            {
                if (one.HasMachines && world.Tick % TicksPerLook == 0)
                    Look(one, ref jumps);
                else if (one.IsAwake)
                    one.TryCatchUp(world.Time, ref jumps);
            }
        }
    }

    /// <summary>One that somebody only passed by catches up all the same: so its next day is counted from now.</summary>
    private void Look(RunningBase one, ref int jumps)
    {
        var isNear = IsNear(one);
        if (!isNear && !one.IsAwake)
            return;

        if (!one.TryCatchUp(world.Time, ref jumps))
            return;

        if (!isNear || world.Time - one.KeptAt >= KeptForMax)
            one.Keep();
        if (!isNear)
            one.Sleep();
    }

    private bool IsNear(RunningBase one)
    {
        foreach (var player in world.Players.Values)
        {
            if (one.IsWithin(NearMetres, player.Place))
                return true;
        }

        return false;
    }
}
