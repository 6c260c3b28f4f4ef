using System.Collections.Concurrent;
using System.Net.WebSockets;
using System.Text.Json;
using System.Threading.Channels;
using PlanetarySurvival.Client;

namespace PlanetarySurvival.Play;

/// <summary>The WebSocket of one browser tab. It carries messages to and from a <see cref="Game"/>, which never waits for the page.</summary>
internal sealed class Tab(WebSocket socket, CancellationTokenSource end) : IDisposable
{
    private const int RequestBytesMax = 4096;
    private const int QueuedMax = 4096;

    private readonly byte[] _buffer = new byte[RequestBytesMax];
    private readonly BlockingCollection<Request> _requests = new(QueuedMax);
    private readonly Channel<object> _messages = Channel.CreateBounded<object>(QueuedMax);

    public static async Task<IResult> ServeAsync(HttpContext context, GatewayClient gateway, GameBuilds builds, CancellationToken stopping)
    {
        if (!context.WebSockets.IsWebSocketRequest)
            return Site.Refuse(StatusCodes.Status400BadRequest, "This endpoint accepts only WebSocket requests.");

        using var socket = await context.WebSockets.AcceptWebSocketAsync();
        using var end = CancellationTokenSource.CreateLinkedTokenSource(stopping);
        using var tab = new Tab(socket, end);
        await Task.WhenAll(
            tab.UntilClosedAsync(tab.ReceiveAsync), tab.UntilClosedAsync(tab.SendAsync),
            Task.Factory.StartNew(() => tab.Play(gateway, builds), TaskCreationOptions.LongRunning));
        return Results.Empty;
    }

    public void Dispose() => _requests.Dispose();

    private void Play(GatewayClient gateway, GameBuilds builds)
    {
        Login? login = null;
        try
        {
            login = _requests.Take(end.Token) as Login ?? throw new ArgumentException("The first message must be a login.");
            gateway.CreateAccountAsync(login.Name, login.Password, end.Token).GetAwaiter().GetResult();
            using var game = new Game(gateway, builds, login, Post);
            game.Run(_requests, end.Token);
        }
        catch (GatewayException problem)
        {
            Post(Ending.Of(problem, login!.Name));
        }
        catch (ArgumentException problem)
        {
            End(problem.Message);
        }
        catch (OperationCanceledException)
        {
            // The tab was closed before the login.
        }
        finally
        {
            _messages.Writer.TryComplete();
        }
    }

    private async Task ReceiveAsync()
    {
        while (true)
        {
            var (length, part) = (0, default(ValueWebSocketReceiveResult));
            for (; !part.EndOfMessage && length < _buffer.Length; length += part.Count)
                part = await socket.ReceiveAsync(_buffer.AsMemory(length), end.Token);
            if (part.MessageType == WebSocketMessageType.Close)
                return;

            try
            {
                var request = part.EndOfMessage ? JsonSerializer.Deserialize<Request>(_buffer.AsSpan(0, length), Wire.Json) : null;
                if (!_requests.TryAdd(request ?? throw new JsonException($"It must be an object of at most {RequestBytesMax} bytes.")))
                    End($"More than {QueuedMax} messages are waiting.");
            }
            catch (JsonException problem)
            {
                End($"The page sent an invalid message. {problem.Message}");
            }
        }
    }

    private async Task SendAsync()
    {
        await foreach (var message in _messages.Reader.ReadAllAsync(end.Token))
        {
            var (bytes, type) = message is MeshMessage mesh
                ? (mesh.ToBytes(), WebSocketMessageType.Binary)
                : (JsonSerializer.SerializeToUtf8Bytes(message, Wire.Json), WebSocketMessageType.Text);
            await socket.SendAsync(bytes, type, endOfMessage: true, end.Token);
        }

        // The page's reply ends the receiving. Closing sooner could discard the last message.
        await socket.CloseOutputAsync(WebSocketCloseStatus.NormalClosure, null, end.Token);
        await Task.Delay(TimeSpan.FromSeconds(5), end.Token);
    }

    private async Task UntilClosedAsync(Func<Task> pump)
    {
        try
        {
            await pump();
        }
        catch (Exception problem) when (problem is OperationCanceledException or WebSocketException)
        {
            // The tab was closed, or the program stops.
        }
        finally
        {
            await end.CancelAsync();
        }
    }

    private void End(string text)
    {
        Post(new Ending(text));
        _messages.Writer.TryComplete();
    }

    // A page that has stopped reading gets what is queued, and then reconnects.
    private void Post(object message)
    {
        if (!_messages.Writer.TryWrite(message))
            _messages.Writer.TryComplete();
    }
}
