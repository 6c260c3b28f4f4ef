using System.Net;
using System.Text;
using System.Text.Json;
using PlanetarySurvival.Gateway.Passwords;
using PlanetarySurvival.Gateway.Tests.Mesh;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Gateway.Tests;

/// <summary>Request bodies in the forms that operators and players send.</summary>
public sealed class TypedRequestsTests(GatewayFixture fixture) : IClassFixture<GatewayFixture>
{
    private const string Composed = "ma\u00f1ana-Gr\u00fc\u00dfe";
    private const string Decomposed = "man\u0303ana-Gru\u0308\u00dfe";

    private static readonly string Key = ApiKey.OfLocalRun(FakeMesh.Secret).Text;

    [Theory]
    [InlineData("players/x/ban", """{"reason":"x","days":1}""", "'days' is unknown. The body must be a JSON object with these fields: reason, until.")]
    [InlineData("players/x/ban", """{"reason":"x","untill":"2099-01-01"}""", "'untill' is unknown")]
    [InlineData("players/x/ban", """{"reason":"x","until":"01/02/2099"}""", "'until' must appear once and be a timestamp such as")]
    [InlineData("players/x/ban", """{"reason":"x","until":4070908800}""", "'until' must")]
    [InlineData("players/x/ban", """{"reason":"x","until":""}""", "'until' must")]
    [InlineData("players/x/ban", """{"reason":"x","until":"2099-01-01","until":null}""", "'until' must appear once")]
    [InlineData("players/x/ban", "{'reason':'x'}", "not valid JSON at line 1, byte 2")]
    [InlineData("players/x/kick", """{"reason":"x","until":"2099-01-01"}""", "'until' applies only to a ban")]
    [InlineData("keys", """{"name":"x","role":"service, operator"}""", "'role' must be service, operator, admin or shop")]
    [InlineData("keys", """{"name":"x","role":"admin","days":"7"}""", "'days' must appear once and be a whole number")]
    [InlineData("keys", """{"name":"x","role":"admin","expires":7}""", "'expires' is unknown")]
    public async Task A_field_that_would_be_misread_is_named(string path, string body, string reason)
    {
        var method = path.EndsWith("ban", StringComparison.Ordinal) ? HttpMethod.Put : HttpMethod.Post;

        using var answer = await SendAsync(method, path, Encoding.UTF8.GetBytes(body));

        Assert.Equal(HttpStatusCode.BadRequest, answer.StatusCode);
        Assert.Contains(reason, (await answer.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("detail").GetString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("2099-01-01T00:00:00", "us-ascii")]
    [InlineData("2099-01-01 00:00:00Z", "utf-8")]
    [InlineData("2099-01-01 01:00+01:00", "utf-16")]
    public async Task A_ban_ends_at_the_typed_time_in_UTC_and_is_listed(string until, string encodingName)
    {
        var (name, encoding) = (fixture.NewName(), Encoding.GetEncoding(encodingName));
        await fixture.Gateway.LogInAsync(name);

        using var banned = await SendAsync(
            HttpMethod.Put, $"players/{name}/ban", [.. encoding.Preamble, .. encoding.GetBytes($$"""{"Reason":"x","until":"{{until}}"}""" + "\r\n")]);
        using var listed = await SendAsync(HttpMethod.Get, "bans");

        Assert.Equal(HttpStatusCode.OK, banned.StatusCode);
        Assert.Contains(
            $$"""{"name":"{{name}}","until":"2099-01-01T00:00:00Z","reason":"x"}""", await listed.Content.ReadAsStringAsync(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(Composed, Decomposed)]
    [InlineData(Decomposed, Composed)]
    [InlineData("\ud55c\uad6d\uc5b4-\ube44\ubc00\ubc88\ud638", "\u1112\u1161\u11ab\u1100\u116e\u11a8\u110b\u1165-\ube44\ubc00\ubc88\ud638")]
    public async Task A_password_works_with_composed_and_decomposed_accents(string set, string typed)
    {
        var name = fixture.NewName();
        using var account = await fixture.Gateway.PostAsync("/v1/accounts", new { name, password = set });

        Assert.Equal((HttpStatusCode.OK, HttpStatusCode.Unauthorized), (await LogInAsync(name, typed), await LogInAsync(name, "manana-Grusse")));
    }

    /// <summary>Argon2id of the decomposed bytes, as release 0.9 stored it.</summary>
    [Theory]
    [InlineData(Composed)]
    [InlineData(Decomposed)]
    public void A_hash_of_the_decomposed_form_still_verifies(string typed)
    {
        // By libargon2 0~20171227.
        const string Stored = "$argon2id$v=19$m=8,t=2,p=1$AAAAAAAAAAAAAAAAAAAAAA$LZSlIcCuMNrkQJDMCIE0CUl/xlLb0E/MM0kbUcoD0wU";

        Assert.True(PasswordHash.Verify(typed, Stored));
    }

    [Theory]
    [InlineData("admin", HttpStatusCode.BadRequest)]
    [InlineData("Operator", HttpStatusCode.BadRequest)]
    [InlineData("_Ad-min_01", HttpStatusCode.BadRequest)]
    [InlineData("badminton", HttpStatusCode.Created)]
    public async Task Names_of_the_staff_are_reserved(string name, HttpStatusCode status) =>
        Assert.Equal(status, (await fixture.Gateway.PostAsync("/v1/accounts", new { name, password = GatewayUnderTest.Password })).StatusCode);

    [Fact]
    public async Task An_existing_account_with_a_reserved_name_keeps_working()
    {
        var name = fixture.NewName();
        await fixture.Gateway.LogInAsync(name);
        await fixture.ExecuteAsync($"UPDATE accounts SET name = 'Staff', name_key = 'staff' WHERE name = '{name}'");

        using var again = await fixture.Gateway.PostAsync("/v1/accounts", new { name = "Staff", password = GatewayUnderTest.Password });

        Assert.Equal((HttpStatusCode.Conflict, HttpStatusCode.OK), (again.StatusCode, await LogInAsync("Staff", GatewayUnderTest.Password)));
    }

    [Fact]
    public async Task A_reset_replaces_even_an_unreadable_password_and_is_audited()
    {
        var name = fixture.NewName();
        var (player, _) = await fixture.Gateway.LogInAsync(name);
        await fixture.ExecuteAsync($"UPDATE accounts SET password = 'unreadable' WHERE name = '{name}'");

        using var reset = await SendAsync(HttpMethod.Post, $"players/{name}/password");
        var password = (await reset.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("password").GetString()!;

        Assert.Equal((HttpStatusCode.OK, HttpStatusCode.Unauthorized), (await LogInAsync(name, password), await LogInAsync(name, GatewayUnderTest.Password)));
        Assert.Equal(1L, await fixture.ExecuteAsync($"SELECT count(*) FROM audit_log WHERE did = 'reset the password of {player}'"));
    }

    [Fact]
    public async Task The_key_of_a_local_run_works_only_there()
    {
        using var deployed = await (await fixture.DeployedAsync()).SendAsync(HttpMethod.Get, "/v1/admin/bans", null, Key);
        using var other = await fixture.Gateway.SendAsync(HttpMethod.Get, "/v1/admin/bans", null, ApiKey.OfLocalRun("another mesh's secret").Text);

        Assert.Equal((HttpStatusCode.Unauthorized, HttpStatusCode.Unauthorized), (deployed.StatusCode, other.StatusCode));
    }

    private async Task<HttpStatusCode> LogInAsync(string name, string password) =>
        (await fixture.Gateway.PostAsync("/v1/sessions", new { name, password })).StatusCode;

    private async Task<HttpResponseMessage> SendAsync(HttpMethod method, string path, byte[]? body = null)
    {
        using var request = new HttpRequestMessage(method, $"/v1/admin/{path}") { Headers = { Authorization = new("Bearer", Key) } };
        request.Content = body is null ? null : new ByteArrayContent(body) { Headers = { ContentType = new("application/json") } };
        return await fixture.Gateway.Client.SendAsync(request);
    }
}
