using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;

namespace PlanetarySurvival.ServiceDefaults;

/// <summary>Starts a service, or explains without a stack trace which setting prevents it.</summary>
public static class ServiceStart
{
    /// <summary>The exit code of a service that could not start.</summary>
    public const int Refused = 1;

    /// <summary>Builds and starts the application. Returns null after it has written the reasons for a failure to standard error.</summary>
    /// <param name="service">Its name in messages, such as "gateway".</param>
    /// <param name="build">Builds the application.</param>
    public static async Task<WebApplication?> TryAsync(string service, Func<WebApplication> build)
    {
        try
        {
            var app = build();

            // The host validates too, but logs a stack trace.
            foreach (var validator in app.Services.GetServices<IAsyncStartupValidator>())
                await validator.ValidateAsync();
            await app.StartAsync();
            return app;
        }
        catch (Exception exception) when (Reasons(exception) is [_, ..] reasons)
        {
            await ReportAsync(service, reasons);
            return null;
        }
    }

    /// <summary>Waits until the application has stopped. Returns false if a background service failed, which the host has logged.</summary>
    public static async Task<bool> RunToEndAsync(WebApplication app)
    {
        var loops = app.Services.GetServices<IHostedService>().OfType<BackgroundService>().ToArray();
        try
        {
            await app.WaitForShutdownAsync();
            return true;
        }
        catch (Exception) when (loops.Any(loop => loop.ExecuteTask is { IsFaulted: true }))
        {
            return false;
        }
    }

    /// <summary>Writes why a service cannot start to standard error.</summary>
    public static async Task ReportAsync(string service, IEnumerable<string> reasons)
    {
        foreach (var reason in reasons.Distinct())
            await Console.Error.WriteLineAsync($"The {service} cannot start: {reason}");
    }

    private static string[] Reasons(Exception exception) => exception switch
    {
        AggregateException several => [.. several.InnerExceptions.SelectMany(Reasons)],
        OptionsValidationException options => [.. options.Failures],
        InvalidOperationException { InnerException: OptionsValidationException or InvalidOperationException } => Reasons(exception.InnerException),
        InvalidOperationException { InnerException: FormatException form } => [$"{exception.Message} {form.Message}"],
        InvalidOperationException or IOException or UnauthorizedAccessException => [exception.Message],
        _ => [],
    };
}
