using System.Buffers.Binary;
using System.Net;
using System.Numerics;
using PlanetarySurvival.Bots.Motion;
using PlanetarySurvival.Client;
using PlanetarySurvival.Client.Links;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Contracts.Transport;
using PlanetarySurvival.Simulation.Players;

namespace PlanetarySurvival.Simulation.Tests.Links;

/// <summary>A <see cref="GameClient"/> of a <see cref="LinkRig"/>, with its link. It is also the client's socket and its gateway.</summary>
internal sealed class LinkPlayer : HttpMessageHandler, IDatagramSocket
{
    private readonly LinkRig _rig;
    private readonly DelayLine _up;
    private readonly DelayLine _down;
    private readonly TrackedMotion _motion;
    private readonly Dictionary<long, TimeSpan> _madeAt = [];
    private readonly byte[] _datagram = new byte[TransportLimits.DatagramBytesMax];
    private TimeSpan _frameAt;
    private ulong _session;

    public LinkPlayer(LinkRig rig, PlayerId id, NetworkConditions conditions, int seed, bool isReleased)
    {
        _rig = rig;
        _up = new DelayLine(new LinkDirection(conditions, isUp: true, seed));
        _down = new DelayLine(new LinkDirection(conditions, isUp: false, seed));
        _motion = new TrackedMotion((ulong)seed);
        _frameAt = rig.Now + TimeSpan.FromMilliseconds(seed * 3.7 % 11);
        Id = id;
        Play = LookAround;
        var options = new GameClientOptions
        {
            Game = rig.ClientGame,
            OpenSocket = () => this,
            Extensions = isReleased ? ProtocolExtensions.None : new GameClientOptions().Extensions,
        };
        Client = new GameClient(new PlayerLogin(new GatewayClient(new Uri("http://gateway.invalid"), this), "ada", "a password"), options, rig);
        Client.Connect();
    }

    public PlayerId Id { get; }

    public GameClient Client { get; }

    public LinkDirection Up => _up.Direction;

    public LinkDirection Down => _down.Direction;

    public NetworkConditions Conditions { set => Up.Conditions = Down.Conditions = value; }

    public NetworkAddress Address { get; private set; } = NetworkAddress.From([192, 0, 2, 7], 40_000);

    public double FramesPerSecond { get; set; } = ProtocolLimits.TickRate;

    /// <summary>What the game does in each frame.</summary>
    public Action Play { get; set; }

    public Action? AfterFrame { get; set; }

    /// <summary>For each frame, the age in seconds of the newest input that a snapshot has confirmed.</summary>
    public List<double> Lags { get; } = [];

    /// <summary>What its server has of it.</summary>
    public Player State => _rig.Servers.Single(server => server.Name == Client.Server).Simulation.Players[Id];

    /// <summary>One step of a player in a headset who stands and talks with its hands. The head steers the heading, as in Play.</summary>
    public void LookAround()
    {
        Client.Pose = _motion.Next(0, MotionKind.Gesture);
        var head = Client.Pose.Head.ToPose().Rotation;
        var (yaw, pitch) = Client.Heading(Vector3.Transform(Vector3.UnitZ, new Quaternion(head.X, head.Y, head.Z, head.W)));
        Client.Step(new PlayerInput(0, 0, yaw, pitch, PlayerButtons.None));
        Client.Frame();
    }

    /// <summary>From now on it walks back and forth across the border between the servers.</summary>
    public void Commute(double metres)
    {
        var right = (sbyte)-127;
        Play = () =>
        {
            var x = (double)Client.Position.X / WorldPosition.UnitsPerMetre;
            right = (sbyte)(x < -metres ? 127 : x > metres ? -127 : right);
            Client.Step(new PlayerInput(right, 0, 0, 0, PlayerButtons.None));
            Client.Frame();
        };
    }

    /// <summary>Runs the rig for a while, and returns the median lag of that time.</summary>
    public double MedianLag(double seconds)
    {
        Lags.Clear();
        _rig.Run(seconds);
        return Lags.Order().ElementAt(Lags.Count / 2);
    }

    /// <summary>Runs the rig for a while, and returns the rate of one direction with IP and UDP headers.</summary>
    public double KilobitsPerSecond(LinkDirection direction, double seconds)
    {
        var before = direction.BytesSent;
        _rig.Run(seconds);
        return (direction.BytesSent - before) * 8 / 1000.0 / seconds;
    }

    public void Step()
    {
        while (_up.Take(_datagram, _rig.Now, out var to) is > 0 and var length)
        {
            var port = BinaryPrimitives.ReadUInt16BigEndian(to!.Buffer.Span[2..]);
            Array.Find(_rig.Servers, server => server.Port == port)!.Receive(_datagram.AsSpan(0, length), this);
        }

        if (_rig.Now < _frameAt)
            return;

        _frameAt += TimeSpan.FromSeconds(1 / FramesPerSecond);
        Play();
        AfterFrame?.Invoke();

        // The request runs in real time, during which the rig's clock must stand still.
        Client.PendingTicket?.Wait();
        for (var input = Client.Statistics.InputsMade; input > 0 && _madeAt.TryAdd(input, _rig.Now);)
            input--;
        if (_madeAt.TryGetValue(Client.Statistics.InputsApplied, out var madeAt))
            Lags.Add((_rig.Now - madeAt).TotalSeconds);
    }

    public void Deliver(ReadOnlySpan<byte> datagram) => _down.TryAdd(datagram, null, _rig.Now);

    void IDatagramSocket.Send(ReadOnlySpan<byte> datagram, SocketAddress to) => _up.TryAdd(datagram, to, _rig.Now);

    int IDatagramSocket.Receive(Span<byte> buffer) => _down.Take(buffer, _rig.Now, out _);

    /// <summary>Datagrams to the former address are lost from now on.</summary>
    public void Rebind() => Address = Address with { Port = (ushort)(Address.Port + 1) };

    protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        var server = Array.Find(_rig.Servers, server => server.Simulation.Players.Contains(Id)) ?? _rig.OwnerOf(_rig.Places[Id]);
        var (ticket, secret) = server.TicketFor(Id, ++_session, standby: false);
        var expires = DateTimeOffset.MaxValue;
        object answer = request.RequestUri!.AbsolutePath == "/v1/tickets"
            ? new { server = server.Name, host = "127.0.0.1", server.Port, ticket, secret = secret.ToArray(), expires, session = _session, player = $"{Id}" }
            : new { token = "token", expires, refresh = "refresh" };
        var status = request.Method == HttpMethod.Post ? HttpStatusCode.OK : HttpStatusCode.NotFound;
        return Task.FromResult(new HttpResponseMessage(status) { Content = JsonContent.Create(answer) });
    }

    protected override void Dispose(bool disposing)
    {
        Client.Dispose();
        base.Dispose(disposing);
    }
}
