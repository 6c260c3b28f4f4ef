using Microsoft.Extensions.Configuration;
using PlanetarySurvival.Hosting.Watching;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.AppHost.Tests.Watching;

/// <summary>Crashes and the dashboard's commands. Each test has a resource of its own.</summary>
[Trait("Tier", "2")]
public sealed class WatcherTests(ScriptedMesh mesh) : IClassFixture<ScriptedMesh>
{
    [Fact]
    public async Task What_crashes_is_started_again_and_again_and_shown_as_a_loop()
    {
        mesh.Write("game-server-0.start", "exit 3");
        await mesh.CommandAsync("game-server-0", KillCommand.Name);

        var loop = await mesh.UntilAsync("game-server-0", now => now.State?.Text == Watcher.CrashLoopState);

        Assert.Equal(3, loop.ExitCode);
        await Wait.UntilAsync(() => mesh.Lines("game-server-0.starts").Length > 3, "it is tried again");
    }

    [Fact]
    public async Task A_stopped_coordinator_stays_stopped_and_a_killed_server_comes_back_without_it()
    {
        await mesh.CommandAsync("mesh-coordinator-0", KnownResourceCommands.StopCommand);
        await mesh.UntilAsync("mesh-coordinator-0", now => now.State?.Text == KnownResourceStates.Finished);
        var running = await mesh.UntilStartedAsync("game-server-1", 1);
        Assert.Equal(ResourceCommandState.Enabled, running.Commands.Single(command => command.Name == KillCommand.Name).State);

        await mesh.CommandAsync("game-server-1", KillCommand.Name);

        // A restart of the coordinator would have had the same delay, and a head start.
        await mesh.UntilStartedAsync("game-server-1", 2);
        Assert.Single(mesh.Lines("mesh-coordinator-0.starts"));
    }

    [Fact]
    public async Task Restart_waits_longer_than_the_orchestrator_would_and_the_next_crash_is_still_noticed()
    {
        mesh.Write("game-server-2.stop", "sleep 7; rm game-server-2.stop");

        await mesh.CommandAsync("game-server-2", KnownResourceCommands.RestartCommand);

        Assert.Contains("game-server-2", mesh.Lines("stopped"));
        await mesh.UntilStartedAsync("game-server-2", 2);
        await mesh.CommandAsync("game-server-2", KillCommand.Name);
        await mesh.UntilStartedAsync("game-server-2", 3);
    }

    [Fact]
    public async Task Each_incarnation_is_reported_dead_once_and_only_when_its_process_is_gone()
    {
        const string Server = "game-server-3";
        using var incarnations = new Incarnations(mesh.Application.ResourceNotifications, new ConfigurationBuilder().Build());
        await incarnations.StartAsync(CancellationToken.None);
        var deaths = incarnations.Deaths.ReadAllAsync().Where(death => death.Server == Server);
        mesh.Write($"{Server}.stop", "sleep 1");

        foreach (var (start, command) in new[] { (1, KnownResourceCommands.RestartCommand), (2, KillCommand.Name), (3, KnownResourceCommands.StopCommand) })
        {
            var running = await mesh.UntilStartedAsync(Server, start);
            var ending = mesh.CommandAsync(Server, command);

            var death = await deaths.FirstAsync().AsTask().WaitAsync(Wait.Limit);

            Assert.False(ScriptedMesh.Lives(running));
            Assert.Equal(running.EnvironmentVariables.Single(variable => variable.Name == Incarnations.Variable).Value, death.Incarnation.ToString());
            await ending;
        }
    }

    [Fact]
    public async Task Drain_says_why_it_failed_when_no_coordinator_answers()
    {
        var result = await mesh.Application.ResourceCommands.ExecuteCommandAsync("game-server-4", DrainCommands.Drain);

        Assert.False(result.Success);
        Assert.StartsWith("No coordinator accepted the request. mesh-coordinator-0: ", result.Message);
    }

    [Fact]
    public async Task A_setting_on_the_command_line_reaches_the_services()
    {
        var gateway = await mesh.UntilAsync("gateway", now => now.EnvironmentVariables.Length > 0);

        Assert.Contains(gateway.EnvironmentVariables, variable => variable is { Name: "Steam__AppId", Value: "480" });
    }
}
