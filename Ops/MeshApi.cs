using System.CommandLine;
using System.Net;
using System.Text.Json;
using PlanetarySurvival.Client;
using PlanetarySurvival.ServiceDefaults;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Ops;

/// <summary>Asks the gateway, and through it the coordinators. Where there is no gateway, a coordinator is asked itself.</summary>
internal sealed class MeshApi : IDisposable
{
    // So that neither need stand in a shell's history.
    private const string TokenVariable = "PLANETARY_TOKEN";
    private const string SecretVariable = "PLANETARY_SECRET";
    private const string DefaultGateway = "http://127.0.0.1:8080";

    /// <summary>The regions of the largest mesh have 6 MB.</summary>
    private const int AnswerBytesMax = 32 * 1024 * 1024;

    private static readonly TimeSpan AnswerTimeMax = TimeSpan.FromSeconds(10);

    /// <summary>What <see cref="AddressOfGateway"/> reads.</summary>
    public static readonly Option<Uri?> Gateway = new("--gateway")
    {
        Description = $"The gateway's address. Defaults to that of the local run, then to {DefaultGateway}.",
        CustomParser = result => Arguments.Address(result, DefaultGateway),
        Recursive = true,
    };

    // Not a default of the option: the help would print it.
    private static readonly Option<string?> Token = new("--token")
    {
        Description = $"The API key, if the gateway requires one. Defaults to {TokenVariable}.",
        Recursive = true,
    };

    private static readonly Option<Uri?> Coordinator = new("--coordinator")
    {
        Description = "Sends the request to this coordinator instead of the gateway, such as http://127.0.0.1:8480.",
        CustomParser = result => Arguments.Address(result, "http://127.0.0.1:8480"),
        Recursive = true,
    };

    private static readonly Option<string?> Secret = new("--secret")
    {
        Description = $"The mesh secret, for --coordinator. Defaults to {SecretVariable}.",
        Recursive = true,
    };

    /// <summary>What <see cref="Protected"/> reads.</summary>
    public static readonly Option<bool> AllowHttp = new("--allow-http")
    {
        Description = "Accepts a public http:// address, although anyone on the way can read the key.",
        Recursive = true,
    };

    private readonly HttpClient _http = new() { MaxResponseContentBufferSize = AnswerBytesMax, Timeout = Timeout.InfiniteTimeSpan };
    private readonly string _program;
    private readonly string _credentials;
    private readonly Uri _address;

    private MeshApi(string program, Uri address, string credentials, string? key)
    {
        (_program, _address, _credentials) = (program, address, credentials);
        key = SecretText.OneLine(key);
        if (key.Any(character => character is < ' ' or > '~'))
            throw new CommandException(ExitCode.Usage, $"The key or secret has a character that is not printable ASCII. The {program} requires {credentials}.");
        if (key.Length > 0)
            _http.DefaultRequestHeaders.TryAddWithoutValidation("Authorization", key.StartsWith("Bearer ", StringComparison.Ordinal) ? key : $"Bearer {key}");
    }

    /// <summary>What <see cref="OfGateway"/> reads.</summary>
    public static Option[] GatewayOptions { get; } = [Gateway, Token, AllowHttp];

    /// <summary>What <see cref="OfCoordinators"/> reads.</summary>
    public static Option[] CoordinatorOptions { get; } = [Gateway, Token, Coordinator, Secret, AllowHttp];

    /// <summary>The gateway that the command line names, or else that of the local run.</summary>
    public static Uri AddressOfGateway(ParseResult parsed) => parsed.GetValue(Gateway) ?? LocalRun.Find(parsed)?.Gateway ?? new Uri(DefaultGateway);

    /// <summary>What the gateway says itself, under <c>/v1/</c>.</summary>
    public static MeshApi OfGateway(ParseResult parsed) => AtGateway(parsed, "/v1/");

    /// <summary>What the coordinators say, under <c>/v1/mesh/</c>. Any of them will do, since it asks the leader.</summary>
    public static MeshApi OfCoordinators(ParseResult parsed) => parsed.GetValue(Coordinator) is { } coordinator
        ? new MeshApi(
            "coordinator", new Uri(Protected(coordinator, parsed), "/v1/mesh/"),
            $"the mesh secret: pass it with --secret or in {SecretVariable}",
            parsed.GetValue(Secret) ?? Environment.GetEnvironmentVariable(SecretVariable) ??
            (coordinator.IsLoopback ? LocalRun.Find(parsed)?.MeshSecret : null))
        : AtGateway(parsed, "/coordinator/v1/mesh/");

    /// <summary>Whether <see cref="OfCoordinators"/> goes through the gateway.</summary>
    public static bool UsesGateway(ParseResult parsed) => parsed.GetValue(Coordinator) is null;

