using System.Buffers.Text;
using System.Net;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;
using Npgsql;
using PlanetarySurvival.Gateway.Tokens;
using PlanetarySurvival.ServiceDefaults;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Gateway.Tests;

/// <summary>Tokens that anybody can check and nobody can forge, and the keys that sign them.</summary>
public sealed class TokenTests(GatewayFixture fixture) : IClassFixture<GatewayFixture>
{
    private static readonly CancellationToken Cancellation = TestContext.Current.CancellationToken;

    [Fact]
    public async Task Whoever_reads_the_public_keys_can_check_a_token_and_other_gateways_take_it()
    {
        await using var other = await GatewayUnderTest.StartAsync(fixture.Mesh, fixture.Database);
        var (_, token) = await fixture.Gateway.LogInAsync(fixture.NewName());

        var keys = await other.Client.GetFromJsonAsync<JsonElement>("/.well-known/jwks.json", Cancellation);
        using var friends = await other.SendAsync(HttpMethod.Get, "/v1/friends", null, token);

        Assert.Equal(HttpStatusCode.OK, friends.StatusCode);
        var (header, _) = Read(token);
        Assert.Equal(("ES256", "at+jwt"), ((string?)header["alg"], (string?)header["typ"]));
        var key = Assert.Single(keys.GetProperty("keys").EnumerateArray(), key => key.GetProperty("kid").GetString() == (string?)header["kid"]);
        Assert.Equal(["alg", "crv", "kid", "kty", "use", "x", "y"], key.EnumerateObject().Select(property => property.Name).Order());
        using var pair = ECDsa.Create(new ECParameters
        {
            Curve = ECCurve.NamedCurves.nistP256,
            Q = new ECPoint { X = Bytes(key.GetProperty("x").GetString()!), Y = Bytes(key.GetProperty("y").GetString()!) },
        });
        var parts = token.Split('.');
        Assert.True(pair.VerifyData(Encoding.ASCII.GetBytes($"{parts[0]}.{parts[1]}"), Bytes(parts[2]), HashAlgorithmName.SHA256));
    }

    [Fact]
    public async Task A_forged_token_is_refused()
    {
        var (_, token) = await fixture.Gateway.LogInAsync(fixture.NewName());
        var kid = (string)Read(token).Header["kid"]!;
        var stored = (string)(await fixture.ExecuteAsync($"SELECT private_key FROM token_keys WHERE id = '{kid}'"))!;
        using var pair = ECDsa.Create();
        pair.ImportFromPem(AccountSeal.Of(GatewayUnderTest.AccountKeys)!.Open(Guid.Parse(kid), stored));
        using var stranger = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var publicKey = Encoding.ASCII.GetBytes(pair.ExportSubjectPublicKeyInfoPem());

        var forged = new Dictionary<string, string>
        {
            ["no signature"] = Forge(token, (header, _) => header["alg"] = "none", _ => []),
            ["the public key as the secret of another algorithm"] = Forge(
                token, (header, _) => header["alg"] = "HS256", text => HMACSHA256.HashData(publicKey, text)),
            ["another type"] = Forge(token, (header, _) => header["typ"] = "JWT", Sign),
            ["no type"] = Forge(token, (header, _) => header.Remove("typ"), Sign),
            ["another issuer"] = Forge(token, (_, claims) => claims["iss"] = "somebody", Sign),
            ["no issuer"] = Forge(token, (_, claims) => claims.Remove("iss"), Sign),
            ["another audience"] = Forge(token, (_, claims) => claims["aud"] = "somebody", Sign),
            ["no audience"] = Forge(token, (_, claims) => claims.Remove("aud"), Sign),
            ["an unknown key"] = Forge(token, (header, _) => header["kid"] = $"{Guid.NewGuid():n}", Sign),
            ["no key"] = Forge(token, (header, _) => header.Remove("kid"), Sign),
            ["run out"] = Forge(token, (_, claims) => claims["exp"] = DateTimeOffset.UtcNow.AddMinutes(-1).ToUnixTimeSeconds(), Sign),
            ["never runs out"] = Forge(token, (_, claims) => claims.Remove("exp"), Sign),
            ["signed by a stranger"] = Forge(token, (_, _) => { }, text => stranger.SignData(text, HashAlgorithmName.SHA256)),
            ["the login of another player"] = Forge(token, (_, claims) => claims["sub"] = "0000000000000001", Sign),
            ["no login"] = Forge(token, (_, claims) => claims.Remove("sid"), Sign),
            ["changed afterwards"] = Forge(token, (_, claims) => claims["sub"] = "0000000000000001", _ => Bytes(token.Split('.')[2])),
        };

        // What is refused below is refused for what was changed, not for how it was written.
        Assert.Equal(HttpStatusCode.OK, await AskAsync(Forge(token, (_, _) => { }, Sign)));
        foreach (var (what, text) in forged)
            Assert.True(await AskAsync(text) == HttpStatusCode.Unauthorized, what);

        byte[] Sign(byte[] text) => pair.SignData(text, HashAlgorithmName.SHA256);
    }

