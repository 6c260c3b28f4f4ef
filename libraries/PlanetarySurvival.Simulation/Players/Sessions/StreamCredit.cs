namespace PlanetarySurvival.Simulation.Players;

/// <summary>
/// Keeps one kind of reliable message within its share of a client's link (a token bucket). What does not fit waits at its source,
/// because a full reliable queue would end the connection.
/// </summary>
/// <param name="share">Of <see cref="ClientPath.BytesPerSecondMax"/>.</param>
/// <param name="burstSeconds">How much of it may be used at once.</param>
internal sealed class StreamCredit(float share, float burstSeconds)
{
    private float _used;
    private uint _tick;

    public bool HasRoom(uint tick, in ClientPath path)
    {
        var perSecond = share * path.BytesPerSecondMax;
        _used = Math.Max(0, _used - perSecond * (tick - _tick) / ProtocolLimits.TickRate);
        _tick = tick;
        return _used < perSecond * burstSeconds;
    }

    public void Spend(int bytes) => _used += bytes;
}
