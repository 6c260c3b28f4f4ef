using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Simulation.State;

/// <summary>
/// What a player's client was refused, and whether it is too much. What happens now and then runs off, tick by tick; a client that goes on has to go, and
/// stays out until enough has run off.
/// </summary>
internal struct Conduct
{
    /// <summary>Half a second that was advanced is forgotten after a minute.</summary>
    private const int AdvanceTicks = 60 * ProtocolLimits.TickRate;

    /// <summary>Four advances are borne, or five seconds of nothing but bad packets.</summary>
    private const int BorneTicks = 4 * AdvanceTicks;

    private const int PacketTicks = BorneTicks / (5 * ProtocolLimits.TickRate);

    private int _burdenTicks;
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

    /// <summary>A tick has passed.</summary>
    public void Pass() => _burdenTicks = Math.Max(_burdenTicks - 1, 0);
}
