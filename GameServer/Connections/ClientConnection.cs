using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Simulation.Players;

namespace PlanetarySurvival.GameServer.Connections;

/// <summary>
/// One client's connection on any transport, shared by the threads that receive and send. The id is never used again while the process lives. Times are
/// in microseconds.
/// </summary>
internal abstract class ClientConnection(int id) : IDisposable
{
    private int _isPresent;

    public int Id { get; } = id;

    /// <summary>The login of its ticket, which its standby tickets inherit. Set before the simulation hears of the connection.</summary>
    public Guid Login { get; set; }

    /// <summary>Written by the <see cref="LoginWatch"/>.</summary>
    public volatile LoginState LoginState;

    /// <summary>Probes go with snapshots, so standby connections, which are mostly silent, cause none.</summary>
    public RelayProbe Probe { get; } = new(id);

    /// <summary>Held briefly around the abstract members and <see cref="Dispose"/>. The tick takes it only while no thread of lower priority does.</summary>
    public Lock Lock { get; } = new();

    /// <summary>Whether the connection was disposed. Under the lock.</summary>
    public bool IsOver { get; private set; }

    /// <summary>Messages that wait for the tick.</summary>
    public int Queued;

    /// <summary>The last round of the <see cref="ClientSender"/> that had a message for it.</summary>
    public int SentRound { get; set; }

    /// <summary>Whether the simulation knows the connection, or will with its next tick.</summary>
    public bool IsPresent => Volatile.Read(ref _isPresent) != 0;

    /// <summary>Whether the tick must take some of the client's messages before more are received.</summary>
    public bool IsTooFast => Volatile.Read(ref Queued) >= ConnectionLimits.MessagesQueuedPerClientMax;

    /// <summary>How far above its game port another server listens for this client's transport.</summary>
    public abstract int PortOffset { get; }

    /// <summary>What the transport has measured of the network path.</summary>
    public abstract ClientPath PathAt(long now);

    public void Enter() => Volatile.Write(ref _isPresent, 1);

    /// <summary>True for the first caller after <see cref="Enter"/>.</summary>
    public bool TryLeave() => Interlocked.Exchange(ref _isPresent, 0) != 0;

    /// <summary>Sends or queues a message, unless the connection is closing. False if the queue is full.</summary>
    /// <param name="message">Copied.</param>
    /// <param name="delivery">How it travels.</param>
    /// <param name="now">The clock.</param>
    /// <param name="deadline">For a transport that collects datagrams: an unreliable message must not leave after it.</param>
    public abstract bool TrySend(ReadOnlySpan<byte> message, Delivery delivery, long now, long deadline);

    /// <summary>Tells the client why the connection ends. Only the first call counts.</summary>
    public abstract void Close(DenyReason reason, long now);

    /// <summary>Sends what is due. False once the connection has ended or timed out, and must be disposed.</summary>
    public abstract bool Update(long now);

    /// <summary>Releases the keys.</summary>
    public virtual void Dispose() => IsOver = true;
}
