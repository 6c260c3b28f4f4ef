using System.Net;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Tickets;
using PlanetarySurvival.Contracts.Transport;

namespace PlanetarySurvival.Client;

/// <summary>
/// The HTTP client for the gateway: accounts, sessions and tickets. Each call makes one request without retries, and failures throw
/// <see cref="GatewayException"/>. Thread-safe; any number of players may share one.
/// </summary>
public sealed partial class GatewayClient : IDisposable
{
    /// <summary>The largest answer that is read, in bytes.</summary>
    internal const int AnswerBytesMax = 64 * 1024;

    /// <summary>The same for the list of a game's content, which has about 50 bytes for each entry.</summary>
    internal const int ContentBytesMax = 8 * 1024 * 1024;

    /// <summary>The longest wait that an answer may ask for; a longer one is cut to it.</summary>
    internal static readonly TimeSpan RetryAfterMax = TimeSpan.FromSeconds(30);

    /// <summary>How long a request may take.</summary>
    internal static readonly TimeSpan RequestMax = TimeSpan.FromSeconds(15);

    private readonly HttpMessageHandler _handler;
    private readonly HttpClient _http;
    private readonly HttpClient _contentHttp;

    /// <summary>Creates a client for the gateway at an address such as <c>http://127.0.0.1:8080</c>.</summary>
    /// <param name="address">An https address, or an http one on this machine or a private network. Its path is kept as a prefix.</param>
    /// <param name="handler">The HTTP handler; by default a pooled <see cref="SocketsHttpHandler"/>.</param>
    public GatewayClient(Uri address, HttpMessageHandler? handler = null) : this(address, handler, allowsPlainHttp: false)
    {
    }

    private GatewayClient(Uri address, HttpMessageHandler? handler, bool allowsPlainHttp)
    {
        if (!address.IsAbsoluteUri || (address.Scheme != Uri.UriSchemeHttp && address.Scheme != Uri.UriSchemeHttps))
            throw new ArgumentException($"The gateway's address '{address}' is not an absolute http or https address.", nameof(address));
        if (!allowsPlainHttp && PlainHttp.IsPublic(address))
            throw new ArgumentException(PlainHttp.Refusal(address, $"call GatewayClient.{nameof(CreateWithPlainHttp)}"), nameof(address));

        Address = address;
        _handler = handler ?? GatewayTransport.CreateHandler(address);
        _http = Create(AnswerBytesMax);
        _contentHttp = Create(ContentBytesMax);

        HttpClient Create(int answerBytesMax) => new(_handler, disposeHandler: false)
        {
            BaseAddress = address.AbsolutePath.EndsWith('/') ? address : new Uri(address.AbsoluteUri + "/"),
            Timeout = _handler is ISelfTimedHandler ? Timeout.InfiniteTimeSpan : RequestMax,
            MaxResponseContentBufferSize = answerBytesMax,
        };
    }

    /// <summary>Shared by all of its players.</summary>
    internal PlanetDownload Planet { get; } = new();

    /// <summary>The gateway's address.</summary>
    public Uri Address { get; }

    /// <summary>The proof of the last sign-in.</summary>
    internal ProofFields? UsedProof { get; private set; }

    /// <summary>As the constructor, but accepts a public http address too. Anyone on the way can then read passwords and tickets.</summary>
    public static GatewayClient CreateWithPlainHttp(Uri address, HttpMessageHandler? handler = null) =>
        new(address, handler, allowsPlainHttp: true);

    /// <summary>Creates an account. Returns false if the name is already taken.</summary>
    public async Task<bool> CreateAccountAsync(string name, string password, CancellationToken cancellation = default)
    {
        using var request = Post("v1/accounts", new Credentials(name, password), GatewayJson.Default.Credentials);
        using var answer = await SendAsync(request, cancellation).ConfigureAwait(false);
        if (answer.StatusCode == HttpStatusCode.Conflict)
            return false;

        await ThrowUnlessSuccessAsync(answer, cancellation).ConfigureAwait(false);
        return true;
    }

    /// <summary>Logs in. A wrong name or password is <see cref="GatewayFailure.Unauthorized"/>.</summary>
    internal Task<GatewaySession> LogInAsync(string name, string password, CancellationToken cancellation = default) =>
        RequestSessionAsync(Post("v1/sessions", new Credentials(name, password), GatewayJson.Default.Credentials), cancellation);

