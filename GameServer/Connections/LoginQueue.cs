using PlanetarySurvival.Contracts.Players;

namespace PlanetarySurvival.GameServer.Connections;

/// <summary>
/// The players who wait for room on this server, in the order in which they began to wait. Gateways ask for them every few seconds and say since when, so
/// that the order survives a change of gateway or server. Safe for use by several threads.
/// </summary>
internal sealed class LoginQueue(TimeProvider time)
{
    /// <summary>Further players are told that they are last, and get a place when there is room.</summary>
    public const int LengthMax = 50_000;

    /// <summary>A player who has missed three turns to ask has given up.</summary>
    public static readonly TimeSpan Patience = TimeSpan.FromSeconds(15);

    /// <summary>An admitted player's seat is kept for this long: it gets a ticket, connects and is loaded.</summary>
    public static readonly TimeSpan SeatKeptFor = TimeSpan.FromSeconds(10);

    private static readonly TimeSpan SweepEvery = TimeSpan.FromSeconds(1);

    private readonly Lock _lock = new();
    private readonly List<(long Since, ulong Player)> _order = [];
    private readonly Dictionary<PlayerId, (long Since, long AskedAt)> _waiting = [];
    private readonly Dictionary<PlayerId, long> _seatedAt = [];
    private long _sweptAt;
    private int _seatsShort;

    public int Length
    {
        get
        {
            lock (_lock)
            {
                Sweep();
                return _order.Count;
            }
        }
    }

    /// <summary>Returns 0 if the player may log in now, and otherwise its position, from 1.</summary>
    /// <param name="player">One that is not on this server.</param>
    /// <param name="since">When it began to wait, in any unit that all gateways share.</param>
    /// <param name="room">How many more players the server takes.</param>
    /// <param name="isHere">Whether a player counts in that already.</param>
    public int Ask(PlayerId player, long since, int room, Func<PlayerId, bool> isHere)
    {
        lock (_lock)
        {
            Sweep();
            foreach (var (seated, at) in _seatedAt)
            {
                if (isHere(seated) || time.GetElapsedTime(at) > SeatKeptFor)
                    _seatedAt.Remove(seated);
            }

            if (_seatedAt.ContainsKey(player))
                return 0;

            if (_waiting.Remove(player, out var known))
            {
                _order.RemoveAt(_order.BinarySearch((known.Since, player.Value)));
                since = Math.Min(since, known.Since);
            }

            // Free seats are kept for those ahead until they ask again.
            var ahead = ~_order.BinarySearch((since, player.Value));
            if (ahead < room - _seatedAt.Count)
            {
                _seatedAt.Add(player, time.GetTimestamp());
                return 0;
            }

            if (_order.Count < LengthMax)
            {
                _order.Insert(ahead, (since, player.Value));
                _waiting.Add(player, (since, time.GetTimestamp()));
            }

            Volatile.Write(ref _seatsShort, _order.Count + _seatedAt.Count - room);
            return ahead + 1;
        }
    }

    /// <summary>The seats that were missing when a player last had to wait; 0 if none has since the last call. It takes no lock.</summary>
    public int TakeSeatsShort() => Interlocked.Exchange(ref _seatsShort, 0);

    private void Sweep()
    {
        if (time.GetElapsedTime(_sweptAt) < SweepEvery)
            return;

        _sweptAt = time.GetTimestamp();
        _order.RemoveAll(entry => time.GetElapsedTime(_waiting[new PlayerId(entry.Player)].AskedAt) > Patience && _waiting.Remove(new PlayerId(entry.Player)));
    }
}
