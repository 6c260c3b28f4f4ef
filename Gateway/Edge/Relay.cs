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

    // The label is longer than the route that it replaces: received a little into the buffer, a datagram stays where it is.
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
        _outside = new DatagramPort(_endpoints.Host, _ => metrics.Count(RelayFate.SocketError));
        _inside = new DatagramPort(_endpoints.Host, _ => metrics.Count(RelayFate.SocketError));
        _toServers = new Thread(PassToServers) { Name = "To servers", IsBackground = true };
        _toPlayers = new Thread(PassToPlayers) { Name = "To players", IsBackground = true };
    }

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

    private void PassToServers()
    {
        var buffer = new byte[Offset + TransportLimits.DatagramBytesMax + 1];
        var (from, to) = (_outside.NewAddress(), _inside.NewAddress());
        while (_outside.Receive(buffer.AsSpan(Offset), from) is >= 0 and var length)
        {
            if (length > 0)
                _metrics.Count(PassToServer(buffer.AsSpan(0, Offset + length), from, to));
        }
    }

    private RelayFate PassToServer(Span<byte> buffer, SocketAddress from, SocketAddress to)
    {
        if (!RelayRoute.TryRead(buffer[Offset..], out var route))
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
        _seal.Label(player, buffer);
        _inside.Send(buffer, to);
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

    private void PassToPlayers()
    {
        var buffer = new byte[RelayLabel.Size + TransportLimits.DatagramBytesMax];
        var (from, to) = (_inside.NewAddress(), _outside.NewAddress());
        while (_inside.Receive(buffer, from) is >= 0 and var length)
        {
            if (length > 0)
                _metrics.Count(PassToPlayer(buffer.AsSpan(0, length), to));
        }
    }

    private RelayFate PassToPlayer(ReadOnlySpan<byte> datagram, SocketAddress to)
    {
        if (!_seal.TryRead(datagram, out var player) || !player.Fits(to.Family))
            return RelayFate.ForgedLabel;

        player.CopyTo(to);
        _outside.Send(datagram[RelayLabel.Size..], to);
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
