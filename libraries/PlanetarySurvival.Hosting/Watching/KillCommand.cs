using Microsoft.Extensions.DependencyInjection;

namespace PlanetarySurvival.Hosting.Watching;

/// <summary>Lets a program die without a word (SIGKILL), so that one can watch the mesh go on without it.</summary>
internal static class KillCommand
{
    public const string Name = "kill";

    public static IResourceBuilder<T> WithKill<T>(this IResourceBuilder<T> program) where T : IResource =>
        program.WithCommand(Name, "Kill", Execute, new CommandOptions
        {
            Description = "Kills the process (SIGKILL) to simulate a crash. It restarts automatically.",
            ConfirmationMessage = $"Kill {program.Resource.Name}? The mesh keeps running, and the process restarts automatically.",
            IconName = "Flash",
            UpdateState = WhileRunning,
        });

    public static ResourceCommandState WhileRunning(UpdateCommandStateContext context) =>
        context.ResourceSnapshot.State?.Text == KnownResourceStates.Running ? ResourceCommandState.Enabled : ResourceCommandState.Disabled;

    private static Task<ExecuteCommandResult> Execute(ExecuteCommandContext context)
    {
        using var process = ResourceProcess.Of(context.Services.GetRequiredService<ResourceNotificationService>(), context.ResourceName);
        process?.Kill();
        return Task.FromResult(process is null ? CommandResults.Failure($"'{context.ResourceName}' has no running process.") : CommandResults.Success());
    }
}
