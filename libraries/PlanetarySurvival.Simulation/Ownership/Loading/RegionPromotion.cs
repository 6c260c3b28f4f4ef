using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Replication;
using PlanetarySurvival.Simulation.Transfers;

namespace PlanetarySurvival.Simulation.Ownership;

/// <summary>Turns a replica, or a replayed journal, into the state of a region that this server now owns.</summary>
internal sealed class RegionPromotion(
    TickContext context, PlayerRoster players, RegionLoading loading, ClientSessions sessions, HandOvers handOvers)
{
    /// <summary>
    /// A replica also holds decisions on transfers that were not yet on any disk. They are safe with the first entry of the new log, which counts only as part
    /// of a complete copy (rules T4, T6).
    /// </summary>
    private const ulong FirstEntry = 1;

    public void Run(OwnedRegion region, Replica replica)
    {
        if (!loading.TryBegin(region, replica))
            return;

        foreach (var (id, outcome) in replica.Outcomes)
            region.Transfers.Outcomes.Add(id, new TransferOutcome(outcome, FirstEntry, context.Tick));
        foreach (var (source, mark) in replica.Watermarks)
            region.Transfers.Watermarks.Add(source, mark);

        // A sealed state of an older epoch than the last: the owner that it was handed over to has died since.
        var onPurpose = (replica.Sealed || region.Opening.PreviousOwner is { HasReleased: true }) && replica.Epoch + 1 == region.Epoch;
        foreach (var record in replica.Players.Values)
            Promote(region, record, onPurpose, replica.IsOurs);

        foreach (var (id, intent) in replica.Intents)
        {
            var isKnown = replica.Players.TryGetValue(intent.Traveller.Player, out var record) && Traveller.Of(record.Id, record.Epoch) == intent.Traveller;
            region.Transfers.RestoreIntent(id, intent, isKnown ? record : null);
        }

        region.Transfers.AdoptLeavingDrops();

        // Clients attach last: a player that is not frozen yet would adopt the session of a newer login, and then be shown to it.
        foreach (var player in region.Players)
            sessions.Arrived(player);
    }

    private void Promote(OwnedRegion region, in PlayerRecord record, bool onPurpose, bool isOurs)
    {
        // The same player can be here already, from a transfer that the former owner did not live to hear of: the higher epoch is the player.
        if (players.Find(record.Id) is { } present)
        {
            if (present.Epoch > record.Epoch)
                return;
            players.Remove(present);
        }

        // A session died with the former owner, whether or not its client comes back; after a move on purpose it goes on.
        var isLost = !onPurpose && !record.LossCounted;
        var player = Player.From(record, region, isFromElsewhere: onPurpose && !isOurs);
        var arrival = new TransferDecision(Arrived: true, Traveller.Of(record.Id, record.Epoch - 1));
        if (handOvers.Of(region.Id) is not { AreArrivalsDurable: true } && region.Transfers.Outcomes.Values.Any(outcome => outcome.Decision == arrival))
            player.ArrivalNumber = FirstEntry;
        if (isLost)
        {
            players.CountDisconnect();
            player.CountLoss();
        }

        players.Restore(player);
    }
}
