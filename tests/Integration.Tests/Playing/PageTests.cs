using Microsoft.Playwright;
using PlanetarySurvival.Integration.Tests.Browsers;
using PlanetarySurvival.Play;
using PlanetarySurvival.Testing;
using static Microsoft.Playwright.Assertions;
using static PlanetarySurvival.Integration.Tests.Playing.SurvivalContent;

namespace PlanetarySurvival.Integration.Tests.Playing;

/// <summary>Play's page in a small window, with scripted messages.</summary>
[Trait("Tier", "2")]
public sealed class PageTests(Chromium chromium) : IAsyncLifetime
{
    private const string LayoutFaults = """
        () => {
          const parts = [...document.querySelectorAll('#help, #mesh, #components, .dialog, #close, #talk, #belt, #crosshair')]
            .filter(part => part.checkVisibility()).map(part => [part, part.getBoundingClientRect()]);
          const [lines, newest] = ['#lines', '#lines li:last-child'].map(one => document.querySelector(one).getBoundingClientRect());
          return [
            ...parts.flatMap(([one, a], i) => parts.slice(0, i)
              .filter(([, b]) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom)
              .map(([other]) => `${one.id} overlaps ${other.id}`)),
            ...parts.filter(([part, box]) => box.left < 0 || box.top < 0 || box.right > innerWidth || box.bottom > innerHeight
              || part.scrollWidth > part.clientWidth || (!part.matches('.dialog, #components') && part.scrollHeight > part.clientHeight))
              .map(([part]) => `${part.id} is cut off`),
            ...newest.top < lines.top ? ['the newest line is cut off'] : [],
          ];
        }
        """;

    private Visit _visit = null!;

    private IPage Page => _visit.Page;

    private ScriptedPlay Play => new(Page);

    public async ValueTask InitializeAsync() => _visit = await ScriptedPlay.OpenAsync(await chromium.GetAsync());

    public ValueTask DisposeAsync() => _visit?.DisposeAsync() ?? default;

    [Fact]
    public async Task The_focus_stays_on_a_recipe_that_has_used_up_its_items_and_returns_from_the_chat()
    {
        await Play.EnterAsync(Carrying(("stone", 8)));
        var craft = Button("#crafting", "hew a brick", "Craft");
        await PressAsync("i");
        await Expect(craft).ToBeEnabledAsync();
        await PressAsync("Tab", "Enter");
        await Play.TellAsync(Carrying(("brick", 1)).Describe());
        await Expect(craft).ToBeDisabledAsync();
        await PressAsync("Enter");

        await Expect(Page.Locator("#lines")).ToHaveTextAsync("Craft: needs 8 stone, you have 0 (dig for it)");
        await Expect(craft).ToBeFocusedAsync();
        Assert.Equal(["Craft"], await Play.SentAsync("action", "kind"));

        await Page.Locator("#crafting").FocusAsync();
        await PressAsync("Enter", "Escape");
        await Expect(Page.Locator("#crafting")).ToBeFocusedAsync();
    }

    [Fact]
    public async Task Nothing_overlaps_or_is_cut_off_in_a_small_window()
    {
        await Play.EnterAsync(Carrying(("stone", 500), ("soil", 900), ("sand", 70), ("wood", 24), ("brick", 4), ("spear", 1)), ("anna", 1));
        for (var i = 0; i < 8; i++)
        {
            await Play.TellAsync(new { Type = "change", Number = i, Kind = "failover", From = "game-server-1", To = "game-server-0" });
            await Play.TellAsync(new { Type = "chat", Player = "1", Name = "anna", Text = string.Concat(Enumerable.Repeat("long ", 40)) });
        }

        foreach (var (width, height) in ((int, int)[])[(640, 400), (800, 500)])
        {
            await Page.SetViewportSizeAsync(width, height);
            foreach (var key in (string[])["i", "p", "Escape", "v", "v", "Enter", "Escape"])
            {
                await PressAsync(key);
                await Page.EvaluateAsync("new Promise(requestAnimationFrame)");
                var faults = await Page.EvaluateAsync<string[]>(LayoutFaults);
                Assert.True(faults is [], $"At {width} x {height}, after {key}: {string.Join(", ", faults)}");
            }
        }
    }

