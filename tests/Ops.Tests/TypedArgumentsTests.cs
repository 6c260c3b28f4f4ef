using System.Text;
using System.Text.Json;
using PlanetarySurvival.Contracts.Cache;
using PlanetarySurvival.Ops.Backups;
using PlanetarySurvival.Ops.Tests.Backups;
using PlanetarySurvival.Storage;
using PlanetarySurvival.Testing;
using StackExchange.Redis;

namespace PlanetarySurvival.Ops.Tests;

/// <summary>Command lines as operators type them. Each names its database or its servers, so that none reaches a developer's local run.</summary>
public sealed class TypedArgumentsTests(BackedUpWorld world) : IClassFixture<BackedUpWorld>
{
    private const string Nowhere = "postgresql://ada:hunter2@127.0.0.1:1/world";

    [Theory]
    [InlineData("--node-price", "0,34", "0.34")]
    [InlineData("--node-price", "$1,5", "1.5")]
    [InlineData("--traffic-price", "0,085", "0.085")]
    [InlineData("--players", "2.000", "2000")]
    [InlineData("--players", "10,000", "10000")]
    public async Task A_number_means_what_was_meant(string option, string typed, string clean)
    {
        var run = await OpsRun.OfProgramAsync("capacity", option, typed);

        Assert.Equal(await OpsRun.OfProgramAsync("capacity", option, clean), run);
        Assert.Equal(0, run.Code);
    }

    [Theory]
    [InlineData("--node-price must be a number", "capacity", "--node-price", "1,250")]
    [InlineData("--players must be a whole number", "capacity", "--players", "1.5")]
    [InlineData("--role must be service, operator, admin or shop", "key", "create", "Ada", "--role", "7", "--database", Nowhere)]
    [InlineData("--role must be", "key", "create", "Ada", "--role", "service,operator", "--database", Nowhere)]
    [InlineData("name must identify", "key", "create", "", "--role", "admin", "--database", Nowhere)]
    [InlineData("--keep-days must be a whole number from 0", "backup", "--to", "x", "--key-file", "x", "--keep-days", "-1", "--database", Nowhere)]
    [InlineData("--key-file must be a path", "backup", "--to", "x", "--key-file", "", "--database", Nowhere)]
    [InlineData("'s3:/bucket/x' is not a valid backup location", "backups", "--from", "s3:/bucket/x")]
    [InlineData("is not a valid backup location", "backups", "--from", "s3//bucket/x")]
    [InlineData("is not a valid backup location", "backups", "--from", "ada@host:/backups")]
    [InlineData("is not a valid backup location", "backups", "--from", "ftp://ada:hunter2@host/backups")]
    [InlineData("is not a valid backup location", "backups", "--from", "")]
    [InlineData("--for must be a duration with a unit", "ban", "Ben", "--reason", "x", "--for", "7", "--gateway", "http://127.0.0.1:1")]
    [InlineData("--until must be a timestamp", "ban", "Ben", "--reason", "x", "--until", "01/02/2099", "--gateway", "http://127.0.0.1:1")]
    [InlineData("exactly one of --for", "ban", "Ben", "--reason", "x", "--gateway", "http://127.0.0.1:1")]
    [InlineData("name must be a login name", "unban", "..", "--gateway", "http://127.0.0.1:1")]
    [InlineData("not printable ASCII", "mesh", "--token", "\u201chunter2\u201d", "--gateway", "http://127.0.0.1:1")]
    [InlineData("'--databse'", "key", "list", "--databse", Nowhere)]
    [InlineData("the parameter ssl_mod", "key", "list", "--database", Nowhere + "?ssl_mod=1")]
    [InlineData("--cache or ConnectionStrings__cache is invalid", "say", "x", "--cache", "default:hunter2@127.0.0.1")]
    public async Task What_would_be_misread_is_refused_by_name_and_without_secrets(string reason, params string[] args)
    {
        var run = await OpsRun.OfProgramAsync(args);

        Assert.Equal((ExitCode.Usage, ""), (run.Code, run.Output));
        Assert.Contains(reason, run.Errors, StringComparison.Ordinal);
        Assert.DoesNotContain("hunter2", run.Errors, StringComparison.Ordinal);
    }

    [Fact]
    public void A_backup_location_is_shown_without_its_credentials() => Assert.Equal(
        "s3://b/p?AWS_ACCESS_KEY_ID=***&AWS_SECRET_ACCESS_KEY=***&AUTH=specified",
        BackupPlace.Shown("s3://b/p?AWS_ACCESS_KEY_ID=a&AWS_SECRET_ACCESS_KEY=hunter2&AUTH=specified"));

    [Fact]
    public async Task An_announcement_may_start_with_an_at_sign_and_is_audited()
    {
        await using var redis = await RedisServer.StartAsync();
        await using var server = await ConnectionMultiplexer.ConnectAsync(redis.ConnectionString);
        var heard = await server.GetSubscriber().SubscribeAsync(RedisChannel.Literal(CacheKeys.Announcements));
        var database = await world.CreateAsync();

        var run = await OpsRun.OfProgramAsync("say", "@everyone restart at noon", "--cache", $"redis://{redis.ConnectionString}", "--database", database);

        Assert.Equal((0, ""), (run.Code, run.Errors));
        Assert.Equal("@everyone restart at noon", Announcement.Parse((await heard.ReadAsync()).Message)?.Text);
        Assert.Equal("@everyone restart at noon", await BackedUpWorld.ScalarAsync<string>(database, "SELECT detail FROM audit_log WHERE did = 'announce'"));
    }

