using Microsoft.Playwright;
using PlanetarySurvival.Client;
using PlanetarySurvival.Integration.Tests.Browsers;
using PlanetarySurvival.Testing;
using static Microsoft.Playwright.Assertions;

namespace PlanetarySurvival.Integration.Tests.InProcess;

/// <summary>Two browsers talk across a border.</summary>
[Trait("Tier", "2")]
public sealed class VoiceTests(Chromium chromium)
{
    private const string Speaker = "orator", Listener = "audience";

    /// <summary>Other speech stays below this.</summary>
    private const double LikenessMin = 0.8;

    /// <summary>Keeps the loudness of each 20 ms of what the page plays, in its left and right ear.</summary>
    private const string Tap = """
        async () => {
          const { audio, output } = await import('/voices.js');
          await audio.audioWorklet.addModule('capture.js');
          const ears = output.connect(new ChannelSplitterNode(audio, { numberOfOutputs: 2 }));

          // After the last voice has ended, the browser would give the taps no input at all instead of silence.
          const silence = new ConstantSourceNode(audio, { offset: 0 });
          silence.connect(ears);
          silence.start();
          window.ears = [0, 1].map(ear => {
            const [tap, blocks] = [new AudioWorkletNode(audio, 'capture', { numberOfOutputs: 0 }), []];
            tap.port.onmessage = ({ data }) => blocks.push(Math.hypot(...data));
            ears.connect(tap, ear);
            return blocks;
          });
        }
        """;

    [Fact]
    public async Task One_browser_plays_the_speech_of_another_also_after_a_server_is_killed_until_it_blocks_the_speaker()
    {
        await using var mesh = await InProcessMesh.StartAsync(servers: 3, hasPlay: true);
        var speech = await Speech.RecordAsync(
            "said", "Keep to the path by the lake, and bring back as much copper as you can possibly carry before it gets dark");
        var other = await Speech.RecordAsync(
            "other", "Six crawlers have eaten my storage box, so I am going to build a taller house on top of that steep hill");
        using var gateway = new GatewayClient(mesh.Gateway.BaseAddress!);
        await gateway.CreateAccountAsync(Listener, Walker.Password);
        await Spawn.At(-7, -2).SaveAsync(mesh, Listener);
        await using var browser = await chromium.WithMicrophoneAsync(speech.Path);
        await using var speaking = await PlayPage.OpenAsync(mesh, browser, Speaker, 480, 300);
        await using var listening = await PlayPage.OpenAsync(mesh, await chromium.GetAsync(), Listener, 800, 600);
        var (speaker, page) = (speaking.Page, listening.Page);
        await new PlayPage(speaker).RestAsync();
        await new PlayPage(page).RestAsync();
        var server = await MoveAcrossBorderAsync(mesh, new PlayPage(speaker), new PlayPage(page));
        await page.Keyboard.PressAsync("h");
        await page.EvaluateAsync(Tap);
        Assert.Equal(0, (await ListenAsync(page)).Left.Max());

        await speaker.Keyboard.PressAsync("n");
        await Expect(speaker.Locator("#microphone")).ToHaveTextAsync("Microphone on");
        await Expect(page.Locator("#voices")).ToHaveTextAsync($"Speaking: {Speaker}");
        var (left, right) = await RecogniseAsync(page, speech);
        Assert.InRange(other.Likeness(right), -1, LikenessMin);
        Assert.True(right.Sum() > 1.3 * left.Sum(), $"The speaker is to the right, but the ears get {left.Sum()} and {right.Sum()}.");

        await mesh.UntilAsync(now => now.Regions.All(one => one.Players == 0 || one.Backup is not null), "the region has a replica");
        await mesh.KillAsync(server);
        await Expect(speaker.Locator("#changes .failover").First).ToContainTextAsync($"{server} → ");
        await RecogniseAsync(page, speech);

        await page.Keyboard.PressAsync("p");
        await page.Locator("#players p", new() { HasText = Speaker }).GetByText("Block").ClickAsync();
        await Wait.UntilAsync(async () => await IsSilentAsync(page) && await IsSilentAsync(page), "the blocked player stays silent");
        await Expect(page.Locator("#voices")).ToBeEmptyAsync();
    }

    private static async Task<(double[] Left, double[] Right)> ListenAsync(IPage page)
    {
        await page.EvaluateAsync("ears.forEach(blocks => blocks.splice(0))");
        await Wait.UntilAsync(() => page.EvaluateAsync<bool>($"ears.every(blocks => blocks.length >= {Speech.Blocks})"), "the page plays");
        var ears = await page.EvaluateAsync<double[][]>($"ears.map(blocks => blocks.slice(0, {Speech.Blocks}))");
        return (ears[0], ears[1]);
    }

    private static async Task<bool> IsSilentAsync(IPage page) => (await ListenAsync(page)).Right.Max() == 0;

    // A busy machine makes the sound stumble, so not every two seconds fit.
    private static async Task<(double[] Left, double[] Right)> RecogniseAsync(IPage page, Speech speech)
    {
        var heard = default((double[] Left, double[] Right));
        await Wait.UntilAsync(
            async () => speech.Likeness((heard = await ListenAsync(page)).Right) > LikenessMin, "the output contains the speech");
        return heard;
    }

    /// <summary>Puts the speaker to the listener's right, in a region of another server, and returns that server.</summary>
    private static async Task<string> MoveAcrossBorderAsync(InProcessMesh mesh, PlayPage speaker, PlayPage listener)
    {
        foreach (var (x, z) in ((int, int)[])[(2, -2), (2, 2), (-2, 2)])
        {
            await mesh.OpsAsync("teleport", Speaker, Spawn.At(x, z).Place.ToString());
            await Wait.UntilAsync(
                async () => await speaker.FeetAsync() is var feet && Math.Abs(feet[0] - x) + Math.Abs(feet[2] + z) < 1,
                "the speaker is there");
            await speaker.RestAsync();
            if (await speaker.TextAsync("#server") is var server && server != await listener.TextAsync("#server"))
                return server;
        }

        throw new InvalidOperationException("One server has all regions at the pole.");
    }
}
