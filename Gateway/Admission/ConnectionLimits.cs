using System.Net;
using System.Threading.RateLimiting;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.Options;
using PlanetarySurvival.Gateway.Safeguards;
using PlanetarySurvival.ServiceDefaults;

namespace PlanetarySurvival.Gateway.Admission;

/// <summary>
/// Closes a connection too many before its handshake. Each port counts for itself, so that a crowd at the public one keeps no probe out. Addresses are
/// counted at that one alone: at the others an ingress speaks for everybody, as a trusted proxy does.
/// </summary>
internal sealed partial class ConnectionLimits(
    IOptions<RateLimitOptions> limits, IOptions<EndpointOptions> endpoints, IOptions<ProxyOptions> proxies, ILogger<ConnectionLimits> logger)
    : IConfigureOptions<KestrelServerOptions>, IDisposable
{
    private readonly PartitionedRateLimiter<ConnectionContext> _ports = PartitionedRateLimiter.Create(
        (ConnectionContext connection) => AtMost(limits.Value.PortConnections, PortOf(connection)));

    private readonly PartitionedRateLimiter<ConnectionContext> _addresses = PartitionedRateLimiter.Create(
        (ConnectionContext connection) => PortOf(connection) == endpoints.Value.Https && !proxies.Value.Trusts(AddressOf(connection))
            ? AtMost(limits.Value.AddressConnections, RateLimits.Key(AddressOf(connection)))
            : RateLimitPartition.GetNoLimiter(""));

    public void Configure(KestrelServerOptions options) => options.ConfigureEndpointDefaults(listen => listen.Use(next => async connection =>
    {
        using var ofAddress = _addresses.AttemptAcquire(connection);
        using var ofPort = ofAddress.IsAcquired ? _ports.AttemptAcquire(connection) : null;
        if (ofPort is { IsAcquired: true })
            await next(connection);
        else
            Log.Refused(logger, AddressOf(connection), ofAddress.IsAcquired ? "PortConnections" : "AddressConnections");
    }));

    public void Dispose()
    {
        _ports.Dispose();
        _addresses.Dispose();
    }

    private static IPAddress AddressOf(ConnectionContext connection) => ((IPEndPoint)connection.RemoteEndPoint!).Address;

    private static int PortOf(ConnectionContext connection) => ((IPEndPoint)connection.LocalEndPoint!).Port;

    private static RateLimitPartition<T> AtMost<T>(int count, T key) => RateLimitPartition.GetConcurrencyLimiter(key, _ => new() { PermitLimit = count });

    private static partial class Log
    {
        [LoggerMessage(4000, LogLevel.Warning, "Closed a connection from {Caller}: the limit RateLimits:{Limit} is reached.")]
        public static partial void Refused(ILogger logger, IPAddress caller, string limit);
    }
}
