using PlanetarySurvival.Client.Snapshots;
using PlanetarySurvival.Contracts.Congestion;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;

namespace PlanetarySurvival.Client.Connections;

/// <summary>One connection to one server process on any transport, from the attempt to its end.</summary>
internal abstract class ServerConnection(ServerPlace place, ConnectReason reason, TimeSpan now) : IDisposable
{
    /// <summary>Servers send at least every half second. After this long without a datagram, the next way is tried.</summary>
    public static readonly TimeSpan SilentWayMax = TimeSpan.FromSeconds(1);

    /// <summary>After this silence a keep-alive is overdue, and a client behind a relay starts to look for another relay.</summary>
    public static readonly TimeSpan SilentRelayMax = TimeSpan.FromSeconds(0.6);

    /// <summary>After this silence, the search for a relay slows down to one new port a second.</summary>
    public static readonly TimeSpan QuickSearchMax = TimeSpan.FromSeconds(3);

    /// <summary>The time between pings while a way is in doubt.</summary>
    protected const int ProbeMilliseconds = 50;

    // Three keep-alives. A server that was only paused goes on sending to the former way, which must not count for one that leads nowhere.
    private static readonly TimeSpan UnansweredWayMax = TimeSpan.FromSeconds(1.6);

    private SeenWorld? _world;
    private TimeSpan _wayTakenAt = now;

    public ServerPlace Place { get; } = place;

    /// <summary>The server's name, as the gateway or another server gave it.</summary>
    public string Server => Place.Server;

    public ConnectReason Reason { get; } = reason;

    /// <summary>The one of the place's ways that datagrams take now.</summary>
    public ServerWay Way { get; set; } = place.Ways[0];

    public abstract bool Connected { get; }

    public bool IsRelayed => Place.Ways[0].Route is not null;

    /// <summary>A way that works answers pings within this time, the validation of its address included.</summary>
    public TimeSpan AnswerMax => TimeSpan.FromMilliseconds(4 * ProbeMilliseconds) + 2 * RoundTrip;

    /// <summary>Why the server refused or ended the connection; null if it has not.</summary>
    public abstract DenyReason? Ended { get; }

    /// <summary>Smoothed; zero before it was measured.</summary>
    public virtual TimeSpan RoundTrip => TimeSpan.FromMicroseconds(Control?.RoundTripMicros ?? 0);

    /// <summary>The mean deviation of the round trip.</summary>
    public TimeSpan Variation => TimeSpan.FromMicroseconds(Control?.VariationMicros ?? 0);

    /// <summary>The part of what was sent that did not arrive.</summary>
    public double LossOut => Control?.LossShare ?? 0;

    /// <summary>The datagrams that the server has sent, as far as is known, and how many of them have come.</summary>
    public virtual (ulong Sent, ulong Received) Incoming => default;

    /// <summary>Of the uplink; null before the connection stands.</summary>
    public abstract CongestionControl? Control { get; }

    public bool HasOfferedExtensions { get; set; }

    /// <summary>Those that the server has accepted.</summary>
    public ProtocolExtensions Extensions { get; set; }

    /// <summary>What the server has last said of its load.</summary>
    public ServerStatus Status { get; set; } = ServerStatus.Normal;

    public TimeSpan OpenedAt { get; } = now;

    /// <summary>When it was last offered or left: the least recent is the least needed.</summary>
    public TimeSpan NeededAt { get; set; } = now;

    /// <summary>When the last snapshot or welcome came.</summary>
    public TimeSpan HeardAt { get; set; } = now;

    /// <summary>When another server took over while this one seemed alive; null once it is known whether it was.</summary>
    public TimeSpan? LeftAt { get; set; }

    /// <summary>Whether the server has been told which game the client shows.</summary>
    public bool HasSaidHello { get; set; }

    /// <summary>The chunks with an update from this server that the client has ignored. A whole copy takes a chunk off.</summary>
    public HashSet<ChunkId> MissedChunks { get; } = [];

    /// <summary>The snapshots that came.</summary>
    public SnapshotsSeen Seen { get; set; }

    /// <summary>What they show.</summary>
    public SeenWorld World => _world ??= new SeenWorld();

    /// <summary>Whose frames they end with.</summary>
    public SpeakerChannels Speakers => field ??= new();

    /// <summary>Whether the server said that it waits for its permission to act.</summary>
    public bool ServerWaits { get; set; }

    /// <summary>When the last datagram came; when the connection was opened, before the first.</summary>
    public abstract TimeSpan SignOfLifeAt { get; }

    /// <summary>When the server last showed that it receives the client's datagrams.</summary>
    protected abstract TimeSpan AnsweredAt { get; }

    /// <summary>Whether congestion control allows another unreliable message in this step.</summary>
    public abstract bool HasRoom();

    /// <summary>Begins a step of the client, and reads the connection's own socket if it has one.</summary>
    public abstract void Poll(TimeSpan now);

    /// <summary>The next message that has arrived; valid until the next call.</summary>
    public abstract bool TryTake(out ReadOnlySpan<byte> message);

    /// <summary>Sends one message; lost if the connection does not stand.</summary>
    public abstract void Send(ReadOnlySpan<byte> message, Delivery delivery);

    /// <summary>Sends what is due, on the next way if the current one has failed.</summary>
    public void Update(TimeSpan now)
    {
        var hasFailed = IsOnTrial(now)
            ? now - _wayTakenAt > AnswerMax && now - AnsweredAt > AnswerMax
            : now - _wayTakenAt > SilentWayMax && (now - SignOfLifeAt > SilentWayMax || now - AnsweredAt > UnansweredWayMax);
        if (hasFailed)
        {
            (Way, _wayTakenAt) = (Place.Ways[(Array.IndexOf(Place.Ways, Way) + 1) % Place.Ways.Length], now);
            OnSilence();
        }

        SendDue(now);
    }

    /// <summary>
    /// Whether the connection has just fallen back from the relay to the server's own address. That address is usually private, so it is
    /// given up unless it answers within <see cref="AnswerMax"/>.
    /// </summary>
    public bool IsOnTrial(TimeSpan now) => Connected && IsRelayed && Way.Route is null && now - _wayTakenAt < SilentWayMax;

    /// <summary>Tells the server that the connection is over.</summary>
    public virtual void SayClosed()
    {
    }

    public abstract void Dispose();

    protected abstract void SendDue(TimeSpan now);

    protected static long Micros(TimeSpan time) => time.Ticks / TimeSpan.TicksPerMicrosecond;

    /// <summary>Whether pings are due every <see cref="ProbeMilliseconds"/>.</summary>
    protected bool IsProbing(TimeSpan now) =>
        IsOnTrial(now) || (IsRelayed && now - SignOfLifeAt > SilentRelayMax && now - SignOfLifeAt < QuickSearchMax);

    /// <summary>Called with each change of way, about once a second while the server does not answer.</summary>
    protected virtual void OnSilence()
    {
    }
}
