using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;

namespace PlanetarySurvival.ServiceDefaults.Tests.MeshCalls;

/// <summary>Whom the ports of the inside let in.</summary>
public class MeshCertificateTests
{
    private const string Secret = "the secret of one mesh";

    [Fact]
    public async Task Who_knows_the_secret_speaks_TLS_1_3_with_the_others()
    {
        var (client, server) = await MeetAsync(MeshCertificate.Of(Secret).ForClient(), MeshCertificate.Of(Secret));

        Assert.Null(client);
        Assert.Null(server);
    }

    [Fact]
    public async Task Who_lacks_it_is_turned_away_by_both_sides()
    {
        var (client, server) = await MeetAsync(MeshCertificate.Of("the secret of another mesh").ForClient(), MeshCertificate.Of(Secret));
        Assert.IsType<AuthenticationException>(client);
        Assert.NotNull(server);

        var nobody = new SslClientAuthenticationOptions { TargetHost = MeshCertificate.Name, RemoteCertificateValidationCallback = (_, _, _, _) => true };
        (_, server) = await MeetAsync(nobody, MeshCertificate.Of(Secret));
        Assert.IsType<AuthenticationException>(server);
    }

    /// <summary>What went wrong at either side, if anything.</summary>
    private static async Task<(Exception? Client, Exception? Server)> MeetAsync(SslClientAuthenticationOptions client, MeshCertificate certificate)
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        var accepting = AcceptAsync();
        using var socket = new TcpClient();
        await socket.ConnectAsync((IPEndPoint)listener.LocalEndpoint);
        await using var stream = new SslStream(socket.GetStream());
        var problem = await Record.ExceptionAsync(async () =>
        {
            await stream.AuthenticateAsClientAsync(client);
            Assert.Equal(HostPlatform.HasTls13 ? SslProtocols.Tls13 : SslProtocols.Tls12, stream.SslProtocol);
        });
        if (problem is not null)
            socket.Close();
        return (problem, await accepting);

        async Task<Exception?> AcceptAsync()
        {
            using var accepted = await listener.AcceptTcpClientAsync();
            await using var secured = new SslStream(accepted.GetStream());
            return await Record.ExceptionAsync(() => secured.AuthenticateAsServerAsync(certificate.ForServer()));
        }
    }
}
