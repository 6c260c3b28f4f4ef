using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.Rules;
using PlanetarySurvival.Simulation.State;

namespace PlanetarySurvival.Simulation.Sessions;

/// <summary>
/// Decides whether the rules apply to a player who does not play. A pause that the mesh has caused suspends them until the client plays
/// again. Silence does not, and after a disconnect the game decides. It hears of a logout during a pause when that has ended.
/// </summary>
internal sealed class Absences(ServerWorld world, GameStage game)
{
    /// <summary>A connected client that has not resumed so long after the end of a pause does not want to.</summary>
    private const uint ResumeTicksMax = 30 * ProtocolLimits.TickRate;

    /// <summary>Clients stop at the limit, and have up to a second of inputs on the way.</summary>
    private const uint UnacknowledgedInputsMax = ProtocolLimits.InputsOutstandingMax - ProtocolLimits.TickRate;

    private const long StallMicroseconds = 500_000;

    private long _steppedAt;

    /// <summary>Runs before the inputs.</summary>
    public void Step()
    {
        var hasStalled = world.Now - _steppedAt > StallMicroseconds;
        _steppedAt = world.Now;
        foreach (var player in world.Players.Values)
        {
            var attendance = player.Attendance;
            if (hasStalled || IsKeptWaiting(player))
                attendance.PausedTick = world.Tick;
            else if (HasResumed(player) || (attendance is { HasLoggedOut: true, IsDisconnectPending: true } && player.IsVisible))
                attendance.PausedTick = null;

            if (world.Tick >= attendance.ExposedUntilTick || attendance.PausedTick is not null || player.IsKicked)
                attendance.ExposedUntilTick = null;
            if (attendance is { IsDisconnectPending: true, PausedTick: null } && player is { Client: null, IsKicked: false })
                game.Raise(player, new Trigger { Event = PlayerEvent.Disconnected });
            attendance.IsDisconnectPending &= attendance is { HasLoggedOut: true, PausedTick: not null };
            if (world.Game is not null &&
                player is { IsLoginAnnounced: false, IsInGame: true, Client: not null, Transfer: null, Entrance: Entrance.Checked })
                AnnounceLogin(player);
        }
    }

    // The mark is set first, so that it is in the log entry of the handlers' effects.
    private void AnnounceLogin(Player player)
    {
        player.IsLoginAnnounced = true;
        if (game.Raise(player, new Trigger { Event = PlayerEvent.LoggedIn }) == ActionRefusal.TooSoon)
            player.IsLoginAnnounced = false;
        else
            player.Changed = true;
    }

    private bool IsKeptWaiting(Player player) =>
        !player.Region.IsAuthoritative || player.IsFrozen || player.Client is { Path.IsRelaySilent: true } ||
        player.Inputs.Applied >= player.SafeInput + UnacknowledgedInputsMax ||
        player.Region.Paging.PagedOut.IsNear(player.Place) || world.HeldPlayers.Contains(player.Id);

    private bool HasResumed(Player player) => player is { Client: { } client, Attendance.PausedTick: { } paused } &&
        (client.Seen.Tick > paused || world.Tick - paused > ResumeTicksMax);
}
