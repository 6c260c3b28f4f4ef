using System.Collections.Concurrent;
using Google.Protobuf;
using Grpc.Core;
using Grpc.Net.Client;
using Microsoft.Extensions.Options;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.GameServer.Mesh;
using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.ServiceDefaults;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.World;
using Wire = PlanetarySurvival.Contracts.Mesh;

namespace PlanetarySurvival.GameServer.Peers;

/// <summary>
/// The links to the servers in the <see cref="LinkPlan"/>: one each, opened by the one with the lower name. Only the incarnation that the map names is
/// talked to, so a restarted server replaces its former self, and a former self is refused.
/// </summary>
internal sealed partial class PeerLinks : BackgroundService
{
    private const string PlanetHeader = "planet";

    private readonly ServerIdentity _identity;
    private readonly string _planet;
    private readonly LinkVersions _versions;
    private readonly LinkPlan _plan;
    private readonly MeshInbox _mesh;
    private readonly Simulation.Simulation _simulation;
    private readonly TickTimer _timer;
    private readonly ServerMetrics _metrics;
    private readonly ILogger<PeerLinks> _logger;
    private readonly string _secret;
    private readonly BufferPool _buffers = new();
    private readonly ConcurrentDictionary<string, PeerLink> _links = new(StringComparer.Ordinal);
    // Bounded by the limits of each link.
    private readonly BoundedQueue<PeerEvent> _inbound = new(int.MaxValue);
    private readonly Lock _lock = new();
    private readonly Dictionary<(string Peer, Guid Incarnation), CancellationTokenSource> _dialled = [];
    // By peer, the incarnation whose mismatch has been logged: it is dialled again every second.
    private readonly Dictionary<string, Guid> _mismatched = new(StringComparer.Ordinal);
    private volatile PeerLink[] _open = [];
    private CancellationToken _stopping = CancellationToken.None;

    public PeerLinks(
        ServerIdentity identity, LinkVersions versions, Planet planet, MeshInbox mesh, IOptions<MeshSecretOptions> secret, ServerMetrics metrics,
        Simulation.Simulation simulation, TickTimer timer, ILogger<PeerLinks> logger)
    {
        _planet = FormattableString.Invariant($"seed {planet.Seed}, radius {planet.RadiusMetres}");
        (_identity, _versions, _mesh, _metrics, _logger) = (identity, versions, mesh, metrics, logger);
        _simulation = simulation;
        _timer = timer;
        _secret = secret.Value.Secret;
        _plan = new LinkPlan(identity.Name);
    }

    /// <summary>Links that work now.</summary>
    public IReadOnlyList<PeerLink> Links => _open;

    /// <summary>Gives the simulation what arrived since the last tick. Called by the tick thread.</summary>
    public void DrainInto(Simulation.Simulation simulation)
    {
        foreach (var open in _open)
            simulation.PeerBacklog(open.Peer, open.OutboundBytes);

        // What arrives meanwhile waits for the next tick.
        for (var left = _inbound.Count; left > 0 && TryTake(out var inbound); left--)
        {
            var link = inbound.Link;
            switch (inbound.Kind)
            {
                case PeerEventKind.Up:
                    simulation.PeerUp(link.Peer, link.Incarnation);
                    break;
                case PeerEventKind.Frame when link.IsUpForSimulation:
                    simulation.PeerMessage(link.Peer, link.Incarnation, inbound.Content);
                    break;
                case PeerEventKind.Down:
                    simulation.PeerDown(link.Peer, link.Incarnation);
                    break;
            }
        }
    }

    /// <summary>The next thing that happened on a link, in order. Called by the tick thread.</summary>
    public bool TryTake(out PeerEvent inbound)
    {
        if (!_inbound.TryDequeue(out inbound))
            return false;

        var link = inbound.Link;
        if (inbound.Kind == PeerEventKind.Frame)
        {
            Interlocked.Decrement(ref link.InboundFrames);
            Interlocked.Add(ref link.InboundBytes, -inbound.Payload.Length);
        }
        else
        {
            link.IsUpForSimulation = inbound.Kind == PeerEventKind.Up;
        }

        return true;
    }

