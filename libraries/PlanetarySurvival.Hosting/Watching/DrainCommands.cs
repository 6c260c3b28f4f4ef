namespace PlanetarySurvival.Hosting.Watching;

/// <summary>What <c>ops drain</c> and <c>ops undrain</c> do, as commands of a game server in the dashboard.</summary>
internal sealed class DrainCommands(CoordinatorCalls coordinators)
{
    public const string Drain = "drain";
    public const string Undrain = "undrain";

    public void AddTo(IResourceBuilder<ProjectResource> server) => server
        .WithCommand(Drain, "Drain", context => AskAsync(HttpMethod.Put, server.Resource.Name, context.CancellationToken), new CommandOptions
        {
            Description = "Moves all regions and players to other servers. The server stays empty, also after a restart, until Undrain.",
            IconName = "ArrowExit",
            UpdateState = KillCommand.WhileRunning,
        })
        .WithCommand(Undrain, "Undrain", context => AskAsync(HttpMethod.Delete, server.Resource.Name, context.CancellationToken), new CommandOptions
        {
            Description = "Lets a drained server own regions again.",
            IconName = "ArrowEnter",
        });

    private async Task<ExecuteCommandResult> AskAsync(HttpMethod method, string server, CancellationToken cancellationToken) =>
        await coordinators.AskAsync(method, $"servers/{server}/drain", cancellationToken) is (false, var refusals)
            ? CommandResults.Failure($"No coordinator accepted the request. {refusals}")
            : CommandResults.Success();
}
