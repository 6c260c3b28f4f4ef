using System.Net;
using System.Net.Security;
using System.Security.Authentication;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Https;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using PlanetarySurvival.ServiceDefaults;

namespace Microsoft.Extensions.Hosting;

/// <summary>Makes Kestrel listen on what <see cref="EndpointOptions"/> names.</summary>
public static class EndpointsSetup
{
    /// <summary>
    /// Listens on the configured ports and on nothing else: <c>ASPNETCORE_URLS</c> and its kin are ignored. A program with an HTTPS port says
    /// in <paramref name="certificate"/> what it shows there; it is asked at the start and at each connection.
    /// </summary>
    public static WebApplicationBuilder AddEndpoints(
        this WebApplicationBuilder builder, Func<IServiceProvider, SslStreamCertificateContext>? certificate = null)
    {
        builder.AddEndpointOptions();

        // Bytes pass between socket and HTTP on one pool thread. Waking another for each message costs more than the message does.
        builder.Services.Configure<SocketTransportOptions>(sockets => sockets.UnsafePreferInlineScheduling = true);
        builder.WebHost.ConfigureKestrel(kestrel =>
        {
            var services = kestrel.ApplicationServices;
            var endpoints = services.GetRequiredService<IOptions<EndpointOptions>>().Value;

            kestrel.AddServerHeader = false;
            Listen(kestrel, endpoints.Host, endpoints.Http, HttpProtocols.Http1);
            if (endpoints.Telemetry is { } telemetry)
                Listen(kestrel, endpoints.Host, telemetry, HttpProtocols.Http1);
            if (endpoints.Grpc is { } grpc)
            {
                var mesh = MeshCertificate.Of(services.GetRequiredService<IOptions<MeshSecretOptions>>().Value.Secret);
                Listen(kestrel, endpoints.Host, grpc, HttpProtocols.Http2, listen => listen.UseHttps(new TlsHandshakeCallbackOptions
                {
                    OnConnection = _ => ValueTask.FromResult(mesh.ForServer()),
                }));
            }

            if (endpoints.Https is { } secure)
            {
                if (certificate is null)
                    throw new InvalidOperationException($"{EndpointOptions.Section}:Https is {secure}, but this service has no TLS certificate.");

                _ = certificate(services);
                var versions = TlsVersions(endpoints.TlsVersionMin, HostPlatform.HasTls13);
                Listen(kestrel, endpoints.Host, secure, HttpProtocols.Http1AndHttp2, listen => listen.UseHttps(new TlsHandshakeCallbackOptions
                {
                    OnConnection = _ => ValueTask.FromResult(new SslServerAuthenticationOptions
                    {
                        EnabledSslProtocols = versions,
                        ServerCertificateContext = certificate(services),
                    }),
                }));
            }
        });

        return builder;
    }

    /// <summary>Binds and validates <see cref="EndpointOptions"/>.</summary>
    public static void AddEndpointOptions(this IHostApplicationBuilder builder) =>
        builder.Services.AddOptions<EndpointOptions>()
            .BindConfiguration(EndpointOptions.Section).ValidateDataAnnotations().ValidateOnStart();

    internal static SslProtocols TlsVersions(string min, bool hasTls13) => (min, hasTls13) switch
    {
        ("1.2", true) => SslProtocols.Tls12 | SslProtocols.Tls13,
        ("1.2", false) => SslProtocols.Tls12,
        (_, true) => SslProtocols.Tls13,
        _ => throw new InvalidOperationException($"This operating system cannot serve TLS 1.3. Set {EndpointOptions.Section}:TlsVersionMin to 1.2."),
    };

    private static void Listen(
        KestrelServerOptions kestrel, string host, int port, HttpProtocols protocols, Action<ListenOptions>? more = null)
    {
        if (host == "*")
            kestrel.ListenAnyIP(port, Configure);
        else if (host == "localhost")
            kestrel.ListenLocalhost(port, Configure);
        else if (IPAddress.TryParse(host, out var address))
            kestrel.Listen(address, port, Configure);
        else
            throw new InvalidOperationException($"{EndpointOptions.Section}:Host is '{host}'; it must be an IP address, localhost or *.");

        void Configure(ListenOptions listen)
        {
            listen.Protocols = protocols;
            more?.Invoke(listen);
        }
    }
}
