using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using PlanetarySurvival.Hosting.Watching;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.AppHost.Tests.Watching;

public sealed class LogCategoryTests(LogCategoryTests.DebuggedMesh fixture) : IClassFixture<LogCategoryTests.DebuggedMesh>
{
    [Theory]
    [InlineData(typeof(ILogger<EngineWatch>))]
    [InlineData(typeof(ILogger<ExitReporter>))]
    [InlineData(typeof(ILogger<GracefulStop>))]
    [InlineData(typeof(ILogger<LogFiles>))]
    [InlineData(typeof(ILogger<Watcher>))]
    public void A_log_level_for_the_released_category_applies(Type logger) =>
        Assert.True(((ILogger)fixture.Mesh.Application.Services.GetRequiredService(logger)).IsEnabled(LogLevel.Debug));

    public sealed class DebuggedMesh : IAsyncLifetime
    {
        public ScriptedMesh Mesh { get; } = new() { Arguments = ["--Logging:LogLevel:PlanetarySurvival.AppHost.Watching=Debug"] };

        public async ValueTask InitializeAsync()
        {
            await ((IAsyncLifetime)Mesh).InitializeAsync();

            // No level is enabled without a provider.
            if (SystemPart.IsLinux)
                Mesh.Application.Services.GetRequiredService<ILoggerFactory>().AddProvider(new CapturedLogs());
        }

        public ValueTask DisposeAsync() => Mesh.DisposeAsync();
    }
}
