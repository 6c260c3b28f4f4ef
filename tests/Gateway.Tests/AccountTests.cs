using System.Net;
using System.Net.Http.Headers;
using System.Text;
using System.Text.Json;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Gateway.Passwords;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Gateway.Tests;

public sealed class AccountTests(GatewayFixture fixture) : IClassFixture<GatewayFixture>
{
    [Fact]
    public async Task An_account_is_made_and_logs_in_under_its_name_in_any_case()
    {
        var gateway = fixture.Gateway;
        var name = fixture.NewName();

        using var account = await gateway.PostAsync("/v1/accounts", new { name, password = GatewayUnderTest.Password });
        using var session = await gateway.PostAsync("/v1/sessions", new { name = name.ToUpperInvariant(), password = GatewayUnderTest.Password });

        Assert.Equal(HttpStatusCode.Created, account.StatusCode);
        Assert.Equal(HttpStatusCode.OK, session.StatusCode);
        var made = (await account.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("player").GetString();
        var reply = await session.Content.ReadFromJsonAsync<JsonElement>();
        Assert.True(PlayerId.TryParse(made, out _));
        Assert.Equal(made, reply.GetProperty("player").GetString());
        Assert.InRange(reply.GetProperty("expires").GetDateTimeOffset(), DateTimeOffset.UtcNow.AddMinutes(10), DateTimeOffset.UtcNow.AddMinutes(15));
        Assert.Equal(3, reply.GetProperty("token").GetString()!.Split('.').Length);
    }

    [Fact]
    public async Task A_wrong_password_and_an_unknown_name_get_the_same_answer()
    {
        var name = fixture.NewName();
        await fixture.Gateway.LogInAsync(name);

        using var wrong = await fixture.Gateway.PostAsync("/v1/sessions", new { name, password = "not the password" });
        using var unknown = await fixture.Gateway.PostAsync("/v1/sessions", new { name = "Nobody-at-all", password = "not the password" });

        Assert.Equal(HttpStatusCode.Unauthorized, wrong.StatusCode);
        Assert.Equal(HttpStatusCode.Unauthorized, unknown.StatusCode);
        Assert.Equal(await Detail(wrong), await Detail(unknown));
    }

    [Fact]
    public async Task Of_many_who_want_one_name_at_once_exactly_one_gets_it()
    {
        var name = fixture.NewName();

        var answers = await Task.WhenAll(Enumerable.Range(0, 8).Select(i => fixture.Gateway.PostAsync(
            "/v1/accounts", new { name = i % 2 == 0 ? name : name.ToUpperInvariant(), password = GatewayUnderTest.Password })));

        Assert.Single(answers, answer => answer.StatusCode == HttpStatusCode.Created);
        Assert.Equal(7, answers.Count(answer => answer.StatusCode == HttpStatusCode.Conflict));
    }

    [Fact]
    public async Task A_password_is_stored_as_a_sealed_argon2id_string_and_nothing_secret_is_logged()
    {
        var gateway = await fixture.DeployedAsync();
        var (player, token) = await gateway.LogInAsync(fixture.NewName());

        var stored = await StoredAsync(player);

        var hash = AccountSeal.Of(GatewayUnderTest.AccountKeys)!.Open(Number(player), stored);
        Assert.StartsWith("$argon2id$v=19$m=19456,t=2,p=1$", hash, StringComparison.Ordinal);
        Assert.StartsWith("v1:", stored, StringComparison.Ordinal);
        Assert.DoesNotContain(GatewayUnderTest.Password, gateway.Output, StringComparison.Ordinal);
        Assert.DoesNotContain(token, gateway.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_password_from_before_they_were_sealed_is_sealed_when_it_is_used()
    {
        var name = fixture.NewName();
        var (player, _) = await fixture.Gateway.LogInAsync(name);
        await fixture.ExecuteAsync($"UPDATE accounts SET password = '{PasswordHash.Hash(GatewayUnderTest.Password)}' WHERE player = {Number(player)}");

        using var wrong = await fixture.Gateway.PostAsync("/v1/sessions", new { name, password = "not the password" });
        var before = await StoredAsync(player);
        using var right = await fixture.Gateway.PostAsync("/v1/sessions", new { name, password = GatewayUnderTest.Password });
        using var again = await fixture.Gateway.PostAsync("/v1/sessions", new { name, password = GatewayUnderTest.Password });

        Assert.Equal(
            (HttpStatusCode.Unauthorized, HttpStatusCode.OK, HttpStatusCode.OK), (wrong.StatusCode, right.StatusCode, again.StatusCode));
        Assert.StartsWith("$argon2id$", before, StringComparison.Ordinal);
        Assert.StartsWith("v1:", await StoredAsync(player), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Who_copies_the_own_password_into_anothers_row_does_not_get_in_and_the_log_says_why()
    {
        var name = fixture.NewName();
        var (player, _) = await fixture.Gateway.LogInAsync(name);
        var (thief, _) = await fixture.Gateway.LogInAsync(fixture.NewName());
        await fixture.ExecuteAsync($"UPDATE accounts SET password = '{await StoredAsync(thief)}' WHERE player = {Number(player)}");

        using var answer = await fixture.Gateway.PostAsync("/v1/sessions", new { name, password = GatewayUnderTest.Password });

        Assert.Equal(HttpStatusCode.InternalServerError, answer.StatusCode);
        var reason = $"The password of player {player} cannot be decrypted: it was modified";
        await Wait.UntilAsync(() => fixture.Gateway.Output.Contains(reason, StringComparison.Ordinal), "the log says why");
    }

    [Theory]
    [InlineData("ab", "long enough")]
    [InlineData("has space", "long enough")]
    [InlineData("na\nme", "long enough")]
    [InlineData("ünïcode", "long enough")]
    [InlineData("a-name-that-has-more-than-32-characters", "long enough")]
    [InlineData("fine", "short")]
    [InlineData(null, "long enough")]
    [InlineData("fine", null)]
    public async Task A_name_or_password_against_the_rules_is_refused_with_the_rule(string? name, string? password)
    {
        using var answer = await fixture.Gateway.PostAsync("/v1/accounts", new { name, password });

        Assert.Equal(HttpStatusCode.BadRequest, answer.StatusCode);
        Assert.Equal("application/problem+json", answer.Content.Headers.ContentType?.MediaType);
        Assert.Contains("must have", await Detail(answer), StringComparison.Ordinal);
    }

    public static TheoryData<string, byte[]> BadBodies => new()
    {
        { "empty", [] },
        { "not JSON", "name=x"u8.ToArray() },
        { "null", "null"u8.ToArray() },
        { "an array", "[]"u8.ToArray() },
        { "wrong types", """{"name":1,"password":{}}"""u8.ToArray() },
        { "cut short", """{"name":"abc","passw"""u8.ToArray() },
        { "half a surrogate pair", """{"name":"fine","password":"\ud800aaaaaaaa"}"""u8.ToArray() },
        { "invalid UTF-8", [.. """{"name":"fine","password":"aaaaaaaa"""u8, 0xC3, 0x28, 0xFF, .. "\"}"u8] },
        { "deep", Encoding.UTF8.GetBytes($"{{\"name\":{new string('[', 7000)}{new string(']', 7000)}}}") },
        { "deep in what is ignored", Encoding.UTF8.GetBytes($"{{\"other\":{new string('[', 7000)}{new string(']', 7000)}}}") },
        { "a megabyte", Encoding.UTF8.GetBytes($"{{\"name\":\"{new string('a', 1 << 20)}\"}}") },
    };

    [Theory]
    [MemberData(nameof(BadBodies))]
    public async Task A_bad_body_is_the_callers_mistake(string kind, byte[] body)
    {
        foreach (var path in new[] { "/v1/accounts", "/v1/sessions" })
        {
            foreach (var chunked in new[] { false, true })
            {
                using var request = new HttpRequestMessage(HttpMethod.Post, path) { Content = new ByteArrayContent(body) };
                request.Content.Headers.ContentType = new MediaTypeHeaderValue("application/json");
                request.Headers.TransferEncodingChunked = chunked;

                using var answer = await fixture.Gateway.Client.SendAsync(request);

                Assert.True((int)answer.StatusCode is 400 or 413, $"{kind} to {path}: {answer.StatusCode}");
                Assert.Equal("application/problem+json", answer.Content.Headers.ContentType?.MediaType);
            }
        }

        Assert.False(fixture.Gateway.HasExited);
    }

    [Fact]
    public async Task What_does_not_exist_is_a_problem_document_too()
    {
        using var nowhere = await fixture.Gateway.Client.GetAsync("/v1/nothing");
        using var wrongMethod = await fixture.Gateway.Client.GetAsync("/v1/accounts");
        using var wrongType = await fixture.Gateway.Client.PostAsync("/v1/accounts", new StringContent("{}", Encoding.UTF8, "text/plain"));

        Assert.Equal((HttpStatusCode.NotFound, "application/problem+json"), (nowhere.StatusCode, nowhere.Content.Headers.ContentType?.MediaType));
        Assert.Equal(HttpStatusCode.MethodNotAllowed, wrongMethod.StatusCode);
        Assert.Equal(HttpStatusCode.UnsupportedMediaType, wrongType.StatusCode);
    }

    private async Task<string> StoredAsync(string player) => (string)(await fixture.ExecuteAsync(
        $"SELECT password FROM accounts WHERE player = {Number(player)}"))!;

    private static long Number(string player) => Convert.ToInt64(player, 16);

    private static async Task<string> Detail(HttpResponseMessage answer) =>
        (await answer.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("detail").GetString()!;
}
