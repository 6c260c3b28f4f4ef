using PlanetarySurvival.Simulation.Players;

namespace PlanetarySurvival.Simulation.Gameplay;

/// <summary>Gives players their mail exactly once (rule G3): the items and the number of the last mail are in one log entry and one row.</summary>
internal static class MailDelivery
{
    public static void Deliver(PlayerRoster players, IReadOnlyList<Mail> mail)
    {
        var waiting = default(PlayerId);
        for (var i = 0; i < mail.Count; i++)
        {
            if (mail[i].Player != waiting && !TryDeliver(players, mail[i]))
                waiting = mail[i].Player;
        }
    }

    // Before its first input, a client takes an inventory that it has not seen for a lost write.
    private static bool TryDeliver(PlayerRoster players, in Mail mail)
    {
        if (players.Find(mail.Player) is not
            {
                Region.IsAuthoritative: true, HasTransfer: false, Client: not null,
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

/// <summary>Items that a shop or an operator grants to a player.</summary>
/// <param name="Player">Who gets them.</param>
/// <param name="Number">Higher than that of all earlier mail to the player.</param>
/// <param name="SavedNumber">The cursor in the player's row when the mail was read. Mail up to it was not read.</param>
/// <param name="Items">What is granted; null if the row is malformed. It then stays pending, and so does later mail to that player.</param>
public readonly record struct Mail(PlayerId Player, ulong Number, ulong SavedNumber, Stock? Items);
