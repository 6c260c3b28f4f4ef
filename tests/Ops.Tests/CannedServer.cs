using System.Net;
using System.Net.Sockets;
using System.Text;

namespace PlanetarySurvival.Ops.Tests;

/// <summary>Answers every connection with the same bytes, whatever they are, or by what is asked. Keeps what was asked last.</summary>
internal sealed class CannedServer : IAsyncDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly CancellationTokenSource _stop = new();
    private readonly Task _serving;

    public CannedServer(string answer) : this(_ => answer)
    {
    }

    private CannedServer(Func<string, string> answer)
    {
        _listener.Start();
        _serving = ServeAsync(answer);
    }

    public string Address => $"http://127.0.0.1:{((IPEndPoint)_listener.LocalEndpoint).Port}";

    public string Asked { get; private set; } = "";

    public int Answers { get; private set; }

    public static CannedServer Json(string json, string status = "200 OK") => new(Answer(json, status));

    /// <summary>By the path; anything else is not found.</summary>
    public static CannedServer Json(IReadOnlyDictionary<string, string> pages) => new(
        asked => pages.TryGetValue(asked.Split(' ')[1], out var json)
            ? Answer(json, "200 OK")
            : Answer("""{"detail":"There is no such page."}""", "404 Not Found"));

    /// <summary>By the method and path of each request; null is a refusal.</summary>
    public static CannedServer Json(Func<string, string?> answer, string refusal = "503 Service Unavailable") => new(
        asked => answer(asked[..asked.IndexOf(" HTTP/", StringComparison.Ordinal)]) is { } json
            ? Answer(json, "200 OK")
            : Answer("""{"detail":"Not now."}""", refusal));

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _serving;
        _listener.Dispose();
        _stop.Dispose();
    }

    private static string Answer(string json, string status) =>
        $"HTTP/1.1 {status}\r\nContent-Type: application/json\r\nContent-Length: {Encoding.UTF8.GetByteCount(json)}\r\nConnection: close\r\n\r\n{json}";

    private async Task ServeAsync(Func<string, string> answer)
    {
        var request = new byte[8192];
        try
        {
            while (true)
            {
                using var client = await _listener.AcceptTcpClientAsync(_stop.Token);
                var stream = client.GetStream();
                Asked = Encoding.ASCII.GetString(request, 0, await stream.ReadAsync(request, _stop.Token));
                await stream.WriteAsync(Encoding.UTF8.GetBytes(answer(Asked)), _stop.Token);
                client.Client.Shutdown(SocketShutdown.Send);
                Answers++;
            }
        }
        catch (Exception end) when (end is OperationCanceledException or SocketException { SocketErrorCode: SocketError.OperationAborted })
        {
            // The test is over. On Windows, an accept that is cancelled as it begins throws the second kind.
        }
    }
}
