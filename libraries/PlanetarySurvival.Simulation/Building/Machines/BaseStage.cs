using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Visibility;
using PlanetarySurvival.World.Automation;

namespace PlanetarySurvival.Simulation.Building;

/// <summary>Wakes the machine networks that players come near, keeps them at the present time, and lets them sleep when nobody is there any more.</summary>
internal sealed class BaseStage(
    TickContext context, PlayerRoster players, MachineNetworks networks, BorderLinks links, GhostExchange ghosts, Vicinity vicinity)
{
    /// <summary>From so far away nobody reaches a base before it has caught up with a day.</summary>
    private const double NearMetres = 60;

    private const uint TicksPerLook = ProtocolLimits.TickRate / 2;

    /// <summary>
    /// Ten minutes. What follows from the log is only ever a day of work, so a base is written down now and then also if somebody stays near it without
    /// touching anything.
    /// </summary>
    private const long KeptForMax = 10 * 60 * Base.TicksPerSecond;

    /// <summary>With nobody near, a part waits so long for its neighbours. It then sleeps, and catches up another time.</summary>
    private const uint WaitTicksMax = 60 * ProtocolLimits.TickRate;

    // The parts that are awake, or are to wake.
    private readonly List<(RunningBase Part, bool IsNear)> _parts = [];

    public void Step()
    {
        networks.Step();
        var looks = context.Tick % TicksPerLook == 0;
        if (looks || networks.HasWoken)
            ListParts(looks);

        if (looks)
            networks.WantFriendLists(_parts);

        var jumps = RunningBase.JumpsMax;
        foreach (var (part, wasNear) in _parts)
        {
            if (!part.Region.IsAuthoritative)
                continue;

            using var visit = context.Trail.Enter(part.Region.Id);

            // One that somebody only passed by catches up all the same: so its next day is counted from now.
            var isNear = looks && wasNear;
            if (!(isNear || part.IsAwake))
                continue;

            networks.Wake(part);
            if (networks.Waits(part))
            {
                // Waiting does not show that it has run out of work.
                part.ActiveTick = context.Tick;
                if (looks && !isNear && context.Tick - part.WokenTick >= WaitTicksMax)
                    part.Sleep();
                continue;
            }

            if (part.IsLinked)
                links.Step(part, ref jumps);
            else if (!part.TryAdvance(context.MachineTime, ref jumps))
                continue;

            if (looks && !isNear && part.Time >= context.MachineTime)
                part.Sleep();
            else if (part.Time - part.KeptAt >= KeptForMax)
                part.Keep();
        }
    }

    private void ListParts(bool looks)
    {
        networks.HasWoken = false;
        vicinity.Update();
        _parts.Clear();
        _parts.EnsureCapacity(networks.Parts.Count);
        foreach (var part in networks.Parts)
        {
            var isNear = looks && vicinity.MayHavePlayer(part.Centre, part.RadiusMetres + NearMetres) && IsNear(part);
            if (isNear || part.IsAwake)
                _parts.Add((part, isNear));
        }
    }

    private bool IsNear(RunningBase part)
    {
        foreach (var player in players.All)
        {
            if (part.IsWithin(NearMetres, player.Place))
                return true;
        }

        foreach (var ghost in ghosts.Ghosts)
        {
            if (part.IsWithin(NearMetres, ghost.Place))
                return true;
        }

        return false;
    }
}
