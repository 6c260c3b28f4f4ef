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
    public async Task A_crawler_follows_the_player_over_a_border_and_both_keep_their_health_when_their_server_is_killed()
    {
        await using var visit = await OpenAsync();
        await _player.UntilDrawnAsync();
        await Expect(_page.Locator("#slots")).ToContainTextAsync("bandage");
        await UseDoorAsync();
        var crawler = await FightAndFleeAsync();

        // Crawlers leave a player near the spawn alone, so neither health changes now.
        var place = await _player.RestAsync();
        await _mesh.UntilAsync(now => now.Regions.All(one => one.Players == 0 || one.Backup is not null), "the region has a replica");
        var (server, health) = (await _player.TextAsync("#server"), await HealthAsync());
        Assert.Equal("region 0:0,3,0", await _player.TextAsync("#region"));
        await Wait.UntilAsync(async () => await FindAsync(crawler) is { X: > 2, Y: < 8002 }, "the crawler is in that region");
        await _mesh.KillAsync(server);
        await Expect(_page.Locator("#changes .failover").First).ToContainTextAsync($"{server} → game-server-");

        await _player.RunAsync(() => Task.FromResult(Math.PI), "the player moves again", async () => (await _player.FeetAsync())[2] > place[2] + 3);
        Assert.Equal((health, 90), (await HealthAsync(), (await FindAsync(crawler)).Health));
        Assert.InRange(health, 1, 99);

        await DieAsync(crawler);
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

    /// <summary>Strikes a crawler west of the border at x = 0, and leads it east and back towards the spawn. Returns its id.</summary>
    private async Task<string> FightAndFleeAsync()
    {
        // However slow the test is, bandages keep the player alive.
        await _page.EvaluateAsync(
            "import('/link.js').then(({ send }) => (window.healing = setInterval(() => health.value < 50 && send('game', { name: 'Heal' }), 2000)))");
        await _mesh.OpsAsync("teleport", Name, Spawn.At(-15, 190).Place.ToString());
        await Expect(_page.Locator("#condition")).Not.ToHaveTextAsync("Health 100");
        await Wait.UntilAsync(_player.AimAtCrawlerAsync, "the player aims at a crawler");
        await _page.Keyboard.PressAsync("x");
        await Wait.UntilAsync(async () => (await _player.CrawlersAsync()).Any(one => one.Health < 100), "the crawler is hurt");
        var crawler = (await _player.CrawlersAsync()).Single(one => one.Health < 100);
        await Wait.UntilAsync(async () => (await FindAsync(crawler.Id)).X is >= -30 and <= -5, "the crawler is west of the border");

        await _player.LookAheadAsync();
        await _player.RunAsync(() => Task.FromResult(Math.PI / 2), "the player is beyond the border", async () => (await _player.FeetAsync())[0] > 12);
        await Wait.UntilAsync(async () => (await FindAsync(crawler.Id)).X > 8, "the crawler follows");

        // A crawler stops where it is once its prey is safe, so the player lets it catch up first.
        await _player.RunAsync(SouthAsync, "the player is almost safe", async () => (await _player.FeetAsync())[2] > -165);
        await Wait.UntilAsync(async () => await FindAsync(crawler.Id) is { X: > 8, Z: > -170 }, "the crawler catches up");
        await _player.RunAsync(SouthAsync, "the player is safe", async () => (await _player.FeetAsync())[2] > -125);
        await _page.EvaluateAsync("clearInterval(healing)");
        return crawler.Id;

        // Steers back to x = 14, however far the player has overshot.
        async Task<double> SouthAsync() => Math.Atan2(14 - (await _player.FeetAsync())[0], -10);
    }

    private async Task DieAsync(string crawler)
    {
        await _player.RunAsync(() => Task.FromResult(0.0), "the player is in danger", async () => (await _player.FeetAsync())[2] < -155);
        await Wait.UntilAsync(async () => (await FindAsync(crawler)).Z - (await _player.FeetAsync())[2] is > -3 and < 3, "the crawler hunts again");

        await Expect(_page.Locator("#lines")).ToContainTextAsync("A crawler killed you");
        await Wait.UntilAsync(async () => await _player.FeetAsync() is [_, _, > -45], "the player is at the spawn");
        await Expect(_page.Locator("#slots li")).ToHaveCountAsync(0);
        Assert.Equal(100, await HealthAsync());
    }

    private async Task<DrawnCrawler> FindAsync(string crawler) => Assert.Single(await _player.CrawlersAsync(), one => one.Id == crawler);

    private Task<int> HealthAsync() => _page.EvaluateAsync<int>("health.value");
}
