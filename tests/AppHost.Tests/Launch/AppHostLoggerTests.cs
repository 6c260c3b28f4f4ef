using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using PlanetarySurvival.Hosting.Launch;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.AppHost.Tests.Launch;

public sealed class AppHostLoggerTests
{
    [Fact]
    public void The_orchestrators_failure_to_flush_a_log_is_no_error_but_its_other_errors_are()
    {
        var logs = new CapturedLogs();
        using var services = new ServiceCollection()
            .AddLogging(logging => logging.SetMinimumLevel(LogLevel.Debug).AddProvider(logs))
            .AddSingleton(typeof(ILogger<>), typeof(AppHostLogger<>))
            .BuildServiceProvider();
        var executor = typeof(DistributedApplication).Assembly.GetType("Aspire.Hosting.Dcp.DcpExecutor", throwOnError: true)!;
        var logger = (ILogger)services.GetRequiredService(typeof(ILogger<>).MakeGenericType(executor));

        foreach (var text in new[] { "Error flushing current logs for game-server-0.", "Failed to create resource game-server-0." })
            logger.Log(LogLevel.Error, default, text, new IOException(), (message, _) => message);

        Assert.Equal([LogLevel.Debug, LogLevel.Error], logs.Of("DcpExecutor").Select(line => line.Level));
    }
}
