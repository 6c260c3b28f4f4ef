namespace PlanetarySurvival.Simulation.Players;

/// <summary>A client as the simulation knows it: one connection, shown a ticket, steering a player or standing by for one.</summary>
internal sealed class Client(int connection, PlayerId id, ulong session, string name, bool standby, ConnectReason reason)
    : PartHolder
{
    /// <summary>Packets of inputs that may come at once, after they were held up: four a tick, for as long as a silent connection lasts.</summary>
    public const int PacketsMax = 2048;

    /// <summary>A client that has not named the game after this time does not have it.</summary>
    public const uint HelloTicksMax = 3 * ProtocolLimits.TickRate;

    /// <summary>The SDK lowers its interpolation delay by 5 % of the time, and a link is measured ten times a second.</summary>
    private const float PeakDecayMilliseconds = 5;

    public int Connection { get; } = connection;

    public PlayerId Id { get; } = id;

    public ulong Session { get; } = session;

    public string Name { get; } = name;

    /// <summary>The client came with a ticket for a standby connection.</summary>
    public bool Standby { get; } = standby;

    /// <summary>The client has lost a session. That is counted when it first gets its player.</summary>
    public bool Resumes { get; set; } = reason == ConnectReason.Resume;

    /// <summary>The player that it steers, or null while it stands by.</summary>
    public Player? Player { get; set; }

    /// <summary>The progress of the login; null once that is reported, and for a standby connection.</summary>
    public JoinProgress? Join { get; set; }

    /// <summary>The request for its player's row; null once the player has been on this server, because the answer may be stale then.</summary>
    public LoadPlayer? Claim { get; set; }

    /// <summary>Whether the client was told that it belongs to this server, for the present authority.</summary>
    public bool Welcomed { get; set; }

    /// <summary>Whether the client was told to wait.</summary>
    public bool ToldToWait { get; set; }

    /// <summary>Where its player went last; its inputs follow until it sends them there itself.</summary>
    public InputForwarding? Forwarding { get; set; }

    /// <summary>How many of its packets were to be forwarded in a tick.</summary>
    public (uint Tick, int Packets) Forwarded { get; set; }

    /// <summary>The snapshots that it has.</summary>
    public SnapshotsSeen Seen { get; set; }

    /// <summary>Packets of inputs that it may send now.</summary>
    public int PacketsLeft { get; set; } = PacketsMax;

    /// <summary>The measured round trip, loss and bandwidth of the client's link.</summary>
    public ClientPath Path { get; private set; } = ClientPath.Unknown;

    /// <summary>About the longest round trip of the last seconds.</summary>
    public float RoundTripPeakMilliseconds { get; private set; }

    public InputBacklog Backlog;

    /// <summary>The additions to the protocol that it was granted; null until it asks.</summary>
    public ProtocolExtensions? Extensions { get; set; }

    /// <summary>Servers that it was offered to stand by on: which process, and when.</summary>
    public Dictionary<string, (Guid Incarnation, uint Tick)> Offers { get; } = [];

    /// <summary>The tick in which it connected.</summary>
    public uint SinceTick { get; init; }

    /// <summary>Null until it sends one.</summary>
    public ActionTails? Tails { get; set; }

    /// <summary>Whether the client's hello has named this server's game.</summary>
    public bool KnowsGame { get; set; }

    /// <summary>Whether it is sent pieces and plants.</summary>
    public bool SeesScenery => KnowsGame && (Extensions & ProtocolExtensions.Scenery) > 0;

    /// <summary>That of the planet which the client has downloaded; 0 for none.</summary>
    public ulong PlanetKey { get; set; }

    public void Measured(in ClientPath path)
    {
        Path = path;
        RoundTripPeakMilliseconds = Math.Max(
            path.RoundTripMilliseconds + 2 * path.VariationMilliseconds, RoundTripPeakMilliseconds - PeakDecayMilliseconds);
    }
}

/// <summary>A client on its way in: with which ticket, since when, and when it had its player.</summary>
internal readonly record struct JoinProgress(Guid Ticket, DateTimeOffset TicketIssued, uint SinceTick, uint? PlayerTick = null);

/// <summary>The server that a player went to, the session and epoch that it has there, and when it left.</summary>
internal readonly record struct InputForwarding(string Server, ulong Session, ulong PlayerEpoch, uint SinceTick);
