using System.Globalization;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using PlanetarySurvival.ServiceDefaults;

namespace PlanetarySurvival.Hosting.Watching;

/// <summary>Stops a process and gives it time to finish. Aspire's orchestrator kills after 6 s, while a game server may drain for 8 s and then saves.</summary>
internal sealed partial class GracefulStop(
    ResourceNotificationService notifications, Watcher watcher, IConfiguration configuration, TimeProvider clock, ILogger<GracefulStop> logger)
{
    private const string GraceKey = "Processes:StopGraceSeconds";

    private readonly TimeSpan _grace = ReadGrace(configuration[GraceKey] ?? "20");

    /// <summary>Measures the time limits of a stop.</summary>
    public TimeProvider Clock => clock;

    /// <summary>Makes the Stop and Restart commands of a resource stop it gracefully first. Aspire adds them just before the resource's first start.</summary>
    public static void WrapCommands(IResource resource)
    {
        if (resource.HasAnnotationOfType<Wrapped>())
            return;

        resource.Annotations.Add(new Wrapped());
        foreach (var command in resource.Annotations.OfType<ResourceCommandAnnotation>()
            .Where(command => command.Name == KnownResourceCommands.StopCommand || command.Name == KnownResourceCommands.RestartCommand).ToList())
        {
            resource.Annotations[resource.Annotations.IndexOf(command)] = new ResourceCommandAnnotation(
                command.Name, command.DisplayName, command.UpdateState, async context =>
                {
                    await context.Services.GetRequiredService<GracefulStop>().StopAsync(resource);
                    return await command.ExecuteCommand(context);
                },
                command.DisplayDescription, command.Arguments, command.ConfirmationMessage, command.IconName, command.IconVariant, command.IsHighlighted);
        }
    }

    /// <summary>Without signals, only services can be asked to stop. The orchestrator stops the other programs, with Ctrl+Break.</summary>
    public static bool CanStop(IResource resource) => HostPlatform.IsPosix || resource.HasAnnotationOfType<StopRequest>();

    /// <summary>Returns when the process has ended, or at once unless <see cref="CanStop"/>.</summary>
    public async Task StopAsync(IResource resource)
    {
        watcher.ExpectStop(resource);
        using var process = ResourceProcess.Of(notifications, resource.Name);
        if (process is null || !CanStop(resource))
            return;

        await notifications.PublishUpdateAsync(
            resource, now => now.State?.Text == KnownResourceStates.Running ? now with { State = KnownResourceStates.Stopping } : now);
        var overdue = Task.Delay(_grace, clock);
        if (resource.TryGetLastAnnotation<StopRequest>(out var request))
            request.Send();
        else
            process.Send(resource.TryGetLastAnnotation<StopSignal>(out var signal) ? signal : StopSignal.Terminate);

        var exit = process.WaitForExitAsync(CancellationToken.None);
        if (await Task.WhenAny(exit, overdue) != exit)
        {
            Log.Killed(logger, resource.Name, _grace.TotalSeconds);
            process.Kill();
        }

        await exit;
    }

    private static TimeSpan ReadGrace(string text) => double.TryParse(text, CultureInfo.InvariantCulture, out var seconds) && seconds is >= 0.1 and <= 600
        ? TimeSpan.FromSeconds(seconds)
        : throw new DistributedApplicationException($"'--{GraceKey} {text}' is invalid; expected a number from 0.1 to 600.");

    private sealed class Wrapped : IResourceAnnotation;

    private static partial class Log
    {
        [LoggerMessage(5060, LogLevel.Warning, "{Resource} did not stop within {Seconds} s; killing it.")]
        public static partial void Killed(ILogger logger, string resource, double seconds);
    }
}
