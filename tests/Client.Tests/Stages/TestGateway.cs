using System.Collections.Concurrent;
using System.Net;
using System.Text;
using System.Text.Json;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Client.Tests.Stages;

/// <summary>A gateway that answers as the real one does, on a free port, and sends everyone where the test says.</summary>
internal sealed class TestGateway : IDisposable
{
    /// <summary>The only player without a name.</summary>
    public static readonly PlayerId Deleted = new(1);

    private readonly HttpListener _listener = new();
    private readonly CancellationTokenSource _stop = new();
    private readonly Task _serving;
    private readonly ConcurrentDictionary<string, string> _accounts = new();
    private int _tickets;
    private int _passwords;
    private int _nameRequests;

    public TestGateway(PlayerId player)
    {
        Player = player;
        _listener.Prefixes.Add(Address.AbsoluteUri);
        _listener.Start();
        _serving = Task.Run(ServeAsync);
    }

    public Uri Address { get; } = new($"http://127.0.0.1:{FreePorts.Next()}/");

    public PlayerId Player { get; }

    /// <summary>Where the next ticket leads; null answers 503.</summary>
    public volatile TestGameServer? Target;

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

    public int NameRequests => _nameRequests;

    public int Tickets => _tickets;

    /// <summary>How often the password was right.</summary>
    public int Passwords => _passwords;

    public void Dispose()
    {
        _stop.Cancel();
        _serving.Wait();
        _listener.Close();
    }

    private async Task ServeAsync()
    {
        while (!_stop.IsCancellationRequested)
        {
            try
            {
                // Stopping the listener does not end a GetContextAsync that begins at the same moment.
                Answer(await _listener.GetContextAsync().WaitAsync(_stop.Token));
            }
            catch (Exception exception) when (exception is HttpListenerException or ObjectDisposedException or OperationCanceledException)
            {
                // The test is over, or a client that ends does not wait for its answer.
            }
        }
    }

    private void Answer(HttpListenerContext context)
    {
        using var reader = new StreamReader(context.Request.InputStream);
        var body = reader.ReadToEnd();
        var (status, answer) = context.Request.Url!.AbsolutePath switch
        {
            "/v1/accounts" => _accounts.TryAdd(NameIn(body), body) ? (201, "{}") : (409, """{"title":"The name is taken."}"""),
            "/v1/sessions" when context.Request.HttpMethod == "DELETE" => LogOut(body),
            "/v1/sessions" => LogIn(body),
            "/v1/sessions/refresh" => body == $$"""{"refresh":"{{Refresh}}"}""" ? (200, SessionBody()) : (401, """{"title":"The login is over."}"""),
            "/v1/tickets" => Ticket(context.Request),
            "/v1/names" => Names(context.Request.QueryString["players"]!.Split(',')),
            _ => (404, ""),
        };

        context.Response.StatusCode = status;
        context.Response.ContentType = status < 300 ? "application/json" : "application/problem+json";
        if (status == 503)
            context.Response.AddHeader("Retry-After", "1");
        context.Response.Close(Encoding.UTF8.GetBytes(answer), willBlock: true);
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

    private (int Status, string Body) Ticket(HttpListenerRequest request)
    {
        if (request.Headers["Authorization"] != $"Bearer {Token}")
            return (401, """{"title":"The session is over."}""");

        if (int.TryParse(request.QueryString["resume"], out var resume) && resume < Session && request.QueryString["client"] != LastClient)
            return (409, """{"title":"The account has logged in from another client."}""");

        if (Target is not { } target)
            return (503, """{"title":"The player is moving."}""");

        LastClient = request.QueryString["client"];
        Interlocked.Increment(ref _tickets);
        var (ticket, secret) = TestListener.Ticket(target.Name, Player, standby: false);
        return (200, TicketBody ?? $$"""
            {"server":"{{target.Name}}","host":"{{Host}}","port":{{target.Port}},
             "ticket":"{{Convert.ToBase64String(ticket)}}","secret":"{{Convert.ToBase64String(secret.ToArray())}}",
             "expires":"{{DateTimeOffset.UtcNow.AddSeconds(20):O}}","session":{{Session}},"player":"{{Player}}"{{Relay(request)}}}
            """);
    }

    private string Relay(HttpListenerRequest request) => request.QueryString["relay"] == "true"
        ? $$""","relay":{"host":"127.0.0.1","port":{{RelayPort}},"pass":"AAECAwQFBgcICQoLDA0ODw=="}"""
        : "";

    private static string NameIn(string body) => body.Split('"') is [_, "name", _, var name, ..] ? name : "";
}
