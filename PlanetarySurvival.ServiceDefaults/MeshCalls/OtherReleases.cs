using Grpc.Core;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace PlanetarySurvival.ServiceDefaults;

/// <summary>Refuses the gRPC calls of other releases, and tells a starting service whether there are any.</summary>
public sealed partial class OtherReleases
{
    /// <summary>
    /// A GET of this path listens for such calls. It returns 204 if none came, or else 409 and the caller's address. A coordinator of another
    /// generation returns 404, and so cannot confirm that its own mesh has stopped.
    /// </summary>
    public static readonly string ListenPath = $"/other-releases/v{MeshRelease.Generation}";

    /// <summary>A process that is refused calls each coordinator at least once a second.</summary>
    public static readonly TimeSpan ListensFor = TimeSpan.FromSeconds(3);

    private static readonly TimeSpan BetweenWarnings = TimeSpan.FromSeconds(30);

    private readonly ILogger _logger;
    private volatile Caller? _last;
    private volatile Caller? _logged;

    private OtherReleases(ILogger logger) => _logger = logger;

    /// <summary>Adds both routes. A service of this release has a more specific route, and so keeps its calls.</summary>
    public static void Map(WebApplication app)
    {
        var others = new OtherReleases(app.Services.GetRequiredService<ILogger<OtherReleases>>());
        var routes = app.MapGroup("").RequireMeshSecret().ExcludeFromDescription();
        routes.MapPost("/planetary.{service}/{method}", others.Refuse);
        routes.MapGet(ListenPath, others.ListenAsync);
    }

    private void Refuse(HttpContext context)
    {
        var caller = new Caller($"{context.Connection.RemoteIpAddress}", TimeProvider.System.GetTimestamp());
        _last = caller;
        if (_logged is not { } logged || TimeProvider.System.GetElapsedTime(logged.At) > BetweenWarnings)
        {
            _logged = caller;
            LogRefused(_logger, context.Request.Path, MeshRelease.Refusal($"The process at {caller.Address}"));
        }

        context.Response.ContentType = "application/grpc";
        context.Response.Headers.GrpcStatus = $"{(int)StatusCode.Unimplemented}";
        context.Response.Headers.GrpcMessage = MeshRelease.Refusal("The called process");
    }

    private async Task<IResult> ListenAsync(CancellationToken cancellation)
    {
        var before = _last;
        await Task.Delay(ListensFor, cancellation);
        return _last is { } last && last != before
            ? Results.Text(last.Address, statusCode: StatusCodes.Status409Conflict)
            : Results.NoContent();
    }

    [LoggerMessage(1010, LogLevel.Error, "Refused the call {Path}. {Refusal}")]
    private static partial void LogRefused(ILogger logger, PathString path, string refusal);

    private sealed record Caller(string Address, long At);
}
