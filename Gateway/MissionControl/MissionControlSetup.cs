using System.Net.WebSockets;
using Microsoft.Net.Http.Headers;
using PlanetarySurvival.Gateway.Admission;
using PlanetarySurvival.Gateway.Safeguards;

namespace PlanetarySurvival.Gateway.MissionControl;

/// <summary>The live map of the planet: <c>/map</c>. Its files are embedded; nothing comes from the internet.</summary>
internal static class MissionControlSetup
{
    private const string Prefix = "map/";
    private const string Page = "map.html";
    private const string Policy = $"{SafeguardsSetup.NothingAllowed}; script-src 'self'; style-src 'self'; connect-src 'self'";

    /// <summary>They are called as in the browser, and change with the assembly.</summary>
    private static readonly Dictionary<string, string> ContentTypes = new()
    {
        [".html"] = "text/html; charset=utf-8",
        [".css"] = "text/css; charset=utf-8",
        [".js"] = "text/javascript; charset=utf-8",
    };

    private static readonly EntityTagHeaderValue Version = new($"\"{typeof(MissionControlSetup).Assembly.ManifestModule.ModuleVersionId:N}\"");

    public static void AddMissionControl(this WebApplicationBuilder builder)
    {
        builder.Services.AddSingleton<LiveView>();
        builder.Services.AddHostedService(services => services.GetRequiredService<LiveView>());
        builder.Services.AddHostedService<ClosurePoller>();
    }

    public static void MapMissionControl(this WebApplication app)
    {
        app.UseWebSockets();
        var map = app.MapGroup("/map").RequireAuthorization(AdmissionSetup.LocalDevelopmentOrKey).ExcludeFromDescription();
        map.MapGet("", (HttpContext context) => Show(context, Page));
        map.MapGet("{file}", Show);
        map.MapGet("live", WatchAsync);
    }

    private static IResult Show(HttpContext context, string file)
    {
        if (typeof(MissionControlSetup).Assembly.GetManifestResourceStream(Prefix + file) is not { } content)
            return Problems.Of(StatusCodes.Status404NotFound, $"/map/{file} does not exist.");

        context.Response.Headers.ContentSecurityPolicy = Policy;
        context.Response.Headers.CacheControl = "private, no-cache";
        return Results.Stream(content, ContentTypes[Path.GetExtension(file)], entityTag: Version);
    }

    private static async Task<IResult> WatchAsync(HttpContext context, LiveView view, IHostApplicationLifetime lifetime)
    {
        if (!context.WebSockets.IsWebSocketRequest)
            return Problems.Bad("This endpoint accepts only WebSocket requests.");
        if (IsFromAnotherPage(context.Request))
            return Problems.Of(StatusCodes.Status403Forbidden, "Cross-origin WebSocket requests are not allowed.");
        if (!view.TryJoin())
            return Problems.ComeBack(context, $"The live map has reached its limit of {LiveView.WatchersMax} viewers.", seconds: 10);

        try
        {
            using var socket = await context.WebSockets.AcceptWebSocketAsync();
            using var over = CancellationTokenSource.CreateLinkedTokenSource(context.RequestAborted, lifetime.ApplicationStopping);
            await Task.WhenAll(view.ShowAsync(socket, over.Token), AwaitEndAsync(socket, over));
        }
        catch (Exception end) when (end is OperationCanceledException or WebSocketException)
        {
            // The page was closed, or does not read.
        }
        finally
        {
            view.Leave();
        }

        return Results.Empty;
    }

    // Browsers add what they know of the password to whatever a page opens, and any page may open a web socket. They say whose page it is.
    private static bool IsFromAnotherPage(HttpRequest request) =>
        request.Headers.Origin is [{ } origin] && !(Uri.TryCreate(origin, UriKind.Absolute, out var page) && page.Authority == request.Host.Value);

    /// <summary>The page has nothing to say; whatever comes is its end.</summary>
    private static async Task AwaitEndAsync(WebSocket socket, CancellationTokenSource over)
    {
        try
        {
            await socket.ReceiveAsync(Memory<byte>.Empty, over.Token);
        }
        finally
        {
            await over.CancelAsync();
        }
    }
}
