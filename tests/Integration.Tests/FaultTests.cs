using System.Text.RegularExpressions;
using Microsoft.Playwright;
using PlanetarySurvival.Client;
using PlanetarySurvival.Integration.Tests.Browsers;
using PlanetarySurvival.Testing;
using static Microsoft.Playwright.Assertions;

namespace PlanetarySurvival.Integration.Tests;

/// <summary>Faults and a drain that cost no player its session.</summary>
[Collection(SharedMesh.Name)]
[TestClass(DisableParallelization = true)]
public sealed class FaultTests(MeshApplication mesh, Chromium chromium)
{
    [Fact]
    public async Task Players_of_both_transports_behind_the_relay_cross_borders_and_play_on_when_the_relay_dies()
    {
        var before = await mesh.MeshAsync();
        await using var native = await Walker.EnterAsync(mesh, "courier", relay: true, spawn: Spawn.BesideBorder);
        await using var liteNet = await Walker.EnterAsync(mesh, "runner", relay: true, GameTransport.LiteNetLib, Spawn.BesideBorder);
        Walker[] walkers = [native, liteNet];
        await Task.WhenAll(walkers.Select(CrossTwiceAsync));
        await AssertRelaysAsync();

        var killed = mesh.Signal("gateway", "KILL");

        await Task.WhenAll(walkers.Select(CrossTwiceAsync));
        foreach (var walker in walkers)
        {
            await walker.SettleAsync();
            var seen = walker.Read(client => client.Statistics);
            Assert.Equal((0, 0, 0), (seen.SessionsLost, seen.InputsLost, seen.InputsSafeBroken));
        }

        await mesh.UntilHealthyAgainAsync("gateway", killed);
        await using (await Walker.EnterAsync(mesh, "messenger", relay: true))
            await AssertRelaysAsync();
        Assert.Equal(before.Disconnects, (await mesh.MeshAsync()).Disconnects);

        static Task CrossTwiceAsync(Walker walker)
        {
            var transfers = walker.Read(client => client.Statistics.Transfers);
            walker.Behaviour = Walker.AroundThePole;
            return walker.UntilAsync(client => client.Statistics.Transfers >= transfers + 2, "goes over two borders", 180);
        }

        async Task AssertRelaysAsync() =>
            Assert.Matches("gateway_relay_datagrams_total\\{fate=\"to_server\"\\} [1-9]", await mesh.Gateway.GetStringAsync("/metrics"));
    }

    [Fact]
    public async Task Operators_see_the_planet_and_its_players_and_drain_a_server_with_a_click()
    {
        var browser = await chromium.GetAsync();
        await using var walker = await Walker.EnterAsync(mesh, "dot");
        walker.Behaviour = Walker.AroundThePole;
        await using var visit = await Visit.OpenAsync(
            browser, new Uri(mesh.Gateway.BaseAddress!, "/map"), new() { ViewportSize = new() { Width = 700, Height = 500 } });
        var page = visit.Page;

        await Expect(page.Locator("#players")).ToHaveTextAsync("1", new() { Timeout = 60_000 });
        await Expect(page.Locator("#servers tr")).ToHaveCountAsync(3);
        await page.WaitForSelectorAsync("html[data-ready]", new() { State = WaitForSelectorState.Attached });

        // The player circles the pole, where the regions of several servers meet.
        await Expect(page.Locator("#overlap")).ToHaveTextAsync(new Regex("^[1-9]"));
        await Wait.UntilAsync(
            async () => await mesh.Gateway.GetAsync("/v1/boundaries") is { IsSuccessStatusCode: true } answer &&
                (await answer.Content.ReadAsStringAsync()).Contains($"\"kind\":\"player\",\"id\":\"{walker.Client.Player}\"", StringComparison.Ordinal),
            "the boundary cache lists the player");

        // A picture of nothing is small.
        var globe = page.Locator("#globe");
        await Wait.UntilAsync(async () => (await globe.ScreenshotAsync()).Length > 40_000, "the planet is drawn");

        await page.GetByRole(AriaRole.Button, new() { Name = "game-server-1" }).ClickAsync();
        await page.GetByRole(AriaRole.Button, new() { Name = "Drain game-server-1", Exact = true }).ClickAsync();
        await mesh.UntilAsync(now => now.Servers.Single(server => server.Name == "game-server-1") is { State: "draining", Regions: 0 }, "it is empty");
        await Expect(page.Locator("#events")).ToContainTextAsync("game-server-1 is draining");

        await page.GetByRole(AriaRole.Button, new() { Name = "Undrain game-server-1" }).ClickAsync();
        await mesh.UntilAsync(now => now.Servers.Single(server => server.Name == "game-server-1").State == "ready", "it is used again");
    }

    [Fact]
    public async Task After_the_death_of_the_leading_coordinator_another_leads_and_no_player_notices()
    {
        await using var walker = await Walker.EnterAsync(mesh, "citizen");
        walker.Behaviour = Walker.AroundThePole;
        var before = await mesh.UntilAsync(now => now is { Leader: not null, Players: 1 }, "a leader and a player");

        var killed = mesh.Signal(before.Leader!, "KILL");

        var after = await mesh.UntilAsync(now => now.Leader is not null && now.Leader != before.Leader && now.Players == 1, "a new leader");
        Assert.True(after.Term > before.Term);
        await walker.SettleAsync();
        Assert.Equal(ClientState.Playing, walker.Read(client => client.State));
        Assert.Equal(0, walker.Read(client => client.Statistics.SessionsLost));
        Assert.Equal(before.Disconnects, (await mesh.MeshAsync()).Disconnects);
        await mesh.UntilHealthyAgainAsync(before.Leader!, killed);
    }

    [Fact]
    public async Task Without_any_coordinator_players_play_on()
    {
        await using var walker = await Walker.EnterAsync(mesh, "hermit");
        walker.Behaviour = Walker.AroundThePole;
        var before = await mesh.UntilAsync(now => now is { Leader: not null, Players: 1 }, "a leader and a player");
        var coordinators = Enumerable.Range(0, 3).Select(i => $"mesh-coordinator-{i}").ToArray();
        foreach (var coordinator in coordinators)
            mesh.Signal(coordinator, "STOP");
        try
        {
            // What the last leader had permitted is over by then.
            await Task.Delay(TimeSpan.FromSeconds(4));
            var applied = walker.Read(client => client.Statistics.InputsApplied);
            await walker.UntilAsync(client => client.Statistics.InputsApplied > applied + 180, "goes on");
        }
        finally
        {
            foreach (var coordinator in coordinators)
                mesh.Signal(coordinator, "CONT");
        }

        await mesh.UntilAsync(now => now is { Leader: not null, Players: 1 }, "a leader again");
        await walker.SettleAsync();
        Assert.Equal(0, walker.Read(client => client.Statistics.SessionsLost));
        Assert.Equal(before.Disconnects, (await mesh.MeshAsync()).Disconnects);
    }
}
