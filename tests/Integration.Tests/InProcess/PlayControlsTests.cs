using System.Numerics;
using System.Text.RegularExpressions;
using Microsoft.Playwright;
using PlanetarySurvival.Client;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Integration.Tests.Browsers;
using PlanetarySurvival.Testing;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Content;
using static Microsoft.Playwright.Assertions;

namespace PlanetarySurvival.Integration.Tests.InProcess;

/// <summary>The panels and the chat field of <c>samples/Play</c>.</summary>
[Trait("Tier", "2")]
public sealed partial class PlayControlsTests(Chromium chromium) : IAsyncLifetime
{
    private const string Name = "tinker";

    private static readonly StructureKind Storage = GameContent.Standard.Structures.Single(kind => kind.Name == "storage");

    private InProcessMesh _mesh = null!;
    private IPage _page = null!;

    public async ValueTask InitializeAsync() => _mesh = await InProcessMesh.StartAsync(hasPlay: true);

    public ValueTask DisposeAsync() => _mesh?.DisposeAsync() ?? default;

    [Fact]
    public async Task A_player_operates_a_machine_trades_visits_a_storage_chats_blocks_chooses_a_link_and_returns_to_the_spawn()
    {
        await using var visit = await OpenAsync();
        _page = visit.Page;
        await new PlayPage(_page).UntilDrawnAsync();
        await using (var partner = await Walker.EnterAsync(_mesh, "partner", spawn: Spawn.At(81.2, 80) with { Carried = Storage.Takes }))
        {
            partner.Behaviour = _ => default;
            await OperateAsync();
            await HideAsync(partner);
            await TradeAsync(partner);
            await VisitStorageAsync(partner);
            await ChatAsync(partner);
            await BlockAsync();
        }

        await ChooseLinkAsync();
        await ReturnAsync();
        await _page.GotoAsync("about:blank");
        await _mesh.UntilAsync(now => now.Players == 0, "the players left");
    }

    [GeneratedRegex(@"spawn in \d+ s")]
    private static partial Regex Countdown();

    [GeneratedRegex(@"^lag (1[7-9]\d|[2-9]\d\d|\d{4,}) ms")]
    private static partial Regex LagOfDistantPlayer();

    private async Task<Visit> OpenAsync()
    {
        using var gateway = new GatewayClient(_mesh.Gateway.BaseAddress!);
        await gateway.CreateAccountAsync(Name, Walker.Password);
        var carried = GameContent.Standard.Structures.Single(kind => kind.Name == "smelter").Takes;
        carried[(int)Material.Sand] = 256;
        await (Spawn.At(80, 80) with { Carried = carried, Technologies = (1L << GameContent.Standard.Technologies.Count) - 1 }).SaveAsync(_mesh, Name);
        return await PlayPage.OpenAsync(_mesh, await chromium.GetAsync(), Name, 900, 560);
    }

    private async Task OperateAsync()
    {
        await PressAsync("r", "Aim at a structure within 5 m.");
        await _page.EvaluateAsync("import('/keyboard.js').then(({ turn }) => turn(0, -0.4))");
        await new PlayPage(_page).SelectAsync("smelter");
        await PressAsync("c", "Build: done");
        await Expect(_page.Locator("#target")).ToHaveTextAsync("smelter");
        await PressAsync("g", "Strike: the damage is 1");
        await PressAsync("m", "Mend: the damage is 0");
        await PressAsync("m", "Mend: it is not damaged");

        await _page.Keyboard.PressAsync("r");
        await ClickAsync("#structure", "melt glass", "Set recipe", "Recipe: done");
        await ClickAsync("#structure", "sand", "Store 64", "Store: stored");
        await _page.ScreenshotAsync(new() { Path = Path.Combine(AppContext.BaseDirectory, "play-structure.png") });

        // The headset's menu starts at the first button.
        await _page.EvaluateAsync("import('/menu.js').then(({ pressFocused }) => pressFocused())");
        await Expect(_page.Locator("#lines")).ToContainTextAsync("Fetch: gained");
        await PressAsync("e", "Dismantle: gained");
        await Expect(_page.Locator("#structure")).ToBeHiddenAsync();
    }

