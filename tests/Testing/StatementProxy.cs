using System.Buffers.Binary;
using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using System.Text;
using Npgsql;
using Xunit;

namespace PlanetarySurvival.Testing;

/// <summary>
/// A proxy for PostgreSQL's wire protocol without TLS, which lets a test replace statements. When it is disposed, it fails the test if
/// <see cref="CockroachSubset.ObjectionToMessage"/> objected to a message.
/// </summary>
public sealed class StatementProxy : IAsyncDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly CancellationTokenSource _stop = new();
    private readonly ConcurrentQueue<string> _objections = new();
    private readonly Func<string, Task<string>> _replace;
    private readonly int _serverPort;
    private readonly Task _serving;

    public StatementProxy(string server, Func<string, Task<string>> replace)
    {
        (_replace, _serverPort) = (replace, new NpgsqlConnectionStringBuilder(server).Port);
        _listener.Start();
        ConnectionString = $"{server};SSL Mode=Disable;GSS Encryption Mode=Disable;Port={((IPEndPoint)_listener.LocalEndpoint).Port}";
        _serving = ServeAsync();
    }

    public string ConnectionString { get; }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _serving;
        _listener.Dispose();
        _stop.Dispose();
        Assert.True(_objections.IsEmpty, $"Not for CockroachDB:\n{string.Join("\n\n", _objections)}");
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
        var (statement, isInTransaction) = ("", false);

        // The startup message has no type byte. X ends the session, and so does a client that hangs up, as Npgsql does after an internal error.
        for (byte[] type = []; type is not [(byte)'X'];)
        {
            var body = await ReadAsync(BinaryPrimitives.ReadInt32BigEndian(await ReadAsync(4)) - 4);
            if (type is [(byte)'P'])
            {
                var start = Array.IndexOf(body, (byte)0) + 1;
                var end = Array.IndexOf(body, (byte)0, start);
                statement = Encoding.UTF8.GetString(body[start..end]);
                body = [.. body[..start], .. Encoding.UTF8.GetBytes(await _replace(statement)), .. body[end..]];
            }
            else if (type is [(byte)'Q'])
            {
                // Npgsql begins and ends transactions with simple queries.
                statement = Encoding.UTF8.GetString(body).TrimEnd('\0');
                isInTransaction = statement.StartsWith("BEGIN", StringComparison.Ordinal)
                    || (isInTransaction && statement is not ("COMMIT" or "ROLLBACK"));
            }

            if (type is [(byte)'B' or (byte)'Q'] && CockroachSubset.ObjectionToMessage(body.Length, statement, isInTransaction) is { } why)
                _objections.Enqueue($"{why}:\n{statement}");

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