    /// <summary>Sends a frame if there is a link. Called by the tick thread, which calls <see cref="Flush"/> last.</summary>
    public void Send(string peer, ReadOnlySpan<byte> content)
    {
        // A link that the simulation has not been told of yet must not carry what was meant for the one before it.
        if (!_links.TryGetValue(peer, out var link) || !link.IsUpForSimulation)
            _metrics.PacketDropped(DropReason.NoLink);
        else if (!link.TrySend(content))
            _metrics.PacketDropped(DropReason.PeerQueueFull);
    }

    /// <summary>Wakes the writers of all that was sent. Called by the tick thread.</summary>
    public void Flush()
    {
        foreach (var link in _open)
            link.Flush();
    }

    /// <summary>Serves a stream that a peer opened. Returns when it has ended.</summary>
    public async Task AcceptAsync(
        IAsyncStreamReader<Wire.PeerFrame> reader, IServerStreamWriter<Wire.PeerFrame> writer, Metadata headers, CancellationToken cancellation)
    {
        var hello = await ReadHelloAsync(reader, cancellation);
        if (string.CompareOrdinal(hello.Server, _identity.Name) >= 0)
            throw new RpcException(new Status(StatusCode.InvalidArgument, $"{_identity.Name} must open the link to {hello.Server}: the lower name connects."));
        if (!IsCurrent(hello.Server, hello.Incarnation))
        {
            throw new RpcException(new Status(
                StatusCode.FailedPrecondition, $"The region map does not list {hello.Server} with incarnation {hello.Incarnation}."));
        }

        // The database refuses a server with another planet. While it is away, such a server must not become a replica and be promoted.
        if (headers.GetValue(PlanetHeader) is { } planet && planet != _planet)
        {
            if (IsFirstMismatch(hello.Server, hello.Incarnation))
                Log.PlanetMismatch(_logger, hello.Server, planet, _planet);
            throw new RpcException(new Status(StatusCode.FailedPrecondition, $"Planet mismatch: {_identity.Name} has the planet with {_planet}."));
        }

        var offered = LinkVersions.In(headers) ?? new VersionRange(hello.Version, hello.Version);
        if (_versions.Range.NewestShared(offered) is not { } version)
        {
            WarnOfMismatch(hello.Server, hello.Incarnation, offered);
            var problem = $"{_identity.Name} supports link version {_versions.Range}, {hello.Server} supports {offered}.";
            throw new RpcException(new Status(StatusCode.FailedPrecondition, problem), _versions.ToMetadata());
        }

        if (!await TryRunAsync(hello with { Version = version }, reader, writer, greet: true, cancellation))
            throw new RpcException(new Status(StatusCode.Unavailable, $"{_identity.Name} cannot accept a link from {hello.Server} now."));
    }

    /// <inheritdoc/>
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        _stopping = stoppingToken;
        _mesh.MapChanged += Follow;
        Follow();

        using var timer = new PeriodicTimer(PeerLimits.PingInterval);
        try
        {
            while (await timer.WaitForNextTickAsync(stoppingToken))
            {
                foreach (var link in _open)
                    link.Beat();
                Follow();
            }
        }
        catch (OperationCanceledException)
        {
            // The server stops.
        }

