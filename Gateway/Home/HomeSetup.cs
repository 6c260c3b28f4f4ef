using PlanetarySurvival.Gateway.Safeguards;

namespace PlanetarySurvival.Gateway.Home;

/// <summary>The page for whoever opens the Gateway in a browser, and answers in one form for whatever goes wrong.</summary>
internal static class HomeSetup
{
    private const string Page = """
        <!doctype html>
        <html lang="en">
        <meta charset="utf-8">
        <title>Planetary Survival: gateway</title>
        <style>body{font:16px/1.5 system-ui,sans-serif;max-width:42rem;margin:3rem auto;padding:0 1rem}td{padding:.2rem 1rem .2rem 0;vertical-align:top}</style>
        <h1>Planetary Survival</h1>
        <p>This is the gateway, the public entry point of the mesh. <a href="/map">Live map</a>, <a href="/v1/mesh">mesh status</a>,
        <a href="/reference">API reference</a>, <a href="/health">health</a>, <a href="/ready">readiness</a>.</p>
        <table>
        <tr><td><code>POST /v1/accounts</code><td>create an account: name, password
        <tr><td><code>POST /v1/sessions</code><td>log in: name, password; returns a bearer token
        <tr><td><code>POST /v1/tickets</code><td>request a ticket for the player's game server (bearer token)
        <tr><td><code>GET /v1/mesh</code><td>leader, servers, regions and totals
        <tr><td><code>GET /v1/leaderboard?top=10</code><td>the players with the most experience
        <tr><td><code>/api/…</code><td>the HTTP API of a game server; <code>/api/servers/name/…</code> selects the server
        <tr><td><code>/coordinator/…</code><td>the HTTP API of the coordinator leader
        </table>
        </html>
        """;

    public static void AddProblems(this WebApplicationBuilder builder) => builder.Services.AddProblemDetails();

    public static void UseProblems(this WebApplication app)
    {
        app.UseExceptionHandler();
        app.UseStatusCodePages();
    }

    public static void MapHome(this WebApplication app) => app.MapGet("/", (HttpContext context) =>
    {
        context.Response.Headers.ContentSecurityPolicy = $"{SafeguardsSetup.NothingAllowed}; style-src 'unsafe-inline'";
        return Results.Content(Page, "text/html; charset=utf-8");
    }).ExcludeFromDescription();
}
