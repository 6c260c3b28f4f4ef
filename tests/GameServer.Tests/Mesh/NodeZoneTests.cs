using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using PlanetarySurvival.GameServer.Mesh;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.GameServer.Tests.Mesh;

/// <summary>Against a mock API server that fails its first request.</summary>
public sealed class NodeZoneTests : IDisposable
{
    private readonly string _account = Directory.CreateTempSubdirectory("account-").FullName;
    private readonly int _port = FreePorts.Next();
    private int _requests;

    public void Dispose() => Directory.Delete(_account, recursive: true);

    [Theory]
    [InlineData("", "labelled", "west-b", 2)]
    [InlineData("", "bare", "", 2)]
    [InlineData("given", "labelled", "given", 0)]
    [InlineData("", "", "", 0)]
    public async Task An_empty_zone_is_read_from_the_node(string given, string node, string expected, int requests)
    {
        await using var api = await StartApiAsync();
        await using var server = await StartServerAsync(given, node);

        await Service(server).ExecuteTask!.WaitAsync(Wait.Limit);

        Assert.Equal((expected, requests), (server.Get<IOptions<MeshOptions>>().Value.Zone, _requests));
    }

    [Fact]
    public async Task An_API_server_of_another_authority_gets_no_token_and_the_server_runs_on()
    {
        await using var api = await StartApiAsync();
        using var other = Certificate();
        File.WriteAllText(Path.Combine(_account, "ca.crt"), other.ExportCertificatePem());
        await using var server = await StartServerAsync("", "labelled");

        await Wait.UntilAsync(() => server.Logs.Of("").Count(line => line.Text.Contains("zone of node labelled failed")) > 1, "it has tried twice");

        Assert.Equal((0, false), (_requests, server.Lifetime.ApplicationStopping.IsCancellationRequested));
    }

    private static NodeZone Service(TestServer server) => server.Get<IEnumerable<IHostedService>>().OfType<NodeZone>().Single();

    private Task<TestServer> StartServerAsync(string zone, string node) => TestServer.StartAsync(
        ticks: false,
        settings: [$"--Mesh:Zone={zone}", $"--Mesh:ZoneFromNode={node}", "--KUBERNETES_SERVICE_HOST=127.0.0.1", $"--KUBERNETES_SERVICE_PORT={_port}"],
        configure: services =>
        {
            Assert.True(services.Remove(services.Single(service => !service.IsKeyedService && service.ImplementationType == typeof(NodeZone))));
            services.AddHostedService(all => new NodeZone(
                all.GetRequiredService<IOptions<MeshOptions>>(), all.GetRequiredService<IConfiguration>(), all.GetRequiredService<ILogger<NodeZone>>())
            {
                AccountFolder = _account,
            });
        });

    private async Task<WebApplication> StartApiAsync()
    {
        var certificate = Certificate();
        File.WriteAllText(Path.Combine(_account, "ca.crt"), certificate.ExportCertificatePem());
        File.WriteAllText(Path.Combine(_account, "token"), "the-token");
        var builder = WebApplication.CreateBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, _port, listen => listen.UseHttps(certificate)));
        var api = builder.Build();
        api.MapGet("/api/v1/nodes/{name}", (string name, HttpRequest request) =>
            Interlocked.Increment(ref _requests) == 1 || request.Headers.Authorization != "Bearer the-token" ? Results.StatusCode(403)
            : Results.Text(name == "bare" ? """{"metadata":{}}""" : """{"metadata":{"labels":{"topology.kubernetes.io/zone":"west-b"}}}"""));
        await api.StartAsync();
        return api;
    }

    private static X509Certificate2 Certificate()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var (request, names) = (new CertificateRequest("CN=kubernetes", key, HashAlgorithmName.SHA256), new SubjectAlternativeNameBuilder());
        names.AddIpAddress(IPAddress.Loopback);
        request.CertificateExtensions.Add(names.Build());
        using var made = request.CreateSelfSigned(DateTimeOffset.UtcNow.AddDays(-1), DateTimeOffset.UtcNow.AddDays(1));
        return X509CertificateLoader.LoadPkcs12(made.Export(X509ContentType.Pkcs12), null);
    }
}