    /// <summary>Whether the command line names a gateway or coordinator on another machine.</summary>
    public static bool IsRemote(ParseResult parsed) => (parsed.GetValue(Coordinator) ?? parsed.GetValue(Gateway)) is { IsLoopback: false };

    /// <summary>Returns an address to which credentials may be sent, and refuses any other.</summary>
    public static Uri Protected(Uri address, ParseResult parsed) => parsed.GetValue(AllowHttp) || !PlainHttp.IsPublic(address)
        ? address
        : throw new CommandException(ExitCode.Usage, PlainHttp.Refusal(address, $"pass {AllowHttp.Name}"));

    /// <summary>What is shown at a path.</summary>
    public Task<T> ReadAsync<T>(string path, CancellationToken cancellation) => AskAsync<T>(HttpMethod.Get, path, null, cancellation);

    /// <summary>Sends a request and returns the response.</summary>
    public async Task<T> AskAsync<T>(
        HttpMethod method, string path, HttpContent? content, CancellationToken cancellation, TimeSpan? timeout = null)
    {
        var body = await SendAsync(method, path, content, timeout ?? AnswerTimeMax, cancellation);
        try
        {
            return JsonSerializer.Deserialize<T>(body, OpsJson.Options) ?? throw Nonsense("the body is null.");
        }
        catch (JsonException problem)
        {
            throw Nonsense(problem.Message, problem);
        }
    }

    /// <summary>Has something done.</summary>
    public Task DoAsync(HttpMethod method, string path, CancellationToken cancellation, HttpContent? content = null) =>
        SendAsync(method, path, content, AnswerTimeMax, cancellation);

    public void Dispose() => _http.Dispose();

    private static MeshApi AtGateway(ParseResult parsed, string path)
    {
        var address = Protected(AddressOfGateway(parsed), parsed);
        var local = LocalRun.Find(parsed, run => address.IsLoopback && address.Port == run.Gateway.Port);
        var localKey = local is null ? null : ApiKey.OfLocalRun(local.MeshSecret).Text;
        return new MeshApi(
            "gateway", new Uri(address, path), $"credentials: pass an API key with --token or in {TokenVariable}",
            parsed.GetValue(Token) ?? Environment.GetEnvironmentVariable(TokenVariable) ?? localKey);
    }

    private async Task<byte[]> SendAsync(
        HttpMethod method, string path, HttpContent? content, TimeSpan timeout, CancellationToken cancellation)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        limit.CancelAfter(timeout);
        try
        {
            using var request = new HttpRequestMessage(method, new Uri(_address, path)) { Content = content };
            using var response = await _http.SendAsync(request, limit.Token);
            var body = await response.Content.ReadAsByteArrayAsync(cancellation);
            return response.IsSuccessStatusCode
                ? body
                : throw new CommandException(ExitCode.Refused, Describe(response, Detail(body))) { Status = response.StatusCode };
        }
        catch (HttpRequestException problem) when (problem.HttpRequestError is
            HttpRequestError.InvalidResponse or HttpRequestError.ConfigurationLimitExceeded or HttpRequestError.ResponseEnded)
        {
            throw Nonsense(problem.Message, problem);
        }
        catch (HttpRequestException problem)
        {
            throw new CommandException(
                ExitCode.Unreachable, $"Cannot reach the {_program} at {_address}: {problem.Message.TrimEnd('.')}. Check that it runs, or set --{_program}.",
                problem);
        }
        catch (OperationCanceledException problem) when (!cancellation.IsCancellationRequested)
        {
            throw new CommandException(
                ExitCode.Unreachable, $"The {_program} at {_address} did not respond within {timeout.TotalSeconds:0} s.", problem);
        }
    }

    private CommandException Nonsense(string said, Exception? problem = null) =>
        new(ExitCode.Refused, $"The response from {_address} is not a valid {_program} response: {said}", problem);

    private string Describe(HttpResponseMessage response, string? detail) => response.StatusCode switch
    {
        HttpStatusCode.Forbidden when detail is null => $"The {_program} at {_address} requires {_credentials}. This command needs a key with a higher role.",
        HttpStatusCode.Unauthorized or HttpStatusCode.Forbidden => $"The {_program} at {_address} requires {_credentials}. {detail}".TrimEnd(),
        _ when detail is not null => detail,
        HttpStatusCode.NotFound => $"The server at {_address} returned 404 Not Found. Check that it is a {_program}.",
        var status => $"The {_program} at {_address} returned {(int)status} {response.ReasonPhrase}.",
    };

    private static string? Detail(byte[] body)
    {
        try
        {
            return JsonSerializer.Deserialize<Problem>(body, OpsJson.Options)?.Detail;
        }
        catch (JsonException)
        {
            // Whatever stands between us and the program answered in its own words.
            return null;
        }
    }
}

/// <summary>Why something was refused.</summary>
internal sealed record Problem(string? Detail = null);
