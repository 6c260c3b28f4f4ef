using System.Net.Http.Headers;

namespace PlanetarySurvival.Hosting.Watching;

/// <summary>What <c>ops drain</c> and <c>ops undrain</c> do, as commands of a game server in the dashboard.</summary>
internal sealed class DrainCommands(IReadOnlyList<EndpointReference> coordinators, ParameterResource meshSecret)
{
    public const string Drain = "drain";
    public const string Undrain = "undrain";

    private static readonly HttpClient Http = new(new SocketsHttpHandler { UseProxy = false }) { Timeout = TimeSpan.FromSeconds(10) };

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

    /// <summary>Any coordinator forwards the request to the leader.</summary>
    private async Task<ExecuteCommandResult> AskAsync(HttpMethod method, string server, CancellationToken cancellationToken)
    {
        var refusals = new List<string>();
        foreach (var coordinator in coordinators)
        {
            using var request = new HttpRequestMessage(method, $"http://127.0.0.1:{coordinator.Port}/v1/mesh/servers/{server}/drain");
            request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", await meshSecret.GetValueAsync(cancellationToken));
            try
            {
                using var answer = await Http.SendAsync(request, cancellationToken);
                if (answer.IsSuccessStatusCode)
                    return CommandResults.Success();

                refusals.Add($"{coordinator.Resource.Name}: {(int)answer.StatusCode} {await answer.Content.ReadAsStringAsync(cancellationToken)}");
            }
            catch (Exception problem) when (problem is HttpRequestException or OperationCanceledException && !cancellationToken.IsCancellationRequested)
            {
                refusals.Add($"{coordinator.Resource.Name}: {problem.Message}");
            }
        }

        return CommandResults.Failure($"No coordinator accepted the request. {string.Join("; ", refusals)}");
    }
}
