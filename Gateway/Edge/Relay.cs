using System.Net;
using Microsoft.Extensions.Options;
using PlanetarySurvival.Contracts.Transport;
using PlanetarySurvival.ServiceDefaults;

namespace PlanetarySurvival.Gateway.Edge;

/// <summary>
/// Passes players' datagrams on to game servers and answers back, with one thread each way, and remembers nothing of anybody: a datagram from a player says
/// where it wants to go and one from a server to whom. So any relay can take over from any other between two datagrams.
/// </summary>
internal sealed partial class Relay : IHostedService, IDisposable
{
    /// <summary>A player sends 90 a second, and more while it comes in or has been held up.</summary>
    public const int PlayerDatagramsPerSecond = 500;

    /// <summary>So many may come at once, after they were held up on the way.</summary>
    public const int PlayerDatagramsAtOnce = 1000;

    // The label is longer than the route that it replaces.
    private const int Offset = RelayLabel.Size - RelayRoute.Size;
    private const int BudgetPlaces = 1 << 16;

    private static readonly TimeSpan LingerIdleTimeout = TimeSpan.FromSeconds(2);

    private readonly EndpointOptions _endpoints;
    private readonly RelayServers _servers;
    private readonly RelayMetrics _metrics;
    private readonly TimeProvider _time;
    private readonly ILogger<Relay> _logger;
    private readonly int _perAddress;
    private readonly TimeSpan _lingerMax;
    private readonly RelaySeal _seal;
    private readonly TrafficBudget _budget = new((ulong)Random.Shared.NextInt64(), BudgetPlaces);
    private readonly byte[] _labelled = new byte[Offset + TransportLimits.DatagramBytesMax + 1];
    private readonly DatagramPort _outside;
    private readonly DatagramPort _inside;
    private readonly Thread _toServers;
    private readonly Thread _toPlayers;

    public Relay(
        IOptions<EdgeOptions> edge, IOptions<EndpointOptions> endpoints, IOptions<TicketOptions> tickets, RelayServers servers, RelayMetrics metrics,
        TimeProvider time, ILogger<Relay> logger)
    {
        (_endpoints, _servers, _metrics, _time, _logger) = (endpoints.Value, servers, metrics, time, logger);
        (_perAddress, _lingerMax, _seal) = (edge.Value.AddressDatagramsPerSecond, edge.Value.LingerMax, new RelaySeal(tickets.Value.Secret));
        _outside = new DatagramPort(_endpoints.Host, _ => metrics.Count(RelayFate.SocketError), _endpoints.BatchDatagrams);
        _inside = new DatagramPort(_endpoints.Host, _ => metrics.Count(RelayFate.SocketError), _endpoints.BatchDatagrams);
        _toServers = new Thread(PassToServers) { Name = "To servers", IsBackground = true };
        _toPlayers = new Thread(PassToPlayers) { Name = "To players", IsBackground = true };
    }

    private delegate RelayFate Passing(ReadOnlySpan<byte> datagram, SocketAddress from, SocketAddress to, DatagramWriter writer);

    /// <inheritdoc/>
    public Task StartAsync(CancellationToken cancellationToken)
    {
        if (_endpoints.Edge is not { } port)
            return Task.CompletedTask;

        _outside.Bind(port, nameof(EndpointOptions.Edge));
        _inside.Bind(0, nameof(EndpointOptions.Edge));
        _toServers.Start();
        _toPlayers.Start();
        Log.Listening(_logger, _endpoints.Host, port);
        return Task.CompletedTask;
    }

    /// <summary>Waits until the players have moved to other relays. The HTTP server has already stopped, so readiness probes fail meanwhile.</summary>
    public async Task StopAsync(CancellationToken cancellationToken)
    {
        if (_lingerMax > TimeSpan.Zero)
        {
            Log.Lingering(_logger, _lingerMax.TotalSeconds);
            if (!await BecomesIdleAsync(cancellationToken))
                Log.StoppedInUse(_logger);
        }

        Dispose();
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _outside.Dispose();
        _inside.Dispose();
        if (_toServers.IsAlive)
            _toServers.Join();
        if (_toPlayers.IsAlive)
            _toPlayers.Join();
    }

