using System.Diagnostics.CodeAnalysis;
using System.Text.RegularExpressions;
using Microsoft.Playwright;
using PlanetarySurvival.Integration.Tests.Browsers;
using PlanetarySurvival.Testing;
using static Microsoft.Playwright.Assertions;

namespace PlanetarySurvival.Integration.Tests;

/// <summary>Follows "Write your game" and "Your own planet" in an empty folder, with the packages of this build.</summary>
[Collection("whole mesh")]
[Trait("Tier", "2")]
public sealed partial class TemplateTests : IDisposable
{
    // Beside the guide's rule: an action with fields, which stores a text or fails.
    private const string Shouting = """

        [Component(200, Seen.BySelf)]
        public record struct Motto(ShortText Words);

        [Action(200)]
        public record struct Shout(short Times, bool IsLoud, ShortText Words);

        public static class Shouting
        {
            public static void Define(GameBuilder game)
            {
                game.Players.With<Motto>();
                game.OnAction<Shout>((c, shout) => c.Get<Motto>().Words =
                    shout.IsLoud ? throw new InvalidOperationException($"Nobody hears {shout.Times}.") : shout.Words);
            }
        }
        """;

    private readonly string _folder = Directory.CreateTempSubdirectory("game template ").FullName;
    private readonly PackageFeed _feed;
    private readonly Chromium _chromium;
    private ChildProcess _mesh = null!;

    public TemplateTests(Chromium chromium)
    {
        _chromium = chromium;
        _feed = new(Path.Combine(_folder, "packages"));
    }

    private string Game => Path.Combine(_folder, "farm");

    [Fact]
    public async Task The_guide_adds_a_rule_to_a_new_game_while_it_runs_in_the_AppHost_of_a_studio_and_the_game_passes_its_tests()
    {
        var browser = await _chromium.GetAsync();
        await _feed.CreateGameAsync(Game);
        StudioProjects.AddTo(Game);
        await Dotnet.RunAsync(Game, "build", "-warnaserror");
        await ChildProcess.RunAsync(Game, [.. Run("Studio"), "--publisher", "kubernetes", "--output-path", "chart"]);
        Assert.True(File.Exists(Path.Combine(Game, "chart", "charts", "platform", "files", "monitoring", "alerts.yml")));

        // The compiler does not check the paths in the game's own AppHost.
        await ChildProcess.RunAsync(Game, [.. Run("AppHost"), "--publisher", "manifest"]);
        Assert.Contains("\"Server/Server.csproj\"", await File.ReadAllTextAsync(Path.Combine(Game, "aspire-manifest.json")));

        await PlayAsync(browser);
        Assert.False(Directory.Exists(Path.Combine(Game, ".data", "world")), "The mesh has started a database of its own.");
        var rules = await File.ReadAllBytesAsync(Path.Combine(Game, "Server/bin/Debug/net11.0/Game.Rules.dll"));
        Assert.True(rules.AsSpan().IndexOf("HandlerGuard"u8) > 0, "The game's handlers have no guards.");

        // The reload has built the rules, and no other reference has changed.
        await Dotnet.RunAsync(Game, "build", "Tests", "-warnaserror", "--no-restore", "--no-dependencies");

        // The game's other test starts the same programs once more.
        string[] filter = Soak.Or<string[]>(["--filter-class", "Tests.PastureTests"], []);
        await ChildProcess.RunAsync(Game, ["dotnet", "test", "--no-build", .. filter]);
        Assert.False(Directory.Exists(Path.Combine(Game, ".data", "world")), "A test has opened the developer's world.");
    }

