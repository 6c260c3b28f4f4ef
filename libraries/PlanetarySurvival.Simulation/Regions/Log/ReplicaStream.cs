namespace PlanetarySurvival.Simulation.Regions;

/// <summary>How far one replica has followed a region's log.</summary>
internal sealed class ReplicaStream(Heir replica)
{
    private const uint AnswerTicksMax = ProtocolLimits.TickRate;

    private uint _waitingSinceTick;

    // What was made durable without the replica, before it was in sync, ends here.
    private ulong _syncedFrom;

    public Heir Replica { get; } = replica;

    /// <summary>The replica's answer covers all entries up to this.</summary>
    public ulong Acknowledged { get; private set; }

    /// <summary>The replica has answered for a complete copy.</summary>
    public bool IsSynced { get; private set; }

    /// <summary>The replica also has what happened while that answer was on its way, so it may be reported as in sync.</summary>
    public bool IsCaughtUp => IsSynced && Acknowledged >= _syncedFrom;

    /// <summary>Ticks for which it has owed an answer without giving one. Its first copy does not count.</summary>
    public uint UnansweredTicks { get; private set; }

    /// <summary>Whether the replica was last told that it is the region's heir.</summary>
    public bool ToldNamed { get; set; }

    /// <summary>The replica is new, its link broke or it lost its place. What it has answered for, it still has.</summary>
    public bool NeedsCopy { get; set; } = true;

    /// <summary>This tick's frame begins a copy.</summary>
    public bool BeginsCopy { get; private set; }

    /// <param name="number">What the replica has answered for.</param>
    /// <param name="newest">The log's last entry.</param>
    /// <param name="copyEnd">The last entry of the newest copy; null while one is under way.</param>
    public void Answered(ulong number, ulong newest, ulong? copyEnd)
    {
        Acknowledged = Math.Max(Acknowledged, number);
        UnansweredTicks = 0;
        if (IsSynced || NeedsCopy || !(number >= copyEnd))
            return;

        IsSynced = true;
        _syncedFrom = newest;
    }

    /// <summary>Once a tick. A replica that has not answered an idle log for a second gets a new copy.</summary>
    public void BeginFlush(ulong newest, bool hasEntries, bool isCopying, uint tick)
    {
        var isIdle = Acknowledged < newest && !hasEntries && !isCopying;
        NeedsCopy |= isIdle && tick - _waitingSinceTick > AnswerTicksMax;

        // A copy gets its own second: it raises the number, so one in every tick could never be acknowledged.
        if (!isIdle || NeedsCopy)
            _waitingSinceTick = tick;
        if (Acknowledged < newest && (IsSynced || !isCopying))
            UnansweredTicks++;
        BeginsCopy = NeedsCopy;
        NeedsCopy = false;
    }
}
