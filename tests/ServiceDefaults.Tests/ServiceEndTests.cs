using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace PlanetarySurvival.ServiceDefaults.Tests;

public sealed class ServiceEndTests
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_failed_background_service_is_reported_and_not_thrown(bool fails)
    {
        var builder = WebApplication.CreateSlimBuilder(["--urls=http://127.0.0.1:0"]);
        builder.Logging.ClearProviders();
        var end = new TaskCompletionSource();
        builder.Services.AddHostedService(_ => new Loop(end.Task));
        await using var app = builder.Build();
        await app.StartAsync(TestContext.Current.CancellationToken);

        if (fails)
            end.SetException(new IOException("The disk is gone."));
        else
            app.Lifetime.StopApplication();

        Assert.Equal(!fails, await ServiceStart.RunToEndAsync(app));
    }

    private sealed class Loop(Task end) : BackgroundService
    {
        protected override Task ExecuteAsync(CancellationToken stoppingToken) => end.WaitAsync(stoppingToken);
    }
}
