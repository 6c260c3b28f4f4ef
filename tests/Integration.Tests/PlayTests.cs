using Microsoft.Playwright;
using PlanetarySurvival.Client;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Integration.Tests.Browsers;
using PlanetarySurvival.Testing;
using static Microsoft.Playwright.Assertions;

namespace PlanetarySurvival.Integration.Tests;

/// <summary>A newcomer's first ten minutes in the browser, on real processes.</summary>
[Collection("whole mesh")]
[Trait("Tier", "2")]
public sealed class PlayTests(Chromium chromium) : IAsyncDisposable
{
    private readonly MeshApplication _mesh = new() { HasOneCoordinator = true };

    public ValueTask DisposeAsync() => _mesh.DisposeAsync();

    [Fact]
    public async Task A_newcomer_chats_crosses_a_border_builds_a_house_digs_crafts_a_spear_and_keeps_all_when_its_server_is_killed()
    {
        await using var browser = await chromium.LaunchFullAsync();
        await _mesh.InitializeAsync();
        await _mesh.UntilSettledAsync();
        AssertLinkedInDashboard();
        await using var visit = await Visit.OpenAsync(
            browser, new Uri(_mesh.Play, "/?quality=low"), new() { ViewportSize = new() { Width = 640, Height = 400 } },
            PlayPage.FewFrames);
        var (page, player) = (visit.Page, new PlayPage(visit.Page));
        await player.UntilDrawnAsync();
        var name = await player.TextAsync("#name");
        await MeetAsync(page, player, name);

        var region = await player.TextAsync("#region");
        await player.RunAsync(
            player.WayToBorderAsync, "a transfer over a border",
            async () => await page.Locator("#changes .transfer").CountAsync() > 0 && await player.TextAsync("#region") != region);

        var house = new House(_mesh, page, name);
        await house.BuildAsync();
        var home = await player.TextAsync("#region");
        await house.GoToHollowAsync();
        await CraftSpearAsync(page, player);

        // Otherwise the region could migrate just before its server is killed.
        await _mesh.OpsAsync("balancing", "pause");
        await house.GoToHillAsync();
        await Expect(page.Locator("#region")).ToHaveTextAsync(home);
        await page.EvaluateAsync("import('/keyboard.js').then(({ turn }) => turn(0, 1))");
        await player.LookDownAsync();
        var place = await player.RestAsync();
        var before = await player.DrawnGroundAsync(place);
        await page.Mouse.DownAsync();
        await page.Mouse.UpAsync();
        await Expect(page.Locator("#lines li").Last).ToContainTextAsync("Dig: gained");
        await Wait.UntilAsync(async () => await player.DrawnGroundAsync(place) < before - 0.5, "the hole is drawn");
        await player.RestAsync();
        var (hole, carried) = (await player.DrawnGroundAsync(place), await player.TextAsync("#slots"));

        await using var survivor = await JoinAsync(player, place);
        var (server, position, inventory) = survivor.Read(client => (client.Server, client.Position, client.Inventory));
        await Expect(page.Locator("#server")).ToHaveTextAsync(server);
        var replicated = await _mesh.UntilAsync(
            now => now.Players == 2 && now.Regions.All(one => one.Players == 0 || one.Backup is not null), "the region has a replica");

        var killed = _mesh.Signal(server, "KILL");

        await survivor.UntilAsync(
            client => client.State == ClientState.Playing && client.Server != server && client.Server.Length > 0, "plays on another server");
        Assert.True(survivor.Read(client => client.Position).DistanceMetres(position) < 0.01);
        Assert.Equal(inventory, survivor.Read(client => client.Inventory));
        Assert.Equal(0, survivor.Read(client => client.Statistics.InputsSafeBroken));
        await Expect(page.Locator("#changes .failover").First).ToContainTextAsync($"{server} → game-server-");
        await page.Keyboard.DownAsync("f");
        await Wait.UntilAsync(async () => (await player.FeetAsync())[1] > before + 0.5, "the player flies out of the hole");
        await page.Keyboard.UpAsync("f");
        var after = await _mesh.UntilAsync(now => now.Players == 2 && now.Disconnects == replicated.Disconnects + 2, "two lost sessions are counted");

        // The server comes back and is given a region, which costs no session.
        await _mesh.OpsAsync("balancing", "resume");
        await _mesh.UntilHealthyAgainAsync(server, killed);
        await _mesh.UntilAsync(now => now.Servers.Count(other => other is { State: "ready", Regions: > 0 }) == 3, "all servers are back");
        await survivor.SettleAsync();
        Assert.Equal(after.Disconnects, (await _mesh.MeshAsync()).Disconnects);

        // The reload starts a new client, which knows only what the new server tells it.
        await house.GoUpstairsAsync();
        await page.ReloadAsync();
        await player.UntilDrawnAsync();
        await house.AssertWholeAsync();
        await house.GoToHillAsync();
        await Wait.UntilAsync(async () => Math.Abs(await player.DrawnGroundAsync(place) - hole) < 0.01, "the same hole is drawn again");
        Assert.Equal((name, carried), (await player.TextAsync("#name"), await player.TextAsync("#slots")));
        await page.ScreenshotAsync(new() { Path = Path.Combine(AppContext.BaseDirectory, "play.png") });

        await page.GotoAsync("about:blank");
        await _mesh.UntilAsync(now => now.Players == 1, "the browser's player left");
    }