        _mesh.MapChanged -= Follow;
        CloseAll();
    }

    /// <summary>Ends all links.</summary>
    public void CloseAll()
    {
        foreach (var link in _open)
            link.Break();
    }

    // Dials the servers that are needed, and ends the links to those that no longer are.
    private void Follow()
    {
        lock (_lock)
        {
            var map = _mesh.Map;
            var now = TimeSpan.FromMicroseconds(MonotonicClock.NowMicroseconds);
            _plan.Update(map, now);
            foreach (var peer in _simulation.Status.Links)
                _plan.Add(peer, now);
            foreach (var link in _open)
            {
                if (map.Server(link.Peer) is not { } server || server.Incarnation != link.Incarnation)
                    link.Break();
            }

            var wanted = map.Servers
                .Where(server => server.Alive && _plan.Needs(server.Name) && string.CompareOrdinal(_identity.Name, server.Name) < 0)
                .ToDictionary(server => (server.Name, server.Incarnation));

            foreach (var (dialled, stop) in _dialled.ToArray())
            {
                if (!wanted.ContainsKey(dialled))
                {
                    _dialled.Remove(dialled);
                    stop.Cancel();
                    stop.Dispose();
                }
            }

            foreach (var (key, server) in wanted)
            {
                if (_dialled.ContainsKey(key) || _stopping.IsCancellationRequested)
                    continue;

                var stop = CancellationTokenSource.CreateLinkedTokenSource(_stopping);
                _dialled.Add(key, stop);
                _ = Task.Run(() => KeepDiallingAsync(server, stop.Token), CancellationToken.None);
            }
        }
    }

    private async Task KeepDiallingAsync(ServerView server, CancellationToken cancellation)
    {
        using var channel = MeshChannel.Create(server.Grpc, _secret);
        var pause = PeerLimits.RedialMin;
        while (!cancellation.IsCancellationRequested)
        {
            if (await DialAsync(channel, server, cancellation))
                pause = PeerLimits.RedialMin;
            else
                pause = pause * 2 < PeerLimits.RedialMax ? pause * 2 : PeerLimits.RedialMax;

            await Task.Delay(pause, cancellation).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    // False if no link came about.
    private async Task<bool> DialAsync(GrpcChannel channel, ServerView server, CancellationToken cancellation)
    {
        try
        {
            var headers = _versions.ToMetadata();
            headers.Add(PlanetHeader, _planet);
            using var call = new Wire.GameServer.GameServerClient(channel).Link(headers, cancellationToken: cancellation);
            await call.RequestStream.WriteAsync(Hello(_versions.Range.Max), cancellation);
            var hello = await ReadHelloAsync(call.ResponseStream, cancellation);
            if (hello.Server != server.Name || hello.Incarnation != server.Incarnation)
                return false;
            if (_versions.Range.Contains(hello.Version))
                return await TryRunAsync(hello, call.ResponseStream, call.RequestStream, greet: false, cancellation);

            WarnOfMismatch(server.Name, server.Incarnation, new VersionRange(hello.Version, hello.Version));
            return false;
        }
        catch (RpcException refusal) when (LinkVersions.In(refusal.Trailers) is { } spoken)
        {
            WarnOfMismatch(server.Name, server.Incarnation, spoken);
            return false;
        }
        catch (Exception exception) when (exception is RpcException or OperationCanceledException or InvalidOperationException or IOException)
        {
            if (!cancellation.IsCancellationRequested)
                Log.NotReached(_logger, server.Name, exception.Message);
            return false;
        }
    }

    private void WarnOfMismatch(string peer, Guid incarnation, VersionRange spoken)
    {
        if (IsFirstMismatch(peer, incarnation))
            Log.VersionMismatch(_logger, peer, spoken, _versions.Range);
    }

    private bool IsFirstMismatch(string peer, Guid incarnation)
    {
        lock (_lock)
        {
            var isFirst = _mismatched.GetValueOrDefault(peer) != incarnation;
            _mismatched[peer] = incarnation;
            return isFirst;
        }
    }

    // False if the link may not be opened.
    private async Task<bool> TryRunAsync(
        PeerHello hello, IAsyncStreamReader<Wire.PeerFrame> reader, IAsyncStreamWriter<Wire.PeerFrame> writer, bool greet,
        CancellationToken cancellation)
    {
        var link = new PeerLink(hello.Server, hello.Incarnation, _buffers, Receive) { Version = hello.Version };
        if (!await TryOpenAsync(link, cancellation))
            return false;

        Log.Up(_logger, link.Peer, link.Incarnation, link.Version);
        try
        {
            // The dialling side begins when it reads this: not before the link is open here.
            if (greet)
                await writer.WriteAsync(Hello(link.Version), cancellation);
            await link.RunAsync(reader, writer, cancellation);
        }
        finally
        {
            Close(link);
        }

        Log.Down(_logger, link.Peer, link.Incarnation);
        return true;
    }

    // Takes the place of an older link to the same server, whose end the simulation hears of first.
    private async Task<bool> TryOpenAsync(PeerLink link, CancellationToken cancellation)
    {
        if (_links.TryGetValue(link.Peer, out var old))
        {
            old.Break();
            await old.Ended.WaitAsync(cancellation);
        }

        lock (_lock)
        {
            if (_stopping.IsCancellationRequested || !IsCurrent(link.Peer, link.Incarnation) || _links.ContainsKey(link.Peer))
                return false;

            _links[link.Peer] = link;
            _open = [.. _links.Values];
            _inbound.EnqueueAlways(new PeerEvent(link, PeerEventKind.Up, default));
            return true;
        }
    }

    private void Close(PeerLink link)
    {
        lock (_lock)
        {
            _links.TryRemove(new KeyValuePair<string, PeerLink>(link.Peer, link));
            _open = [.. _links.Values];
            _inbound.EnqueueAlways(new PeerEvent(link, PeerEventKind.Down, default));
        }

        link.Break();
        link.MarkEnded();
    }

    // False if the queue is full: the link must end.
    private bool Receive(PeerLink link, ReadOnlyMemory<byte> payload)
    {
        if (link.IsInboundBehind && _simulation.IsDroppable(payload.Span[1..]))
        {
            _metrics.PacketDropped(DropReason.PeerBehind);
            return true;
        }

        var frames = Interlocked.Increment(ref link.InboundFrames);
        var bytes = Interlocked.Add(ref link.InboundBytes, payload.Length);
        _inbound.EnqueueAlways(new PeerEvent(link, PeerEventKind.Frame, payload));
        if (_simulation.IsUrgent(payload.Span[1..]))
            _timer.Wake();
        if (frames <= PeerLimits.InboundFramesMax && bytes <= PeerLimits.InboundBytesMax)
            return true;

        _metrics.PacketDropped(DropReason.PeerQueueFull);
        return false;
    }

    private bool IsCurrent(string peer, Guid incarnation) => _mesh.Map.Server(peer) is { } server && server.Incarnation == incarnation;

    private Wire.PeerFrame Hello(int version)
    {
        Span<byte> bytes = stackalloc byte[PeerHello.SizeMax];
        var length = new PeerHello(_identity.Name, _identity.Incarnation, version).Write(bytes);
        return new Wire.PeerFrame { Payload = ByteString.CopyFrom(bytes[..length]) };
    }

    private static async Task<PeerHello> ReadHelloAsync(IAsyncStreamReader<Wire.PeerFrame> reader, CancellationToken cancellation)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        timeout.CancelAfter(PeerLimits.HelloTimeout);
        if (!await reader.MoveNext(timeout.Token) || !PeerHello.TryRead(reader.Current.Payload.Span, out var hello))
            throw new RpcException(new Status(StatusCode.InvalidArgument, "The first frame is no hello."));

        return hello;
    }

    private static partial class Log
    {
        [LoggerMessage(2160, LogLevel.Information, "The link to {Peer} (incarnation {Incarnation}) is up, with link version {Version}.")]
        public static partial void Up(ILogger logger, string peer, Guid incarnation, int version);

        [LoggerMessage(2161, LogLevel.Warning,
            "No link to {Peer}: its planet has {PeerPlanet}, this server's has {OwnPlanet} (Planet:Seed, Planet:RadiusMetres).")]
        public static partial void PlanetMismatch(ILogger logger, string peer, string peerPlanet, string ownPlanet);

        [LoggerMessage(2162, LogLevel.Warning, "No link to {Peer}: it supports link version {PeerVersions}, this server supports {OwnVersions}.")]
        public static partial void VersionMismatch(ILogger logger, string peer, VersionRange peerVersions, VersionRange ownVersions);

        [LoggerMessage(2163, LogLevel.Information, "The link to {Peer} (incarnation {Incarnation}) is down.")]
        public static partial void Down(ILogger logger, string peer, Guid incarnation);

        [LoggerMessage(2164, LogLevel.Debug, "Cannot connect to {Peer}: {Problem}")]
        public static partial void NotReached(ILogger logger, string peer, string problem);
    }
}
