using System.Collections.Concurrent;
using System.Security.Cryptography;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;
using PlanetarySurvival.Client;

namespace PlanetarySurvival.Gateway.Tests.SignIn;

/// <summary>Steam's <c>AuthenticateUserTicket</c> and Meta's <c>user_nonce_validate</c> on loopback.</summary>
internal sealed class FakeStores : IAsyncDisposable
{
    public const string Secret = "0123456789abcdef";
    public const uint App = 480;
    public const uint OtherApp = 9000;

    /// <summary>The mock ignores the rest of a ticket, so that one ticket has many spellings.</summary>
    private const int CheckedDigits = 48;

    private readonly ConcurrentDictionary<string, (ulong User, uint App, string Service)> _issued = new();
    private readonly WebApplication _server;

    public FakeStores()
    {
        var builder = WebApplication.CreateSlimBuilder([.. InProcessService.HostArguments, "--urls=http://127.0.0.1:0"]);
        builder.Logging.ClearProviders();
        _server = builder.Build();
        _server.Use((context, next) => (Fault ?? next)(context));
        _server.MapGet("/ISteamUserAuth/AuthenticateUserTicket/v1/", AuthenticateTicket);
        _server.MapPost("/user_nonce_validate", async (HttpRequest request) => ValidateNonce(await request.ReadFormAsync()));
    }

    /// <summary>Answers all requests while it is set.</summary>
    public RequestDelegate? Fault { get; set; }

    /// <summary>The only API key and app secret that it accepts.</summary>
    public string ValidSecret { get; set; } = Secret;

    public ulong BannedByPublisher { get; set; }

    /// <summary>Returns the settings that make a gateway use it.</summary>
    public async Task<Dictionary<string, string>> StartAsync()
    {
        await _server.StartAsync();
        return new()
        {
            ["Steam__Url"] = _server.Urls.Single(),
            ["Steam__AppId"] = $"{App}",
            ["Steam__ApiKey"] = $"\uFEFF{Secret}\r\n",
            ["Meta__Url"] = _server.Urls.Single(),
            ["Steam__OtherAppIds"] = $"7, {OtherApp}",
            ["Meta__OtherApps"] = $"OC|{OtherApp}|{Secret}\n",
            ["Meta__AppId"] = $"{App}",
            ["Meta__AppSecret"] = $"OC|{App}|{Secret}",
        };
    }

    /// <summary>What the platform's SDK gives a game. Each call makes a new proof.</summary>
    public IdentityProof Prove(string provider, ulong user, uint app = App, string service = "planetary-survival")
    {
        var token =
            provider == "steam" ? $"14000000{RandomNumberGenerator.GetHexString(2 * 2556)}" : RandomNumberGenerator.GetHexString(64);
        _issued[provider == "steam" ? token[..CheckedDigits] : token] = (user, app, service);
        return provider == "steam" ? IdentityProof.Steam(Convert.FromHexString(token))
            : app == OtherApp ? IdentityProof.Meta(user, token, app)
            : IdentityProof.Meta(user, token);
    }

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    private IResult AuthenticateTicket(string key, uint appid, string ticket, string? identity)
    {
        if (key != ValidSecret)
            return Results.Content("<html>Forbidden</html>", "text/html", statusCode: 403);
        if (!_issued.TryGetValue(ticket[..CheckedDigits].ToUpperInvariant(), out var issued) ||
            (identity ?? issued.Service) != issued.Service)
            return Error(101, "Invalid ticket");

        // With Family Sharing, the game's owner is somebody else.
        var user = new { result = "OK", steamid = $"{issued.User}", ownersteamid = "1", vacbanned = false, publisherbanned = issued.User == BannedByPublisher };
        return issued.App == appid ? Results.Json(new { response = new { @params = user } }) : Error(102, "Ticket for other app");

        static IResult Error(int errorcode, string errordesc) => Results.Json(new { response = new { error = new { errorcode, errordesc } } });
    }

    private IResult ValidateNonce(IFormCollection form) =>
        Array.Find([App, OtherApp], id => form["access_token"] == $"OC|{id}|{ValidSecret}") is > 0 and var app
        ? Results.Json(new
        {
            is_valid = _issued.TryRemove($"{form["nonce"]}", out var issued) && issued.App == app && $"{issued.User}" == form["user_id"],
        })
        : Results.Json(new { error = new { message = "Invalid OAuth access token.", type = "OAuthException", code = 190 } }, statusCode: 400);
}
