using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Simulation.State;

namespace PlanetarySurvival.Simulation.Directing;

/// <summary>Gives players their mail exactly once (rule G3): the items and the number of the last mail are in one log entry and one row.</summary>
internal static class MailDelivery
{
    public static void Deliver(ServerWorld world, IReadOnlyList<Mail> mail)
    {
        var waiting = default(PlayerId);
        for (var i = 0; i < mail.Count; i++)
        {
            if (mail[i].Player != waiting && !TryDeliver(world, mail[i]))
                waiting = mail[i].Player;
        }
    }

    // Before its first input, a client takes an inventory that it has not seen for a lost write.
    private static bool TryDeliver(ServerWorld world, in Mail mail)
    {
        if (world.Players.GetValueOrDefault(mail.Player) is not
            {
                Region.IsAuthoritative: true, Transfer: null, Client: not null,
                Inputs.Applied: > 0
            } player ||
            player.Game.MailNumber < mail.SavedNumber)
            return false;
        if (player.Game.MailNumber >= mail.Number)
            return true;
        if (mail.Items is not { } granted)
            return false;

        var items = player.Items;
        foreach (var (item, units) in granted)
        {
            if (!GrantLimit.TryAdd(ref items, item, units))
                return false;
        }

        player.Items = items;
        player.Game.MailNumber = mail.Number;
        player.Unsaved = true;
        player.LogExchange();
        player.Region.Durability.RequestSave();
        return true;
    }
}