    private async Task MeetAsync(IPage page, PlayPage player, string name)
    {
        await using var walker = await Walker.EnterAsync(_mesh, "neighbour");
        var heard = new List<(string, string)>();
        walker.Read(client =>
        {
            client.Heard += line => heard.Add((line.Name, line.Text));
            return true;
        });
        await Wait.UntilAsync(async () => (await player.DrawnNamesAsync()).Contains("neighbour"), "the other player has a name tag");

        await page.Keyboard.PressAsync("Enter");
        await page.Keyboard.TypeAsync("hi");
        await page.Keyboard.PressAsync("Enter");
        await walker.UntilAsync(_ => heard.Contains((name, "hi")), "hears the browser's player");
        await walker.UntilAsync(client => client.Say("<b>hello</b>"), "answers");
        await Expect(page.Locator("#lines")).ToContainTextAsync("neighbour: <b>hello</b>");
    }

    /// <summary>The player digs through the soil, and crafts with the keyboard alone.</summary>
    private static async Task CraftSpearAsync(IPage page, PlayPage player)
    {
        await page.EvaluateAsync("import('/keyboard.js').then(({ turn }) => turn(0, -3))");
        for (var digs = 1; digs <= 3; digs++)
        {
            await player.RestAsync();
            await page.Keyboard.PressAsync("x");
            await Expect(page.Locator("#lines li", new() { HasText = "Dig: gained" })).ToHaveCountAsync(digs);
        }

        await page.Keyboard.PressAsync("i");
        await Expect(page.Locator("#crafting")).ToContainTextAsync("knap a spear 16 stone");
        foreach (var key in (string[])["Tab", "Tab", "Tab", "Enter", "Escape"])
            await page.Keyboard.PressAsync(key);
        await Expect(page.Locator("#lines")).ToContainTextAsync("Craft: gained 1 spear");
        await Expect(page.Locator("#slots")).ToContainTextAsync("spear");
    }

    /// <summary>An SDK player spawns in the browser's region, drops into the hole and gathers, so that it differs from its saved row.</summary>
    private async Task<Walker> JoinAsync(PlayPage player, double[] place)
    {
        Assert.True(RegionId.TryParse((await player.TextAsync("#region"))["region ".Length..], out var region));
        var walker = await Walker.EnterAsync(_mesh, "survivor", spawn: new(WorldPosition.FromMetres(place[0], place[1], -place[2]), region));
        walker.Behaviour = _ => new PlayerInput(0, 0, 0, 0, PlayerButtons.Gather);
        await walker.UntilAsync(client => client.Inventory.Total >= 3, "has gathered something");
        await walker.SettleAsync();
        return walker;
    }

    private void AssertLinkedInDashboard()
    {
        Assert.True(_mesh.App.ResourceNotifications.TryGetCurrentState("play", out var state));
        Assert.Contains(state.Snapshot.Urls, url => url.DisplayProperties.DisplayName == "Play" && new Uri(url.Url) == _mesh.Play);
    }
}
