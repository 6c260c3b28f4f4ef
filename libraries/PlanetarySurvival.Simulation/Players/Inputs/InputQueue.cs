using System.Numerics;

namespace PlanetarySurvival.Simulation.Players;

/// <summary>
/// A player's inputs between the network and the tick: each is taken once and in order, whatever is repeated, lost or reordered on the way,
/// and evenly, however unevenly they come. Each leaves with its own pose.
/// </summary>
/// <remarks>
/// Nothing here measures a path. When the queue is empty the player waits a tick, and from then on one more input is there beforehand: the delay has
/// grown to what the path needs. When inputs keep waiting for no need, more than one is taken, the sooner the more there are. So the delay
/// follows the worst of the last two seconds, and is none on a path that is even.
/// </remarks>
internal sealed class InputQueue
{
    /// <summary>Inputs that wait. Further ones are left to the client's repetition.</summary>
    public const int WaitingMax = 64;

    /// <summary>Inputs that one tick takes at most: after an interruption a player catches up, but is still seen to move.</summary>
    public const int TakenPerTickMax = 4;

    /// <summary>One input that was never needed for so many ticks is one too many; two are in half the time.</summary>
    private const int NeedlessTicks = 180;

    /// <summary>A client that made no inputs for longer than this was not late: it stood by, slept or was cut off.</summary>
    private const int LateTicksMax = 45;

    /// <summary>The deepest buffer that jitter can justify. Anything beyond it is a backlog, and is drained at full speed.</summary>
    private const int DepthMax = 16;

    /// <summary>No buffer could bridge a longer gap, so what comes after it is drained at once.</summary>
    private const int OutageTicksMin = 2 * DepthMax;

    /// <summary>The tick loop makes up for this many missed ticks by itself, and skips longer gaps.</summary>
    private const int TicksCaughtUpMax = 3;

    private readonly Entry[] _ring = new Entry[WaitingMax];

    // Made with the first action, because each transfer makes a queue.
    private ActionView[]? _views;

    // Bit i: the input after the next i ones is here, and its pose.
    private ulong _present;
    private ulong _posed;
    private int _emptyTicks = LateTicksMax;

    // The fewest inputs that were left over in each of the last so many ticks.
    private int _leftOver = WaitingMax;
    private int _leftOverTicks;
    private int _taken;

    // Inputs that piled up because the server took none, or in an outage. They say nothing about the path's jitter.
    private int _owed;
    private long _servedAt;

    /// <summary>Sequence of the last input taken out.</summary>
    public uint Applied { get; private set; }

    /// <summary>The pose that the client claims for that input. If that was lost, it is interpolated from those before and after.</summary>
    public QuantisedPose Pose { get; private set; } = QuantisedPose.Standing;

    /// <summary>What the client says it showed at the action of that input.</summary>
    public ActionView View { get; private set; }

    /// <summary>The first tick that could have taken that input.</summary>
    public uint ArrivedTick { get; private set; }

    /// <summary>Ticks in which a player who went on had no input: the client had made none yet, or it was late or lost on the way.</summary>
    public uint TicksWithout { get; private set; }

    /// <summary>Inputs that wait, without a gap before them.</summary>
    public int Waiting => BitOperations.TrailingZeroCount(~_present);

    /// <summary>Whether more wait than jitter can justify.</summary>
    public bool HasBacklog => Waiting > DepthMax;

    public uint FirstMissing => Applied + (uint)Waiting + 1;

    /// <summary>Starts after an input that was applied, here or elsewhere.</summary>
    public void Reset(uint applied, in QuantisedPose pose)
    {
        Applied = applied;
        Pose = pose;
        _present = _posed = 0;
        _emptyTicks = LateTicksMax;
        (_leftOver, _leftOverTicks, _taken) = (WaitingMax, 0, 0);
        _owed = DepthMax;
    }

    /// <summary>Notes the clock of a tick that serves this queue. The inputs of ticks that were skipped, or spent frozen, are due at once.</summary>
    public void Serve(long nowMicroseconds)
    {
        var missed = (nowMicroseconds - _servedAt) * ProtocolLimits.TickRate / 1_000_000 - 1;
        if (missed > TicksCaughtUpMax)
            _owed = (int)Math.Min(_owed + missed, DepthMax);
        _servedAt = nowMicroseconds;
    }

    /// <summary>Adds a packet of protocol 5. Returns whether any input was new.</summary>
    public bool Add(in InputPacket packet, uint tick = 0)
    {
        var hasNews = Add(packet.FirstSequence, packet.Inputs, tick);

        // A full packet may end before the client's newest input, whose pose it has.
        if (packet.Inputs.Length < ProtocolLimits.InputsPerPacketMax || IsNewest(packet.LastSequence))
            AddPose(packet.LastSequence, packet.Pose);
        return hasNews;
    }

