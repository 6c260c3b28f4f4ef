namespace PlanetarySurvival.Simulation.Core;

/// <summary>What the tick is working on. If it throws, hangs or ends the process, this names the state that is to blame.</summary>
/// <remarks>It also times the visits, for the host to say where a long tick was spent. Nothing in the simulation depends on that.</remarks>
internal sealed class TickTrail
{
    private bool _isFrozen;
    private long _movedAt;
    private TickCost _cost;

    /// <summary>Other threads may read it while the tick stands still.</summary>
    public TickPlace Place { get; private set; }

    /// <summary>Called when the tick goes on to another region, player or entity, or is done with it.</summary>
    public Action? Moved { get; set; }

    /// <summary>Reads a clock in microseconds. Without it, nothing is timed.</summary>
    public Func<long>? Stopwatch { get; set; }

    public void BeginStage(byte stage) => Place = Place with { Stage = stage };

    /// <summary>Until the result is disposed. What a player or region causes elsewhere still counts as its own.</summary>
    public Visit Enter(RegionId region, PlayerId player = default, BodyId entity = default)
    {
        var before = Place;
        Move(new TickPlace(
            before.Region == 0 ? region.Packed : before.Region, before.Player == 0 ? player.Value : before.Player, entity.Value,
            before.Stage));
        return new Visit(this, before);
    }

    /// <summary>From one region straight to the next, within a <see cref="Visit"/>.</summary>
    public void MoveTo(RegionId region) => Move(Place with { Region = region.Packed, Entity = 0 });

    /// <summary>For an exception filter, which runs before the visits end: keeps the place for good. Returns true.</summary>
    public bool Freeze() => _isFrozen = true;

    /// <summary>What the visits have cost since the last call.</summary>
    public TickCost TakeCost()
    {
        var cost = _cost;
        _cost = default;
        return cost;
    }

    private void Move(in TickPlace place)
    {
        if (_isFrozen)
            return;

        if (Stopwatch is not null && (place.Region != Place.Region || (place.Region != 0 && place.Player != Place.Player)))
            EndInterval(Stopwatch());
        Place = place;
        Moved?.Invoke();
    }

    private void EndInterval(long now)
    {
        var took = Place.Region == 0 ? 0 : now - _movedAt;
        _movedAt = now;
        _cost = took > _cost.Longest ? new(_cost.InRegions + took, took, Place) : _cost with { InRegions = _cost.InRegions + took };
    }

    public readonly struct Visit(TickTrail? trail, TickPlace before) : IDisposable
    {
        public void Dispose() => trail?.Move(before);
    }
}

/// <summary>A packed region, a player, an entity, and the stage's number from 1. Each is 0 if there is none.</summary>
internal readonly record struct TickPlace(ulong Region, ulong Player, ulong Entity, byte Stage);

/// <summary>The microseconds spent in all regions, and the longest stretch spent on one region or player, with its place.</summary>
internal readonly record struct TickCost(long InRegions, long Longest, TickPlace Slowest);
