using Microsoft.Playwright;
using PlanetarySurvival.Integration.Tests.Browsers;
using PlanetarySurvival.Testing;

[assembly: AssemblyFixture(typeof(Chromium))]

namespace PlanetarySurvival.Integration.Tests.Browsers;

/// <summary>The machine's browser, without a window, for all tests. Its microphone repeats <see cref="Melody"/>.</summary>
public sealed class Chromium : IAsyncLifetime
{
    private static readonly string[] Names = ["chromium", "chromium-browser", "google-chrome", "google-chrome-stable"];
    private static readonly string? FullProgram = Names.Select(name => SystemPart.Find(name)).FirstOrDefault(path => path is not null);

    // The headless shell needs a third less CPU time.
    private static readonly string? Program = SystemPart.Find("chromium-headless-shell") ?? FullProgram;

    private readonly SemaphoreSlim _starting = new(1);
    private IPlaywright? _playwright;
    private IBrowser? _browser;

    /// <inheritdoc/>
    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    /// <summary>The browser, started when it is first asked for. Skips the test if the machine has none.</summary>
    public async Task<IBrowser> GetAsync()
    {
        await _starting.WaitAsync();

        try
        {
            return _browser ??= await LaunchAsync(Program);
        }
        finally
        {
            _starting.Release();
        }
    }

    /// <summary>Starts the full browser, for a test that locks the pointer: the headless shell then takes all cores. The caller ends it.</summary>
    public Task<IBrowser> LaunchFullAsync() => LaunchAsync(FullProgram);

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        if (_browser is not null)
            await _browser.DisposeAsync();

        _playwright?.Dispose();
        _starting.Dispose();
    }

    private async Task<IBrowser> LaunchAsync(string? program)
    {
        SystemPart.Require(program is not null, "chromium");
        var recording = Path.Combine(AppContext.BaseDirectory, "microphone.wav");
        Melody.Save(recording);
        _playwright ??= await Playwright.CreateAsync();
        return await _playwright.Chromium.LaunchAsync(new()
        {
            ExecutablePath = program,
            Args =
            [
                "--no-sandbox", "--disable-gpu", "--disable-dev-shm-usage",
                "--use-fake-ui-for-media-stream", "--use-fake-device-for-media-stream", $"--use-file-for-fake-audio-capture={recording}",
            ],
        });
    }
}
