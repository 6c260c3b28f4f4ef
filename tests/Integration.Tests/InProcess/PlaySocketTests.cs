using System.Net;
using System.Net.WebSockets;
using System.Text;
using System.Text.Json;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Integration.Tests.InProcess;

/// <summary>What the browser client's server refuses. No case changes the mesh, so one serves them all.</summary>
[Trait("Tier", "2")]
public sealed class PlaySocketTests
{
    private const string Login = """{"type":"login","name":"tester","password":"a long password","detailMetres":25,"viewMetres":25}""";

    private static readonly (string Header, string Value)[] OtherPages = [("Origin", "http://localhost:1"), ("Origin", "null"), ("Host", "other.invalid")];

    private static readonly (string Part, string Replacement, string Cause)[] BadLogins =
    [
        (Login, "[", "invalid message"),
        (Login, "{}", "must be a login"),
        (",\"viewMetres\":25", "", "viewMetres"),
        ("\"viewMetres\":25", "\"viewMetres\":1", "25 to 10,000 m"),
        ("tester", "Anna Lee", "You cannot play as \"Anna Lee\". The name must have 3 to 32"),
    ];

    [Fact]
    public async Task Another_page_cannot_open_the_socket_and_a_bad_login_is_answered_with_its_cause()
    {
        await using var mesh = await InProcessMesh.StartAsync(servers: 1, hasPlay: true);
        var address = new Uri($"ws://127.0.0.1:{mesh.Play.Port}/game");

        foreach (var (header, value) in OtherPages)
        {
            using var socket = Socket();
            socket.Options.SetRequestHeader(header, value);
            await Assert.ThrowsAsync<WebSocketException>(() => socket.ConnectAsync(address, CancellationToken.None));
            Assert.Equal((value, HttpStatusCode.Forbidden), (value, socket.HttpStatusCode));
        }

        foreach (var (part, replacement, cause) in BadLogins)
        {
            using var socket = Socket();
            await socket.ConnectAsync(address, CancellationToken.None);
            await socket.SendAsync(Encoding.UTF8.GetBytes(Login.Replace(part, replacement)), WebSocketMessageType.Text, true, CancellationToken.None);

            var answer = new byte[4096];
            var length = (await socket.ReceiveAsync(answer, CancellationToken.None).WaitAsync(Wait.Limit)).Count;
            Assert.Contains(cause, JsonElement.Parse(answer.AsSpan(0, length)).GetProperty("text").GetString(), StringComparison.Ordinal);
        }
    }

    private static ClientWebSocket Socket() => new() { Options = { CollectHttpResponseDetails = true, Proxy = null } };
}
