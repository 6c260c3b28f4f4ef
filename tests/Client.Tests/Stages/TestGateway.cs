using System.Collections.Concurrent;
using System.Net;
using System.Text.Json;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Hosting;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Client.Tests.Stages;

/// <summary>A gateway that answers as the real one does, on a free port, and sends everyone where the test says.</summary>
internal sealed class TestGateway : IDisposable
{
    /// <summary>The only player without a name.</summary>
    public static readonly PlayerId Deleted = new(1);

    private readonly WebApplication _server;
    private readonly ConcurrentDictionary<string, string> _accounts = new();
    private int _tickets;
    private int _passwords;
    private int _nameRequests;

    public TestGateway(PlayerId player)
    {
        Player = player;
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, Address.Port));
        _server = builder.Build();
        _server.Run(AnswerAsync);
        _server.Start();
    }

    public Uri Address { get; } = new($"http://127.0.0.1:{FreePorts.Next()}/");

    public PlayerId Player { get; }

    /// <summary>Where the next ticket leads; null answers 503.</summary>
    public volatile TestGameServer? Target;

    /// <summary>While above 0, ticket requests get this position in a login queue.</summary>
    public volatile int QueuePosition;

    /// <summary>Ticket requests then get the 404 of an ingress controller without a backend.</summary>
    public volatile bool IsStopped;

    /// <summary>The pass in the last ticket request.</summary>
    public volatile string? LastPass;

    /// <summary>Tokens of this generation are good.</summary>
    public volatile string Token = "token-1";

    /// <summary>What renews a session without the password.</summary>
    public volatile string Refresh = "refresh-1";

    /// <summary>What was said when a player logged out.</summary>
    public volatile string LoggedOut = "";

    /// <summary>Counts the player's logins.</summary>
    public int Session = 1;

    /// <summary>The id of the client that got the last ticket.</summary>
    public volatile string? LastClient;

    /// <summary>The status of name lookups.</summary>
    public volatile int NamesStatus = 200;

    /// <summary>The body of the next ticket, instead of a good one.</summary>
    public volatile string? TicketBody;

    /// <summary>Where the relay is that tickets name to who asks for one.</summary>
    public int RelayPort { get; set; }

    /// <summary>Of the game servers, as tickets name it.</summary>
    public string Host { get; set; } = "127.0.0.1";

    /// <summary>The answers on further routes, by method and path.</summary>
    public ConcurrentDictionary<string, (int Status, string Body)> Answers { get; } =
        new() { ["GET /v1/game"] = (200, """{"game":null}""") };

    public int NameRequests => _nameRequests;

    public int Tickets => _tickets;

    /// <summary>How often the password was right.</summary>
    public int Passwords => _passwords;

    public void Dispose() => ((IDisposable)_server).Dispose();

    private async Task AnswerAsync(HttpContext context)
    {
        var request = context.Request;
        using var reader = new StreamReader(request.Body);
        var body = await reader.ReadToEndAsync();
        var (status, answer) = request.Path.Value switch
        {
            "/v1/accounts" => _accounts.TryAdd(NameIn(body), body) ? (201, "{}") : (409, """{"title":"The name is taken."}"""),
            "/v1/sessions" when request.Method == "DELETE" => LogOut(body),
            "/v1/sessions" => LogIn(body),
            "/v1/sessions/refresh" => body.StartsWith($$"""{"refresh":"{{Refresh}}","retry":""", StringComparison.Ordinal)
                ? (200, SessionBody())
                : (401, """{"title":"The login is over."}"""),
            "/v1/tickets" => Ticket(request),
            "/v1/names" => Names(request.Query["players"].ToString().Split(',')),
            _ => Answers.GetValueOrDefault($"{request.Method} {request.Path}", (404, "")),
        };

        context.Response.StatusCode = status;
        context.Response.ContentType = status < 300 ? "application/json" : "application/problem+json";
        if (status == 503)
            context.Response.Headers.RetryAfter = "1";
        if (answer.Length > 0)
            await context.Response.WriteAsync(answer);
    }

    private (int Status, string Body) Names(string[] players)
    {
        Interlocked.Increment(ref _nameRequests);
        var names = players.Except([Deleted.ToString()]).ToDictionary(player => player, player => $"player-{Convert.ToUInt64(player, 16)}");
        return (NamesStatus, JsonSerializer.Serialize(new { names }));
    }

    private (int Status, string Body) LogOut(string body)
    {
        LoggedOut = body;
        return (204, "");
    }

    private (int Status, string Body) LogIn(string body)
    {
        if (!_accounts.TryGetValue(NameIn(body), out var known) || known != body)
            return (401, """{"title":"The name or the password is wrong."}""");

        Interlocked.Increment(ref _passwords);
        return (200, SessionBody());
    }

    private string SessionBody() => $$"""{"token":"{{Token}}","expires":"{{DateTimeOffset.UtcNow.AddHours(1):O}}","refresh":"{{Refresh}}"}""";

    private (int Status, string Body) Ticket(HttpRequest request)
    {
        if (IsStopped)
            return (404, "");

        if (request.Headers.Authorization != $"Bearer {Token}")
            return (401, """{"title":"The session is over."}""");

        if (int.TryParse(request.Query["resume"], out var resume) && resume < Session && request.Query["client"] != LastClient)
            return (409, """{"title":"The account has logged in from another client."}""");

        LastPass = request.Query["pass"];
        if (QueuePosition > 0)
            return (503, $$"""{"detail":"The server is full.","queuePosition":{{QueuePosition}},"queuePass":"pass {{QueuePosition}}&"}""");

        if (Target is not { } target)
            return (503, """{"title":"The player is moving."}""");

        LastClient = request.Query["client"];
        Interlocked.Increment(ref _tickets);
        var (ticket, secret) = TestListener.Ticket(target.Name, Player, standby: false);
        return (200, TicketBody ?? $$"""
            {"server":"{{target.Name}}","host":"{{Host}}","port":{{target.Port}},
             "ticket":"{{Convert.ToBase64String(ticket)}}","secret":"{{Convert.ToBase64String(secret.ToArray())}}",
             "expires":"{{DateTimeOffset.UtcNow.AddSeconds(20):O}}","session":{{Session}},"player":"{{Player}}"{{Relay(request)}}}
            """);
    }

    private string Relay(HttpRequest request) => request.Query["relay"] == "true"
        ? $$""","relay":{"host":"127.0.0.1","port":{{RelayPort}},"pass":"AAECAwQFBgcICQoLDA0ODw=="}"""
        : "";

    private static string NameIn(string body) => body.Split('"') is [_, "name", _, var name, ..] ? name : "";
}
