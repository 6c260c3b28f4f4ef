using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.World.Crafting;

namespace PlanetarySurvival.Play;

/// <summary>The open trade offers to and from the player. Servers do not say when one expires, so this does.</summary>
internal sealed class Offers(TimeProvider clock, Func<PlayerId, string> nameOf, Action<string> notice)
{
    private static readonly TimeSpan Lifetime = TimeSpan.FromSeconds(TradeRules.OfferSeconds);

    private readonly List<(TradeOffer Offer, long At)> _received = [];
    private (PlayerId To, long At)? _sent;

    /// <summary>Takes another player's offer, gift or acceptance.</summary>
    public void Receive(TradeOffer offer, Belongings own)
    {
        var (name, given, asked) = (nameOf(offer.Player), own.List(offer.Given), own.List(offer.Asked));
        Forget(offer.Player);
        if (!offer.IsDone)
        {
            _received.Add((offer, clock.GetTimestamp()));
            notice($"{name} offers {given} for {asked}. Accept it under Players (P) within {TradeRules.OfferSeconds} s.");
            return;
        }

        notice(offer.Asked.Size == 0 ? $"{name} gave you {given}." : $"{name} accepted your offer: {given} for your {asked}.");
        EndSent(isAccepted: offer.Asked.Size > 0);
    }

    /// <summary>Takes the player's own trade that a server has applied, and returns what it has done.</summary>
    /// <param name="trade">With the goods that the player gives as <see cref="TradeOffer.Given"/>.</param>
    /// <param name="hasExchanged">Whether the inventory has changed. Accepting an offer that has expired only makes an offer.</param>
    /// <param name="own">For the names of items.</param>
    public string Complete(TradeOffer trade, bool hasExchanged, Belongings own)
    {
        var (name, given, asked) = (nameOf(trade.Player), own.List(trade.Given), own.List(trade.Asked));
        var isEvenSwap = trade.Given == trade.Asked && _received.Exists(one => one.Offer == trade);
        EndSent(isAccepted: false);
        if (hasExchanged || isEvenSwap)
        {
            Forget(trade.Player);
            return trade.Asked.Size == 0 ? $"gave {given} to {name}" : $"gained {asked} for {given}";
        }

        _sent = (trade.Player, clock.GetTimestamp());
        return $"offered {given} for {asked}; {name} has {TradeRules.OfferSeconds} s to accept";
    }

    public void Forget(PlayerId offerer) => _received.RemoveAll(one => one.Offer.Player == offerer);

    public void Update()
    {
        _received.RemoveAll(one => clock.GetElapsedTime(one.At) >= Lifetime);
        if (_sent is { } sent && clock.GetElapsedTime(sent.At) >= Lifetime)
            EndSent(isAccepted: false);
    }

    /// <summary>The offers to the player, oldest first.</summary>
    public object[] Describe(Belongings own) =>
    [
        .. _received.Select(one => one.Offer).Select(offer => new
        {
            Player = $"{offer.Player}",
            Text = $"{nameOf(offer.Player)} offers {own.List(offer.Given)} for {own.List(offer.Asked)}",
            Given = new { Item = offer.Given.Id.Number, offer.Given.Size },
            Asked = new { Item = offer.Asked.Id.Number, offer.Asked.Size },
            Problem = own.Lack(offer.Asked),
        }),
    ];

    // A server keeps one offer for each player, and discards it at any exchange.
    private void EndSent(bool isAccepted)
    {
        if (_sent is { } sent && !isAccepted)
            notice($"Your offer to {nameOf(sent.To)} has ended without being accepted. You can make it again.");
        _sent = null;
    }
}
