using System.Diagnostics;
using Npgsql;
using PlanetarySurvival.Integration.Tests.Browsers;
using PlanetarySurvival.Testing;
using static Microsoft.Playwright.Assertions;

namespace PlanetarySurvival.Integration.Tests;

/// <summary>
/// Two meshes at once. One has room for a single player. The other has TLS 1.2 only, portable timers and sockets, and no signals.
/// </summary>
[Collection("whole mesh")]
[Trait("Tier", "2")]
public sealed class SideBySideTests(Chromium chromium)
{
    [Fact]
    [Trait("Run", "Soak")]
    public async Task A_full_mesh_and_a_portable_one_run_side_by_side_and_leave_nothing_behind()
    {
        var first = new MeshApplication { Servers = 1, HasOneCoordinator = true };
        first.Settings.Add(("game-server-0", "Simulation__PlayersPerServerMax", "1"));
        await using var postgres = await PostgresServer.StartAsync();
        var second = new MeshApplication { Servers = 2, IsPortable = true, HasPlay = false, Database = postgres.ConnectionString };
        second.Settings.Add(("gateway", "Endpoints__TlsVersionMin", "1.2"));

        List<int> processes;

        try
        {
            await Task.WhenAll(first.InitializeAsync().AsTask(), second.InitializeAsync().AsTask());

            Assert.NotEqual(first.App.GetEndpoint("gateway", "http"), second.App.GetEndpoint("gateway", "http"));
            Assert.NotEqual(await first.App.GetConnectionStringAsync("world"), await second.App.GetConnectionStringAsync("world"));
            Assert.Single((await first.MeshAsync()).Servers);
            Assert.Equal(2, (await second.MeshAsync()).Servers.Count);

            // What a program says arrives a moment after it has said it.
            await Wait.UntilAsync(
                () => first.Logs.Of("game-server-0").Any(line => line.Text.Contains("game-server-0", StringComparison.Ordinal)),
                "the log of the game server says its name");

            processes = [.. first.Processes.Values, .. second.Processes.Values];
            await KeepTheSessionThroughStopAndBeSavedAtCtrlCAsync(second);
            await WaitInTheLoginQueueAsync(first);
        }
        finally
        {
            await Task.WhenAll(first.DisposeAsync().AsTask(), second.DisposeAsync().AsTask());
        }

        Assert.True(processes.Count >= 12, $"{processes.Count} processes ran");
        Assert.All(processes, process => Assert.Throws<ArgumentException>(() => Process.GetProcessById(process)));
    }

    private static async Task KeepTheSessionThroughStopAndBeSavedAtCtrlCAsync(MeshApplication mesh)
    {
        await using var walker = await Walker.EnterAsync(mesh, "ada");
        walker.Behaviour = Walker.AroundThePole;
        await walker.UntilAsync(client => client.Statistics.Transfers > 0, "has changed servers");

        var server = walker.Read(client => client.Server);
        await mesh.CommandAsync(server, KnownResourceCommands.StopCommand);
        await walker.UntilAsync(client => client.Server != server, "plays elsewhere");
        await walker.SettleAsync();
        Assert.Equal(0, walker.Read(client => client.Statistics.SessionsLost));
        var place = walker.Read(client => client.Position);

        await mesh.App.StopAsync();

        await using var database = NpgsqlDataSource.Create(mesh.Database!);
        await using var saved = database.CreateCommand("SELECT x FROM players");
        Assert.InRange((long)(await saved.ExecuteScalarAsync())!, place.X - 10, place.X + 10);
        Assert.DoesNotContain(mesh.Logs.Of(""), line => line.Text.Contains("killing it", StringComparison.Ordinal));
    }

    private async Task WaitInTheLoginQueueAsync(MeshApplication mesh)
    {
        await using var first = await Walker.EnterAsync(mesh, "ada");

        await using var visit = await Visit.OpenAsync(
            await chromium.GetAsync(), new Uri(mesh.App.GetEndpoint("play", "http"), "/?quality=low"),
            new() { ViewportSize = new() { Width = 640, Height = 400 } }, PlayPage.FewFrames);
        await Expect(visit.Page.Locator("#status")).ToHaveTextAsync("The server is full. You are number 1 in the queue.");
        first.Read(client =>
        {
            client.Leave();
            return client.State;
        });

        await new PlayPage(visit.Page).UntilDrawnAsync();
        await Expect(visit.Page.Locator("#status")).ToBeEmptyAsync();
    }
}
