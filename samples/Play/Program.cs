// Serves the game to a browser on this machine: dotnet run --project samples/Play -- --gateway http://127.0.0.1:8080 --port 8090
using System.Net;
using PlanetarySurvival.Client;
using PlanetarySurvival.Play;

var (address, port) = (new Uri("http://127.0.0.1:8080"), (ushort)8090);
foreach (var option in args.Chunk(2))
{
    if (option is ["--gateway", var url] && Uri.TryCreate(url, UriKind.Absolute, out var parsed) && parsed.Scheme is "http" or "https")
    {
        address = parsed;
    }
    else if (option is not ["--port", var number] || !ushort.TryParse(number, out port) || port == 0)
    {
        Console.Error.WriteLine($"'{string.Join(' ', option)}' is invalid. The options are --gateway with an http or https URL, and --port with 1 to 65535.");
        return 2;
    }
}

// The empty builder reads no configuration, so no variable can open the port to other machines.
var builder = WebApplication.CreateEmptyBuilder(new());
builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, port));
builder.Logging.AddSimpleConsole().SetMinimumLevel(LogLevel.Warning).AddFilter("Microsoft.Extensions.Hosting", LogLevel.None);
builder.Services.AddRoutingCore();

using var gateway = new GatewayClient(address);
Wire.WarmUp(gateway);
await GameClient.WarmUpAsync();
using var http = new HttpClient(new SocketsHttpHandler { UseProxy = !address.IsLoopback }) { Timeout = TimeSpan.FromSeconds(5) };
await using var app = builder.Build();
app.Use(Site.AdmitOwnPageAsync);
app.UseWebSockets();
app.MapGet("/{file=play.html}", Site.ServeFile);
app.MapGet("/mesh", () => Site.ReadMeshAsync(http, address));
app.MapGet("/game", (HttpContext context, IHostApplicationLifetime lifetime) => Tab.ServeAsync(context, gateway, lifetime.ApplicationStopping));

try
{
    await app.StartAsync();
}
catch (Exception problem) when (problem is IOException or System.Net.Sockets.SocketException)
{
    Console.Error.WriteLine($"Port {port} cannot be opened; choose another with --port. {problem.Message}");
    return 1;
}

Console.WriteLine($"Play at http://localhost:{port}, with the gateway at {address}");
await app.WaitForShutdownAsync();
return 0;
