using System.Net;
using System.Net.Sockets;
using Microsoft.Extensions.Options;
using PlanetarySurvival.ServiceDefaults;

namespace PlanetarySurvival.GameServer.Query;

/// <summary>
/// The UDP side of the query port. Who has not proved by a challenge to receive at its address gets nothing but the challenge; what cannot be read is not
/// answered at all.
/// </summary>
internal sealed partial class SourceQuerySocket(
    QueryAnswers answers, IOptions<EndpointOptions> endpoints, TimeProvider time, ILogger<SourceQuerySocket> logger) : BackgroundService
{
    private readonly AddressChallenge _challenge = new();

    // Apart, so that whoever sends under false addresses can use up only what the honest ones there need once in half a minute.
    private readonly AddressBudgets _challenges = new();
    private readonly AddressBudgets _answers = new();
    private Socket? _socket;
    private int _answered;

    /// <inheritdoc/>
    public override async Task StartAsync(CancellationToken cancellationToken)
    {
        var (host, port) = (endpoints.Value.Host, endpoints.Value.Query);
        var address = host switch { "*" => IPAddress.IPv6Any, "localhost" => IPAddress.Loopback, _ => IPAddress.Parse(host) };
        try
        {
            _socket = new Socket(address.AddressFamily, SocketType.Dgram, ProtocolType.Udp);
            if (host == "*")
                _socket.DualMode = true;
            _socket.Bind(new IPEndPoint(address, port));
        }
        catch (SocketException exception)
        {
            throw new InvalidOperationException(
                $"Cannot open UDP port {port} on {host} ({exception.SocketErrorCode}). Set Endpoints:Query to another port.", exception);
        }

        await base.StartAsync(cancellationToken);
    }

    /// <inheritdoc/>
    public override void Dispose()
    {
        _socket?.Dispose();
        base.Dispose();
    }

    /// <inheritdoc/>
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var buffer = new byte[QueryLimits.DatagramBytesMax];
        var anyone = new IPEndPoint(_socket!.AddressFamily == AddressFamily.InterNetworkV6 ? IPAddress.IPv6Any : IPAddress.Any, 0);
        while (!stoppingToken.IsCancellationRequested)
        {
            try
            {
                var received = await _socket.ReceiveFromAsync(buffer, SocketFlags.None, anyone, stoppingToken);
                var from = (IPEndPoint)received.RemoteEndPoint;
                foreach (var datagram in Answer(buffer.AsSpan(0, received.ReceivedBytes), from))
                    await _socket.SendToAsync(datagram, SocketFlags.None, from, stoppingToken);
            }
            catch (OperationCanceledException)
            {
                return;
            }
            catch (SocketException exception)
            {
                // A datagram over the limit, or an answer that cannot be delivered: the next one is another matter.
                Log.Failed(logger, exception.SocketErrorCode);
            }
        }
    }

    private IEnumerable<byte[]> Answer(ReadOnlySpan<byte> datagram, IPEndPoint from)
    {
        var now = time.GetUtcNow().ToUnixTimeSeconds();
        if (!SourceQuery.TryRead(datagram, out var question, out var challenge))
            return [];
        if (!_challenge.Proves(challenge, from, now))
            return _challenges.TrySpend(from.Address, now) ? [SourceQuery.Challenge(_challenge.For(from, now))] : [];

        return _answers.TrySpend(from.Address, now) ? SourceQuery.Datagrams(answers.Answer(question), ++_answered) : [];
    }

    private static partial class Log
    {
        [LoggerMessage(2180, LogLevel.Debug, "A server query failed: {Error}.")]
        public static partial void Failed(ILogger logger, SocketError error);
    }
}