    /// <summary>A hidden page sends no controls, and so no release of a key.</summary>
    private async Task HideAsync(Walker partner)
    {
        await partner.UntilAsync(client => Others(client).Length == 1, "sees the player");
        var ground = Height();
        await _page.Keyboard.DownAsync("Space");
        await Wait.UntilAsync(() => Height() > ground + 0.3f, "the player jumps");
        await _page.EvaluateAsync("""
            { const send = WebSocket.prototype.send, held = [];
              WebSocket.prototype.send = function (text) { held.push([this, text]); };
              window.show = () => { WebSocket.prototype.send = send; held.forEach(([socket, text]) => socket.send(text)); };
              0 }
            """);

        var lastJump = Ticks();
        await Wait.UntilAsync(() => Ticks() - (lastJump = Height() > ground + 0.1f ? Ticks() : lastJump) > 90, "the player stays down");
        await _page.Keyboard.UpAsync("Space");
        await _page.EvaluateAsync("show()");

        float Height() => partner.Read(client => Others(client)[0].Body.Position.Y);
        long Ticks() => partner.Read(client => client.Statistics.InputsSafe);

        static ReadOnlySpan<AvatarView> Others(GameClient client)
        {
            client.Frame();
            return client.Others;
        }
    }

    private async Task TradeAsync(Walker partner)
    {
        var offers = new List<TradeOffer>();
        partner.Read(client =>
        {
            client.TradeOffered += offers.Add;
            return true;
        });
        await _page.Keyboard.PressAsync("p");
        await Button("#players", "partner", "Give").ClickAsync();
        await ClickAsync("#question", "Cancel", "Give", "Trade: gave 64 sand to partner");
        await partner.UntilAsync(client => client.Inventory[(int)Material.Sand] == 64, "has the gift");
        await ClickAsync("#players", "partner", "Offer", "Trade: offered 64 sand for 64 ");
        await partner.UntilAsync(_ => offers.Any(offer => offer is { IsDone: false, Asked.Size: 1 }), "gets the offer");

        var brick = GameContent.Standard.Items.Single(kind => kind.Name == "brick").Item;
        await partner.DoAsync(client => client.Trade(offers[0].Player, new Goods(Material.Sand, 1), new Goods(brick, 3)));
        await ClickAsync("#players", "offers 64 sand for 3 brick", "Accept", "Trade: gained 64 sand");
        await Expect(_page.Locator("#lines")).ToContainTextAsync("Your offer to partner has ended");
        await partner.UntilAsync(client => client.Inventory[brick.Number] == 3, "has the bricks");
        await _page.ScreenshotAsync(new() { Path = Path.Combine(AppContext.BaseDirectory, "play-players.png") });
        await _page.Keyboard.PressAsync("Escape");
    }

    private async Task VisitStorageAsync(Walker partner)
    {
        var built = await partner.DoAsync(client => client.Build(client.Me.Body.Position + new Vector3(-1.2f, 0, 3), Storage));
        Assert.Equal(ActionRefusal.None, built.Refusal);
        await Expect(_page.Locator("#target")).ToHaveTextAsync("storage of partner");
        await _page.Keyboard.PressAsync("r");
        await Button("#structure", "sand", "Store 64").ClickAsync();
        await Expect(_page.Locator("#question")).ToContainTextAsync("You cannot fetch it back");
        await ClickAsync("#question", "Cancel", "Store", "Store: stored 64");
        var fetch = Button("#structure", "sand", "Fetch all");
        await Expect(fetch).ToHaveAttributeAsync("title", "it belongs to partner; ask to be added as a friend (P)");

        Assert.True(await partner.Login.AddFriendAsync(Name));
        await Wait.UntilAsync(
            async () =>
            {
                await Button("#structure", "Strike", "Refresh").ClickAsync();
                await partner.DoAsync(client => client.Open(new BodyId(built.Body)));
                return await fetch.IsEnabledAsync();
            },
            "a friend may fetch");
        await fetch.ClickAsync();
        await Expect(_page.Locator("#structure")).ToContainTextAsync("nothing");
        await _page.Keyboard.PressAsync("Escape");
        Assert.Equal(ActionOutcome.Done, (await partner.DoAsync(client => client.Dismantle(new BodyId(built.Body)))).Outcome);
    }