    private async Task<bool> BecomesIdleAsync(CancellationToken cancellationToken)
    {
        var (began, forwarded) = (_time.GetTimestamp(), 0L);
        while (forwarded != _metrics[RelayFate.ToServer])
        {
            if (_time.GetElapsedTime(began) >= _lingerMax || cancellationToken.IsCancellationRequested)
                return false;

            forwarded = _metrics[RelayFate.ToServer];
            await Task.Delay(LingerIdleTimeout, _time, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        return true;
    }

    private void PassToServers() => Pass(_outside, _inside, TransportLimits.DatagramBytesMax + 1, PassToServer);

    private void PassToPlayers() => Pass(_inside, _outside, RelayLabel.Size + TransportLimits.DatagramBytesMax, PassToPlayer);

    /// <summary>What arrives together leaves together, so batches grow with the load and add no delay.</summary>
    private void Pass(DatagramPort source, DatagramPort target, int bytesMax, Passing pass)
    {
        var (reader, writer, to) = (new DatagramReader(source, bytesMax), new DatagramWriter(target, Offset + bytesMax), target.NewAddress());
        while (true)
        {
            var isReceived = reader.TryReceive(wait: writer.Count == 0, out var datagram);
            if (!isReceived && writer.Count == 0)
                return;

            if (!datagram.IsEmpty)
                _metrics.Count(pass(datagram, reader.From, to, writer));
            if (writer.Count > 0 && (!isReceived || writer.IsFull || reader.IsDrained))
                writer.Flush(wait: true);
        }
    }

    private RelayFate PassToServer(ReadOnlySpan<byte> datagram, SocketAddress from, SocketAddress to, DatagramWriter writer)
    {
        if (!RelayRoute.TryRead(datagram, out var route))
            return RelayFate.Malformed;
        if (!_seal.IsGenuine(route.Pass))
            return RelayFate.Forged;
        if (route.Pass.Expires <= _time.GetUtcNow().ToUnixTimeSeconds())
            return RelayFate.Expired;

        var player = NetworkAddress.From(from);
        if (!MayPass(player, route.Pass.Holder))
            return RelayFate.TooMany;
        if (!_servers.TryFind(route.Server, out var server) || !server.Fits(to.Family))
            return RelayFate.UnknownServer;

        server.CopyTo(to);
        var labelled = _labelled.AsSpan(0, Offset + datagram.Length);
        datagram.CopyTo(labelled[Offset..]);
        _seal.Label(player, labelled);
        writer.Add(labelled, to);
        return RelayFate.ToServer;
    }

    // A player's budget is one for each address: who overhears a pass uses up nothing of its holder's.
    private bool MayPass(in NetworkAddress player, uint holder)
    {
        var now = _time.GetTimestamp() / (_time.TimestampFrequency / 1_000_000);
        var (high, low) = player.Host;
        return _budget.TryTake((high ^ (ulong)holder << 32 ^ 1, low), PlayerDatagramsAtOnce, PlayerDatagramsPerSecond, now) &&
            _budget.TryTake((high, low), _perAddress, _perAddress, now);
    }

    private RelayFate PassToPlayer(ReadOnlySpan<byte> datagram, SocketAddress from, SocketAddress to, DatagramWriter writer)
    {
        if (!_seal.TryRead(datagram, out var player) || !player.Fits(to.Family))
            return RelayFate.ForgedLabel;

        player.CopyTo(to);
        if (datagram[RelayLabel.Size..] is [(byte)DatagramKind.RelayProbe, _, _, _, _])
            _inside.Send(datagram, from);
        else
            writer.Add(datagram[RelayLabel.Size..], to);
        return RelayFate.ToPlayer;
    }

    private static partial class Log
    {
        [LoggerMessage(4040, LogLevel.Information, "The UDP relay is listening on {Host}, port {Port}.")]
        public static partial void Listening(ILogger logger, string host, int port);

        [LoggerMessage(4041, LogLevel.Information, "The UDP relay keeps forwarding until its players have moved to other gateways, for up to {Seconds} s.")]
        public static partial void Lingering(ILogger logger, double seconds);

        [LoggerMessage(4042, LogLevel.Warning, "The UDP relay is stopping while players still use it, because Edge:LingerMax has passed. They will pause.")]
        public static partial void StoppedInUse(ILogger logger);
    }
}
