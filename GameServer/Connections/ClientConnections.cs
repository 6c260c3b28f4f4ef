using System.Collections.Concurrent;
using System.Security.Cryptography;
using Microsoft.Extensions.Options;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Tickets;
using PlanetarySurvival.Contracts.Transport;
using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.ServiceDefaults;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Players;

namespace PlanetarySurvival.GameServer.Connections;

/// <summary>
/// The clients' connections, as the tick thread sees them: it takes what has come and hands over what shall leave. Each <see cref="IClientTransport"/>
/// receives, and the <see cref="ClientSender"/> sends.
/// </summary>
internal sealed class ClientConnections : IHostedService, IDisposable
{
    private readonly ConcurrentDictionary<int, ClientConnection> _connections = new();
    private readonly LoginWatch _logins;
    private readonly ClientInbox _inbox;
    private readonly ClientAdmission _admission;
    private readonly NativeTransport _native;
    private readonly IClientTransport[] _transports;
    private readonly TicketSeal _seal;
    private readonly ClientSender _sender;
    private readonly Thread _sending;

    public ClientConnections(
        ServerIdentity identity, IOptions<EndpointOptions> endpoints, IOptions<TicketOptions> tickets, IOptions<SimulationOptions> simulation,
        LoginWatch logins, ServerMetrics metrics, TimeProvider time, ILogger<ClientConnections> logger)
    {
        // Each player may stand by and be about to be replaced by its own next connection.
        var connectionsMax = 2 * (simulation.Value.Seats + SimulationOptions.StandbyClientsMax);
        var handshake = new ServerHandshake(identity.Name, identity.Incarnation, tickets.Value.Secret, RandomNumberGenerator.GetBytes(32))
        {
            Ciphers = SodiumCipher.Factory,
        };
        var relays = new RelaySeal(tickets.Value.Secret);
        _logins = logins;
        _inbox = new ClientInbox(logins, metrics);
        _admission = new ClientAdmission(handshake, _connections, connectionsMax, _inbox, metrics, time, logger);
        _native = new NativeTransport(endpoints.Value, relays, _connections, _admission, _inbox, () => _sender!.Connections, metrics, logger);
        _transports = [_native];
        if (endpoints.Value.LiteNetLibOffset is { } offset)
            _transports = [.. _transports, new LiteNetTransport(endpoints.Value, offset, relays, _connections, _admission, _inbox, metrics, logger)];
        _seal = new TicketSeal(tickets.Value.Secret);
        _sender = new ClientSender(_native, _transports, _connections, _inbox, _seal, metrics, time);
        _sending = new Thread(_sender.Run) { Name = "Send", IsBackground = true };
    }

    /// <summary>Clients that are connected now.</summary>
    public int Count => _connections.Count(connection => connection.Value.IsPresent);

    internal IEnumerable<ClientConnection> All => _connections.Values;

    /// <summary>Messages of clients that wait for the next tick.</summary>
    public int Waiting => _inbox.Count;

    /// <inheritdoc cref="ClientSender.Busy"/>
    public double SenderBusy => _sender.Busy;

    /// <summary>UDP payload bytes that were received.</summary>
    public long BytesReceived => _transports.Sum(transport => transport.Traffic.BytesReceived);

    /// <summary>UDP payload bytes that were sent.</summary>
    public long BytesSent => _transports.Sum(transport => transport.Traffic.BytesSent);

    /// <summary>Datagrams that were received, good or not.</summary>
    public long DatagramsReceived => _transports.Sum(transport => transport.Traffic.DatagramsReceived);

    /// <summary>Datagrams that were sent.</summary>
    public long DatagramsSent => _transports.Sum(transport => transport.Traffic.DatagramsSent);

    /// <inheritdoc/>
    public Task StartAsync(CancellationToken cancellationToken)
    {
        foreach (var transport in _transports)
            BatchScheduling.Exempt(transport.Start);
        _sending.Start();
        return Task.CompletedTask;
    }

    /// <summary>Sends what was handed over, the goodbyes among it, and closes the ports.</summary>
    public Task StopAsync(CancellationToken cancellationToken)
    {
        Close();
        return Task.CompletedTask;
    }

    /// <summary>Gives the simulation what arrived since the last tick. Called by the tick thread.</summary>
    public void DrainInto(Simulation.Simulation simulation)
    {
        _native.Poll();
        _inbox.DrainInto(simulation);

        // The client then asks for another ticket, which it gets only if it has or can begin another login.
        while (_logins.TryTakeEnded(out var connection))
            Disconnect(new DisconnectClient(connection.Id, DenyReason.TicketExpired));
    }

    /// <summary>Sends one message; nothing happens if the client is gone. Called by the tick thread, which calls <see cref="Flush"/> last.</summary>
    /// <param name="connection">The client's.</param>
    /// <param name="message">Copied.</param>
    /// <param name="delivery">How it travels.</param>
    /// <param name="deadline">Clock microseconds after which it must not leave any more.</param>
    public void Send(int connection, ReadOnlySpan<byte> message, Delivery delivery, long deadline = long.MaxValue)
    {
        if (message.Length > (delivery == Delivery.Unreliable ? ProtocolLimits.DatagramBytesMax : TransportLimits.ServerMessageBytesMax))
            throw new InvalidOperationException($"A message of {message.Length} bytes exceeds the size limit for {delivery} delivery.");
        if (_connections.TryGetValue(connection, out var client))
            _sender.Add(client, message, delivery, deadline);
    }

    /// <summary>Lets all that was sent leave. Called by the tick thread.</summary>
    public void Flush() => _sender.HandOver();

    /// <summary>Closes a connection and tells the client why. Called by the tick thread.</summary>
    public void Disconnect(DisconnectClient request)
    {
        if (_connections.TryGetValue(request.Connection, out var client))
            _sender.Add(client, request);
    }

    /// <summary>Mints a ticket for another server and offers it to the client. Called by the tick thread.</summary>
    public void Offer(OfferStandby request)
    {
        if (_connections.TryGetValue(request.Connection, out var client))
            _sender.Add(client, request);
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        Close();
        _sender.Dispose();
        _admission.Dispose();
        _seal.Dispose();
        foreach (var (_, connection) in _connections)
            connection.Dispose();
    }

    private void Close()
    {
        if (_sending.IsAlive)
        {
            _sender.Stop();
            _sending.Join();
        }

        foreach (var transport in _transports)
            transport.Dispose();
    }
}
