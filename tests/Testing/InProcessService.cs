using System.Diagnostics.Metrics;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Logging.Console;
using OpenTelemetry.Metrics;

namespace PlanetarySurvival.Testing;

/// <summary>A service that runs in the test's process, on real sockets.</summary>
internal sealed class InProcessService : IAsyncDisposable
{
    private readonly WebApplication _app;
    private readonly Task _running;

    private InProcessService(WebApplication app)
    {
        _app = app;
        _running = app.WaitForShutdownAsync();
    }

    public IServiceProvider Services => _app.Services;

    public bool HasExited => _running.IsCompleted;

    /// <summary>Starts a service with the settings of these environment variables, and passes its console lines to the log.</summary>
    public static async Task<InProcessService> StartAsync(
        Func<string[], Action<IServiceCollection>, WebApplication> build, IReadOnlyDictionary<string, string> environment,
        Action<string> log, Action<IServiceCollection>? configure = null)
    {
        var args = environment.Select(variable => $"--{variable.Key.Replace("ASPNETCORE_", "").Replace("__", ":")}={variable.Value}");
        var app = build([.. args, .. HostArguments], services =>
        {
            Isolate(services);
            services.AddSingleton<ILoggerProvider>(provider => new ConsoleLines(
                provider.GetServices<ConsoleFormatter>().First(formatter => formatter.Name == ConsoleFormatterNames.Simple), log));
            configure?.Invoke(services);
        });
        await app.StartAsync();
        return new InProcessService(app);
    }

    /// <summary>Without these, each host watches every folder below the working directory for an appsettings.json.</summary>
    public static string[] HostArguments => ["--hostBuilder:reloadConfigOnChange=false"];

    /// <summary>Keeps a host's logs off the console, and the product metrics of other hosts out of its <c>/metrics</c>.</summary>
    public static void Isolate(IServiceCollection services)
    {
        services.RemoveAll<ILoggerProvider>();
        services.ConfigureOpenTelemetryMeterProvider((provider, metrics) =>
        {
            var own = provider.GetRequiredService<IMeterFactory>();
            metrics.AddView(instrument => instrument.Meter.Scope is { } scope && scope != own ? MetricStreamConfiguration.Drop : null);
        });
    }

    /// <summary>Stops it as SIGTERM does.</summary>
    public Task StopAsync()
    {
        _app.Lifetime.StopApplication();
        return _running;
    }

    /// <summary>Closes its sockets and files without stopping it first, as the end of a process does.</summary>
    public ValueTask AbandonAsync() => _app.DisposeAsync();

    /// <summary>Aborts its connections, then stops it.</summary>
    public async ValueTask DisposeAsync()
    {
        await _app.Services.GetRequiredService<IServer>().StopAsync(new CancellationToken(canceled: true));
        await StopAsync();
        await _app.DisposeAsync();
    }

    private sealed class ConsoleLines(ConsoleFormatter console, Action<string> log, string category = "") : ILoggerProvider, ILogger
    {
        public ILogger CreateLogger(string categoryName) => new ConsoleLines(console, log, categoryName);

        public IDisposable? BeginScope<TState>(TState state) where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => true;

        public void Log<TState>(LogLevel level, EventId id, TState state, Exception? exception, Func<TState, Exception?, string> formatter)
        {
            using var line = new StringWriter();
            console.Write(new LogEntry<TState>(level, category, id, state, exception, formatter), null, line);
            log(line.ToString().TrimEnd());
        }

        public void Dispose()
        {
        }
    }
}
