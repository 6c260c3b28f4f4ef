namespace PlanetarySurvival.Simulation.Players;

/// <summary>Logs idle players out while others queue: as many as there are seats missing, and the longest idle first.</summary>
internal sealed class IdleSeats(TickContext context, PlayerRoster players, ClientSessions sessions)
{
    /// <summary>The login queue learns of freed seats from the status, which is a few ticks old.</summary>
    private const uint SettleTicks = ProtocolLimits.TickRate;

    private uint _settledTick;

    public void Step()
    {
        foreach (var player in players.All)
        {
            if ((context.Tick + (uint)player.Id.Value) % ProtocolLimits.TickRate == 0)
                player.Attendance.NoteHead(player.Pose.ToPose().Head.Position, context.Tick);
            if (player.IsLeaving(context.Tick) && IsIdle(player))
                _settledTick = context.Tick + SettleTicks;
        }
    }

    public void Free(int seats)
    {
        if (context.Tick < _settledTick)
            return;

        var idle = players.All.Where(player => player is { Client: not null, PausedTick: null } && IsIdle(player));
        foreach (var player in idle.OrderBy(player => player.Attendance.ActiveTick).Take(seats).ToArray())
        {
            sessions.Leave(player.Client!, DenyReason.Left);
            context.Output.Requests.Add(new IdlePlayerLoggedOut(player.Id));
        }
    }

    private bool IsIdle(Player player) =>
        context.Options.IdleSeconds > 0 && context.Tick - player.Attendance.ActiveTick >= context.Options.IdleSeconds * ProtocolLimits.TickRate;
}
