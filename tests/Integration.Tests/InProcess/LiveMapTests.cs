using System.Numerics;
using System.Runtime.InteropServices;
using System.Text.Json;
using System.Text.RegularExpressions;
using Microsoft.Playwright;
using PlanetarySurvival.Integration.Tests.Browsers;
using PlanetarySurvival.Testing;
using static Microsoft.Playwright.Assertions;

namespace PlanetarySurvival.Integration.Tests.InProcess;

/// <summary>The page of a real gateway with the ground of a real server. The crowd of 2,000 is made up.</summary>
[Trait("Tier", "2")]
public sealed class LiveMapTests(Chromium chromium, ITestOutputHelper output)
{
    private const int Servers = 20;
    private const int PlayersPerServer = 100;

    private const string Detail = "The item <i>storage</i> is unknown.";

    // Writes down how many points each call of the last frame drew, and the milliseconds of each frame's script.
    private const string Spy = """
        const [{ drawArrays }, request] = [WebGL2RenderingContext.prototype, requestAnimationFrame];
        let calls = [];
        window.took = [];
        WebGL2RenderingContext.prototype.drawArrays = function (mode, first, count) {
          if (mode === this.POINTS) calls.push(count);
          drawArrays.call(this, mode, first, count);
        };
        window.requestAnimationFrame = draw => request(now => {
          const began = performance.now();
          calls = [];
          draw(now);
          if (calls.length === 0) return;
          window.drawn = calls.join(' ');
          took.push(performance.now() - began);
        });
        """;

    // Answers the requests for a drain as a deployed gateway would, which wants a key. After these it is down.
    private const string Refusals = """
        const [statuses, pass] = [[401, 401, 403, 409], fetch];
        window.sent = [];
        window.fetch = async (address, request) => {
          if (!address.endsWith('/drain')) return pass(address, request);
          const status = statuses[sent.push(request.headers.Authorization ?? '') - 1];
          if (!status) throw new TypeError('Failed to fetch');
          return Response.json({ detail: 'It is the last one.' }, { status });
        };
        """;

    [Fact]
    public async Task Over_TLS_a_crowd_of_2000_is_drawn_at_one_stroke_in_light_and_dark_and_the_keyboard_is_enough()
    {
        await using var mesh = await InProcessMesh.StartAsync(servers: 1);
        var browser = await chromium.GetAsync();
        await using var visit = await Visit.OpenAsync(
            browser, new Uri($"https://localhost:{mesh["gateway"].Ports["Https"]}/map/map.css"),
            new() { IgnoreHTTPSErrors = true, ViewportSize = new() { Width = 900, Height = 600 } }, PlayPage.FewFrames);
        var page = visit.Page;
        var live = new TaskCompletionSource<IWebSocketRoute>(TaskCreationOptions.RunContinuationsAsynchronously);
        await page.RouteWebSocketAsync("**/map/live", live.SetResult);
        await page.AddInitScriptAsync(Spy);

        var answer = (await page.GotoAsync("/map"))!;
        Assert.Equal(("TLS 1.3", "DENY"), ((await answer.SecurityDetailsAsync())!.Protocol, answer.Headers["x-frame-options"]));

        var (socket, step) = (await live.Task.WaitAsync(Wait.Limit), 0);
        var radius = JsonElement.Parse(await mesh.Gateway.GetStringAsync("/api/v1/planet")).GetProperty("radiusMetres").GetDouble();
        await PlayUntilAsync("window.drawn === '2000' && took.length >= 30");
        var took = (await page.EvaluateAsync<double[]>("took")).Order().ToArray();
        output.WriteLine($"Script of {took.Length} frames: median {took[took.Length / 2]:0.0} ms, p90 {took[took.Length * 9 / 10]:0.0} ms.");

        await Expect(page.Locator("#closed li")).ToHaveTextAsync($"0:0,4,0 on game-server-1: unreadable data{Detail}");

        await page.Keyboard.PressAsync("Tab");
        await Expect(page.Locator("#globe")).ToBeFocusedAsync();
        foreach (var key in (string[])["Tab", "Enter", "h"])
            await page.Keyboard.PressAsync(key);
        await PlayUntilAsync("drawn === '2000 2000' && document.querySelector('#chosen h2').textContent === 'game-server-0'");
        await Expect(page.GetByRole(AriaRole.Button, new() { Name = "Drain game-server-0", Exact = true })).ToBeInViewportAsync();
        await page.Keyboard.PressAsync("h");

        foreach (var (scheme, sky) in new[] { (ColorScheme.Light, "rgb(233, 238, 245)"), (ColorScheme.Dark, "rgb(10, 14, 21)") })
        {
            await page.EmulateMediaAsync(new() { ColorScheme = scheme });
            await Expect(page.Locator("body")).ToHaveCSSAsync("background-color", sky);
            await page.ScreenshotAsync(new() { Path = Path.Combine(AppContext.BaseDirectory, $"map-{scheme}.png") });
        }

        Task PlayUntilAsync(string condition) => Wait.UntilAsync(
            async () =>
            {
                socket.Send(Crowd(radius, step++));
                await Task.Delay(250);
                return await page.EvaluateAsync<bool>(condition);
            },
            condition);
    }

