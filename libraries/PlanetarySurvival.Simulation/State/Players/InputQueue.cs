using System.Numerics;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Simulation.State;

/// <summary>
/// A player's inputs between the network and the tick: each is taken once and in order, whatever is repeated, lost or reordered on the way,
/// and evenly, however unevenly they come.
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

    /// <summary>The tick loop makes up for this many missed ticks by itself, and skips longer gaps.</summary>
    private const int TicksCaughtUpMax = 3;

    private readonly PlayerInput[] _ring = new PlayerInput[WaitingMax];

    // Bit i: the input after the next i ones is here.
    private ulong _present;
    private int _emptyTicks = LateTicksMax;

    // The fewest inputs that were left over in each of the last so many ticks.
    private int _leftOver = WaitingMax;
    private int _leftOverTicks;
    private int _taken;

    // Inputs that piled up because the server took none. They say nothing about the path's jitter.
    private int _owed;
    private long _servedAt;

    /// <summary>Sequence of the last input taken out.</summary>
    public uint Applied { get; private set; }

    /// <summary>Ticks in which a player who went on had no input: the client had made none yet, or it was late or lost on the way.</summary>
    public uint TicksWithout { get; private set; }

    /// <summary>Inputs that wait, without a gap before them.</summary>
    public int Waiting => BitOperations.TrailingZeroCount(~_present);

    /// <summary>Starts after an input that was applied, here or elsewhere.</summary>
    public void Reset(uint applied)
    {
        Applied = applied;
        _present = 0;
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

    /// <summary>Adds what is new.</summary>
    public void Add(in InputPacket packet)
    {
        for (var i = 0; i < packet.Inputs.Length; i++)
        {
            var sequence = packet.FirstSequence + (uint)i;
            var ahead = (long)sequence - Applied - 1;
            if (ahead is < 0 or >= WaitingMax || (_present >> (int)ahead & 1) != 0)
                continue;

            _ring[sequence % WaitingMax] = packet.Inputs[i];
            _present |= 1UL << (int)ahead;
        }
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
        _emptyTicks = 0;
        var needless = Needless(waiting - 1);
        if (waiting > DepthMax)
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
        _taken++;
        _present >>= 1;
        return _ring[Applied % WaitingMax];
    }

    private int Needless(int leftOver)
    {
        _leftOver = Math.Min(_leftOver - Math.Max(_taken - 1, 0), leftOver);
        _leftOverTicks++;
        _taken = 0;
        if (_leftOver <= 0)
            (_leftOver, _leftOverTicks) = (WaitingMax, 0);
        return _leftOverTicks == 0 ? 0 : Math.Min(_leftOver * _leftOverTicks / NeedlessTicks, TakenPerTickMax - 1);
    }
}
