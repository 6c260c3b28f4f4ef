using PlanetarySurvival.Integration.Tests.Browsers;
using static Microsoft.Playwright.Assertions;

namespace PlanetarySurvival.Integration.Tests;

/// <summary>A real server with room for one player.</summary>
[Collection("whole mesh")]
[Trait("Tier", "2")]
public sealed class LoginQueueTests(Chromium chromium)
{
    [Fact]
    public async Task Play_shows_the_position_in_the_queue_and_enters_when_there_is_room()
    {
        await using var mesh = new MeshApplication { Servers = 1 };
        mesh.Settings.Add(("game-server-0", "Simulation__PlayersPerServerMax", "1"));
        await mesh.InitializeAsync();
        await using var first = await Walker.EnterAsync(mesh, "ada");

        await using var visit = await Visit.OpenAsync(
            await chromium.GetAsync(), new Uri(mesh.App.GetEndpoint("play", "http"), "/?quality=low"),
            new() { ViewportSize = new() { Width = 640, Height = 400 } });
        await Expect(visit.Page.Locator("#status")).ToHaveTextAsync("The server is full. You are number 1 in the queue.", new() { Timeout = 120_000 });
        first.Read(client =>
        {
            client.Leave();
            return client.State;
        });

        await new PlayPage(visit.Page).UntilDrawnAsync();
        await Expect(visit.Page.Locator("#status")).ToBeEmptyAsync();
    }
}
