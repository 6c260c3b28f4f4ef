using System.Buffers.Binary;
using System.Net;
using System.Net.Sockets;
using System.Text;
using Npgsql;

namespace PlanetarySurvival.Ops.Tests.Backups;

/// <summary>A proxy for PostgreSQL's wire protocol without TLS, which lets a test replace statements.</summary>
internal sealed class StatementProxy : IAsyncDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly CancellationTokenSource _stop = new();
    private readonly Func<string, Task<string>> _replace;
    private readonly int _serverPort;
    private readonly Task _serving;

    public StatementProxy(string server, Func<string, Task<string>> replace)
    {
        (_replace, _serverPort) = (replace, new NpgsqlConnectionStringBuilder(server).Port);
        _listener.Start();
        ConnectionString = $"{server};GSS Encryption Mode=Disable;Port={((IPEndPoint)_listener.LocalEndpoint).Port}";
        _serving = ServeAsync();
    }

    public string ConnectionString { get; }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _serving;
        _listener.Dispose();
        _stop.Dispose();
    }

    private async Task ServeAsync()
    {
        var connections = new List<Task>();
        try
        {
            while (true)
                connections.Add(ForwardAsync(await _listener.AcceptTcpClientAsync(_stop.Token)));
        }
        catch (OperationCanceledException)
        {
            await Task.WhenAll(connections);
        }
    }

    private async Task ForwardAsync(TcpClient accepted)
    {
        using var client = accepted;
        using var server = new TcpClient { NoDelay = true };
        client.NoDelay = true;
        await server.ConnectAsync(IPAddress.Loopback, _serverPort);
        var (from, to) = (client.GetStream(), server.GetStream());
        var answers = to.CopyToAsync(from);

        // The startup message has no type byte. X ends the session, and so does a client that hangs up, as Npgsql does after an internal error.
        for (byte[] type = []; type is not [(byte)'X'];)
        {
            var body = await ReadAsync(BinaryPrimitives.ReadInt32BigEndian(await ReadAsync(4)) - 4);
            if (type is [(byte)'P'])
            {
                var start = Array.IndexOf(body, (byte)0) + 1;
                var end = Array.IndexOf(body, (byte)0, start);
                body = [.. body[..start], .. Encoding.UTF8.GetBytes(await _replace(Encoding.UTF8.GetString(body[start..end]))), .. body[end..]];
            }

            await to.WriteAsync((byte[])[.. type, .. BitConverter.GetBytes(IPAddress.HostToNetworkOrder(body.Length + 4)), .. body]);
            type = [(byte)'X'];
            await ((Task)from.ReadAsync(type).AsTask()).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        server.Client.Shutdown(SocketShutdown.Send);
        await answers.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

        async Task<byte[]> ReadAsync(int count)
        {
            var bytes = new byte[count];
            await from.ReadExactlyAsync(bytes);
            return bytes;
        }
    }
}
