using System.Net;
using System.Net.Sockets;
using System.Security.Authentication;

namespace PlanetarySurvival.Client;

/// <summary>Connects to the gateway, and explains a failure, in the ways that differ between operating systems.</summary>
internal static class GatewayTransport
{
    // Requests come in bursts, hours apart. A connection that was kept over a sleep of the machine is dead, and would cost a time-out.
    private static readonly TimeSpan IdleMax = TimeSpan.FromSeconds(5);

    private static bool SystemLacksTls13 => OperatingSystem.IsMacOS() || OperatingSystem.IsIOS()
        || (OperatingSystem.IsWindows() && !OperatingSystem.IsWindowsVersionAtLeast(10, 0, 20348))
        || (OperatingSystem.IsAndroid() && !OperatingSystem.IsAndroidVersionAtLeast(29));

    public static SocketsHttpHandler CreateHandler(Uri address) => new()
    {
        PooledConnectionIdleTimeout = IdleMax,
        UseProxy = !address.IsLoopback,
        ConnectCallback = address.Host == "localhost" ? ConnectIPv4FirstAsync : null,
    };

    /// <summary>Says in whole sentences why a request got no response.</summary>
    public static string Explain(HttpRequestException failure, HttpMessageHandler handler)
    {
        if (failure.HttpRequestError != HttpRequestError.SecureConnectionError)
            return $"{failure.Message.TrimEnd('.')}.";

        var cause = $"The TLS handshake failed: {failure.GetBaseException().Message.TrimEnd('.')}.";
        var isCertificateRejected = failure.GetBaseException() is AuthenticationException;
        var lacksTls13 = handler is SocketsHttpHandler sockets && (SystemLacksTls13 || sockets.SslOptions.EnabledSslProtocols == SslProtocols.Tls12);
        return lacksTls13 && !isCertificateRejected
            ? $"This system has only TLS 1.2, and a gateway requires TLS 1.3 unless its operator sets Endpoints:TlsVersionMin to 1.2. {cause}"
            : cause;
    }

    // Windows tries ::1 first, where a local gateway does not listen, and takes 2 s to give up.
    private static async ValueTask<Stream> ConnectIPv4FirstAsync(SocketsHttpConnectionContext context, CancellationToken cancellation)
    {
        var addresses = await Dns.GetHostAddressesAsync(context.DnsEndPoint.Host, cancellation).ConfigureAwait(false);
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            IPAddress[] ordered = [.. addresses.OrderBy(address => address.AddressFamily != AddressFamily.InterNetwork)];
            await socket.ConnectAsync(ordered, context.DnsEndPoint.Port, cancellation).ConfigureAwait(false);
            return new NetworkStream(socket, ownsSocket: true);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }
}
