using System.Globalization;
using System.Net;
using System.Text.Json;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Time.Testing;
using PlanetarySurvival.ServiceDefaults;

namespace PlanetarySurvival.Gateway.Tests;

/// <summary>What every program writes to its console.</summary>
public sealed class LogsTests(GatewayFixture fixture) : IClassFixture<GatewayFixture>
{
    [Fact]
    [Trait("Tier", "2")]
    public async Task In_a_container_each_line_is_a_JSON_object_that_leads_to_its_trace()
    {
        await using var gateway = await GatewayUnderTest.StartAsync(
            fixture.Mesh, fixture.Database, new Dictionary<string, string> { ["DOTNET_RUNNING_IN_CONTAINER"] = "true" }, asProcess: true);
        var name = fixture.NewName();
        var (player, _) = await gateway.LogInAsync(name);
        using var login = await gateway.PostAsync("/v1/sessions", new { name, password = GatewayUnderTest.Password });
        var first = await RefreshOfAsync(login);
        using var renewed = await gateway.PostAsync("/v1/sessions/refresh", new { refresh = first });
        using var again = await gateway.PostAsync("/v1/sessions/refresh", new { refresh = await RefreshOfAsync(renewed) });
        using var stolen = await gateway.PostAsync("/v1/sessions/refresh", new { refresh = first });
        Assert.Equal((HttpStatusCode.OK, HttpStatusCode.Unauthorized), (again.StatusCode, stolen.StatusCode));

        await Wait.UntilAsync(() => gateway.Output.Contains("may have been stolen", StringComparison.Ordinal), "the warning");
        var lines = gateway.Output.Split('\n').Select(line => JsonDocument.Parse(line).RootElement).ToArray();
        var warning = lines.Single(line => line.GetProperty("message").GetString()!.Contains("may have been stolen", StringComparison.Ordinal));
        Assert.Equal(
            ("WARN", "PlanetarySurvival.Gateway.Sessions.LoginStore"),
            (warning.GetProperty("level").GetString(), warning.GetProperty("category").GetString()));
        Assert.Equal(player, warning.GetProperty("fields").GetProperty("Player").GetString());
        Assert.Matches("^[0-9a-f]{32}$", warning.GetProperty("trace_id").GetString());
        Assert.Matches("^[0-9a-f]{16}$", warning.GetProperty("span_id").GetString());
        Assert.EndsWith("Z", warning.GetProperty("time").GetString());
        Assert.Equal((4100, "CameBack"), (warning.GetProperty("eventId").GetInt32(), warning.GetProperty("event").GetString()));
        Assert.DoesNotContain(first, gateway.Output, StringComparison.Ordinal);

        static async Task<string> RefreshOfAsync(HttpResponseMessage answer) =>
            (await answer.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("refresh").GetString()!;
    }

    [Fact]
    public void A_call_that_its_caller_gave_up_is_no_error_but_a_failed_one_is()
    {
        var seen = new CapturedLogs();
        using var logging = LoggerFactory.Create(builder => builder.AddProvider(seen).AddSampler(new AbandonedCalls(new RepeatLimit())));
        var grpc = logging.CreateLogger("Grpc.AspNetCore.Server.ServerCallHandler");

        grpc.LogError(new IOException("The client reset the request stream."), "GetMap");
        grpc.LogError(new IOException("Input/output error"), "ReadJournal");

        Assert.Equal("ReadJournal", Assert.Single(seen.Of("")).Text);
    }

    [Fact]
    public async Task What_comes_too_often_is_counted_and_told_once()
    {
        var (limit, time, seen) = (new RepeatLimit(), new FakeTimeProvider(), new CapturedLogs());
        using var logging = LoggerFactory.Create(builder => builder.AddProvider(seen).AddSampler(limit));
        var shop = logging.CreateLogger("Shop");
        using var reports = new RepeatReports(limit, time, logging.CreateLogger<RepeatReports>());
        await reports.StartAsync(TestContext.Current.CancellationToken);

        Sell(RepeatLimit.RepeatsMax + 7);
        shop.LogInformation("Closed.");
        time.Advance(RepeatReports.Interval);
        await Wait.UntilAsync(() => seen.Of(nameof(RepeatReports)).Count > 0, "the report");
        Sell(1);
        await reports.StopAsync(TestContext.Current.CancellationToken);

        Assert.Equal(RepeatLimit.RepeatsMax + 2, seen.Of("Shop").Count);
        Assert.Equal("Apple 0 was sold.", seen.Of("Shop")[0].Text);
        Assert.Equal(
            new CapturedLine(LogLevel.Warning, "Suppressed 7 repeats of a log message from Shop in the last 10 s: Apple {Number} was sold."),
            Assert.Single(seen.Of(nameof(RepeatReports))));

        void Sell(int count)
        {
            for (var number = 0; number < count; number++)
                shop.LogInformation("Apple {Number} was sold.", number.ToString(CultureInfo.InvariantCulture));
        }
    }
}
