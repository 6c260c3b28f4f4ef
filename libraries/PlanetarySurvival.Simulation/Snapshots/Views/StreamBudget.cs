using PlanetarySurvival.Simulation.Players;

namespace PlanetarySurvival.Simulation.Snapshots;

/// <summary>
/// The part of a client's bandwidth that streams may take, which is a share of what the focus leaves. Their frames are sent on credit, and
/// the next snapshots pay for them, so a burst of frames never holds up the focus. All rates are in bits a tick.
/// </summary>
internal sealed class StreamBudget
{
    private const float Share = 2 / 3f;

    /// <summary>The limit of the credit, in ticks of the share.</summary>
    private const int CreditTicks = 8;

    /// <summary>The share rises only this long after it has last fallen, so that a speaker at its edge does not come and go.</summary>
    private const uint RiseTicks = 3 * ProtocolLimits.TickRate;

    /// <summary>The view does not grow in each pause of a conversation, because entities would appear and vanish.</summary>
    private const uint PlanTicks = 10 * ProtocolLimits.TickRate;

    private float _planned;
    private float _debt;
    private float _credit;
    private uint _plannedTick;
    private long _risesFromTick;

    /// <summary>What all chosen speakers together may need.</summary>
    public float BitsMax { get; private set; }

    /// <summary>What the view must leave of the bandwidth that the focus leaves.</summary>
    public float TakenOf(float spare) => Math.Min(_planned, Share * spare);

    /// <param name="spare">What the focus leaves, without short drops.</param>
    /// <param name="tick">The present tick.</param>
    public void Follow(float spare, uint tick)
    {
        if (Share * spare < BitsMax)
            _risesFromTick = tick + RiseTicks;
        if (Share * spare < BitsMax || tick >= _risesFromTick)
            BitsMax = Share * spare;
    }

    /// <summary>Notes what the chosen speakers need.</summary>
    public void Plan(float bits, uint tick)
    {
        if (bits < _planned && tick - _plannedTick < PlanTicks)
            return;

        _planned = bits;
        _plannedTick = tick;
    }

    /// <summary>Returns the bits that a snapshot pays for earlier frames.</summary>
    /// <param name="spare">What the focus leaves now.</param>
    /// <param name="ticks">The ticks that the snapshot stands for.</param>
    public float Collect(float spare, int ticks)
    {
        var paid = Math.Min(_debt, Share * spare * ticks);
        _debt -= paid;
        _credit = Share * spare * CreditTicks;
        return paid;
    }

    public bool TrySpend(int bits)
    {
        if (_debt >= _credit)
            return false;

        _debt += bits;
        return true;
    }
}

/// <summary>Ends snapshots with the frames of streams.</summary>
internal interface IStreamFrames
{
    /// <summary>Returns their length. Several threads may call it at once, for different players.</summary>
    int Write(Player player, StreamBudget budget, Span<byte> buffer);
}
