using System.Net;
using System.Net.Sockets;
using PlanetarySurvival.Client;
using PlanetarySurvival.Game;

namespace PlanetarySurvival.Play;

/// <summary>Serves a game to browsers on this machine. A game's Play project consists of one call.</summary>
public static class PlayHost
{
    /// <summary>Runs until it is stopped, and returns the process's exit code.</summary>
    /// <param name="args">The command line: <c>--gateway URL</c>, <c>--port N</c> and <c>--builds FOLDER</c>.</param>
    public static async Task<int> RunAsync<TGame>(string[] args)
        where TGame : IGame, new()
    {
        if (PlayArguments.Read(args) is not { } arguments)
            return 2;

        using var gateway = GatewayClient.CreateWithPlainHttp(arguments.Gateway);
        Wire.WarmUp(gateway);
        await GameClient.WarmUpAsync();

        // The empty builder reads no configuration, so no variable can open the port to other machines.
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, arguments.Port));
        builder.Logging.AddSimpleConsole().SetMinimumLevel(LogLevel.Warning).AddFilter("Microsoft.Extensions.Hosting", LogLevel.None);
        builder.Services.AddRoutingCore();

        using var builds = new GameBuilds(typeof(TGame), arguments.Builds);
        if (!builds.TryLoad())
            return 1;

        builder.Services.AddHostedService(_ => builds);
        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = !arguments.Gateway.IsLoopback });
        http.Timeout = TimeSpan.FromSeconds(5);
        await using var app = builder.Build();
        app.Use(Site.AdmitOwnPageAsync);
        app.UseWebSockets();
        app.MapGet("/{file=play.html}", Site.ServeFile);
        app.MapGet("/mesh", () => Site.ReadMeshAsync(http, arguments.Gateway));
        app.MapGet("/game", (HttpContext context, IHostApplicationLifetime lifetime) =>
            Tab.ServeAsync(context, gateway, builds, lifetime.ApplicationStopping));

        try
        {
            await app.StartAsync();
        }
        catch (Exception problem) when (problem is IOException or SocketException)
        {
            Console.Error.WriteLine($"Port {arguments.Port} cannot be opened; choose another with --port. {problem.Message}");
            return 1;
        }

        Console.WriteLine($"Play at http://localhost:{arguments.Port}, with the gateway at {arguments.Gateway}");
        await app.WaitForShutdownAsync();
        return 0;
    }
}