    [Fact]
    public async Task The_players_panel_lists_everybody_in_a_lasting_order_and_offers_only_what_can_be_given()
    {
        (string, double)[] others = [.. Enumerable.Range(1, 7).Select(i => ($"other{8 - i}", i * 2.0))];
        await Play.EnterAsync(Carrying(("sand", 56)), others);
        await PressAsync("p");
        var give = Button("#players", "other7", "Give");
        await Expect(give).ToHaveAttributeAsync("title", "sand is traded in lots of 64, you have 56; dig more, or drop it (Q)");

        await Play.TellAsync(Carrying(("sand", 130)).Describe());
        await Expect(give).ToBeEnabledAsync();
        foreach (var amount in (string[])["128 sand", "64 sand"])
        {
            await Button("#players", "You give", "Other amount").ClickAsync();
            await Expect(Page.Locator("#players")).ToContainTextAsync($"You give {amount}");
        }

        await Play.ShowAsync(("late", 1), ("other1", 2), ("other7", 9));
        await Expect(give).ToHaveAttributeAsync("title", "other7 is too far away; go within 2.5 m");
        await Expect(Page.Locator("#players p:has-text('Report') > span")).ToHaveTextAsync([.. others.Select(one => one.Item1), "late"]);
    }

    [Fact]
    public async Task A_player_has_a_legible_name_and_is_reported_once_and_only_with_a_reason()
    {
        await Play.EnterAsync(Carrying(), ("anna", 2));
        await Expect(Page.Locator("#target")).ToHaveTextAsync("anna");
        Assert.InRange(await new PlayPage(Page).NameTagPixelsAsync(), 14, 30);

        await PressAsync("p");
        var report = Button("#players", "anna", "Report");
        await report.FocusAsync();
        await PressAsync("Enter", "Enter");
        await Expect(report).ToBeFocusedAsync();
        await PressAsync("Enter");
        await Button("#question", "Cancel", "Spam").DispatchEventAsync("click", new { detail = 2 });
        Assert.Empty(await Play.SentAsync("report", "reason"));

        await PressAsync("Tab", "Enter");
        await Expect(report).ToBeDisabledAsync();
        await PressAsync("Enter");
        await Expect(Page.Locator("#lines")).ToHaveTextAsync("Report: you have reported anna");
        Assert.Equal(["Insults"], await Play.SentAsync("report", "reason"));
    }

    [Fact]
    public async Task A_second_tab_does_not_replace_the_first_player_and_a_failed_login_offers_both()
    {
        await Play.EnterAsync(Carrying());
        var tab = await Page.Context.NewPageAsync();
        await tab.GotoAsync("/?quality=low&name=second");
        await new ScriptedPlay(tab).EnterAsync(Carrying());
        var first = await new PlayPage(Page).TextAsync("#name");
        await tab.CloseAsync();
        await Page.GotoAsync("/play.css");
        await Wait.UntilAsync(() => Page.EvaluateAsync<bool>("navigator.locks.query().then(({ held }) => !held.length)"), "both have left");

        await Page.GotoAsync("/?quality=low");
        await Expect(Page.Locator("#name")).ToHaveTextAsync(first);

        await Play.TellAsync(new Ending("It is <b>taken</b>."));
        await Page.EvaluateAsync("socket.onclose()");
        await Expect(Page.Locator("#account")).ToContainTextAsync("It is <b>taken</b>.");
        await Button("#account", "second", "Play").ClickAsync();
        await Expect(Page.Locator("#name")).ToHaveTextAsync("second");
    }

    [Fact]
    public async Task The_frames_of_a_voice_play_back_to_back_and_a_burst_is_cut_short()
    {
        // The sound's clock stands at 1 s. A frame of only this header is 20 ms of Opus.
        await Play.EnterAsync(Carrying());
        await PressAsync("h");
        await Page.EvaluateAsync("""
            import('/voices.js').then(async ({ audio, takeVoice, takeVoiceStream }) => {
              const { copyTo } = AudioData.prototype;
              Object.assign(window, { decoded: 0, starts: [] });
              AudioData.prototype.copyTo = function (...values) { decoded++; copyTo.apply(this, values); };
              AudioBufferSourceNode.prototype.start = seconds => starts.push(Math.round(1000 * seconds));
              Object.defineProperty(audio, 'currentTime', { value: 1 });
              await audio.resume();
              takeVoiceStream({ voice: { metres: 30 } });
              for (let i = 0; i < 20; i++) takeVoice({ player: '1', name: 'anna', frame: btoa('\xf8') });
            })
            """);
        await Wait.UntilAsync(() => Page.EvaluateAsync<bool>("decoded === 20"), "the frames are decoded");

        var starts = await Page.EvaluateAsync<int[]>("starts");
        Assert.Equal(starts.Select((_, frame) => 1040 + 20 * frame), starts);
        Assert.InRange(starts[^1], 1280, 1300);
    }

    private ILocator Button(string panel, string row, string label) => new PlayPage(Page).Button(panel, row, label);

    private async Task PressAsync(params string[] keys)
    {
        foreach (var key in keys)
            await Page.Keyboard.PressAsync(key);
    }
}
