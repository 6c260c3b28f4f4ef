using System.Collections.Concurrent;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Tickets;
using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Players;

namespace PlanetarySurvival.GameServer.Connections;

/// <summary>
/// Seals and sends what a tick hands over in one batch, and what is due by itself, such as acknowledgements, repeated pieces and signs of life. It also finds
/// out who is silent. A thread of its own does that for a crowd and for LiteNetLib. Otherwise the tick does, which saves a wake-up and cache misses.
/// </summary>
internal sealed class ClientSender(
    NativeTransport native, IClientTransport[] transports, ConcurrentDictionary<int, ClientConnection> connections, ClientInbox inbox, TicketSeal seal,
    ServerMetrics metrics, TimeProvider time) : IDisposable
{
    /// <summary>The most messages that the tick sends by itself. That takes it about half a millisecond.</summary>
    public const int MessagesOnTickMax = 64;

    // Most of a server's connections only stand by. While ticks send, a connection that got no message is looked at in every third round.
    private const int RoundsPerUpdate = 3;

    // Without snapshots to send it wakes by itself. This is well over a tick, so that it does not also wake just before each one.
    private static readonly TimeSpan Patience = TimeSpan.FromMilliseconds(25);

    // Without connections nothing becomes due. While the tick sends, the thread only checks that the tick has not stalled.
    private static readonly TimeSpan IdlePatience = TimeSpan.FromMilliseconds(100);

    // Each client's path is reported ten times a second, a ninth of them at a time, and sampled for the metrics once a second.
    private const int RoundsPerReport = 9;
    private const int RoundsPerMetric = 10 * RoundsPerReport;

    /// <summary>Snapshots that have waited for three ticks are dropped if newer ones follow.</summary>
    private const long StaleMicroseconds = 3 * 1_000_000 / ProtocolLimits.TickRate;

    // A semaphore would spin first, in each tick.
    private readonly AutoResetEvent _handedOver = new(false);
    private readonly BoundedQueue<ClientBatch> _full = new(ConnectionLimits.TicksQueuedMax);
    private readonly BoundedQueue<ClientBatch> _empty = new(ConnectionLimits.TicksQueuedMax);
    private readonly byte[] _offer = new byte[StandbyOffer.SizeMax];
    private readonly Lock _sending = new();
    private readonly BusyShare _busy = new();
    private ClientBatch _filling = new();
    private bool _fillingNeedsThread;
    private volatile bool _connectionsNeedThread;
    private long _sentAt;
    private int _round;
    private volatile bool _stopping;

    /// <summary>The share of a tick's period that passes until its messages have left.</summary>
    public double Busy => _busy.Value;

    /// <summary>The connections that the last round found. Counting the dictionary would take its locks.</summary>
    public int Connections { get; private set; }

    /// <summary>Runs until <see cref="Stop"/>; what was handed over before is sent.</summary>
    public void Run()
    {
        // With a lower priority than the tick thread, this one falls behind on a busy machine and snapshots are dropped.
        HighPriority.Begin();
        while (!_stopping)
        {
            var patience = connections.IsEmpty || (native.IsPolled && !_connectionsNeedThread) ? IdlePatience : Patience;
            if (_handedOver.WaitOne(patience) || MonotonicClock.NowMicroseconds - Volatile.Read(ref _sentAt) >= patience.TotalMicroseconds / 2)
                SendOnThread();
        }

        SendOnThread();
    }

    public void Stop()
    {
        _stopping = true;
        _handedOver.Set();
    }

    /// <summary>Keeps a message for <see cref="HandOver"/>. Called by the tick thread.</summary>
    public void Add(ClientConnection connection, ReadOnlySpan<byte> message, Delivery delivery, long deadline)
    {
        _fillingNeedsThread |= connection is not NativeConnection;

        // So far behind, what the next tick replaces is the first to go.
        if (delivery == Delivery.Unreliable && _full.Count >= ConnectionLimits.TicksQueuedMax)
            metrics.PacketDropped(DropReason.SendingBehind);
        else
            _filling.Add(connection, message, delivery, deadline);
    }

    /// <summary>The same for a <see cref="DisconnectClient"/> or an <see cref="OfferStandby"/>.</summary>
    public void Add(ClientConnection connection, SimulationRequest request)
    {
        _fillingNeedsThread |= connection is not NativeConnection;
        _filling.Add(connection, request);
    }

    /// <summary>Sends all that was kept, or gives it to the thread. Called by the tick thread, once a tick.</summary>
    public void HandOver()
    {
        var maySend = native.IsPolled && !_connectionsNeedThread && !_fillingNeedsThread && _full.Count == 0 && _filling.Entries.Length <= MessagesOnTickMax;
        _filling.HandedOverAt = MonotonicClock.NowMicroseconds;
        var isHandedOver = _filling.Entries.Length > 0 && _full.TryEnqueue(_filling);
        if (isHandedOver)
            (_filling, _fillingNeedsThread) = (_empty.TryDequeue(out var empty) ? empty : new ClientBatch(), false);
        if (!(maySend && TrySendOnTick()) && isHandedOver)
            _handedOver.Set();
    }

    /// <inheritdoc/>
    public void Dispose() => _handedOver.Dispose();

    private void SendOnThread()
    {
        lock (_sending)
            SendAll(isOnTick: false);
    }

    private bool TrySendOnTick()
    {
        if (!_sending.TryEnter())
            return false;

        try
        {
            SendAll(isOnTick: true);
            return true;
        }
        finally
        {
            _sending.Exit();
        }
    }

    private void SendAll(bool isOnTick)
    {
        native.MayWait = !isOnTick;
        var isTicking = isOnTick || _full.Count > 0;
        _round++;
        if (_full.Count == 0)
            _busy.Add(0);
        while (_full.TryDequeue(out var batch))
        {
            Send(batch);
            batch.Clear();
            _empty.TryEnqueue(batch);
        }

        var now = MonotonicClock.NowMicroseconds;
        var (count, areAllNative) = (0, true);
        foreach (var (_, connection) in connections)
        {
            count++;
            areAllNative &= connection is NativeConnection;
            var mayWait = isTicking && connection.SentRound != _round && connection.Id % RoundsPerUpdate != _round % RoundsPerUpdate;
            if (connection is NativeConnection ? mayWait : isOnTick)
                continue;

            lock (connection.Lock)
                Update(connection, now);
        }

        foreach (var transport in transports)
        {
            if (!isOnTick || transport == native)
                transport.Flush();
        }

        Connections = count;
        var neededThread = _connectionsNeedThread;
        _connectionsNeedThread = !areAllNative;
        Volatile.Write(ref _sentAt, now);
        if (_connectionsNeedThread && !neededThread)
            _handedOver.Set();
    }

    private void Send(ClientBatch batch)
    {
        var isStale = _full.Count > 0 && MonotonicClock.NowMicroseconds - batch.HandedOverAt > StaleMicroseconds;
        foreach (ref readonly var entry in batch.Entries)
        {
            if (isStale && entry.Delivery == Delivery.Unreliable)
            {
                metrics.PacketDropped(DropReason.SendingBehind);
                continue;
            }

            lock (entry.Connection.Lock)
                Send(entry.Connection, entry, batch.Bytes(entry));
        }

        _busy.Add(MonotonicClock.NowMicroseconds - batch.HandedOverAt);
    }

    private void Send(ClientConnection connection, in ClientBatch.Entry entry, ReadOnlySpan<byte> message)
    {
        if (connection.IsOver)
            return;

        connection.SentRound = _round;

        // The process may have been paused since the tick, for longer than its permission lasts (invariant I1).
        var now = MonotonicClock.NowMicroseconds;
        if (now >= entry.Deadline)
        {
            metrics.PacketDropped(DropReason.PermissionGone);
            return;
        }

        if (entry.Request is OfferStandby offer)
            message = Write(offer, connection);
        if (entry.Request is DisconnectClient disconnect)
            Close(connection, disconnect.Reason, now);
        else if (!connection.TrySend(message, entry.Delivery, now, entry.Deadline))
            Close(connection, DenyReason.TooSlow, now);
    }

    private void Close(ClientConnection connection, DenyReason reason, long now)
    {
        connection.Close(reason, now);
        if (connection.TryLeave())
            inbox.End(connection);
    }

    private void Update(ClientConnection connection, long now)
    {
        if (!connection.Update(now))
        {
            connections.TryRemove(connection.Id, out _);
            if (connection.TryLeave())
                inbox.End(connection);
            connection.Dispose();
        }
        else if (connection.IsPresent && connection.Id % RoundsPerReport == _round % RoundsPerReport)
        {
            var path = connection.PathAt(now) with { IsRelaySilent = connection.Probe.IsRelaySilent };
            inbox.Measure(connection, path);
            if (connection.Id % RoundsPerMetric == _round % RoundsPerMetric)
                metrics.PathMeasured(path);
        }
    }

    /// <summary>Mints a ticket for another server.</summary>
    private ReadOnlySpan<byte> Write(OfferStandby offer, ClientConnection connection)
    {
        var ticket = new Ticket(
            offer.Player, offer.Session, time.GetUtcNow() + Ticket.LifetimeMax, Guid.NewGuid(), TicketSecret.Create(), Standby: true,
            offer.Server, offer.Name)
        {
            Login = connection.Login,
        };
        var port = (ushort)(offer.Port + connection.PortOffset);
        var message = new StandbyOffer(offer.Server, offer.Host, port, ticket.Secret, seal.Seal(ticket));
        return _offer.AsSpan(0, message.Write(_offer));
    }
}