    [Fact]
    public async Task Changes_that_bypass_the_gateway_are_audited_without_secrets()
    {
        var database = await world.CreateAsync();
        await using var coordinator = new CannedServer("HTTP/1.1 204 No Content\r\nConnection: close\r\n\r\n");

        var key = (await RunAsync("key", "create", "Ada", "--role", "ADMIN")).Output;
        await RunAsync("key", "rotate", $"psk_{ApiKey.IdOf(key)}");
        await RunAsync("key", "remove", key);
        await RunAsync("fence");
        await RunAsync("drain", "game-server-1", "--coordinator", coordinator.Address, "--secret", "a secret\r\n");

        Assert.Contains("Bearer a secret\r\n", coordinator.Asked, StringComparison.Ordinal);
        Assert.Equal(
            [
                "create a key", $"give the key {ApiKey.IdOf(key)} another secret", $"remove the key {ApiKey.IdOf(key)}", "raise the fencing tokens",
                "PUT /coordinator/v1/mesh/servers/game-server-1/drain",
            ],
            await BackedUpWorld.ScalarAsync<string[]>(database, "SELECT array_agg(did ORDER BY at) FROM audit_log"));

        async Task<OpsRun> RunAsync(params string[] args)
        {
            var run = await OpsRun.OfProgramAsync([.. args, "--database", database]);
            Assert.Equal((0, ""), (run.Code, run.Errors));
            return run;
        }
    }

    [Fact]
    public async Task A_transfer_has_whole_values_in_a_pipe()
    {
        var database = await world.CreateAsync();
        await BackedUpWorld.ExecuteAsync(
            database,
            """
            INSERT INTO authority_transfers (source, epoch, count, player, from_server, to_server, target, arrived, duration_ms, at)
            VALUES (1, 1, 1, 7, 'game-server-0', 'game-server-1', 2, true, 5, now())
            """);

        var run = await OpsRun.OfProgramAsync("trace", "transfer", "0000000000000007", "--database", database);

        Assert.Matches("0000000000000007 .* game-server-0 .* game-server-1 .* 5 ms .* arrived .* [0-9a-f]{32} ", run.Output);
    }

    [Fact]
    public async Task The_program_finds_a_local_run_from_a_subfolder_and_reaches_it_despite_a_proxy()
    {
        await using var proxy = CannedServer.Json("{}", "502 Bad Gateway");
        await using var gateway = CannedServer.Json("""{"bans":[{"name":"Ben","until":"9999-12-31T00:00:00Z","reason":"[red]stones"}]}""");
        var checkout = world.NewPlace();
        var run = new LocalRun(Environment.ProcessId, new Uri(gateway.Address), Nowhere, "127.0.0.1:1", "the mesh secret", "");
        await File.WriteAllTextAsync(
            Path.Combine(Directory.CreateDirectory(Path.Combine(checkout, ".data", "secrets")).FullName, "run.json"),
            JsonSerializer.Serialize(run, OpsJson.Options));

        await using var ops = ChildProcess.Start(
            Directory.CreateDirectory(Path.Combine(checkout, "docs")).FullName, ["dotnet", typeof(LocalRun).Assembly.Location, "bans"],
            new Dictionary<string, string> { ["HTTP_PROXY"] = proxy.Address, ["http_proxy"] = proxy.Address, ["NO_PROXY"] = "", ["no_proxy"] = "" });
        await ops.WaitForExitAsync(Wait.Limit);

        Assert.Matches(@"Ben .* permanently .* \[red\]stones", ops.Output);
        Assert.Contains($"Bearer {ApiKey.OfLocalRun("the mesh secret").Text}", gateway.Asked, StringComparison.Ordinal);
        Assert.Equal(0, proxy.Answers);
    }

    [Fact]
    public async Task A_content_file_is_validated_and_compared_with_the_world()
    {
        var (database, file) = (await world.CreateAsync(), Path.Combine(world.NewPlace(), "items.json"));
        using var standard = new StreamReader(typeof(World.Content.GameContent).Assembly.GetManifestResourceStream("items.json")!);
        var json = await standard.ReadToEndAsync();
        await BackedUpWorld.ExecuteAsync(database, "INSERT INTO world_content (kind, number, name) VALUES ('item', 16, 'brick'), ('item', 31, 'flute')");

        var changed = await CheckAsync(json.Replace("\"stone\": 8 }, \"stack\": 100", "\"stone\": 8 }, \"stack\": 50", StringComparison.Ordinal));
        var renamed = await CheckAsync(json.Replace("\"brick\"", "\"block\"", StringComparison.Ordinal));
        var invalid = await CheckAsync(json.Replace("\"stack\": 200", "\"stak\": 200", StringComparison.Ordinal));
        await BackedUpWorld.ExecuteAsync(
            database, "INSERT INTO players (player, epoch, session, inventory, updated_at) VALUES (1, 1, 1, decode(repeat('01000000', 32), 'hex'), now())");
        var used = await CheckAsync(json);

        Assert.Equal([0, 3, 3, 3], [changed.Code, renamed.Code, invalid.Code, used.Code]);
        Assert.Matches("(?s)stack of 'brick' in items changes from 100 to 50.*Adds item 17 'glass'.*Removes item 31 'flute'.*would start", changed.Output);
        Assert.Contains("The world has stored item 16 as 'brick', but items.json calls it 'block'.", renamed.Errors, StringComparison.Ordinal);
        Assert.Matches("is invalid.*copper wire.*stack", invalid.Errors);
        Assert.Contains("The world still uses item 31 'flute'", used.Errors, StringComparison.Ordinal);

        async Task<OpsRun> CheckAsync(string text)
        {
            await File.WriteAllTextAsync(file, text.ReplaceLineEndings("\r\n"), Encoding.UTF8);
            return await OpsRun.OfProgramAsync("content", "check", file, "--database", database);
        }
    }
}
