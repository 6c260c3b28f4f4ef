using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Terrain;

namespace PlanetarySurvival.Simulation.Rules;

/// <summary>
/// Decides whether the rules apply to a player who does not play. A pause that the mesh has caused suspends them until the client plays
/// again. Silence does not, and after a disconnect the game decides. It hears of a logout during a pause when that has ended.
/// </summary>
internal sealed class Absences(TickContext context, PlayerRoster players, GameStage game)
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
        var hasStalled = context.Now - _steppedAt > StallMicroseconds;
        _steppedAt = context.Now;
        foreach (var player in players.All)
        {
            player.UpdatePause(hasStalled || IsKeptWaiting(player), HasResumed(player));
            if (player is { IsDisconnectPending: true, PausedTick: null, Client: null, IsKicked: false })
                game.Raise(player, new Trigger { Event = PlayerEvent.Disconnected });
            player.SettleDisconnect();
            if (context.Game is not null &&
                player is { IsLoginAnnounced: false, IsInGame: true, Client: not null, HasTransfer: false, Entrance: Entrance.Checked })
                AnnounceLogin(player);
        }
    }

    // The mark is set first, so that it is in the log entry of the handlers' effects.
    private void AnnounceLogin(Player player)
    {
        player.NoteLoginAnnounced(true);
        if (game.Raise(player, new Trigger { Event = PlayerEvent.LoggedIn }) == ActionRefusal.TooSoon)
            player.NoteLoginAnnounced(false);
        else
            player.Changed = true;
    }

    private bool IsKeptWaiting(Player player) =>
        !player.Region.IsAuthoritative || player.IsFrozen || player.Client is { Path.IsRelaySilent: true } ||
        player.Inputs.Applied >= player.SafeInput + UnacknowledgedInputsMax ||
        player.Region.Paging.PagedOut.IsNear(player.Place) || players.IsHeld(player.Id);

    private bool HasResumed(Player player) => player is { Client: { } client, PausedTick: { } paused } &&
        (client.Seen.Tick > paused || context.Tick - paused > ResumeTicksMax);
}