    /// <summary>Adds the inputs that are new, and returns whether there were any.</summary>
    public bool Add(uint first, ReadOnlySpan<PlayerInput> inputs, uint tick)
    {
        var before = _present;
        for (var i = 0; i < inputs.Length; i++)
        {
            var sequence = first + (uint)i;
            if ((BitOf(sequence) & ~_present) == 0)
                continue;

            _ring[sequence % WaitingMax] = new Entry { Input = inputs[i], ArrivedTick = tick };
            _present |= BitOf(sequence);
        }

        return _present != before;
    }

    /// <summary>Sets the pose of an input. A client that makes no inputs, as in a menu, sends new poses for its last one.</summary>
    public void AddPose(uint sequence, in QuantisedPose pose)
    {
        ref var entry = ref _ring[sequence % WaitingMax];
        var bit = BitOf(sequence) & _present;
        if (sequence == Applied && _present == 0)
            Pose = pose;
        if (bit == 0 || ((_posed & bit) != 0 && (!IsNewest(sequence) || entry.Input.Action.Kind != PlayerActionKind.None)))
            return;

        entry.Pose = pose;
        _posed |= bit;
    }

    /// <summary>Sets the pose and the view of an input that has an action.</summary>
    public void AddContext(uint sequence, in QuantisedPose pose, in ActionView view)
    {
        if ((BitOf(sequence) & _present) == 0)
            return;

        _ring[sequence % WaitingMax].Pose = pose;
        _ring[sequence % WaitingMax].HasView = true;
        (_views ??= new ActionView[WaitingMax])[sequence % WaitingMax] = view;
        _posed |= BitOf(sequence);
    }

    /// <summary>How many inputs the present tick should take; asked once a tick.</summary>
    public int Due()
    {
        var waiting = Waiting;
        if (waiting == 0)
        {
            _emptyTicks++;
            return 0;
        }

        if (_emptyTicks < LateTicksMax)
            TicksWithout += (uint)_emptyTicks;
        if (_emptyTicks > OutageTicksMin && _owed == 0 && Applied > 0)
            _owed = Math.Min(_emptyTicks + DepthMax, WaitingMax);
        _emptyTicks = 0;
        var needless = Needless(waiting - 1);
        if (HasBacklog)
            return TakenPerTickMax;

        var extra = Math.Min(Math.Max(needless, _owed), Math.Min(waiting, TakenPerTickMax) - 1);
        _owed = Math.Max(_owed - Math.Max(extra, 1), 0);
        return 1 + extra;
    }

    /// <summary>Takes the next input, which must be there.</summary>
    public PlayerInput Take()
    {
        if ((_present & 1) == 0)
            throw new InvalidOperationException($"Input {Applied + 1} is not in the queue.");

        Applied++;
        if (_posed != 0)
        {
            var ahead = (uint)BitOperations.TrailingZeroCount(_posed);
            ref readonly var next = ref _ring[(Applied + ahead) % WaitingMax].Pose;
            Pose = ahead == 0 ? next : Pose.Towards(next, 1f / (ahead + 1));
        }

        ref readonly var entry = ref _ring[Applied % WaitingMax];
        View = entry.HasView ? _views![Applied % WaitingMax] : default;
        ArrivedTick = entry.ArrivedTick;
        _taken++;
        _present >>= 1;
        _posed >>= 1;
        return entry.Input;
    }

    // 0 for a sequence outside the queue.
    private ulong BitOf(uint sequence) => (long)sequence - Applied - 1 is >= 0 and < WaitingMax and var ahead ? 1UL << (int)ahead : 0;

    private bool IsNewest(uint sequence) => sequence == Applied + (uint)(WaitingMax - BitOperations.LeadingZeroCount(_present));

    private int Needless(int leftOver)
    {
        _leftOver = Math.Min(_leftOver - Math.Max(_taken - 1, 0), leftOver);
        _leftOverTicks++;
        _taken = 0;
        if (_leftOver <= 0)
            (_leftOver, _leftOverTicks) = (WaitingMax, 0);
        return _leftOverTicks == 0 ? 0 : Math.Min(_leftOver * _leftOverTicks / NeedlessTicks, TakenPerTickMax - 1);
    }

    private struct Entry
    {
        public PlayerInput Input;
        public QuantisedPose Pose;
        public bool HasView;
        public uint ArrivedTick;
    }
}