    /// <summary>Signs in with a provider. Null if the identity has no account and none was to be created.</summary>
    internal async Task<GatewaySession?> SignInAsync(SignInRequest wanted, CancellationToken cancellation)
    {
        try
        {
            var request = Post("v1/sessions/identity", wanted, GatewayJson.Default.SignInRequest);
            var session = await RequestSessionAsync(request, cancellation).ConfigureAwait(false);
            UsedProof = wanted.Proof;
            return session;
        }
        catch (GatewayException exception) when (exception.Status == HttpStatusCode.NotFound && !wanted.Create)
        {
            return null;
        }
    }

    /// <summary>
    /// Renews a login without the password. If it is over, that is <see cref="GatewayFailure.Unauthorized"/>. The same
    /// <paramref name="retry"/> repeats it.
    /// </summary>
    internal Task<GatewaySession> RefreshAsync(string refresh, string? retry, CancellationToken cancellation = default) =>
        RequestSessionAsync(
            Post("v1/sessions/refresh", new RefreshRequest(refresh, retry), GatewayJson.Default.RefreshRequest), cancellation);

    /// <summary>Ends a login: its refresh token is good for nothing any more.</summary>
    internal async Task LogOutAsync(string refresh, CancellationToken cancellation = default)
    {
        using var request = new HttpRequestMessage(HttpMethod.Delete, "v1/sessions")
        {
            Content = JsonContent.Create(new RefreshRequest(refresh), GatewayJson.Default.RefreshRequest),
        };
        using var answer = await SendAsync(request, cancellation).ConfigureAwait(false);
        await ThrowUnlessSuccessAsync(answer, cancellation).ConfigureAwait(false);
    }

    /// <summary>
    /// Asks for a ticket to the server where the player is or begins. While the player moves between servers the failure is
    /// <see cref="GatewayFailure.Unavailable"/>.
    /// </summary>
    /// <param name="session">The player's.</param>
    /// <param name="wanted">The parameters.</param>
    /// <param name="cancellation">Gives up.</param>
    internal async Task<GameTicket> RequestTicketAsync(GatewaySession session, TicketRequest wanted, CancellationToken cancellation = default)
    {
        using var request = Authorized(session, HttpMethod.Post, wanted.Path);
        request.Content = JsonContent.Create(new NoFields(), GatewayJson.Default.NoFields);
        using var answer = await SendAsync(request, cancellation).ConfigureAwait(false);
        await ThrowUnlessSuccessAsync(answer, cancellation).ConfigureAwait(false);
        var ticket = await ReadAsync(answer, GatewayJson.Default.TicketAnswer, cancellation).ConfigureAwait(false);
        return Check(answer, ticket);
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _http.Dispose();
        _contentHttp.Dispose();
        _handler.Dispose();
    }

    private async Task<GatewaySession> RequestSessionAsync(HttpRequestMessage request, CancellationToken cancellation)
    {
        using (request)
        {
            using var answer = await SendAsync(request, cancellation).ConfigureAwait(false);
            await ThrowUnlessSuccessAsync(answer, cancellation).ConfigureAwait(false);
            var session = await ReadAsync(answer, GatewayJson.Default.SessionAnswer, cancellation).ConfigureAwait(false);
            return session is { Token.Length: > 0 }
                ? new GatewaySession(session.Token, session.Expires, session.Refresh, session.Name ?? "")
                : throw Malformed(answer, "the token is missing");
        }
    }

    private static GameTicket Check(HttpResponseMessage answer, TicketAnswer? ticket)
    {
        if (ticket is not { Server.Length: > 0 and <= ProtocolLimits.ServerNameBytesMax, Host.Length: > 0 and <= ProtocolLimits.HostBytesMax })
            throw Malformed(answer, "the server name or host is missing or too long");

        if (ticket.Port is <= 0 or > ushort.MaxValue)
            throw Malformed(answer, $"port {ticket.Port} is outside 1 to 65535");

        if (!PlayerId.TryParse(ticket.Player, out var player) || player.IsNone)
            throw Malformed(answer, "the player id is missing, zero or not 16 hex digits");

        Span<byte> bytes = stackalloc byte[TicketSeal.SealedSizeMax];
        if (!Convert.TryFromBase64String(ticket.Ticket ?? "", bytes, out var length) || length == 0)
            throw Malformed(answer, "the ticket is not base64 of at most 256 bytes");

        Span<byte> secret = stackalloc byte[TicketSecret.Size];
        if (!Convert.TryFromBase64String(ticket.Secret ?? "", secret, out var secretLength) || secretLength != TicketSecret.Size)
            throw Malformed(answer, "the secret is not base64 of 32 bytes");

        return new GameTicket(
            ticket.Server, ticket.Host, (ushort)ticket.Port, bytes[..length].ToArray(), TicketSecret.From(secret), ticket.Expires, ticket.Session, player,
            ticket.Relay is null ? null : Check(answer, ticket.Relay))
        {
            LiteNetLibPort = ticket.LiteNetLibPort ?? 0,
            Planet = ticket.Planet,
        };
    }

