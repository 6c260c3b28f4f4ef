using System.Text.RegularExpressions;

namespace PlanetarySurvival.AppHost.Tests.Watching;

[Trait("Tier", "2")]
public sealed class OrderedStopTests
{
    [Fact]
    public async Task Programs_stop_before_what_they_need_one_that_hangs_is_killed_and_their_last_lines_are_in_the_log_files()
    {
        await using var mesh = new ScriptedMesh { Arguments = ["--Processes:StopGraceSeconds=4"] };
        await mesh.InitializeAsync();
        var hanging = await mesh.UntilStartedAsync("game-server-1", 1);
        mesh.Write("game-server-1.stop", "while :; do sleep 0.1; done");
        foreach (var slow in (string[])["bots", "game-server-0", "mesh-coordinator-0"])
            mesh.Write($"{slow}.stop", "sleep 0.3");

        await mesh.Application.StopAsync();

        var stages = mesh.Lines("stopped").Select(name => name switch { "bots" or "play" => 0, ['g', ..] => 1, ['m', ..] => 2, _ => 3 });
        Assert.Equal([0, 0, 1, 1, 1, 1, 1, 2, 2, 2, 3, 3], stages);
        Assert.False(ScriptedMesh.Lives(hanging));
        Assert.All(mesh.Lines("stopped"), name => Assert.Single(
            mesh.Lines($"logs/{name}.log"), line => Regex.IsMatch(line, $@"^\d{{4}}-\d\d-\d\dT[\d:.]{{12}}Z {name} has saved$")));
    }
}
