using System.Text.Json;
using Microsoft.Extensions.Hosting;

namespace PlanetarySurvival.Hosting.Watching;

/// <summary>Drain and Undrain in the dashboard. Each row follows the coordinators' map, so it shows a drain by <c>ops</c> too.</summary>
internal sealed class DrainCommands(CoordinatorCalls coordinators, List<ProjectResource> servers, ResourceNotificationService notifications)
    : BackgroundService
{
    public const string Drain = "drain";
    public const string Undrain = "undrain";

    /// <summary>The link in the row of a drained server. Its state must stay "Running", which Aspire and the watcher act on.</summary>
    public const string Drained = "Drained";

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(2);

    public static void AddTo(IResourceBuilder<ProjectResource> server, CoordinatorCalls coordinators)
    {
        var name = server.Resource.Name;
        server.WithCommand(Drain, "Drain", context => AskAsync(HttpMethod.Put, context), new CommandOptions
        {
            Description = "Moves all regions and players to other servers. The server stays empty, also after a restart, until Undrain.",
            ConfirmationMessage = $"Drain {name}? Its regions and players move to other servers, and it stays empty until Undrain.",
            IconName = "ArrowExit",
            UpdateState = context => StateOf(context, needsDrained: false),
        });
        server.WithCommand(Undrain, "Undrain", context => AskAsync(HttpMethod.Delete, context), new CommandOptions
        {
            Description = "Lets a drained server own regions again.",
            IconName = "ArrowEnter",
            UpdateState = context => StateOf(context, needsDrained: true),
        });

        async Task<ExecuteCommandResult> AskAsync(HttpMethod method, ExecuteCommandContext context) =>
            await coordinators.AskAsync(method, $"servers/{name}/drain", context.CancellationToken) is (false, var refusal)
                ? CommandResults.Failure(refusal)
                : CommandResults.Success();
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(Interval);
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            // The dashboard shows coordinators that do not answer in their own rows.
            if (await coordinators.AskAsync(HttpMethod.Get, "map", stoppingToken) is not (true, ['{', ..] text))
                continue;

            var map = JsonSerializer.Deserialize<Map>(text, JsonSerializerOptions.Web)!;
            foreach (var server in servers)
                await ShowAsync(server, map.Servers.Contains(new(server.Name, Drained: true)));
        }
    }

    private static ResourceCommandState StateOf(UpdateCommandStateContext context, bool needsDrained) =>
        IsDrained(context.ResourceSnapshot) == needsDrained ? KillCommand.WhileRunning(context) : ResourceCommandState.Disabled;

    private static bool IsDrained(CustomResourceSnapshot server) => server.Urls.Any(url => url.Name == Drained);

    private async Task ShowAsync(ProjectResource server, bool isDrained)
    {
        // A drain outlasts a restart of the mesh, so the map can have it before the server has a port.
        if (server.GetEndpoint("http").EndpointAnnotation.AllocatedEndpoint is not { } http ||
            !notifications.TryGetCurrentState(server.Name, out var state) || IsDrained(state.Snapshot) == isDrained)
            return;

        var link = new UrlSnapshot(Drained, $"{http.UriString}/v1/server", IsInternal: false)
        {
            DisplayProperties = new(Drained, SortOrder: 1),
        };
        await notifications.PublishUpdateAsync(
            server, now => now with { Urls = isDrained ? now.Urls.Add(link) : now.Urls.RemoveAll(url => url.Name == Drained) });
    }

    private sealed record Map(IReadOnlyList<Server> Servers);

    private sealed record Server(string Name, bool Drained);
}