    [Fact]
    public async Task Keys_replace_each_other_and_every_token_that_is_good_can_be_checked_at_all_gateways()
    {
        await using var database = await CreateAsync();
        var clock = new FakeTimeProvider(DateTimeOffset.UtcNow);
        using var one = Keys(database, clock, GatewayUnderTest.AccountKeys);
        using var other = Keys(database, clock, GatewayUnderTest.AccountKeys);
        var signed = new Dictionary<string, DateTimeOffset>();

        // The first moment is that of two gateways that start at once.
        await Task.WhenAll(one.AllAsync(Cancellation), other.AllAsync(Cancellation));
        for (var minute = 0; minute < 200; minute++)
        {
            var (first, second) = minute % 3 == 0 ? (one, other) : (other, one);
            signed[(await first.SigningAsync(Cancellation)).Pair.KeyId] = clock.GetUtcNow() + Options.Lifetime;
            signed[(await second.SigningAsync(Cancellation)).Pair.KeyId] = clock.GetUtcNow() + Options.Lifetime;

            var good = signed.Where(key => key.Value > clock.GetUtcNow()).Select(key => key.Key).ToArray();
            foreach (var gateway in new[] { one, other })
                Assert.Empty(good.Except((await gateway.AllAsync(Cancellation)).Select(key => key.Pair.KeyId)));
            clock.Advance(TimeSpan.FromMinutes(1));
        }

        Assert.Equal(4, signed.Count);
        clock.Advance(TimeSpan.FromMinutes(30));
        Assert.Single(await one.AllAsync(Cancellation));
    }

    [Fact]
    public async Task With_new_keys_of_accounts_there_are_new_keys_of_tokens()
    {
        const string New = "the key of next year is long enough";
        await using var database = await CreateAsync();
        var clock = new FakeTimeProvider(DateTimeOffset.UtcNow);
        using var before = Keys(database, clock, GatewayUnderTest.AccountKeys);
        var old = (await before.SigningAsync(Cancellation)).Pair.KeyId;
        clock.Advance(TimeSpan.FromMinutes(30));

        using var between = Keys(database, clock, $"{New},{GatewayUnderTest.AccountKeys}");
        var keys = await between.AllAsync(Cancellation);
        using var after = Keys(database, clock, New);
        var left = await after.AllAsync(Cancellation);

        Assert.Equal(old, (await between.SigningAsync(Cancellation)).Pair.KeyId);
        Assert.Equal([keys[0].Pair.KeyId, old], keys.Select(key => key.Pair.KeyId));
        Assert.Equal([keys[0].Pair.KeyId], left.Select(key => key.Pair.KeyId));
    }

    [Fact]
    public async Task A_gateway_that_starts_years_ahead_makes_no_key_of_that_date()
    {
        await using var database = await CreateAsync();
        await using var services = new ServiceCollection().AddMetrics().AddLogging().BuildServiceProvider();
        var clock = ActivatorUtilities.CreateInstance<MeshClock>(services, new FakeTimeProvider(DateTimeOffset.UtcNow.AddYears(5)));
        using var keys = Keys(database, clock, GatewayUnderTest.AccountKeys);

        Assert.True(Assert.Single(await keys.AllAsync(Cancellation)).MadeAt < DateTimeOffset.UtcNow.AddDays(1));
    }

    /// <summary>Keys that grow old within the hour.</summary>
    private static JwtOptions Options { get; } = new() { KeyAgeMax = TimeSpan.FromMinutes(60) };

    private static TokenKeys Keys(NpgsqlDataSource database, TimeProvider clock, string accountKeys) => new(
        database, AccountSeal.Of(accountKeys)!, new OptionsWrapper<JwtOptions>(Options), clock, NullLogger<TokenKeys>.Instance);

    private async Task<NpgsqlDataSource> CreateAsync()
    {
        var database = NpgsqlDataSource.Create(await SharedPostgres.CreateDatabaseAsync());
        await new MigrationRun(database, "Gateway", Migration.ReadAll(typeof(JsonBody).Assembly)).ApplyAsync(Cancellation);
        return database;
    }

    private async Task<HttpStatusCode> AskAsync(string token)
    {
        using var answer = await fixture.Gateway.SendAsync(HttpMethod.Get, "/v1/friends", null, token);
        return answer.StatusCode;
    }

    private static string Forge(string token, Action<JsonObject, JsonObject> change, Func<byte[], byte[]> sign)
    {
        var (header, claims) = Read(token);
        change(header, claims);
        var text = $"{Text(header)}.{Text(claims)}";
        return $"{text}.{Base64Url.EncodeToString(sign(Encoding.ASCII.GetBytes(text)))}";
    }

    private static (JsonObject Header, JsonObject Claims) Read(string token) =>
        token.Split('.') is [var header, var claims, _] ? (Part(header), Part(claims)) : throw new FormatException(token);

    private static JsonObject Part(string text) => JsonNode.Parse(Bytes(text))!.AsObject();

    private static string Text(JsonObject part) => Base64Url.EncodeToString(Encoding.UTF8.GetBytes(part.ToJsonString()));

    private static byte[] Bytes(string text) => Base64Url.DecodeFromChars(text);
}
