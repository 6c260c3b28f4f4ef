using Microsoft.Playwright;
using PlanetarySurvival.Client;
using PlanetarySurvival.Integration.Tests.Browsers;
using PlanetarySurvival.Testing;
using static Microsoft.Playwright.Assertions;

namespace PlanetarySurvival.Integration.Tests.InProcess;

/// <summary>The survival game in the browser.</summary>
[Trait("Tier", "2")]
public sealed class SurvivalTests(Chromium chromium) : IAsyncLifetime
{
    private const string Name = "hunted";

    private InProcessMesh _mesh = null!;
    private IPage _page = null!;
    private PlayPage _player = null!;

    public async ValueTask InitializeAsync() => _mesh = await InProcessMesh.StartAsync(hasPlay: true);

    public ValueTask DisposeAsync() => _mesh?.DisposeAsync() ?? default;

    [Fact]
    public async Task A_player_locks_a_door_strikes_a_crawler_and_is_killed_by_it()
    {
        await using var visit = await OpenAsync();
        await _player.UntilDrawnAsync();
        await Expect(_page.Locator("#slots")).ToContainTextAsync("bandage");
        await UseDoorAsync();
        await FightAsync();

        await Expect(_page.Locator("#lines")).ToContainTextAsync("A crawler killed you");
        await Wait.UntilAsync(async () => await _player.FeetAsync() is [_, _, > -45], "the player is at the spawn");
        await Expect(_page.Locator("#slots li")).ToHaveCountAsync(0);
        await Expect(_page.Locator("#condition")).ToHaveTextAsync("Health 100");
    }

    [Fact]
    public async Task A_newcomer_finds_an_outcrop_and_quarries_it()
    {
        const string name = "prospector";
        using var gateway = new GatewayClient(_mesh.Gateway.BaseAddress!);
        await gateway.CreateAccountAsync(name, Walker.Password);
        await Spawn.At(20, 20).SaveAsync(_mesh, name);
        await using var visit = await PlayPage.OpenAsync(_mesh, await chromium.GetAsync(), name, 480, 300);
        var (page, player) = (visit.Page, new PlayPage(visit.Page));
        await player.UntilDrawnAsync();
        var place = Array.Empty<double>();
        await Wait.UntilAsync(async () => (place = await player.NearestEntityAsync()).Length > 0, "an outcrop is in sight");

        await _mesh.OpsAsync("teleport", name, Spawn.Below(place[0] + 1.5, place[1], -place[2]).Place.ToString());
        await Wait.UntilAsync(async () => Math.Abs((await player.FeetAsync())[0] - place[0] - 1.5) < 0.1, "the player is beside it");
        await player.RestAsync();
        await Wait.UntilAsync(() => player.AimAtEntityAsync("outcrop"), "the player aims at it");
        var ore = (await player.TextAsync("#target"))["outcrop, ".Length..];
        await page.Keyboard.PressAsync("x");

        await Expect(page.Locator("#target")).ToHaveTextAsync("outcrop, spent");
        await Expect(page.Locator("#slots li", new() { HasText = ore })).ToBeVisibleAsync();
        await page.Keyboard.PressAsync("x");
        await Expect(page.Locator("#lines")).ToContainTextAsync("Quarry: this outcrop is spent; find another");
        await page.GotoAsync("about:blank");
        await _mesh.UntilAsync(now => now.Players == 0, "the player has left");
    }

    // The grant is made while the player is offline, and it is repeated.
    private async Task<Visit> OpenAsync()
    {
        using var gateway = new GatewayClient(_mesh.Gateway.BaseAddress!);
        await gateway.CreateAccountAsync(Name, Walker.Password);
        await Spawn.At(-84, 90).SaveAsync(_mesh, Name);
        for (var i = 0; i < 2; i++)
            await _mesh.OpsAsync("give", Name, "40 bandage, 4 brick, 1 armour", "--key", "kit", "--wait", "0");

        var visit = await PlayPage.OpenAsync(_mesh, await chromium.GetAsync(), Name, 480, 300);
        (_page, _player) = (visit.Page, new PlayPage(visit.Page));
        return visit;
    }

    private async Task UseDoorAsync()
    {
        await Expect(_page.Locator("#slots li", new() { HasText = "bandage" })).ToContainTextAsync("\n40");
        await _player.RestAsync();
        await _page.EvaluateAsync("import('/keyboard.js').then(({ turn }) => turn(0, -0.4))");
        await _player.SelectAsync("door");
        foreach (var (key, state) in ((string, string)[])[("c", "closed"), ("x", "open"), ("c", "locked")])
        {
            await _page.Keyboard.PressAsync(key);
            await Expect(_page.Locator("#target")).ToHaveTextAsync($"door, {state}");
        }
    }

    private async Task FightAsync()
    {
        // However slow the test is, bandages keep the player alive.
        await _page.EvaluateAsync(
            "import('/link.js').then(({ send }) => (window.healing = setInterval(() => health.value < 50 && send('game', { name: 'Heal' }), 2000)))");
        await _mesh.OpsAsync("teleport", Name, Spawn.At(-15, 190).Place.ToString());
        await Expect(_page.Locator("#condition")).Not.ToHaveTextAsync("Health 100");
        await Wait.UntilAsync(_player.AimAtCrawlerAsync, "the player aims at a crawler");
        await _page.Keyboard.PressAsync("x");
        await Wait.UntilAsync(async () => (await _player.CrawlerHealthsAsync()).Contains(90), "the crawler is hurt");
        await _page.EvaluateAsync("clearInterval(healing)");
    }
}
