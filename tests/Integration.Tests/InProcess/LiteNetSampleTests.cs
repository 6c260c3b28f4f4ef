using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Integration.Tests.InProcess;

[Trait("Tier", "2")]
public sealed class LiteNetSampleTests
{
    private const string Refusal = "disconnected: Elsewhere";

    private ChildProcess? _sample;

    [Fact]
    public async Task The_sample_logs_in_despite_an_outdated_ticket_and_runs_over_a_border_to_another_server()
    {
        await using var mesh = await InProcessMesh.StartAsync(servers: 3);
        await using var proxy = await StartProxyAsync(mesh);
        await using var sample = _sample = ChildProcess.Start(
            AppContext.BaseDirectory, ["dotnet", Path.Combine(AppContext.BaseDirectory, "LiteNet.dll"), proxy.Urls.Single()]);

        await Wait.UntilAsync(() => sample.HasExited, "the sample ends");

        Assert.True(sample.ExitCode == 0, sample.Output);
        Assert.Contains(Refusal, sample.Output, StringComparison.Ordinal);
        var crossing = Regex.Match(
            sample.Output, @"(?s)is in region \S+ on (\S+)\.\s.*crossed the border to region \S+ on (?!\1)(\S+)\.\s");
        Assert.True(crossing.Success, sample.Output);
        Assert.Contains($"{crossing.Groups[2]} disconnected: Left", sample.Output, StringComparison.Ordinal);

        // The player may be on its way back, so the first server must not be left connected.
        Assert.Contains($"{crossing.Groups[1]} disconnected", sample.Output[crossing.Index..], StringComparison.Ordinal);
    }

    // Forwards to the gateway. Until the sample has been refused, each ticket is followed by a move to a region without a server.
    private async Task<WebApplication> StartProxyAsync(InProcessMesh mesh)
    {
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrelCore().UseUrls("http://127.0.0.1:0");
        var proxy = builder.Build();
        proxy.Run(async context =>
        {
            var isTicket = context.Request.Path == "/v1/tickets";
            if (isTicket)
                await Spawn.BesideBorder.SaveAsync(mesh, "grace");

            using var request = new HttpRequestMessage(HttpMethod.Post, context.Request.Path);
            request.Content = new StreamContent(context.Request.Body);
            request.Content.Headers.ContentType = new("application/json");
            request.Headers.TryAddWithoutValidation("Authorization", context.Request.Headers.Authorization.ToArray());
            using var response = await mesh.Gateway.SendAsync(request);
            if (isTicket && _sample?.Output.Contains(Refusal, StringComparison.Ordinal) != true)
                await Spawn.Below(1, 0.1, 0.1).SaveAsync(mesh, "grace");

            context.Response.StatusCode = (int)response.StatusCode;
            context.Response.Headers.RetryAfter = response.Headers.RetryAfter?.ToString();
            await response.Content.CopyToAsync(context.Response.Body);
        });
        await proxy.StartAsync();
        return proxy;
    }
}