    [Fact]
    [Trait("Run", "Soak")]
    public async Task The_guide_to_planets_makes_a_desert_that_Play_shows_and_a_reload_cannot_change()
    {
        var browser = await _chromium.GetAsync();
        await _feed.CreateGameAsync(Game);
        FollowGuide((await File.ReadAllTextAsync(SourceRoot.Find("docs", "planet.md"))).Split("## The parts")[0]);
        await Dotnet.RunAsync(Game, "build", "-warnaserror");
        await ChildProcess.RunAsync(Game, ["dotnet", Path.Combine(AppContext.BaseDirectory, "Ops.dll"), "game", "planet", "Rules"]);
        Assert.True(File.Exists(Path.Combine(Game, "cut.png")));
        await ChildProcess.RunAsync(Game, ["dotnet", "test", "--no-build", "--filter-class", "Tests.PastureTests"]);

        await using var mesh = _mesh = ChildProcess.Start(Game, [.. Run("AppHost"), "--fresh", "--no-monitoring", "--MeshHost:Ports=free"]);
        try
        {
            await using var visit =
                await PlayPage.OpenAsync(new Uri(await UntilPrintedAsync(@"Play +(http\S+)")), browser, "grace", 960, 600);
            await Expect(visit.Page.Locator("#components")).ToContainTextAsync("heat = 45");
            var file = Path.Combine(Game, "Rules", "Desert.cs");
            await File.WriteAllTextAsync(file, (await File.ReadAllTextAsync(file)).Replace("canyon * 22", "canyon * 23"));
            await UntilPrintedAsync(@"was refused, so the previous one plays on\.\s+The game's planet differs.*--fresh");
        }
        finally
        {
            await mesh.TerminateAsync(Wait.Limit);
            TestContext.Current.TestOutputHelper!.WriteLine(mesh.Output);
        }
    }

    public void Dispose()
    {
        Directory.Delete(_folder, recursive: true);
        _feed.Dispose();
    }

    private static string[] Run(string project) => ["dotnet", $"{project}/bin/Debug/net11.0/Game.{project}.dll"];

    private static ILocator Perform(IPage page, string action) => page.Locator("#actions p", new() { HasText = action }).Locator("button");

    private async Task PlayAsync(IBrowser browser)
    {
        await using var database = await PostgresServer.StartAsync();
        var shopPort = FreePorts.Next();
        await using var mesh = _mesh = ChildProcess.Start(Game,
        [
            .. Run("Studio"), "--shop-port", $"{shopPort}", $"--ConnectionStrings:sql={database.ConnectionString}",
            "--MeshHost:Ports=free", "--MeshHost:Servers=2", "--MeshHost:Monitoring=false", "--Mesh:Lease=00:00:03",
        ]);
        try
        {
            var address = new Uri(await UntilPrintedAsync(@"Play +(http\S+)"));
            await using var visit = await PlayPage.OpenAsync(address, browser, "grace", 960, 600);
            var page = visit.Page;
            await ShearAsync(page);

            // The status names each state but Playing, and the end of the WebSocket.
            await page.EvaluateAsync("""
                ((status = document.getElementById('status')) => {
                  window.breaks = [];
                  new MutationObserver(() => status.textContent && breaks.push(status.textContent)).observe(status, { childList: true });
                })()
                """);
            await using var client = ChildProcess.Start(Game, [.. Run("Client"), await UntilPrintedAsync(@"Gateway +(http\S+)")]);
            await SaveMistakesAsync();
            await AddRulesAsync();
            await UseRulesAsync(page, shopPort);
            Assert.Empty(await page.EvaluateAsync<string[]>("breaks"));

            await client.WaitForExitAsync(Wait.Limit);
            Assert.Matches(@"(?s)ada has \d+ wool.*Left\.", client.Output);
        }
        finally
        {
            await mesh.TerminateAsync(Wait.Limit);
            TestContext.Current.TestOutputHelper!.WriteLine(mesh.Output);
        }
    }

    private static async Task ShearAsync(IPage page)
    {
        await Expect(page.Locator("#components")).ToContainTextAsync("Shepherd WoolShorn = 0");
        await page.Keyboard.PressAsync("t");
        await Wait.UntilAsync(
            async () =>
            {
                var player = new PlayPage(page);
                if (await player.AimAtEntityAsync("sheep") && SheepWithWool().IsMatch(await player.TextAsync("#components")))
                    await Perform(page, "Shear").ClickAsync();
                return (await player.TextAsync("#slots")).Contains("wool", StringComparison.Ordinal);
            },
            "the player has shorn a sheep");
        await Expect(Perform(page, "Knit")).ToHaveCountAsync(0);
    }

    private async Task SaveMistakesAsync()
    {
        var file = Path.Combine(Game, "Rules", "Sheep.cs");
        var sheep = await File.ReadAllTextAsync(file);
        await File.WriteAllTextAsync(file, $"{sheep}oops");
        await UntilPrintedAsync(@"The build failed, so the previous one plays on\.\s+.*Sheep\.cs\(\d+,1\): error CS");
        await File.WriteAllTextAsync(file, sheep.Replace("Shepherd(uint ", "Shepherd(long ", StringComparison.Ordinal));
        await UntilPrintedAsync(@"was refused, so the previous one plays on\.\s+The world has stored field 1 of component 2 'Shepherd'");
        await File.WriteAllTextAsync(file, sheep);
    }

