namespace PlanetarySurvival.Contracts.Players;

/// <summary>
/// How soon a player may act again, for the server and the SDK alike. Each action takes a turn of <see cref="PlayerAction.TicksBetween"/>
/// inputs. The other hand may act one turn early, so two hands act together and the average rate stays the same.
/// </summary>
internal struct ActionPace
{
    // The input at which the turns of all actions so far have ended.
    private uint _freeFrom;
    private Hand _lastHand;

    /// <summary>Counts the action of an input, unless it is too soon.</summary>
    public bool TryAct(uint sequence, Hand hand, bool allowsPairs = true)
    {
        var early = allowsPairs && hand != _lastHand ? PlayerAction.TicksBetween : 0;
        if (sequence + early < _freeFrom)
            return false;

        _freeFrom = Math.Max(_freeFrom, sequence) + PlayerAction.TicksBetween;
        _lastHand = hand;
        return true;
    }
}
