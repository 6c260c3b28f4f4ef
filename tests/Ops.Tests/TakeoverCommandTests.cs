using System.Net;
using System.Net.Sockets;
using System.Text;
using PlanetarySurvival.Ops.Coordinators;

namespace PlanetarySurvival.Ops.Tests;

public sealed class TakeoverCommandTests
{
    private const string Mesh = "/coordinator/v1/mesh";
    private readonly List<string> _asked = [];

    [Fact]
    public async Task It_waits_for_silence_says_what_is_lost_and_ends_only_when_regions_and_gateway_are_open()
    {
        await using var gateway = CannedServer.Json(request => (request, Count(request)) switch
        {
            ($"GET {Mesh}/standby", var times) => Standby(isStandby: true, servers: 2, isSilent: times > 1),
            ($"PUT {Mesh}/takeover?by=ada%20b&force=False", 1) => """
                {"last_alive_at":"2027-01-06T10:00:00Z","players":7,"journals":[{"region":"0:1,4,0","server":"game-server-1"}]}
                """,
            ($"GET {Mesh}/regions", > 1 and var times) => Regions(isOpen: times > 2),
            ("GET /ready", > 1) => "",
            _ => null,
        });

        var (code, output, errors) = await RunAsync("--by", "ada b", "--gateway", gateway.Address);

        Assert.Equal((0, ""), (code, errors));
        Assert.Contains("last heard at 2027-01-06 10:00:00Z, with 7 players", output);
        Assert.EndsWith("on game-server-1: 0:1,4,0\nPlayers can log in here.\n", output);
        Assert.StartsWith("PUT", _asked[2]);
        Assert.Equal(2, _asked.Count(request => request == "GET /ready"));
    }

    [Theory]
    [InlineData("PUT", "409 Conflict")]
    [InlineData("PUT", "502 Bad Gateway")]
    [InlineData("GET", "504 Gateway Timeout")]
    public async Task It_asks_again_if_it_reaches_a_coordinator_that_is_not_sure_yet_or_has_failed(string method, string refusal)
    {
        await using var gateway = CannedServer.Json(
            request => (request, Count(request)) switch
            {
                (_, 1) when request.StartsWith($"{method} {Mesh}", StringComparison.Ordinal) => null,
                ($"GET {Mesh}/standby", _) => Standby(isStandby: true, servers: 2, isSilent: true),
                ($"PUT {Mesh}/takeover?by=ada&force=False", _) => """{"last_alive_at":null,"players":0,"journals":[]}""",
                ($"GET {Mesh}/regions", _) => Regions(isOpen: true),
                _ => "",
            },
            refusal);

        var (code, output, errors) = await RunAsync("--by", "ada", "--gateway", gateway.Address);

        Assert.Equal((0, ""), (code, errors));
        Assert.Contains("has the world now", output);
    }

    [Fact]
    [Trait("Tier", "2")]
    public async Task Without_a_gateway_it_asks_again_if_a_coordinator_does_not_answer()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        var running = RunAsync("--check", "--coordinator", $"http://{listener.LocalEndpoint}", "--secret", "secret");

        using var hung = await listener.AcceptTcpClientAsync(TestContext.Current.CancellationToken);
        var accepting = listener.AcceptTcpClientAsync(TestContext.Current.CancellationToken).AsTask();
        Assert.Same(accepting, await Task.WhenAny(accepting, running));
        using var next = await accepting;
        var state = Standby(isStandby: true, servers: 2, isSilent: true);
        await next.GetStream().ReadAtLeastAsync(new byte[8192], 1);
        await next.GetStream().WriteAsync(Encoding.UTF8.GetBytes($"HTTP/1.1 200 OK\r\nContent-Length: {state.Length}\r\n\r\n{state}"));

        Assert.Contains("can take over", (await running).Output);
    }

    [Theory]
    [InlineData(true, "--check", "can take over, with 2 game servers. The active mesh is running.")]
    [InlineData(false, "--force", "has the world already")]
    public async Task A_check_and_a_repetition_change_nothing(bool isStandby, string option, string said)
    {
        await using var gateway = CannedServer.Json(request => (request, Count(request)) switch
        {
            ($"GET {Mesh}/standby", _) => Standby(isStandby, servers: 2, isSilent: false),
            ($"GET {Mesh}/regions", _) => Regions(isOpen: true),
            _ => "",
        });

        var (code, output, _) = await RunAsync(option, "--gateway", gateway.Address);

        Assert.Equal(0, code);
        Assert.Contains(said, output);
        Assert.All(_asked, request => Assert.StartsWith("GET", request));
    }

    private static string Standby(bool isStandby, int servers, bool isSilent) =>
        $$"""{"is_standby":{{isStandby}},"servers":{{servers}},"is_active_mesh_silent":{{isSilent}}}""".ToLowerInvariant();

    private static string Regions(bool isOpen) => $$"""
        [{"id":"0:1,4,0","epoch":3,"owner":"a","backup":null,"backup_synced":false,"open":{{isOpen}},"moving":false,"players":0,
          "dividing":false,"uniting":false}]
        """.ToLowerInvariant();

    private static Task<OpsRun> RunAsync(params string[] args) => OpsRun.OfAsync(CoordinatorCommands.Create, ["takeover", .. args]);

    /// <summary>Notes a request, and returns how often it has come.</summary>
    private int Count(string request)
    {
        _asked.Add(request);
        return _asked.Count(earlier => earlier == request);
    }
}
