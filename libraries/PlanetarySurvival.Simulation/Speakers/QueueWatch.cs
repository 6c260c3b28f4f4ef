namespace PlanetarySurvival.Simulation.Speakers;

/// <summary>
/// Tells from a client's acknowledgements that its link stalls or has a queue, sooner than congestion control does. Frames would then come
/// too late to be played, and keep the queue from draining.
/// </summary>
internal struct QueueWatch()
{
    /// <summary>A queue begins and ends where acknowledgements take so many ticks longer than usual.</summary>
    private const int BeginTicks = 9, EndTicks = 2;

    /// <summary>What lasts longer is a longer route, or another sender's queue.</summary>
    private const uint QueueTicksMax = 2 * ProtocolLimits.TickRate;

    /// <summary>The usual age is a minimum that rises by this much with each snapshot.</summary>
    private const float Rise = 0.005f;

    private float _usual = float.PositiveInfinity;
    private uint _freeTick;
    private bool _hasQueue;

    /// <param name="seenTick">Of the newest snapshot that the client has acknowledged; 0 for none.</param>
    /// <param name="tick">The present tick.</param>
    public bool HasQueue(uint seenTick, uint tick)
    {
        var age = seenTick == 0 ? float.PositiveInfinity : tick - seenTick;
        _usual = tick - _freeTick > QueueTicksMax ? age : Math.Min(age, _usual + Rise);
        _hasQueue = seenTick != 0 && age > _usual + (_hasQueue ? EndTicks : BeginTicks);
        _freeTick = _hasQueue ? _freeTick : tick;
        return _hasQueue;
    }
}
