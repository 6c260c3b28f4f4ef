using System.Net;
using PlanetarySurvival.Client.Connections;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Game;
using PlanetarySurvival.World;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.Client;

/// <summary>The options of a <see cref="GameClient"/>. The defaults suit both a local mesh and the internet.</summary>
public sealed class GameClientOptions
{
    /// <summary>
    /// A primary that has sent no snapshot for so long counts as silent (they come 90 times a second). It is not given up: only a newer
    /// authority replaces it.
    /// </summary>
    internal TimeSpan SilenceMax { get; init; } = TimeSpan.FromSeconds(2);

    /// <summary>The same for a server that said that it waits for its permission to act: a partition takes about 6 s to resolve.</summary>
    internal TimeSpan WaitMax { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>How long a standby may take to welcome the player after the primary was lost, before the gateway is asked.</summary>
    internal TimeSpan StandbyGrace { get; init; } = TimeSpan.FromSeconds(3);

    /// <summary>
    /// How long the client tries to connect or reconnect before it fails, not counting time in a login queue. Unless it is set, a login
    /// has one minute, and a reconnect has an hour, so that players come back by themselves after the mesh was stopped for an upgrade.
    /// </summary>
    public TimeSpan SearchMax { get; init => field = ReconnectMax = value; } = TimeSpan.FromMinutes(1);

    internal TimeSpan ReconnectMax { get; private init; } = TimeSpan.FromHours(1);

    /// <summary>The first pause between two tries; each further one is twice as long.</summary>
    internal TimeSpan BackOffMin { get; init; } = TimeSpan.FromMilliseconds(250);

    /// <summary>The longest pause between two tries.</summary>
    internal TimeSpan BackOffMax { get; init; } = TimeSpan.FromSeconds(3);

    /// <summary>How long a server that accepted the connection may take to welcome the player.</summary>
    internal TimeSpan WelcomeMax { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>How long the goodbye waits for the server's answer.</summary>
    internal TimeSpan LeaveMax { get; init; } = TimeSpan.FromSeconds(1.5);

    /// <summary>A connection without a sign of life for so long is closed by the transport.</summary>
    internal TimeSpan ConnectionSilenceMax { get; init; } = TimeSpan.FromSeconds(15);

    /// <summary>
    /// Connections besides the primary one: where eight regions meet, seven others may have owners of their own, and the backup is one more. At the bound the
    /// least needed is closed for a new one.
    /// </summary>
    internal int StandbysMax { get; init; } = 8;

    /// <summary>The additions to protocol 5 that the client offers. Tests play a plain client with none.</summary>
    internal ProtocolExtensions Extensions { get; init; } = ExtensionList.Known;

    /// <summary>Looks up the addresses of a host name.</summary>
    internal Func<string, CancellationToken, Task<IPAddress[]>> Resolve { get; init; } = Dns.GetHostAddressesAsync;

    /// <summary>Spreads the pauses between tries, and names the stream of chat lines.</summary>
    internal Random Random { get; init; } = Random.Shared;

    /// <summary>Replaces <see cref="Transport"/> with a simulated one. The client then opens no socket.</summary>
    internal OpenConnection? OpenConnection { get; init; }

    /// <summary>Whether the client decodes other players and bodies. The members of a simulated crowd save that time.</summary>
    internal bool SeesOthers { get; init; } = true;

    /// <summary>The transport of the game traffic. The default is <see cref="GameTransport.Native"/>.</summary>
    public GameTransport Transport { get; init; }

    /// <summary>
    /// The game that this client shows. Without one, or in a world that runs another, the client sees none of the game's entities,
    /// items, pieces and plants. Its player is still under the game's rules, but walks through plants.
    /// </summary>
    public GameDefinition? Game { get; init; }

    /// <summary>
    /// Whether a login fails with <see cref="ProblemReason.OtherGame"/> if the world runs another game than <see cref="Game"/>, or lacks
    /// or contradicts one of its items, entity types, components, actions or fields. A world that has more, or runs no game, fits.
    /// </summary>
    public bool RequireMatchingGame { get; init; }

    /// <summary>
    /// Whether to request the gateway's UDP relay, for networks that cannot reach the game servers directly. A gateway may also assign it unrequested.
    /// </summary>
    public bool UseRelay { get; init; }

    /// <summary>Creates the client's socket. Replace the default <see cref="UdpSocket"/> to simulate loss or delay.</summary>
    public Func<IDatagramSocket> OpenSocket { get; init; } = () => new UdpSocket();

    /// <summary>
    /// Creates the terrain that the client uses for prediction. Clients that are stepped on the same thread may share one, including its loaded chunks and the
    /// edits that any of them receives.
    /// </summary>
    public Func<Planet, VoxelField> OpenGround { get; init; } = planet => new VoxelField(planet);
}
