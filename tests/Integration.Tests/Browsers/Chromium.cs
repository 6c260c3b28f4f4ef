using Microsoft.Playwright;
using PlanetarySurvival.Integration.Tests.Browsers;
using PlanetarySurvival.Testing;

[assembly: AssemblyFixture(typeof(Chromium))]

namespace PlanetarySurvival.Integration.Tests.Browsers;

/// <summary>The machine's browser, without a window, for all tests. Its microphone repeats <see cref="Melody"/>.</summary>
public sealed class Chromium : IAsyncLifetime
{
    // The headless shell needs a third less CPU time than the whole browser.
    private static readonly string[] Names = ["chromium-headless-shell", "chromium", "chromium-browser", "google-chrome", "google-chrome-stable"];
    private static readonly string? Program = Names.Select(name => SystemPart.Find(name)).FirstOrDefault(path => path is not null);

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
            return _browser ??= await LaunchAsync();
        }
        finally
        {
            _starting.Release();
        }
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        if (_browser is not null)
            await _browser.DisposeAsync();

        _playwright?.Dispose();
        _starting.Dispose();
    }

    private async Task<IBrowser> LaunchAsync()
    {
        SystemPart.Require(Program is not null, "chromium");
        var recording = Path.Combine(AppContext.BaseDirectory, "microphone.wav");
        Melody.Save(recording);
        _playwright ??= await Playwright.CreateAsync();
        return await _playwright.Chromium.LaunchAsync(new()
        {
            ExecutablePath = Program,
            Args =
            [
                "--no-sandbox", "--disable-gpu", "--disable-dev-shm-usage",
                "--use-fake-ui-for-media-stream", "--use-fake-device-for-media-stream", $"--use-file-for-fake-audio-capture={recording}",
            ],
        });
    }
}
