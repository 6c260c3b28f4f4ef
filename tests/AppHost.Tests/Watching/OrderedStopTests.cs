using System.Text.RegularExpressions;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.AppHost.Tests.Watching;

[Trait("Tier", "2")]
public sealed class OrderedStopTests
{
    [Fact]
    public async Task Programs_stop_before_what_they_need_one_that_hangs_is_killed_and_their_last_lines_are_in_the_log_files()
    {
        await using var mesh = new ScriptedMesh();
        await mesh.InitializeAsync();
        var hanging = await mesh.UntilStartedAsync("game-server-1", 1);
        foreach (var server in (string[])["game-server-0", "game-server-1"])
            mesh.Write($"{server}.stop", """echo "$0" >>asked; until [ -e "$0.done" ]; do sleep 0.1; done""");
        foreach (var slow in (string[])["bots", "mesh-coordinator-0"])
            mesh.Write($"{slow}.stop", "sleep 0.3");

        var stop = mesh.Application.StopAsync();

        // One server needs almost all of the 20 s that it has, and the other never ends.
        await Wait.UntilAsync(() => mesh.Lines("asked").Length == 2, "both servers are asked to stop");
        mesh.Clock.Advance(TimeSpan.FromSeconds(19));
        mesh.Write("game-server-0.done", "");
        foreach (var name in (string[])["game-server-0", "game-server-2", "game-server-3", "game-server-4", "gateway"])
            await mesh.UntilAsync(name, now => now.State?.Text == KnownResourceStates.Finished);
        Assert.True(ScriptedMesh.Lives(hanging));
        mesh.Clock.Advance(TimeSpan.FromSeconds(1));
        await stop.WaitAsync(Wait.Limit);

        var stages = mesh.Lines("stopped").Select(name => name switch { "bots" or "play" => 0, ['g', ..] => 1, ['m', ..] => 2, _ => 3 });
        Assert.Equal([0, 0, 1, 1, 1, 1, 1, 2, 2, 2, 3, 3], stages);
        Assert.False(ScriptedMesh.Lives(hanging));
        Assert.All(mesh.Lines("stopped"), name => Assert.Single(
            mesh.Lines($"logs/{name}.log"), line => Regex.IsMatch(line, $@"^\d{{4}}-\d\d-\d\dT[\d:.]{{12}}Z {name} has saved$")));
    }
}
