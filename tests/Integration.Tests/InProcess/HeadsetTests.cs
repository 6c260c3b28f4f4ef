using Microsoft.Playwright;
using PlanetarySurvival.Client;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Integration.Tests.Browsers;
using PlanetarySurvival.Testing;
using static Microsoft.Playwright.Assertions;

namespace PlanetarySurvival.Integration.Tests.InProcess;

/// <summary>Play's VR mode on an emulated headset.</summary>
[Trait("Tier", "2")]
public sealed class HeadsetTests(Chromium chromium) : IAsyncLifetime
{
    private const string Name = "wearer";

    private InProcessMesh _mesh = null!;
    private IPage _page = null!;
    private PlayPage _player = null!;
    private EmulatedHeadset _headset = null!;

    public async ValueTask InitializeAsync() => _mesh = await InProcessMesh.StartAsync(hasPlay: true);

    public ValueTask DisposeAsync() => _mesh?.DisposeAsync() ?? default;

    [Fact]
    public async Task A_player_enters_VR_walks_steps_in_the_room_recentres_is_teleported_digs_and_crafts_in_the_menu()
    {
        await using var visit = await OpenAsync();
        await _player.UntilDrawnAsync();
        await _page.Locator("#vr").ClickAsync();
        await Wait.UntilAsync(
            () => _page.EvaluateAsync<bool>("import('/stage.js').then(stage => stage.renderer.xr.isPresenting)"), "VR starts");

        await WalkAsync();
        await StepInTheRoomAsync();
        await RecentreAsync();
        await TeleportAsync();
        await _headset.PointDownAsync();
        await _headset.PressAsync("right", "trigger");
        await Expect(_page.Locator("#lines")).ToContainTextAsync("Dig: gained");
        await CraftAsync();

        await _page.GotoAsync("about:blank");
        await _mesh.UntilAsync(now => now.Players == 0, "the player left");
    }

    private async Task<Visit> OpenAsync()
    {
        var browser = await chromium.GetAsync();
        using var gateway = new GatewayClient(_mesh.Gateway.BaseAddress!);
        await gateway.CreateAccountAsync(Name, Walker.Password);
        var carried = default(Inventory);
        carried[(int)Material.Stone] = 64;
        await (Spawn.At(15, 25) with { Carried = carried }).SaveAsync(_mesh, Name);

        var device = await EmulatedHeadset.ScriptAsync();
        var visit = await PlayPage.OpenAsync(_mesh.Play, browser, Name, 640, 400, device);
        _page = visit.Page;
        _player = new PlayPage(_page);
        _headset = new EmulatedHeadset(_page);
        return visit;
    }

    private async Task WalkAsync()
    {
        var start = await _player.RestAsync();
        await _headset.MoveStickAsync("left", 0, -0.4);
        await Wait.UntilAsync(async () => (await _player.FeetAsync())[2] < start[2] - 2, "the player walks forward");
        await _headset.MoveStickAsync("left", 0, 0);
    }

    // The body follows the head to within 0.2 m, and the world stays where it is for the player.
    private async Task StepInTheRoomAsync()
    {
        var feet = await _player.RestAsync();
        var playArea = await _player.PlayAreaAsync();
        await _headset.StepAsideAsync(1);
        await Wait.UntilAsync(async () => (await _player.FeetAsync())[0] > feet[0] + 0.7, "the body follows the head");
        await _player.RestAsync();
        Assert.Equal(playArea[0], (await _player.PlayAreaAsync())[0], tolerance: 0.1);
    }

    private async Task RecentreAsync()
    {
        await _headset.TurnHeadAsync(0.5);
        var feet = await _player.RestAsync();
        await _headset.RecordViewsAsync();
        await _headset.RecentreAsync();
        var after = await _player.RestAsync();

        var views = await _headset.ViewsAsync();
        Assert.All(views, view => Assert.Equal(views[0], view, Near));
        Assert.Equal(feet, after, Near);
    }

    private async Task TeleportAsync()
    {
        var feet = await _player.RestAsync();
        await _headset.RecordViewsAsync();
        await _mesh.OpsAsync("teleport", Name, Spawn.Below(feet[0] + 3, feet[1], -feet[2]).Place.ToString());
        await Wait.UntilAsync(async () => (await _player.FeetAsync())[0] > feet[0] + 2.9, "the player has arrived");

        var xs = (await _headset.ViewsAsync()).Select(view => view[0]).ToArray();
        Assert.Single(xs.Zip(xs.Skip(1), (a, b) => Math.Abs(a - b)), move => move > 0.05);
    }

    private static bool Near(double a, double b) => Math.Abs(a - b) < 0.02;

    // The spear's is the third recipe.
    private async Task CraftAsync()
    {
        await _headset.PressAsync("left", "y-button");
        await _headset.PressAsync("left", "y-button");
        await Expect(_page.Locator("#crafting")).ToBeVisibleAsync();
        Assert.True(await _page.EvaluateAsync<bool>("import('/menu.js').then(menu => menu.board.visible)"));

        await _headset.FlickStickAsync("right", 0, 1);
        await _headset.FlickStickAsync("right", 0, 1);
        await _headset.PressAsync("right", "trigger");
        await Expect(_page.Locator("#slots")).ToContainTextAsync("spear");
    }
}
