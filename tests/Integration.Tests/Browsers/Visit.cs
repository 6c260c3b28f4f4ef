using System.Collections.Concurrent;
using Microsoft.Playwright;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Integration.Tests.Browsers;

/// <summary>A page in a browser that remembers nothing else. At its end nothing may have gone wrong in it.</summary>
public sealed class Visit : IAsyncDisposable
{
    private static readonly float PatienceMs = (float)Wait.Limit.TotalMilliseconds;

    private readonly IBrowserContext _context;
    private readonly ConcurrentQueue<string> _problems = new();

    private Visit(IBrowserContext context, IPage page)
    {
        _context = context;
        Page = page;
    }

    /// <summary>The page.</summary>
    public IPage Page { get; }

    /// <summary>Opens an address; more than one page of the same visitor share cookies and storage.</summary>
    public static async Task<Visit> OpenAsync(
        IBrowser browser, Uri address, BrowserNewContextOptions? options = null, string? script = null, Func<IRoute, Task>? serve = null)
    {
        options ??= new();
        options.ViewportSize ??= new() { Width = 1366, Height = 768 };
        options.BaseURL = address.GetLeftPart(UriPartial.Authority);

        var context = await browser.NewContextAsync(options);
        context.SetDefaultTimeout(PatienceMs);
        Assertions.SetDefaultExpectTimeout(PatienceMs);

        if (script is not null)
            await context.AddInitScriptAsync(script);

        if (serve is not null)
            await context.RouteAsync("**/*", serve);

        var page = await context.NewPageAsync();
        var visit = new Visit(context, page);

        page.Request += (_, request) => visit.Judge(request, address);
        page.Console += (_, message) => visit.Judge(message);
        page.PageError += (_, error) => visit._problems.Enqueue(error);
        page.Crash += (_, _) => visit._problems.Enqueue("The page crashed.");

        await page.GotoAsync(address.PathAndQuery);
        return visit;
    }

    /// <summary>Closes it.</summary>
    public async ValueTask DisposeAsync()
    {
        // What a test has proven already is told first; a page that had a problem fails the test that looked well.
        var problems = _problems.ToList();

        await _context.CloseAsync();
        Assert.Equal([], problems);
    }

    private void Judge(IRequest request, Uri address)
    {
        var target = new Uri(request.Url);

        if (target.Scheme is not ("data" or "blob") && target.Authority != address.Authority)
            _problems.Enqueue($"A request left the site: {request.Url}");
    }

    private void Judge(IConsoleMessage message)
    {
        // That reading a picture takes time is a remark about screenshots.
        if (message.Type is "error" or "warning" && !message.Text.Contains("GPU stall due to ReadPixels", StringComparison.Ordinal))
            _problems.Enqueue($"{message.Type}: {message.Text}");
    }
}
