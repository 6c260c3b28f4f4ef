using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Transfers;

namespace PlanetarySurvival.Simulation.Rules;

// The timers that a handler sets, and those of an entity that leaves the world.
internal sealed partial class Transaction
{
    private const long TimerMillisecondsMax = 366 * 24 * 3_600_000L;

    private void SetTimer(in Message message, string name, long dueAt)
    {
        if (dueAt > Now + TimerMillisecondsMax)
            throw Exceeded($"sets the timer {name} for more than a year ahead");
        if (_messages.Timers.Count >= EffectsMax)
            throw Exceeded($"sets more than {EffectsMax} timers");

        // The first one takes the place of the timer that fires. Otherwise a full region would hold up all timers that repeat.
        if (_messages.Timers.Count > 0 || _trigger.Timer == default)
            AwaitTimerRoom(message, name);

        var isDeparting = !message.To.Id.IsPlayer && _region.IsDeparting(new BodyId(message.To.Id.Value));
        _messages.Timers.Add(new GameTimer(message, Math.Max(dueAt, Now)) { IsDetached = isDeparting });
    }

    private void AwaitTimerRoom(in Message message, string name)
    {
        var timers = _region.Bodiless.Timers;
        var room = Timers.CountMax - timers.Count - _messages.Timers.Count;
        var own = timers.From(message.From.Id) + _messages.Timers.Count;
        if (room <= 0)
            AwaitRoom($"the timer {name}", $"its region has {Timers.CountMax} timers");
        else if (own > 0 && own >= (IsFirstVisit ? room : room / 4))
            AwaitRoom($"the timer {name}", $"{(IsFirstVisit ? "population" : "its entity")} has used up its share of the region's timers");
    }

    // Otherwise building and dismantling again and again would fill the region with timers that nobody will get.
    private void DropTimersOf(OwnedRegion region, BodyId removed, BodyId firing)
    {
        foreach (var timer in region.Bodiless.Timers.AttachedTo(removed))
        {
            if (timer.Id == firing || timer.Message.Units > 0 || Game.UndeliveredOf(timer.Message.Number) is not null)
                continue;

            region.Bodiless.Remove(timer.Id);
            Committed?.Invoke(region, new GameEffects { Undelivered = 1 });
        }
    }

    // A hand may carry an entity anywhere. The region in which it is released collects them.
    private void DepositTimersOfHands()
    {
        Span<byte> buffer = stackalloc byte[HeldEntity.PlayerBytes];
        foreach (var hand in (ReadOnlySpan<Hand>)[Hand.Left, Hand.Right])
        {
            foreach (var timer in _region.Bodiless.Timers.AttachedTo(HeldEntity.In(_components.Block, hand, buffer).Id))
                _region.Bodiless.Put(new Parcel(timer, ParcelCause.Absence, PostedExpiry + Math.Max(0, timer.DueAt - Now)));
        }
    }
}