    [Fact]
    public async Task Operators_see_the_planet_and_its_players_and_drain_a_server_with_a_click()
    {
        await using var mesh = await InProcessMesh.StartAsync(servers: 3);
        var browser = await chromium.GetAsync();
        await using var walker = await Walker.EnterAsync(mesh, "dot");
        walker.Behaviour = Walker.AroundThePole;
        await using var visit = await Visit.OpenAsync(
            browser, new Uri(mesh.Gateway.BaseAddress!, "/map"), new() { ViewportSize = new() { Width = 700, Height = 500 } }, PlayPage.FewFrames);
        var page = visit.Page;

        await Expect(page.Locator("#players")).ToHaveTextAsync("1");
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
        await page.GetByRole(AriaRole.Button, new() { Name = "Drain", Exact = true }).ClickAsync();
        await mesh.UntilAsync(now => now.Servers.Single(server => server.Name == "game-server-1") is { State: "draining", Regions: 0 }, "it is empty");
        await Expect(page.Locator("#events")).ToContainTextAsync("game-server-1 is draining");

        await page.GetByRole(AriaRole.Button, new() { Name = "Undrain game-server-1" }).ClickAsync();
        await mesh.UntilAsync(now => now.Servers.Single(server => server.Name == "game-server-1").State == "ready", "it is used again");
    }

    [Fact]
    public async Task A_hill_selects_its_own_region_and_a_drain_asks_first_and_explains_each_refusal()
    {
        await using var mesh = await InProcessMesh.StartAsync(servers: 1);
        await using var visit = await Visit.OpenAsync(
            await chromium.GetAsync(), new Uri(mesh.Gateway.BaseAddress!, "/map/map.css"),
            new() { ViewportSize = new() { Width = 800, Height = 500 } }, PlayPage.FewFrames + Refusals);
        var page = visit.Page;
        var live = new TaskCompletionSource<IWebSocketRoute>(TaskCreationOptions.RunContinuationsAsynchronously);
        await page.RouteWebSocketAsync("**/map/live", live.SetResult);
        await page.GotoAsync("/map");
        var socket = await live.Task.WaitAsync(Wait.Limit);
        await page.WaitForSelectorAsync("html[data-ready]", new() { State = WaitForSelectorState.Attached });

        // The view opens on the only player.
        var (hill, region) = await FindHillAsync(mesh);
        socket.Send(JsonSerializer.Serialize(new { regions = new[] { new { id = region, owner = "high", backup = "", epoch = 1 } } }));
        socket.Send(News("ready"));
        await Expect(page.Locator("#alerts")).ToHaveTextAsync("TicksSlow<i>high</i> is slow.");
        var (title, answer) = (page.Locator("#chosen h2"), page.Locator("#chosen output"));
        await Wait.UntilAsync(
            async () =>
            {
                await page.Mouse.ClickAsync(400, 250);
                return await title.IsVisibleAsync();
            },
            "a click on the hill selects a region");
        await Expect(title).ToHaveTextAsync($"Region {region}");

        await page.GetByRole(AriaRole.Button, new() { Name = "high", Exact = true }).ClickAsync();
        await Expect(title).ToHaveTextAsync("high");
        await page.Locator("#globe").PressAsync("Enter");
        await Expect(title).ToHaveTextAsync($"Region {region}");

        // The first Enter asks, and the second cancels.
        await PressAsync("Tab", "Tab", "Enter", "Enter");
        Assert.Empty(await page.EvaluateAsync<string[]>("sent"));
        await PressAsync("Enter", "Tab", "Enter");
        (string, string)[] prompts = [("needs a key", "wrong"), ("does not know that key", "viewer"), ("may not drain", " operator ")];
        foreach (var (remark, key) in prompts)
        {
            await Expect(page.Locator("#key[open] p")).ToContainTextAsync(remark);
            await page.Keyboard.TypeAsync(key);
            await PressAsync("Enter");
        }

        await Expect(answer).ToHaveTextAsync("It is the last one.");
        await PressAsync("Enter", "Tab", "Enter");
        await Expect(answer).ToContainTextAsync("The gateway did not answer.");
        Assert.Equal(
            ["", "Bearer wrong", "Bearer viewer", "Bearer operator", "Bearer operator"], await page.EvaluateAsync<string[]>("sent"));

        socket.Send(News("draining"));
        await Expect(page.Locator("#servers")).ToContainTextAsync("no ready server can take its regions");
        foreach (var width in (int[])[390, 641, 920])
        {
            await page.SetViewportSizeAsync(width, 500);
            var (header, table) = ((await page.Locator("header").BoundingBoxAsync())!, (await page.Locator("aside").BoundingBoxAsync())!);
            Assert.True(header.X + header.Width <= table.X || header.Y + header.Height <= table.Y, $"They overlap at {width} px.");
            await Expect(page.GetByRole(AriaRole.Button, new() { Name = "Undrain high" })).ToBeInViewportAsync(new() { Ratio = 1 });
        }

        async Task PressAsync(params string[] keys)
        {
            foreach (var key in keys)
                await page.Keyboard.PressAsync(key);
        }

        string News(string state) => $$"""
            {"leader":"mesh-coordinator-0","term":1,"players":1,"transfers":0,"disconnects":0,
             "alerts":[{"name":"TicksSlow","severity":"warning","summary":"<i>high</i> is slow."}],
             "servers":[{"name":"high","state":"{{state}}","ticksPerSecond":90,"cpu":1,"degraded":[],"players":[1],
               "places":{{JsonSerializer.Serialize(hill.Select(metres => (int)(10 * metres)))}}}]}
            """;
    }

