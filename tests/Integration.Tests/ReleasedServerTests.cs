using PlanetarySurvival.Client;
using PlanetarySurvival.Hosting.Watching;
using PlanetarySurvival.Integration.Tests.Crashes;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Integration.Tests;

/// <summary>A real game server of the previous release, built from the git history, beside one of this build. Both run the game.</summary>
[Collection("whole mesh")]
[Trait("Tier", "2")]
public sealed class ReleasedServerTests
{
    private const string Old = "game-server-0";
    private const string New = "game-server-1";

    [Fact]
    public async Task A_player_crosses_between_the_releases_and_loses_nothing_when_the_old_server_is_killed()
    {
        SystemPart.RequireLinux();
        await ChildProcess.RunAsync("/", [SourceRoot.Find("tests", "build-released-server")]);
        var folder = Directory.ResolveLinkTarget(SourceRoot.Find("artifacts", "previous-release"), returnFinalTarget: true)!;
        var program = Path.Combine(folder.FullName, "GameServer");
        await using var mesh = new MeshApplication
        {
            Servers = 2,
            HasOneCoordinator = true,
            HasPlay = false,
            Customize = builder =>
                builder.Resources.Single(one => one.Name == Old).Annotations.OfType<ExecutableAnnotation>().Last().Command = program,
        };
        await mesh.InitializeAsync();
        Assert.Equal(program, mesh.ExecutableOf(Old));
        Assert.Contains("runs the game Survival", await mesh.OpsAsync("game", "show"), StringComparison.Ordinal);
        await using var walker = await Walker.EnterAsync(mesh, "ada", spawn: Spawn.BesideBorder);
        walker.Behaviour = Walker.AroundThePole;
        await GatherOnAsync(Old, New);

        // Records and ghosts of a player who has been teleported have bits that the old server does not know.
        await walker.SettleAsync();
        await mesh.OpsAsync("teleport", "ada", Spawn.BesideBorder.Place.ToString(), "--wait", "60");
        walker.Behaviour = Walker.AroundThePole;
        await GatherOnAsync(New, Old, New, Old);

        await mesh.CommandAsync(New, DrainCommands.Drain);
        await mesh.UntilAsync(now => now.Regions.All(region => region is { Owner: Old, Open: true }), "all regions have migrated");
        await walker.SettleAsync();
        Assert.Equal((0, 0), walker.Read(client => (client.Statistics.SessionsLost, client.Statistics.InputsLost)));
        var (place, inventory) = walker.Read(client => (client.Position, client.Inventory));
        await mesh.CommandAsync(New, DrainCommands.Undrain);
        await MeshMap.UntilAsync(MeshMap.Coordinators(mesh.App, 1), map => map is { IsSettled: true, ReadyServers: 2 }, Wait.Limit);

        mesh.Signal(Old, "KILL");

        await walker.UntilAsync(client => client is { State: ClientState.Playing, Server: New }, "plays on the new server");
        Assert.True(walker.Read(client => client.Position).DistanceMetres(place) < 0.01);
        Assert.Equal(inventory, walker.Read(client => client.Inventory));
        Assert.Equal(0, walker.Read(client => client.Statistics.InputsSafeBroken));

        async Task GatherOnAsync(params string[] servers)
        {
            foreach (var server in servers)
                await walker.UntilAsync(client => client.Server == server && client.Inventory.Total > 0, $"gathers on {server}");
        }
    }
}
