using System.Diagnostics.Metrics;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Console;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.ServiceDefaults.Tests.Logs;

public sealed class ConsoleLogTests
{
    [Fact]
    public async Task Nobody_waits_for_an_output_that_is_not_read_and_the_dropped_lines_are_counted()
    {
        var builder = WebApplication.CreateBuilder();
        builder.AddServiceDefaults();
        await using var app = builder.Build();
        using var output = new UnreadOutput();
        var log = new ConsoleLog(
            new ConsoleLoggerOptions { MaxQueueLength = 2 }, app.Services.GetServices<ConsoleFormatter>(),
            app.Services.GetRequiredService<IMeterFactory>(), output, output);

        Write("first");
        await output.IsWaiting.Task.WaitAsync(Wait.Limit);
        for (var i = 0; i < 10; i++)
            Write($"line {i}");
        Assert.Equal(8, log.Dropped);
        output.IsRead.SetResult();

        await output.HasReport.Task.WaitAsync(Wait.Limit);
        log.Dispose();
        Assert.Matches(@"\A.* first\s+.* line 0\s+.* line 1\s+.* Dropped 8 log lines.*\s+\z", output.ToString());
        Assert.Single(app.Services.GetServices<ILoggerProvider>(), provider => provider is ConsoleLog or ConsoleLoggerProvider);

        void Write(string text) => log.CreateLogger("test").Log(LogLevel.Information, default, text, null, (line, _) => line);
    }

    private sealed class UnreadOutput : StringWriter
    {
        public TaskCompletionSource IsWaiting { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public TaskCompletionSource IsRead { get; } = new();

        public TaskCompletionSource HasReport { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public override void Write(string? value)
        {
            IsWaiting.TrySetResult();
            IsRead.Task.Wait();
            base.Write(value);
            if (value!.Contains("Dropped", StringComparison.Ordinal))
                HasReport.SetResult();
        }
    }
}
