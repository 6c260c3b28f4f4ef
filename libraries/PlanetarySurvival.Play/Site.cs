using System.Reflection;
using Microsoft.Net.Http.Headers;

namespace PlanetarySurvival.Play;

/// <summary>The HTTP side: who may ask, the page's embedded files, and the region map.</summary>
internal static class Site
{
    private const string Policy = "default-src 'self'; img-src data:; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

    // The program's own files replace those of the package.
    private static readonly Assembly[] Sources = [Assembly.GetEntryAssembly()!, typeof(Site).Assembly];

    private static readonly EntityTagHeaderValue Version =
        new($"\"{string.Join('-', Sources.Select(source => $"{source.ManifestModule.ModuleVersionId:N}"))}\"");

    /// <summary>Any web page can send requests to loopback. The Host check stops DNS rebinding, and the Origin check stops other pages' WebSockets.</summary>
    public static Task AdmitOwnPageAsync(HttpContext context, RequestDelegate next)
    {
        var (host, origin) = (context.Request.Host, context.Request.Headers.Origin);
        if (host.Host is not ("localhost" or "127.0.0.1"))
            return Refuse(StatusCodes.Status403Forbidden, "The host must be localhost or 127.0.0.1.").ExecuteAsync(context);
        if (origin.Count > 0 && origin != $"http://{host}")
            return Refuse(StatusCodes.Status403Forbidden, "Requests from other pages are not allowed.").ExecuteAsync(context);

        context.Response.Headers.ContentSecurityPolicy = Policy;
        context.Response.Headers.XContentTypeOptions = "nosniff";
        context.Response.Headers.CacheControl = "no-cache";
        return next(context);
    }

    public static IResult ServeFile(string file) => Open(file) is { } content
        ? Results.Stream(content, $"text/{Path.GetExtension(file)[1..].Replace("js", "javascript")}; charset=utf-8", entityTag: Version)
        : Refuse(StatusCodes.Status404NotFound, $"/{file} does not exist.");

    /// <summary>The gateway's mesh status, for drawing borders, or why there is none. A game does not need it, so it is not part of the SDK.</summary>
    public static async Task<IResult> ReadMeshAsync(HttpClient http, Uri gateway)
    {
        try
        {
            return Results.Text(await http.GetStringAsync($"{gateway.AbsoluteUri.TrimEnd('/')}/v1/mesh"), "application/json");
        }
        catch (Exception problem) when (problem is HttpRequestException or TaskCanceledException)
        {
            return Results.Json(new { Problem = $"The gateway did not return its regions: {problem.Message}" });
        }
    }

    public static IResult Refuse(int status, string reason) => Results.Text(reason, statusCode: status);

    private static Stream? Open(string file) =>
        Sources.Select(source => source.GetManifestResourceStream($"page/{file}")).FirstOrDefault(content => content is not null);
}
