using System.Net;
using System.Net.Http.Json;
using Aspire.Hosting.Testing;
using Xunit;

namespace Tests;

// The real processes, with a temporary world on free ports.
public sealed class MeshTests
{
    [Fact]
    public async Task A_player_can_register()
    {
        using var limit = new CancellationTokenSource(TimeSpan.FromMinutes(10));
        var builder = await DistributedApplicationTestingBuilder.CreateAsync<Projects.AppHost>(limit.Token);
        await using var app = await builder.BuildAsync(limit.Token);
        await app.StartAsync(limit.Token);
        await app.ResourceNotifications.WaitForResourceHealthyAsync("gateway", limit.Token);

        using var gateway = app.CreateHttpClient("gateway");
        using var response = await gateway.PostAsJsonAsync("/v1/accounts", new { name = "ada", password = "a long password" }, limit.Token);

        Assert.Equal(HttpStatusCode.Created, response.StatusCode);
    }
}
