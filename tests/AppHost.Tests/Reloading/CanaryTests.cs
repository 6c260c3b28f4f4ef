using PlanetarySurvival.Hosting.Reloading;

namespace PlanetarySurvival.AppHost.Tests.Reloading;

public sealed class CanaryTests : IServerRestarts
{
    private readonly List<ProjectResource> _servers = [new("a"), new("b"), new("c")];
    private readonly HashSet<string> _ready = ["a", "b", "c"];
    private readonly List<string> _steps = [];
    private readonly Canary _canary;

    public CanaryTests() => _canary = new Canary(_servers, this);

    [Fact]
    public async Task One_server_stops_while_builds_run_and_is_then_the_canary()
    {
        _canary.Prepare(default);
        _canary.Prepare(default);
        Assert.Equal(["stop a"], _steps);

        Assert.Equal("a", (await _canary.TakeAsync(default))?.Name);
        await _canary.ReleaseAsync(default);
        Assert.Equal(["stop a"], _steps);
    }

    [Fact]
    public async Task A_server_that_was_stopped_for_a_broken_build_is_started_again()
    {
        _canary.Prepare(default);

        await _canary.ReleaseAsync(default);

        Assert.Equal(["stop a", "start a"], _steps);
    }

    [Fact]
    public async Task The_only_ready_server_plays_on_until_a_build_has_succeeded()
    {
        _ready.ExceptWith(["a", "c"]);

        _canary.Prepare(default);
        await _canary.ReleaseAsync(default);
        _canary.Prepare(default);

        Assert.Equal("b", (await _canary.TakeAsync(default))?.Name);
        Assert.Empty(_steps);
    }

    [Fact]
    public async Task No_server_stops_before_those_of_the_last_reload_are_back()
    {
        var exit = new TaskCompletionSource();
        _canary.Restart(_servers[1..], exit.Task, default);

        _canary.Prepare(default);
        exit.SetResult();
        await _canary.TakeAsync(default);

        Assert.Equal(["start b", "start c", "stop a"], _steps);
    }

    Task<List<ProjectResource>> IServerRestarts.ThoseInUseAsync(IEnumerable<ProjectResource> servers, CancellationToken cancellation) =>
        Task.FromResult(servers.ToList());

    Task<bool> IServerRestarts.IsReadyAsync(ProjectResource server, CancellationToken cancellation) =>
        Task.FromResult(_ready.Contains(server.Name));

    Task IServerRestarts.StopAsync(ProjectResource server)
    {
        _ready.Remove(server.Name);
        _steps.Add($"stop {server.Name}");
        return Task.CompletedTask;
    }

    Task<string?> IServerRestarts.StartAsync(ProjectResource server, CancellationToken cancellation)
    {
        _ready.Add(server.Name);
        _steps.Add($"start {server.Name}");
        return Task.FromResult<string?>(null);
    }
}