    private async Task AddRulesAsync()
    {
        FollowGuide(await File.ReadAllTextAsync(SourceRoot.Find("docs", "game.md")));
        var file = Path.Combine(Game, "Rules", "Pasture.cs");
        var pasture = (await File.ReadAllTextAsync(file)).Replace("Weather.Define(game);", "Weather.Define(game); Shouting.Define(game);");
        await File.WriteAllTextAsync(file, pasture + Shouting);
    }

    private async Task UseRulesAsync(IPage page, int shopPort)
    {
        await UntilPrintedAsync("The world runs the new build");
        await Expect(Perform(page, "Shout")).ToBeVisibleAsync();
        await Expect(page.Locator("#components")).ToContainTextAsync(new Regex("Cold Degrees = [1-9]"));
        using var http = new HttpClient();
        Assert.Equal("Created", await http.GetStringAsync($"http://localhost:{shopPort}/buy"));
        await Expect(page.Locator("#slots li", new() { HasText = "wool" })).ToContainTextAsync(new Regex(@"\n([4-9]|\d\d)"));
        await Perform(page, "Knit").ClickAsync();
        await Expect(page.Locator("#slots")).ToContainTextAsync("coat");
        await Expect(page.Locator("#components")).ToContainTextAsync("Cold Degrees = 0");

        await page.GetByLabel("Shout Times").FillAsync("often");
        await Perform(page, "Shout").ClickAsync();
        await Expect(page.Locator("#lines")).ToContainTextAsync("Times must be a whole number from -32768 to 32767.");
        await page.GetByLabel("Shout Times").FillAsync("-7");
        await page.GetByLabel("Shout Words").FillAsync("<b>Käse</b> &amp; <img src=x>");
        await Perform(page, "Shout").ClickAsync();
        await Expect(page.Locator("#components")).ToContainTextAsync("Motto Words = <b>Käse</b> &amp; <img src=x>");
        await page.GetByLabel("Shout IsLoud").ClickAsync();
        await Perform(page, "Shout").ClickAsync();
        await UntilPrintedAsync(@"game-server-\d: The game's handler OnAction<Shout>.*Nobody hears -7\.\s+at .*Pasture\.cs:line");
    }

    /// <summary>Waits for a pattern in the AppHost's terminal, and returns its first group.</summary>
    private async Task<string> UntilPrintedAsync([StringSyntax(StringSyntaxAttribute.Regex)] string pattern)
    {
        await Wait.UntilAsync(() => _mesh.HasExited || Regex.IsMatch(_mesh.Output, pattern), $"'{pattern}'", extra: TimeSpan.FromMinutes(1));
        Assert.False(_mesh.HasExited, _mesh.Output);
        return Regex.Match(_mesh.Output, pattern).Groups[1].Value;
    }

    // Each block of code belongs to the file that the text named last.
    private void FollowGuide(string guide)
    {
        var file = "";
        foreach (Match step in FileOrBlock().Matches(guide))
        {
            var lines = step.Groups["code"].Value.Split('\n', StringSplitOptions.RemoveEmptyEntries);
            if (step.Groups["file"].Success)
            {
                file = Path.Combine(Game, step.Groups["file"].Value);
            }
            else if (step.Groups["kind"].Value == "csharp")
            {
                File.WriteAllLines(file, lines);
            }
            else
            {
                var text = File.ReadAllText(file);
                Assert.Contains(Without('+'), text, StringComparison.Ordinal);
                File.WriteAllText(file, text.Replace(Without('+'), Without('-'), StringComparison.Ordinal));
            }

            string Without(char mark) => string.Join('\n', lines.Where(line => line[0] != mark).Select(line => line[1..]));
        }
    }

    [GeneratedRegex(@"`(?<file>\w+/\w+\.(?:cs|json))`|```(?<kind>csharp|diff)\n(?<code>.*?)```", RegexOptions.Singleline)]
    private static partial Regex FileOrBlock();

    [GeneratedRegex(@"sheep \(entity \w{16}\)Fleece Wool = [1-9]")]
    private static partial Regex SheepWithWool();
}