    private async Task ChatAsync(Walker partner)
    {
        var (text, heard) = (new string('好', 67), new List<string>());
        partner.Read(client =>
        {
            client.Heard += line => heard.Add(line.Text);
            return true;
        });
        await _page.Keyboard.PressAsync("Enter");
        await _page.Keyboard.InsertTextAsync(text);
        await Expect(_page.Locator("#bytes")).ToHaveTextAsync("201 / 200 bytes");
        await PressAsync("Enter", "too long");
        await Expect(_page.Locator("#say")).ToHaveValueAsync(text);
        await _page.Keyboard.PressAsync("Backspace");
        await _page.Keyboard.PressAsync("Enter");
        await partner.UntilAsync(_ => heard.Contains(text[1..]), "hears the shortened line");

        await _page.Keyboard.PressAsync("Enter");
        await _page.Keyboard.InsertTextAsync("a\tb");
        await PressAsync("Enter", "It is still in the chat field.");
        await Expect(_page.Locator("#say")).ToHaveValueAsync("a\tb");
    }

    private async Task BlockAsync()
    {
        await _page.Keyboard.PressAsync("p");
        await ClickAsync("#players", "partner", "Block", "partner is blocked.");
        await ClickAsync("#players", "partner", "Unblock", "partner is no longer blocked.");
        await Button("#players", "partner", "Friend").ClickAsync();
        await ClickAsync("#question", "Cancel", "Add", "partner is your friend.");
        await Button("#players", "partner", "Report").ClickAsync();
        await ClickAsync("#question", "Cancel", "Griefing", "The operators have your report");
        Assert.Contains("Griefing", await _mesh.OpsAsync("reports", "--by", Name), StringComparison.Ordinal);
        await _page.Keyboard.PressAsync("Escape");
    }

    private async Task ChooseLinkAsync()
    {
        var choice = _page.GetByLabel("Simulated link");
        await choice.SelectOptionAsync("distant");
        await Expect(_page.Locator("#quality")).ToHaveTextAsync(LagOfDistantPlayer());
        await choice.SelectOptionAsync("wifi");
        await Wait.UntilAsync(async () => (await choice.GetAttributeAsync("title"))!.Contains("stall", StringComparison.Ordinal), "Wi-Fi is on");
        Assert.EndsWith("network=wifi", _page.Url, StringComparison.Ordinal);
    }

    private async Task ReturnAsync()
    {
        var player = new PlayPage(_page);
        await _page.Keyboard.PressAsync("p");
        await AskAsync();
        await Expect(_page.Locator("#countdown")).ToContainTextAsync(Countdown());
        await Wait.UntilAsync(async () => await player.FeetAsync() is [< 45, _, > -45], "the player is at the spawn");
        var place = await player.RestAsync();
        Assert.Equal(place[1], await player.DrawnGroundAsync(place), tolerance: 0.3);
        await AskAsync();
        await Expect(_page.Locator("#players")).ToContainTextAsync("You can return again in");

        async Task AskAsync()
        {
            await Button("#players", "Other name", "Return to spawn").ClickAsync();
            await Button("#question", "Cancel", "Return").ClickAsync();
        }
    }

    private async Task PressAsync(string key, string notice)
    {
        await _page.Keyboard.PressAsync(key);
        await Expect(_page.Locator("#lines")).ToContainTextAsync(notice);
    }

    private async Task ClickAsync(string panel, string row, string button, string notice)
    {
        await Button(panel, row, button).ClickAsync();
        await Expect(_page.Locator("#lines")).ToContainTextAsync(notice);
    }

    private ILocator Button(string panel, string row, string label) => new PlayPage(_page).Button(panel, row, label);
}
