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

    /// <summary>Keeps the loudness of each 20 ms of what the page plays in its left and right ear, and the note that has most of its energy.</summary>
    private const string Tap = """
        async notes => {
          const { audio, output } = await import('/voices.js');
          await audio.audioWorklet.addModule('capture.js');
          const ears = output.connect(new ChannelSplitterNode(audio, { numberOfOutputs: 2 }));

          // After the last voice has ended, the browser would give the taps no input at all instead of silence.
          const silence = new ConstantSourceNode(audio, { offset: 0 });
          silence.connect(ears);
          silence.start();
          const amplitude = (samples, hertz) => Math.hypot(...[Math.sin, Math.cos].map(wave =>
            samples.reduce((sum, sample, i) => sum + sample * wave(2 * Math.PI * hertz * i / audio.sampleRate), 0)));
          window.ears = [0, 1].map(ear => {
            const [tap, blocks] = [new AudioWorkletNode(audio, 'capture', { numberOfOutputs: 0 }), []];
            tap.port.onmessage = ({ data }) => {
              const loudness = Math.hypot(...data);
              blocks.push([loudness, notes.find(note => amplitude(data, note) > 0.9 * loudness * Math.sqrt(data.length / 2)) ?? 0]);
            };
            ears.connect(tap, ear);
            return blocks;
          });

          // The blocks of one ear can arrive seconds before those of the other.
          window.heard = () => window.ears.map(blocks => blocks.slice(window.since, Math.min(...window.ears.map(all => all.length))));
        }
        """;

    [Fact]
    public async Task One_browser_plays_the_voice_of_another_also_after_a_server_is_killed_until_it_blocks_the_speaker()
    {
        await using var mesh = await InProcessMesh.StartAsync(servers: 3, hasPlay: true);

        // Otherwise the speaker's region could migrate before its server is killed.
        await mesh.PauseBalancingAsync();
        using var gateway = new GatewayClient(mesh.Gateway.BaseAddress!);
        await gateway.CreateAccountAsync(Listener, Walker.Password);
        await Spawn.At(-7, -2).SaveAsync(mesh, Listener);
        await using var speaking = await PlayPage.OpenAsync(mesh, await chromium.GetAsync(), Speaker, 480, 300);
        await using var listening = await PlayPage.OpenAsync(mesh, await chromium.GetAsync(), Listener, 800, 600);
        var (speaker, page) = (speaking.Page, listening.Page);
        await new PlayPage(speaker).RestAsync();
        await new PlayPage(page).RestAsync();
        var server = await MoveAcrossBorderAsync(mesh, new PlayPage(speaker), new PlayPage(page));
        await page.Keyboard.PressAsync("h");
        await page.EvaluateAsync(Tap, Melody.Notes);
        Assert.True(await IsSilentAsync(page));

        await speaker.Keyboard.PressAsync("n");
        await Expect(speaker.Locator("#microphone")).ToHaveTextAsync("Microphone on");
        await Expect(page.Locator("#voices")).ToHaveTextAsync($"Speaking: {Speaker}");
        await RecogniseAsync(page);

        await mesh.UntilAsync(now => now.Regions.All(one => one.Players == 0 || one.Backup is not null), "the region has a replica");
        await mesh.KillAsync(server);
        await Expect(speaker.Locator("#changes .failover").First).ToContainTextAsync($"{server} → ");
        await RecogniseAsync(page);

        await page.Keyboard.PressAsync("p");
        await page.Locator("#players p", new() { HasText = Speaker }).GetByText("Block").ClickAsync();
        await Wait.UntilAsync(async () => await IsSilentAsync(page) && await IsSilentAsync(page), "the blocked player stays silent");
        await Expect(page.Locator("#voices")).ToBeEmptyAsync();
    }

    /// <summary>Listens for two seconds of the page's sound.</summary>
    private static async Task<bool> IsSilentAsync(IPage page)
    {
        await ListenUntilAsync(page, "heard()[0].length >= 100", "the page plays");
        return await page.EvaluateAsync<bool>("heard().flat().every(([loudness]) => loudness === 0)");
    }

    private static Task RecogniseAsync(IPage page) => ListenUntilAsync(
        page,
        $$"""
        () => {
          const [left, right] = heard().map(blocks => blocks.reduce((sum, [loudness]) => sum + loudness, 0));
          return right > 1.3 * left && new Set(heard()[1].map(([, note]) => note).filter(Boolean)).size === {{Melody.Notes.Length}};
        }
        """,
        "the page has played every note, louder on the right");

    private static async Task ListenUntilAsync(IPage page, string condition, string what)
    {
        await page.EvaluateAsync("window.since = Math.max(...ears.map(blocks => blocks.length))");
        await Wait.UntilAsync(() => page.EvaluateAsync<bool>(condition), what);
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
