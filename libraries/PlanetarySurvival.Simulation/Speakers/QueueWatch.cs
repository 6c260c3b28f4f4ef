namespace PlanetarySurvival.Simulation.Speakers;

/// <summary>
/// Tells from a client's acknowledgements that its link stalls or has a queue, sooner than congestion control does. Frames would then come
/// too late to be played, and keep the queue from draining.
/// </summary>
internal struct QueueWatch()
{
    /// <summary>A queue begins and ends when the newest acknowledged snapshot is so many ticks older than usual.</summary>
    private const int BeginTicks = 9, EndTicks = 2;

    /// <summary>A delay that lasts longer than this comes from a longer route, or another sender's queue.</summary>
    private const uint QueueTicksMax = 2 * ProtocolLimits.TickRate;

    /// <summary>The usual age is a minimum that rises by this much with each snapshot.</summary>
    private const float UsualAgeRise = 0.005f;

    private float _usualAge = float.PositiveInfinity;
    private uint _lastTickWithoutQueue;
    private bool _hasQueue;

    /// <param name="seenTick">Of the newest snapshot that the client has acknowledged; 0 for none.</param>
    /// <param name="tick">The present tick.</param>
    public bool HasQueue(uint seenTick, uint tick)
    {
        var age = seenTick == 0 ? float.PositiveInfinity : tick - seenTick;
        _usualAge = tick - _lastTickWithoutQueue > QueueTicksMax ? age : Math.Min(age, _usualAge + UsualAgeRise);
        _hasQueue = seenTick != 0 && age > _usualAge + (_hasQueue ? EndTicks : BeginTicks);
        _lastTickWithoutQueue = _hasQueue ? _lastTickWithoutQueue : tick;
        return _hasQueue;
    }
}
