using PlanetarySurvival.Contracts.Congestion;

namespace PlanetarySurvival.Client.Links;

/// <summary>
/// One direction of a simulated link: says when each datagram arrives, or that it is lost. It is a function of its seed and of the times
/// that it is told, and allocates nothing once warm.
/// </summary>
/// <param name="conditions">What the link does at first.</param>
/// <param name="isUp">Whether it leads from the player to the server.</param>
/// <param name="seed">The same for both directions of a link, so that they stall and change their route together.</param>
internal sealed class LinkDirection(NetworkConditions conditions, bool isUp, int seed)
{
    public const int HeaderBytes = CongestionControl.HeaderBytes;

    // An overtaken datagram comes after up to this many later ones, at 90 a second.
    private const double OvertakenByMax = 3;
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1 / 90.0);

    private readonly Random _random = new(isUp ? seed : seed ^ int.MinValue);
    private readonly Queue<(TimeSpan LeavesAt, int Bytes)> _queue = new();
    private int _queuedBytes;
    private TimeSpan _busyUntil;
    private TimeSpan _arrivalOfLast;
    private bool _isLosing;

    /// <summary>A change applies to the datagrams that are sent afterwards.</summary>
    public NetworkConditions Conditions { get; set; } = conditions;

    /// <summary>The bytes that were sent into it, with their headers.</summary>
    public long BytesSent { get; private set; }

    /// <summary>Nothing leaves the queue for a while.</summary>
    public void Stall(TimeSpan now, TimeSpan length) => _busyUntil = Later(now, _busyUntil) + length;

    /// <summary>When a datagram with so much UDP payload arrives; null if it is lost.</summary>
    public TimeSpan? Send(int bytes, TimeSpan now)
    {
        BytesSent += bytes + HeaderBytes;
        if (Conditions.Blackout.IsDark(now, seed) || Loses() || PassBottleneck(bytes + HeaderBytes, now) is not { } passed)
            return null;

        var jitter = Conditions.Jitter * (2 * _random.NextDouble() - 1);
        var arrival = passed + Conditions.Delay + Conditions.PathChange.DelayAt(now, seed) + jitter;
        return Happens(Conditions.ReorderPercent)
            ? arrival + Interval * (1 + OvertakenByMax * _random.NextDouble())
            : _arrivalOfLast = Later(arrival, _arrivalOfLast);
    }

    /// <summary>When a datagram arrives for the second time; null for most.</summary>
    public TimeSpan? Duplicate(TimeSpan arrival) => Happens(Conditions.DuplicatePercent) ? arrival + Interval * _random.NextDouble() : null;

    // Gilbert's model: the link is good or bad, and stays so for a while.
    private bool Loses()
    {
        var loss = Conditions.LossPercent / 100;
        if (loss is <= 0 or >= 1)
            return loss >= 1;

        var run = Math.Max(Conditions.LossRun, 1 / (1 - loss));
        _isLosing = _random.NextDouble() < (_isLosing ? 1 - 1 / run : loss / (1 - loss) / run);
        return _isLosing;
    }

    private TimeSpan? PassBottleneck(int bytes, TimeSpan now)
    {
        while (_queue.TryPeek(out var first) && first.LeavesAt <= now)
            _queuedBytes -= _queue.Dequeue().Bytes;

        var (rate, queueBytes) = isUp ? Conditions.Up : Conditions.Down;
        if (rate > 0 && _queuedBytes > queueBytes)
            return null;

        var begin = Conditions.Stall.EndAfter(Later(now, _busyUntil), ~seed);
        _busyUntil = rate > 0 ? begin + TimeSpan.FromMilliseconds(bytes * 8 / rate) : begin;
        _queue.Enqueue((_busyUntil, bytes));
        _queuedBytes += bytes;
        return _busyUntil;
    }

    private bool Happens(double percent) => percent > 0 && _random.NextDouble() * 100 < percent;

    private static TimeSpan Later(TimeSpan one, TimeSpan other) => one > other ? one : other;
}
