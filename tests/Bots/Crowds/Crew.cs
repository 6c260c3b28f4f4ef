using System.Diagnostics;
using PlanetarySurvival.Bots.Behaviours;
using PlanetarySurvival.Bots.Reports;
using PlanetarySurvival.Client;
using PlanetarySurvival.Client.Links;
using PlanetarySurvival.Contracts.Players;

namespace PlanetarySurvival.Bots.Crowds;

/// <summary>What the bots of one process share, and where they find each other. For the thread that steps them.</summary>
internal sealed class Crew(NetworkConditions network, Action<string> say)
{
    private readonly Dictionary<PlayerId, Bot> _byPlayer = [];

    public NetworkConditions Network { get; } = network;

    public long BegunAt { get; } = Stopwatch.GetTimestamp();

    public Measurements Measurements { get; } = new();

    public SharedGround Ground { get; } = new();

    /// <summary>Where a bot notes the bodies that it sees, for the time of one step. Further ones it does not care about.</summary>
    public SeenLump[] Entities { get; } = new SeenLump[64];

    /// <summary>Where it notes the structures of its own that it sees, likewise.</summary>
    public SeenStructure[] Structures { get; } = new SeenStructure[32];

    /// <summary>Tells people what happened.</summary>
    public Action<string> Say { get; } = say;

    /// <summary>The options of one bot's client. Any thread may call it.</summary>
    public GameClientOptions ClientOptions(int seed, bool relayed, GameTransport transport) => new()
    {
        OpenSocket = () => Network.AreNone ? new UdpSocket() : new ConditionedSocket(new UdpSocket(), Network, seed, BegunAt),
        OpenGround = Ground.Of,
        UseRelay = relayed,
        Transport = transport,
    };

    public Bot? Find(PlayerId player) => _byPlayer.GetValueOrDefault(player);

    /// <summary>Players are known once they have a ticket.</summary>
    public void Meet(IEnumerable<Bot> bots)
    {
        foreach (var bot in bots)
            _byPlayer[bot.Client.Player] = bot;
    }
}