    /// <summary>The highest point of the coarsest tiles that is well inside a region of 500 m above the mean sphere.</summary>
    private static async Task<(float[] Place, string Region)> FindHillAsync(InProcessMesh mesh)
    {
        const int vertices = 35 * 35, edge = 500;
        var planet = JsonElement.Parse(await mesh.Gateway.GetStringAsync("/api/v1/planet"));
        var tiles = await Task.WhenAll(Enumerable.Range(0, 6).Select(face =>
            mesh.Gateway.GetByteArrayAsync($"/api/v1/planet/tiles/{face}/0/0/0?key={planet.GetProperty("key")}")));
        var radius = planet.GetProperty("radiusMetres").GetSingle();
        var hill = tiles.SelectMany(tile => MemoryMarshal.Cast<byte, Vector3>(tile)[..vertices].ToArray())
            .Where(place => Region(place - new Vector3(30)) == Region(place + new Vector3(30)))
            .Where(place => Region(place) != Region(Vector3.Normalize(place) * radius)).MaxBy(place => place.Length());
        return ([hill.X, hill.Y, hill.Z], Region(hill));

        static string Region(Vector3 place) =>
            "2:" + string.Join(',', Enumerable.Range(0, 3).Select(axis => (int)Math.Floor(place[axis] / edge)));
    }

    /// <summary>A message of <c>/map/live</c>: players on a spiral over the northern half, which turns.</summary>
    private static string Crowd(double radiusMetres, int step)
    {
        var servers =
            from server in Enumerable.Range(0, Servers)
            let players = Enumerable.Range(server * PlayersPerServer, PlayersPerServer)
            let places = players.SelectMany(Direction).Select(share => (int)(10 * radiusMetres * share))
            select new { name = $"game-server-{server}", state = "ready", ticksPerSecond = 90, cpu = 1, degraded = Array.Empty<string>(), players, places };
        var (alerts, closed) = (Array.Empty<string>(), new[] { new { id = "0:0,4,0", owner = "game-server-1", reason = "unreadable_data", detail = Detail } });
        return JsonSerializer.Serialize(
            new { leader = "one", term = 1, players = Servers * PlayersPerServer, transfers = 0, disconnects = 0, servers, alerts, closed });

        double[] Direction(int player)
        {
            var (latitude, longitude) = (Math.Asin((double)player / (Servers * PlayersPerServer)), 2.4 * player + 0.001 * step);
            return [Math.Cos(latitude) * Math.Cos(longitude), Math.Sin(latitude), Math.Cos(latitude) * Math.Sin(longitude)];
        }
    }
}
