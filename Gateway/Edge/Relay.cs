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

    private static readonly TimeSpan LingerIdleTimeout = TimeSpan.FromSeconds(2);

    private readonly EndpointOptions _endpoints;
    private readonly RelayMetrics _metrics;
    private readonly TimeProvider _time;
    private readonly ILogger<Relay> _logger;
    private readonly TimeSpan _lingerMax;
    private readonly DatagramPort _outside;
    private readonly DatagramPort _inside;
    private readonly Thread _toServers;
    private readonly Thread _toPlayers;

    public Relay(
        IOptions<EdgeOptions> edge, IOptions<EndpointOptions> endpoints, IOptions<TicketOptions> tickets, RelayServers servers,
        RelayMetrics metrics, TimeProvider time, ILogger<Relay> logger, Action<TimeSpan>? sleep = null)
    {
        _endpoints = endpoints.Value;
        _metrics = metrics;
        _time = time;
        _logger = logger;
        _lingerMax = edge.Value.LingerMax;
        _outside = new DatagramPort(_endpoints.Host, _ => metrics.Count(RelayFate.SocketError), _endpoints.BatchDatagrams);
        _inside = new DatagramPort(_endpoints.Host, _ => metrics.Count(RelayFate.SocketError), _endpoints.BatchDatagrams);

        var seal = new RelaySeal(tickets.Value.Secret);
        var perAddress = edge.Value.AddressDatagramsPerSecond;
        var inbound = new InboundLane(_outside, _inside, seal, servers, perAddress, metrics, time, sleep ?? Thread.Sleep);
        _toServers = new Thread(inbound.Run) { Name = "To servers", IsBackground = true };
        _toPlayers = new Thread(new OutboundLane(_inside, _outside, seal, metrics).Run) { Name = "To players", IsBackground = true };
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
