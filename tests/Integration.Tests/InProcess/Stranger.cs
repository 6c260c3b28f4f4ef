using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Text;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Integration.Tests.InProcess;

/// <summary>Knocks at ports without knowing any secret.</summary>
internal sealed class Stranger(int seed) : IDisposable
{
    private const int SilentConnections = 20;
    private const int Datagrams = 2000;

    private static readonly byte[] Question = "GET /health HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n"u8.ToArray();

    private readonly Random _random = new(seed);
    private readonly List<TcpClient> _silent = [];

    /// <summary>Sends what nobody understands, and begins conversations that it does not go on with until it is disposed of.</summary>
    public async Task DisturbAsync(int port, bool isUdp)
    {
        if (isUdp)
        {
            using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Dgram, ProtocolType.Udp);
            var datagram = new byte[1400];
            for (var i = 0; i < Datagrams; i++)
            {
                _random.NextBytes(datagram);
                datagram[0] = (byte)(i % 9);
                await socket.SendToAsync(datagram.AsMemory(0, _random.Next(datagram.Length)), new IPEndPoint(IPAddress.Loopback, port));
            }

            return;
        }

        for (var i = 0; i < SilentConnections; i++)
        {
            var silent = new TcpClient();
            _silent.Add(silent);
            await silent.ConnectAsync(IPAddress.Loopback, port);
            if (i % 2 == 0)
                await silent.GetStream().WriteAsync("POST / HTTP/1.1\r\nContent-Length: 1000000\r\nX-A: "u8.ToArray());
        }

        var garbage = new byte[64 * 1024];
        _random.NextBytes(garbage);
        await SayAsync(port, garbage);
    }

    /// <summary>What a port answers to a question in clear text; empty if it ends the connection.</summary>
    public static Task<string> AskInClearTextAsync(int port) => SayAsync(port, Question);

    /// <summary>Whether a port agrees to speak a version of TLS with who has no certificate, and then answers.</summary>
    public static async Task<bool> AnswersOverAsync(int port, SslProtocols version)
    {
        using var client = new TcpClient();
        await client.ConnectAsync(IPAddress.Loopback, port);
        await using var stream = new SslStream(client.GetStream());
        try
        {
            using var limit = new CancellationTokenSource(Wait.Limit);
            await stream.AuthenticateAsClientAsync(
                new SslClientAuthenticationOptions
                {
                    TargetHost = "localhost",
                    EnabledSslProtocols = version,
                    RemoteCertificateValidationCallback = (_, _, _, _) => true,
                },
                limit.Token);
            await stream.WriteAsync(Question, limit.Token);
            return await stream.ReadAsync(new byte[1024], limit.Token) > 0;
        }
        catch (Exception problem) when (problem is AuthenticationException or IOException)
        {
            return false;
        }
    }

    public void Dispose()
    {
        foreach (var silent in _silent)
            silent.Dispose();
    }

    private static async Task<string> SayAsync(int port, byte[] what)
    {
        using var client = new TcpClient();
        await client.ConnectAsync(IPAddress.Loopback, port);
        using var limit = new CancellationTokenSource(Wait.Limit);
        try
        {
            await client.GetStream().WriteAsync(what, limit.Token);
            var answer = new byte[4096];
            return Encoding.Latin1.GetString(answer, 0, await client.GetStream().ReadAsync(answer, limit.Token));
        }
        catch (IOException)
        {
            return "";
        }
    }
}
