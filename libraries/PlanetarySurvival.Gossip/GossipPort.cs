using System.Collections.Immutable;
using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Text;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using PlanetarySurvival.Gossip.Membership;
using PlanetarySurvival.ServiceDefaults;

namespace PlanetarySurvival.Gossip;

/// <summary>
/// The socket, the clock and the thread around <see cref="GossipNode"/>. A thread of its own: where the pool is exhausted, a process that lives
/// would seem dead.
/// </summary>
internal sealed partial class GossipPort(
    GossipIdentity identity, GossipView view, GossipMetrics metrics, TimeProvider time, IOptions<GossipOptions> options,
    IOptions<EndpointOptions> endpoints, IOptions<MeshSecretOptions> secret, ILogger<GossipPort> logger) : BackgroundService
{
    /// <summary>Datagrams that are read in a turn. If there are more, the thread rests a moment: a flood fills the socket, not the processor.</summary>
    public const int ReadsMax = 100;

    private static readonly TimeSpan Rest = TimeSpan.FromMilliseconds(10);

    private readonly GossipRules _rules = new();
    private ImmutableList<IPEndPoint> _seeds = [];
    private Socket? _socket;
    private bool _isDisplaced;

    /// <summary>Opens the port, if there is anybody to gossip with. Throws if it is taken.</summary>
    public override Task StartAsync(CancellationToken cancellationToken)
    {
        if (options.Value.Seeds.Count == 0)
            return Task.CompletedTask;

        if (!GossipRecord.IsName(Encoding.UTF8.GetBytes(identity.Name)))
            throw new InvalidOperationException(
                $"'{identity.Name}' is not a valid gossip name: use 1 to {GossipLimits.NameBytesMax} ASCII letters, digits, '-', '.' or '_'.");

        var listening = new IPEndPoint(Listening(), endpoints.Value.Gossip);
        try
        {
            _socket = new Socket(listening.AddressFamily, SocketType.Dgram, ProtocolType.Udp);
            _socket.Bind(listening);
        }
        catch (SocketException problem)
        {
            throw new InvalidOperationException($"Cannot open the gossip port {listening} (UDP): {problem.Message}", problem);
        }

        return base.StartAsync(cancellationToken);
    }

    /// <inheritdoc/>
    public override void Dispose()
    {
        // This cancels a thread that was not stopped, and waking it takes the socket.
        base.Dispose();
        _socket?.Dispose();
    }

    /// <inheritdoc/>
    protected override Task ExecuteAsync(CancellationToken stoppingToken) => Task.WhenAll(
        options.Value.Seeds.Select(seed => FindAsync(seed, stoppingToken))
            .Append(Task.Factory.StartNew(() => Run(_socket!, stoppingToken), CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default)));

    private IPAddress Listening()
    {
        if (IPAddress.TryParse(endpoints.Value.Host, out var address))
            return address;

        var isIPv6 = IPAddress.Parse(options.Value.Address).AddressFamily == AddressFamily.InterNetworkV6;
        return endpoints.Value.Host == "*"
            ? isIPv6 ? IPAddress.IPv6Any : IPAddress.Any
            : isIPv6 ? IPAddress.IPv6Loopback : IPAddress.Loopback;
    }

    // Where all start at once, names come late; until then the others are asked.
    private async Task FindAsync(string seed, CancellationToken stopping)
    {
        var isSaid = false;
        try
        {
            var address = await MemberAddress.TryParse(seed)!.ResolveAsync(
                problem =>
                {
                    if (!isSaid)
                        Log.NotResolved(logger, seed, problem);
                    isSaid = true;
                },
                stopping);
            ImmutableInterlocked.Update(ref _seeds, (seeds, found) => seeds.Add(found), address);
        }
        catch (OperationCanceledException) when (stopping.IsCancellationRequested)
        {
            // The program stops.
        }
    }

    private void Run(Socket socket, CancellationToken stopping)
    {
        using var seal = new GossipSeal(secret.Value.Secret);
        var address = new IPEndPoint(IPAddress.Parse(options.Value.Address), endpoints.Value.Gossip);
        var seed = BitConverter.ToUInt64(RandomNumberGenerator.GetBytes(sizeof(ulong)));
        var node = new GossipNode(identity.At(address), _rules, seed, Now);
        var revisionSeen = -1L;
        using var wakeAtEnd = stopping.Register(() => Send(socket, [], address));

        while (true)
        {
            socket.Poll(node.NextTickAfter, SelectMode.SelectRead);
            if (stopping.IsCancellationRequested)
                break;

            var isFlooded = Read(socket, seal, node);
            node.Seeds = Volatile.Read(ref _seeds);
            node.Tick(Now);
            Send(socket, seal, node);

            if (node.Revision != revisionSeen)
            {
                revisionSeen = node.Revision;
                Publish(node);
            }

            metrics.Health = node.Health;
            if (isFlooded)
                Thread.Sleep(Rest);
        }

        node.Leave();
        Send(socket, seal, node);
    }

    private TimeSpan Now => time.GetElapsedTime(0);

    private bool Read(Socket socket, GossipSeal seal, GossipNode node)
    {
        // One byte more than is allowed shows what was cut off.
        Span<byte> datagram = stackalloc byte[GossipLimits.DatagramBytesMax + 1];
        Span<byte> message = stackalloc byte[GossipLimits.MessageBytesMax];

        // Not while something is "available": an empty datagram has nothing, and would stay for ever.
        for (var i = 0; i < ReadsMax; i++)
        {
            if (!socket.Poll(0, SelectMode.SelectRead))
                return false;

            var length = socket.Receive(datagram, SocketFlags.None, out var problem);
            var opened = problem == SocketError.Success ? seal.Open(datagram[..length], message) : -1;
            metrics.Received(isGenuine: opened >= 0 && node.Receive(message[..opened], Now));
        }

        return true;
    }

    private void Send(Socket socket, GossipSeal seal, GossipNode node)
    {
        Span<byte> datagram = stackalloc byte[GossipLimits.DatagramBytesMax];
        foreach (var (to, message) in node.Outbox)
            Send(socket, datagram[..seal.Seal(message, datagram)], to);

        node.Outbox.Clear();
    }

    private void Send(Socket socket, ReadOnlySpan<byte> datagram, IPEndPoint to)
    {
        try
        {
            socket.SendTo(datagram, SocketFlags.None, to);
            metrics.Sent();
        }
        catch (SocketException problem)
        {
            // As good as lost on the way, which the protocol lives with.
            Log.NotSent(logger, to, problem.SocketErrorCode);
        }
    }

    private void Publish(GossipNode node)
    {
        foreach (var ((member, state), before) in view.Update(node.Members.Select(known => new GossipOpinion(known.Record.Member, known.Record.State))))
        {
            // Suspicions come and go where machines are busy.
            var isWorthALine = state != GossipState.Suspect && !(state == GossipState.Alive && before == GossipState.Suspect);
            if (member.Incarnation != identity.Incarnation)
                Log.Heard(logger, isWorthALine ? LogLevel.Information : LogLevel.Debug, member.Name, member.Incarnation, member.Address, state);
        }

        if (node.IsDisplaced && !_isDisplaced)
            Log.Displaced(logger, options.Value.Address, endpoints.Value.Gossip);
        _isDisplaced = node.IsDisplaced;
    }

    private static partial class Log
    {
        [LoggerMessage(EventId = 1200, Message = "Gossip member {Name} (incarnation {Incarnation}, {Address}) is now {State}.")]
        public static partial void Heard(ILogger logger, LogLevel level, string name, Guid incarnation, IPEndPoint address, GossipState state);

        [LoggerMessage(1201, LogLevel.Warning, "Cannot resolve the gossip seed {Seed} yet: {Problem}")]
        public static partial void NotResolved(ILogger logger, string seed, string problem);

        [LoggerMessage(1202, LogLevel.Debug, "Cannot send a gossip datagram to {Address}: {Problem}.")]
        public static partial void NotSent(ILogger logger, IPEndPoint address, SocketError problem);

        [LoggerMessage(1203, LogLevel.Error,
            "Another gossip member claims this process's address: both have the same Gossip:Address ({Address}) and port ({Port}).")]
        public static partial void Displaced(ILogger logger, string address, int port);
    }
}