    private static RelayTicket Check(HttpResponseMessage answer, RelayAnswer relay)
    {
        Span<byte> pass = stackalloc byte[RelayPass.Size];
        return relay is { Host.Length: > 0 and <= ProtocolLimits.HostBytesMax, Port: > 0 and <= ushort.MaxValue } &&
            Convert.TryFromBase64String(relay.Pass ?? "", pass, out var length) && length == RelayPass.Size
                ? new RelayTicket(relay.Host, (ushort)relay.Port, RelayPass.Read(pass))
                : throw Malformed(answer, "the relay needs a host, a port and a base64 pass of 16 bytes");
    }

    private static HttpRequestMessage Post<T>(string path, T body, JsonTypeInfo<T> type) =>
        new(HttpMethod.Post, path) { Content = JsonContent.Create(body, type) };

    private async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellation, HttpClient? http = null)
    {
        try
        {
            return await (http ?? _http).SendAsync(request, cancellation).ConfigureAwait(false);
        }
        catch (HttpRequestException exception)
        {
            throw new GatewayException(
                GatewayFailure.Unreachable, $"The gateway at {Address} cannot be reached: {GatewayTransport.Explain(exception, _handler)}", inner: exception);
        }
        catch (Exception exception) when (exception is OperationCanceledException or TimeoutException
            && !cancellation.IsCancellationRequested)
        {
            throw new GatewayException(
                GatewayFailure.Unreachable, $"The gateway at {Address} did not respond within {RequestMax.TotalSeconds:0} s.",
                inner: exception);
        }
    }

    private static async Task<T?> ReadAsync<T>(HttpResponseMessage answer, JsonTypeInfo<T> type, CancellationToken cancellation)
    {
        try
        {
            return await answer.Content.ReadFromJsonAsync(type, cancellation).ConfigureAwait(false);
        }
        catch (JsonException exception)
        {
            throw Malformed(answer, exception.Message, exception);
        }
    }

    private async Task ThrowUnlessSuccessAsync(HttpResponseMessage answer, CancellationToken cancellation)
    {
        if (answer.IsSuccessStatusCode)
            return;

        var failure = answer.StatusCode switch
        {
            HttpStatusCode.Unauthorized or HttpStatusCode.Forbidden => GatewayFailure.Unauthorized,
            HttpStatusCode.TooManyRequests => GatewayFailure.TooManyRequests,
            HttpStatusCode.RequestTimeout => GatewayFailure.Unavailable,
            >= HttpStatusCode.InternalServerError => GatewayFailure.Unavailable,
            _ => GatewayFailure.Refused,
        };
        var problem = await ReadProblemAsync(answer, cancellation).ConfigureAwait(false);
        var detail = problem?.Detail ?? problem?.Title ?? "";
        throw new GatewayException(
            failure, $"The gateway at {Address} returned {(int)answer.StatusCode}{(detail.Length == 0 ? "." : $": {detail}")}", RetryAfter(answer))
        {
            Status = answer.StatusCode,
            Detail = problem?.Detail,
            Queue = failure == GatewayFailure.Unavailable && problem is { QueuePosition: > 0 and { } position, QueuePass: { Length: <= 256 } pass }
                ? (position, pass)
                : null,
        };
    }

    private static async Task<ProblemAnswer?> ReadProblemAsync(HttpResponseMessage answer, CancellationToken cancellation)
    {
        if (answer.Content.Headers.ContentType?.MediaType is not ("application/problem+json" or "application/json"))
            return null;

        try
        {
            return await answer.Content.ReadFromJsonAsync(GatewayJson.Default.ProblemAnswer, cancellation).ConfigureAwait(false);
        }
        catch (JsonException)
        {
            // The status says enough; the body was only to explain it.
            return null;
        }
    }

    private static TimeSpan? RetryAfter(HttpResponseMessage answer)
    {
        var after = answer.Headers.RetryAfter?.Delta;
        return after > RetryAfterMax ? RetryAfterMax : after;
    }

    private static GatewayException Malformed(HttpResponseMessage answer, string why, Exception? inner = null) => new(
        GatewayFailure.Malformed, $"The response from {answer.RequestMessage?.RequestUri} is invalid: {why}.", inner: inner);
}
