using PlanetarySurvival.Simulation.Chat;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Rules;
using PlanetarySurvival.Simulation.Transfers;

namespace PlanetarySurvival.Simulation.Gameplay;

/// <summary>Runs the game's handlers before a return to the spawn point, and after every teleport.</summary>
internal sealed class TeleportRules(TickContext context, GameStage game, ChatStage chat) : ITeleportRules
{
    private const string RefusedNotice = "You cannot return to the spawn point right now.";

    // A condition that fails or is switched off allows it, because a return may be a player's only way out.
    public bool MayReturn(Player player, ulong id)
    {
        if (player.Game.Destination is not null)
            return false;
        if (!game.Handles(PlayerEvent.ReturnsToSpawn))
            return true;
        if (player is not { Client.Welcomed: true, HasTransfer: false, Region.IsAuthoritative: true })
            return false;

        var refusal = game.Raise(player, new Trigger { Event = PlayerEvent.ReturnsToSpawn });
        if (refusal is ActionRefusal.None or ActionRefusal.Impossible or ActionRefusal.TooSoon)
            return refusal != ActionRefusal.TooSoon;

        chat.Tell(player, RefusedNotice);
        context.Output.Requests.Add(new FinishTeleport(player.Id, id) { IsRefused = true });
        return false;
    }

    public void Ended(Player player, Arrival arrival) =>
        game.Raise(player, new Trigger { Event = PlayerEvent.Teleported, Arrival = arrival });
}
