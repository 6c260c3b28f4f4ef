using System.Buffers.Text;
using System.Net.Http.Headers;
using System.Security.Claims;
using System.Security.Cryptography;
using System.Text;
using System.Text.Encodings.Web;
using Microsoft.AspNetCore.Authentication;
using Microsoft.Extensions.Options;
using Npgsql;
using PlanetarySurvival.ServiceDefaults;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Gateway.Admission;

/// <summary>
/// Knows operators and programs by their API keys: as a bearer token, or as the password of HTTP's basic authentication, for which browsers ask by themselves.
/// The user name does not matter then. Browsers add that password to whatever another page makes them send, so it is good for looking only.
/// </summary>
internal sealed class ApiKeyHandler(
    NpgsqlDataSource database, IHostEnvironment environment, IOptions<MeshSecretOptions> mesh, IOptionsMonitor<AuthenticationSchemeOptions> options,
    ILoggerFactory logger, UrlEncoder encoder) : AuthenticationHandler<AuthenticationSchemeOptions>(options, logger, encoder)
{
    public const string Name = "ApiKey";

    public static bool HasKey(HttpContext context) => Read(context.Request) is not null || ServiceOf(context) is not null;

    private static (string Name, OperatorRole Role)? ServiceOf(HttpContext context) =>
        context.RequestServices.GetRequiredService<ServiceKeys>().Find(context.Request);

    /// <summary>The key that a request shows, if any.</summary>
    private static ApiKey? Read(HttpRequest request)
    {
        if (!AuthenticationHeaderValue.TryParse(request.Headers.Authorization, out var header) || header.Parameter is not { } value)
            return null;
        if (header.Scheme.Equals("Bearer", StringComparison.OrdinalIgnoreCase))
            return ApiKey.Of(value);
        if (!header.Scheme.Equals("Basic", StringComparison.OrdinalIgnoreCase) || !IsLooking(request) || !Base64.IsValid(value))
            return null;

        var words = Encoding.UTF8.GetString(Convert.FromBase64String(value));
        return ApiKey.Of(words[(words.IndexOf(':', StringComparison.Ordinal) + 1)..]);
    }

    // Grafana's own pages look by POST, too. The browser says whose page it was, and no page can make it say something else.
    private static bool IsLooking(HttpRequest request) =>
        HttpMethods.IsGet(request.Method) || (MonitoringPaths.Has(request.Path) && request.Headers["Sec-Fetch-Site"] == "same-origin");

    protected override Task HandleChallengeAsync(AuthenticationProperties properties)
    {
        Response.StatusCode = StatusCodes.Status401Unauthorized;
        Response.Headers.WWWAuthenticate = new(["Bearer", "Basic realm=\"Planetary Survival: an API key as the password\", charset=\"UTF-8\""]);
        return Task.CompletedTask;
    }

    protected override async Task<AuthenticateResult> HandleAuthenticateAsync()
    {
        if (ServiceOf(Context) is { } service)
            return Accept($"{service.Name} (service key)", service.Role);
        if (Read(Request) is not { } key)
            return AuthenticateResult.NoResult();
        if (IsOfLocalRun(key))
            return Accept($"ops on this machine ({key})", OperatorRole.Admin);
        if (await ApiKeyRows.UseAsync(database, key, Context.RequestAborted) is not var (name, role))
            return AuthenticateResult.Fail("The API key is unknown or has expired.");

        // A request that lasts is checked again.
        Context.Features.Set(key);
        return Accept($"{name} ({key})", role);
    }

    private static AuthenticateResult Accept(string name, OperatorRole role)
    {
        var identity = new ClaimsIdentity([new Claim(ClaimTypes.Name, name), new Claim(ClaimTypes.Role, $"{role}")], Name);
        return AuthenticateResult.Success(new AuthenticationTicket(new ClaimsPrincipal(identity), Name));
    }

    private bool IsOfLocalRun(ApiKey key) =>
        environment.IsDevelopment() && LocalCaller.Is(Context) && CryptographicOperations.FixedTimeEquals(key.Hash, ApiKey.OfLocalRun(mesh.Value.Secret).Hash);
}
