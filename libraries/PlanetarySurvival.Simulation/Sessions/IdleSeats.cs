using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Simulation.State;

namespace PlanetarySurvival.Simulation.Sessions;

/// <summary>Logs idle players out while others queue: as many as there are seats missing, and the longest idle first.</summary>
internal sealed class IdleSeats(ServerWorld world, ClientSessions sessions)
{
    /// <summary>The login queue learns of freed seats from the status, which is a few ticks old.</summary>
    private const uint SettleTicks = ProtocolLimits.TickRate;

    private uint _settledTick;

    public void Step()
    {
        foreach (var player in world.Players.Values)
        {
            if ((world.Tick + (uint)player.Id.Value) % ProtocolLimits.TickRate == 0)
                player.Attendance.NoteHead(player.Pose.ToPose().Head.Position, world.Tick);
            if (player.IsLeaving(world.Tick) && IsIdle(player))
                _settledTick = world.Tick + SettleTicks;
        }
    }

    public void Free(int seats)
    {
        if (world.Tick < _settledTick)
            return;

        var idle = world.Players.Values.Where(player => player is { Client: not null, Attendance.PausedTick: null } && IsIdle(player));
        foreach (var player in idle.OrderBy(player => player.Attendance.ActiveTick).Take(seats).ToArray())
        {
            sessions.Leave(player.Client!, DenyReason.Left);
            world.Output.Requests.Add(new IdlePlayerLoggedOut(player.Id));
        }
    }

    private bool IsIdle(Player player) =>
        world.Options.IdleSeconds > 0 && world.Tick - player.Attendance.ActiveTick >= world.Options.IdleSeconds * ProtocolLimits.TickRate;
}
