using System.Text;
using System.Text.Json;
using Microsoft.Playwright;
using PlanetarySurvival.Integration.Tests.Browsers;
using PlanetarySurvival.Play;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Integration.Tests.Playing;

/// <summary>The survival game's page without a program or a mesh. The test sends its messages, and the browser opens no socket.</summary>
internal sealed class ScriptedPlay(IPage page)
{
    private const string Socket = """
        window.sent = [];
        window.WebSocket = class {
          static OPEN = 1;
          readyState = 1;
          constructor() { window.socket = this; }
          send(text) { if (!text.startsWith('{"type":"controls"')) sent.push(JSON.parse(text)); }
        };
        """;

    public static Task<Visit> OpenAsync(IBrowser browser) => Visit.OpenAsync(
        browser, new Uri("http://localhost/?quality=low"), new() { ViewportSize = new() { Width = 640, Height = 400 } },
        PlayPage.FewFrames + Socket, ServeAsync);

    /// <summary>Sends what follows a login, and waits until it is drawn.</summary>
    public async Task EnterAsync(Belongings own, params (string Name, double Metres)[] others)
    {
        await TellAsync(Views.Content(own.Content));
        await TellAsync(own.Describe());
        await ShowAsync(others);
        await new PlayPage(page).UntilDrawnAsync();
    }

    /// <summary>Sends a frame with other players in front of the player, who aims at the first. An id is the name's bytes.</summary>
    public Task ShowAsync(params (string Name, double Metres)[] others) => TellAsync(new
    {
        Type = "frame",
        State = "Playing",
        Server = "game-server-0",
        RoundTrip = 10,
        Network = new { Lag = 50, Loss = 0 },
        IsTerrainComplete = true,
        World = new
        {
            Centre = (int[])[0, -8000, 0],
            Water = 0,
            Fields = new { },
            Region = "0:0,3,0",
            Feet = new int[3],
            Fuel = 1,
            Offers = Array.Empty<object>(),
            Components = JsonElement.Parse("""{ "Health": { "Damage": 0 }, "Breath": { "SecondsUsed": 0 }, "Deaths": { "Count": 0 } }"""),
            Target = others is [var first, ..] ? new { IsPlayer = true, first.Name } : null,
            Aim = (object?)null,
            Others = others.Select(one => new
            {
                Id = Convert.ToHexString(Encoding.UTF8.GetBytes(one.Name)),
                one.Name,
                Body = Pose(0, one.Metres),
                Head = Pose(1.6, one.Metres),
                Left = Pose(1, one.Metres),
                Right = Pose(1, one.Metres),
            }),
            Bodies = Array.Empty<object>(),
        },
    });

    public async Task TellAsync(object message)
    {
        await Wait.UntilAsync(() => page.EvaluateAsync<bool>("'socket' in window"), "the page connects");
        await page.EvaluateAsync("data => socket.onmessage({ data })", JsonSerializer.Serialize(message, Wire.Json));
    }

    /// <summary>A field of each message of a type that the page has sent.</summary>
    public Task<string[]> SentAsync(string type, string field) =>
        page.EvaluateAsync<string[]>($"sent.filter(one => one.type === '{type}').map(one => String(one.{field}))");

    private static double[] Pose(double height, double ahead) => [0, height, -ahead, 0, 0, 0, 1];

    private static async Task ServeAsync(IRoute route)
    {
        var file = new Uri(route.Request.Url).AbsolutePath[1..] is [_, ..] path ? path : "play.html";
        if (file == "mesh")
        {
            await route.FulfillAsync(new() { Json = new { regions = Array.Empty<object>() } });
            return;
        }

        var own = Path.Combine(SourceRoot.Find("samples", "Play", "Page"), file);
        using var reader = new StreamReader(
            File.Exists(own) ? File.OpenRead(own) : typeof(PlayHost).Assembly.GetManifestResourceStream($"page/{file}")!);
        var type = $"text/{Path.GetExtension(file)[1..].Replace("js", "javascript")}; charset=utf-8";
        await route.FulfillAsync(new() { Body = await reader.ReadToEndAsync(), ContentType = type });
    }
}
