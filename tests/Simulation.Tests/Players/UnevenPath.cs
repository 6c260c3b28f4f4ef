using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Simulation.Tests.Players;

/// <summary>
/// A client's inputs on their way to a server, from a seed: delay, jitter, reordering, loss, bursts, a clock that drifts, a client that makes inputs at
/// another speed, and one that sleeps. Time is counted in the server's ticks.
/// </summary>
internal sealed class UnevenPath(int seed)
{
    private const uint Most = ProtocolLimits.InputsPerPacketMax;
    private const uint PacketsPerTick = 4;

    private readonly Random _random = new(seed);
    private readonly PriorityQueue<(uint First, uint Last, uint Seen), double> _underway = new();
    private readonly List<double> _madeAt = [];
    private readonly PlayerInput[] _inputs = new PlayerInput[ProtocolLimits.InputsPerPacketMax];
    private double _heldUntil;

    // The client's ticks lie between those of the server.
    private double _next = 0.4;

    public double DelayTicks { get; init; } = 1;

    public double JitterTicks { get; init; }

    public double Loss { get; init; }

    /// <summary>Chance in a tick that the path holds everything up, and for how long at most.</summary>
    public (double Chance, double TicksMax) Bursts { get; init; }

    /// <summary>Inputs a tick: 1 for an honest clock, 1.0002 for one that runs fast.</summary>
    public double Speed { get; set; } = 1;

    /// <summary>Inputs that were made.</summary>
    public int Made => _madeAt.Count;

    /// <summary>When an input was made.</summary>
    public double MadeAt(uint sequence) => _madeAt[(int)sequence - 1];

    /// <summary>The client makes nothing for so long, as a laptop that sleeps.</summary>
    public void Sleep(double ticks) => _next += ticks;

    /// <summary>What happens until a tick of the server: the client makes inputs and sends all that it does not know to be applied.</summary>
    public void RunTo(uint tick, uint applied, Action<InputPacket> arrive)
    {
        for (; _next <= tick; _next += 1 / Speed)
        {
            if (_random.NextDouble() < Bursts.Chance)
                _heldUntil = _next + _random.NextDouble() * Bursts.TicksMax;
            _madeAt.Add(_next);
            for (var first = applied + 1; first <= _madeAt.Count && first <= applied + PacketsPerTick * Most; first += Most)
                Send(first, Math.Min(first + Most - 1, (uint)_madeAt.Count));
        }

        while (_underway.TryPeek(out var packet, out var at) && at <= tick)
        {
            _underway.Dequeue();
            var count = (int)(packet.Last - packet.First + 1);
            for (var i = 0; i < count; i++)
                _inputs[i] = InputOf(packet.First + (uint)i);
            arrive(new InputPacket(new SnapshotsSeen(packet.Seen, 0), QuantisedPose.Standing, packet.First, _inputs.AsSpan(0, count)));
        }
    }

    /// <summary>An input that tells its sequence.</summary>
    public static PlayerInput InputOf(uint sequence) => new(0, 127, (ushort)sequence, 0, PlayerButtons.None);

    private void Send(uint first, uint last)
    {
        if (_random.NextDouble() >= Loss)
            _underway.Enqueue(
                (first, last, (uint)Math.Max(0, _next - DelayTicks)), Math.Max(_next, _heldUntil) + DelayTicks + (_random.NextDouble() * 2 - 1) * JitterTicks);
    }
}
