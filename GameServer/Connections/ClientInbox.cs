using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Tickets;
using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.Simulation.Players;

namespace PlanetarySurvival.GameServer.Connections;

/// <summary>What the transport's threads have for the tick thread, in order and bounded.</summary>
internal sealed class ClientInbox(LoginWatch logins, ServerMetrics metrics)
{
    private readonly BoundedQueue<Event> _events = new(ConnectionLimits.MessagesQueuedMax);
    private readonly BoundedQueue<(int Connection, ClientPath Path)> _paths = new(ConnectionLimits.MessagesQueuedMax);
    private readonly BufferPool _buffers = new();

    // The events of the connections whose logins are being checked, in the order of their admission. Only for the tick thread.
    private readonly OrderedDictionary<ClientConnection, List<Event>> _held = [];

    /// <summary>What waits for the next tick.</summary>
    public int Count => _events.Count;

    /// <summary>A client came in; it hears of nothing before this.</summary>
    public void Admit(ClientConnection connection, in Ticket ticket, ConnectReason reason)
    {
        connection.Login = ticket.Login;
        logins.Watch(connection);
        _events.EnqueueAlways(new Event(connection, new Admission(ticket, reason), 0));
    }

    /// <summary>A client is gone.</summary>
    public void End(ClientConnection connection) => _events.EnqueueAlways(new Event(connection, null, 0));

    /// <summary>The way to a client was measured.</summary>
    public void Measure(ClientConnection connection, in ClientPath path) => _paths.TryEnqueue((connection.Id, path));

    /// <summary>
    /// Why the client's next datagram must be dropped; null if there is room. Ask before decrypting it: the datagram then stays unacknowledged, and the
    /// client sends its reliable messages again. A client with nothing queued always has room, so that a full queue ends no session as silent.
    /// </summary>
    public DropReason? ReasonToDrop(ClientConnection connection) =>
        connection.IsTooFast ? DropReason.ClientTooFast : _events.IsFull && Volatile.Read(ref connection.Queued) > 0 ? DropReason.QueueFull : null;

    /// <summary>Queues a message even past the limits of <see cref="ReasonToDrop"/>, because the transport acknowledges it.</summary>
    public void Add(ClientConnection connection, ReadOnlySpan<byte> message)
    {
        if (message[0] is 0 or >= (byte)MessageKind.Snapshot)
        {
            metrics.PacketDropped(DropReason.UnknownKind);
            return;
        }

        var buffer = _buffers.Rent(message.Length);
        message.CopyTo(buffer);
        Interlocked.Increment(ref connection.Queued);
        _events.EnqueueAlways(new Event(connection, buffer, message.Length));
    }

    /// <summary>Gives the simulation what arrived since the last tick. Called by the tick thread.</summary>
    public void DrainInto(Simulation.Simulation simulation)
    {
        for (var i = 0; i < ConnectionLimits.MessagesPerTickMax && _events.TryDequeue(out var next); i++)
        {
            if (_held.TryGetValue(next.Connection, out var held))
                held.Add(next);
            else if (next.Content is Admission && (next.Connection.LoginState == LoginState.Unchecked || _held.Count > 0))
                _held.Add(next.Connection, [next]);
            else
                Deliver(next, simulation);
        }

        while (_held.Count > 0 && _held.GetAt(0) is ({ LoginState: not LoginState.Unchecked }, var events))
        {
            _held.RemoveAt(0);
            foreach (var next in events)
                Deliver(next, simulation);
        }

        while (_paths.TryDequeue(out var measured))
            simulation.ClientPathChanged(measured.Connection, measured.Path);
    }

    private void Deliver(in Event next, Simulation.Simulation simulation)
    {
        var isEnded = next.Connection.LoginState == LoginState.Ended;
        switch (next.Content)
        {
            case byte[] buffer:
                Interlocked.Decrement(ref next.Connection.Queued);
                if (!isEnded)
                    simulation.ClientMessage(next.Connection.Id, buffer.AsSpan(0, next.Length));
                _buffers.Return(buffer);
                break;
            case Admission admission when !isEnded:
                simulation.ClientConnected(next.Connection.Id, admission.Ticket, admission.Reason);
                break;
            case null:
                simulation.ClientDisconnected(next.Connection.Id, isLost: !isEnded);
                break;
        }
    }

    /// <summary>A message (bytes), an admission, or null for the end.</summary>
    private readonly record struct Event(ClientConnection Connection, object? Content, int Length);

    private sealed record Admission(Ticket Ticket, ConnectReason Reason);
}
