using System.Net;
using PlanetarySurvival.Hosting.Screens;

namespace PlanetarySurvival.AppHost.Tests.Launch;

public sealed class ClosureNoticesTests
{
    [Fact]
    public async Task The_start_screen_names_a_closed_region_once_and_says_when_it_opens()
    {
        using var server = new GameServerPages { Ready = "Degraded\njournal: Degraded\n" };
        using var http = new HttpClient(server);
        var notices = new ClosureNotices(http, [("game-server-0", 1)]);

        Assert.Equal(["Region 0:0,4,0 stays closed on game-server-0: It waits for game-server-2."], await notices.ReadChangesAsync(default));
        Assert.Empty(await notices.ReadChangesAsync(default));
        server.Ready = null;
        Assert.Empty(await notices.ReadChangesAsync(default));
        Assert.Equal((1, 0), (notices.CountOf("game-server-0"), notices.CountOf("gateway")));

        server.Ready = "Healthy\njournal: Healthy\n";
        Assert.Equal(["Region 0:0,4,0 is no longer closed on game-server-0."], await notices.ReadChangesAsync(default));
        Assert.Equal(0, notices.CountOf("game-server-0"));
    }

    private sealed class GameServerPages : HttpMessageHandler
    {
        private const string Report = """
            {"regions":[{"id":"0:0,4,0","closed":{"reason":"journal_unavailable","detail":"It waits for game-server-2."}},{"id":"0:1,4,0","closed":null}]}
            """;

        /// <summary>Null if the server is down.</summary>
        public string? Ready { get; set; }

        protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken) => Ready is null
            ? throw new HttpRequestException("Connection refused.")
            : Task.FromResult(new HttpResponseMessage(HttpStatusCode.OK)
            {
                Content = new StringContent(request.RequestUri!.AbsolutePath == "/ready" ? Ready : Report),
            });
    }
}
