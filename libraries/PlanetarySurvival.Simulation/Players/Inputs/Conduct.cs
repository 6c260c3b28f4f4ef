namespace PlanetarySurvival.Simulation.Players;

/// <summary>
/// Counts a client's violations and keeps a score that decays with time (a leaky bucket). Above the limit the client is disconnected, and refused until
/// the score has fallen below it.
/// </summary>
internal struct Conduct
{
    /// <summary>Half a second that was advanced is forgotten after a minute.</summary>
    private const int AdvanceTicks = 60 * ProtocolLimits.TickRate;

    /// <summary>The limit allows four advances, or five seconds of nothing but bad packets.</summary>
    private const int BorneTicks = 4 * AdvanceTicks;

    private const int PacketTicks = BorneTicks / (5 * ProtocolLimits.TickRate);

    private int _burdenTicks;
    private long _clockTick;
    private RefusalCounts _counts;

    /// <summary>How often each was refused.</summary>
    public readonly RefusalCounts Counts => _counts;

    /// <summary>Whether anything ever was refused.</summary>
    public bool WasRefused { get; private set; }

    /// <summary>Whether the connection should end.</summary>
    public readonly bool IsUnbearable => _burdenTicks > BorneTicks;

    /// <summary>
    /// Something was refused. Poses are only counted: honest ones are impossible too, when a controller lies on the table or a tracker is lost.
    /// </summary>
    public void Note(Refusal reason)
    {
        WasRefused = true;
        _counts[(int)reason]++;
        _burdenTicks += reason switch
        {
            Refusal.InputTooSoon => AdvanceTicks,
            Refusal.PacketTooMany or Refusal.PacketUnreadable => PacketTicks,
            _ => 0,
        };
    }

    /// <summary>Decays the score by the clock, so that ticks which the server skips count too.</summary>
    public void Pass(long nowMicroseconds)
    {
        var tick = nowMicroseconds * ProtocolLimits.TickRate / 1_000_000;
        _burdenTicks -= (int)Math.Clamp(tick - _clockTick, 0, _burdenTicks);
        _clockTick = tick;
    }
}
