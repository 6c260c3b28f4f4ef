using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using PlanetarySurvival.Client;
using PlanetarySurvival.Gateway.Operators;
using PlanetarySurvival.Gateway.Tests.SignIn;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Gateway.Tests;

/// <summary>A deletion removes the player's personal data, and leaves moderation's records.</summary>
public sealed class DeletionTests(GatewayFixture fixture) : IClassFixture<GatewayFixture>, IAsyncLifetime
{
    private const string Password = GatewayUnderTest.Password;

    private readonly FakeStores _stores = new();
    private readonly ulong _user = (ulong)Random.Shared.NextInt64(1L << 56, 1L << 57);
    private GatewayUnderTest _gateway = null!;
    private GatewayClient _client = null!;
    private string _key = "";

    private NpgsqlDataSource Database => _gateway.Services.GetRequiredService<NpgsqlDataSource>();

    public async ValueTask InitializeAsync()
    {
        _gateway = await GatewayUnderTest.StartAsync(fixture.Mesh, fixture.Database, await _stores.StartAsync());
        _client = new GatewayClient(_gateway.Client.BaseAddress!);
        _key = (await ApiKeyRows.CreateAsync(Database, "a test", OperatorRole.Admin, TimeSpan.FromDays(1), default)).Text;
    }

    public async ValueTask DisposeAsync()
    {
        _client?.Dispose();
        await (_gateway?.DisposeAsync() ?? default);
        await _stores.DisposeAsync();
    }

    [Fact]
    public async Task No_table_keeps_personal_data_and_the_report_about_the_player_keeps_its_lines()
    {
        const string name = "Player-Zebedee";
        var (text, token) = await _gateway.LogInAsync(name);
        var id = Convert.ToInt64(text, 16);
        var (login, friend) = (new PlayerLogin(_client, name, Password), await SignInAsync(_user + 1));
        await login.LinkAsync(_stores.Prove("steam", _user));
        foreach (var (one, other) in new[] { (login, friend), (friend, login) })
            Assert.True(await one.AddFriendAsync(other.Name) && await one.BlockAsync(other.Name));
        await OperateAsync(HttpMethod.Post, $"{name}/kick", new { reason = "private reason" });
        await OperateAsync(HttpMethod.Put, $"{name}/mute", new { reason = "private reason" });
        await OperateAsync(HttpMethod.Post, $"{name}/teleport", new { });
        await OperateAsync(HttpMethod.Put, $"{name}/mail/private-order", new { items = new { brick = 1 } });
        await _gateway.SendAsync(HttpMethod.Put, $"/api/players/{name}/anything", null, _key);
        string[] released = ["kick", "ban", "lift the ban of", "mute", "unmute", "reset the password of", "teleport", "give"];
        foreach (var did in released.Select(action => $"{action} {name.ToUpperInvariant()}").Append($"give id:{text}"))
            await Database.ChangeRowsAsync(AuditSql.Insert, [Guid.NewGuid(), "release 1.3", did, "private reason"], default);
        await UpkeepAsync();
        await fixture.ExecuteAsync(
            $"""
            UPDATE mutes SET until = now() WHERE player = {id};
            INSERT INTO bans VALUES ({id}, now(), 'private reason');
            INSERT INTO player_mail VALUES ({id}, 1, 'private-order', '', now());
            INSERT INTO player_reports VALUES (1, 5, 1, {id}, 'insults', now()), (2, {id}, 1, 5, 'spam', now());
            INSERT INTO player_report_lines VALUES (1, 0, {id}, 'you fool', now()), (2, 0, {id}, 'private words', now());
            INSERT INTO region_fences VALUES (1, 1, '{Guid.Empty}', now());
            INSERT INTO players (player, epoch, session, inventory, online_incarnation, updated_at)
                VALUES ({id}, 1, 1, '', '{Guid.Empty}', now())
            """);

        using var deletion = await _gateway.SendAsync(HttpMethod.Delete, "/v1/account", new { Password }, token);

        Assert.Equal(204, (int)deletion.StatusCode);
        Assert.Empty(await TablesWithAsync("zebedee", $"{_user}", "private"));

        // A game server writes what it had queued, and then the time for that passes.
        await fixture.ExecuteAsync($"INSERT INTO authority_transfers VALUES (1, 1, 1, {id}, 'a', 'b', 2, true, 5, now())");
        await fixture.ExecuteAsync("UPDATE deletions SET at = at - INTERVAL '2 hours'");
        await UpkeepAsync();
        Assert.Equal(["audit_log", "player_report_lines", "player_reports"], await TablesWithAsync($"{id}", text));
        Assert.Equal("you fool", await fixture.ExecuteAsync("SELECT string_agg(said, ' ') FROM player_report_lines"));
        Assert.Equal(2L, await fixture.ExecuteAsync("SELECT count(*) FROM player_reports"));
    }

    [Fact]
    public async Task Entries_about_players_whom_an_earlier_release_has_deleted_lose_their_names()
    {
        var reused = fixture.NewName();
        string[] entries = ["mute Methuselah", $"ban {reused}", "give the key 0123456789ab another secret"];
        foreach (var did in entries)
            await Database.ChangeRowsAsync(AuditSql.Insert, [Guid.NewGuid(), "release 1.2", did, "why"], default);
        await _gateway.LogInAsync(reused);
        await Database.ChangeRowsAsync(AuditSql.Insert, [Guid.NewGuid(), "release 1.2", $"kick {reused}", "why"], default);

        await UpkeepAsync();

        var shown = await _gateway.Services.GetRequiredService<AuditLog>().ReadAsync(DateTimeOffset.UtcNow.AddDays(1), 1000, default);
        Assert.Equal(
            [($"kick {reused}", "why"), (entries[2], "why"), ("ban (deleted)", ""), ("mute (deleted)", "")],
            shown.Where(entry => entry.Who == "release 1.2").Select(entry => (entry.Did, entry.Detail)));
    }

    [Fact]
    public async Task A_ban_stays_with_the_name_and_the_identity_until_it_is_lifted()
    {
        var name = (await SignInAsync(_user, fixture.NewName())).Name;
        await OperateAsync(HttpMethod.Put, $"{name}/ban", new { reason = "griefing" });
        var id = await IdAsync(name);

        await PlayerDeletion.RunAsync(Database, id, default);
        await UpkeepAsync();

        Assert.False(await _client.CreateAccountAsync(name.ToUpperInvariant(), Password));
        Assert.Matches("403: You are banned .*griefing", (await Assert.ThrowsAsync<GatewayException>(() => SignInAsync(_user))).Message);
        var other = await SignInAsync(_user + 1, name, "meta");
        Assert.NotEqual(name, other.Name);
        await Assert.ThrowsAsync<GatewayException>(() => other.LinkAsync(_stores.Prove("steam", _user)));
        Assert.Contains($"{id:x16}", await ListedAsync("bans"));
        Assert.Empty(await TablesWithAsync($"{_user}"));

        Assert.Equal(204, await OperateAsync(HttpMethod.Delete, $"{name}/ban"));
        Assert.Equal(name, (await SignInAsync(_user, name)).Name);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_mute_follows_its_identity_to_the_next_account_after_a_deletion_or_an_unlink(bool unlinks)
    {
        var muted = await SignInAsync(_user, fixture.NewName());
        await OperateAsync(HttpMethod.Put, $"{muted.Name}/mute", new { reason = "spam" });
        var id = await IdAsync(muted.Name);
        await muted.SetPasswordAsync(Password);

        await (unlinks
            ? new PlayerLogin(_client, muted.Name, Password).UnlinkAsync("steam")
            : PlayerDeletion.RunAsync(Database, id, default));
        await UpkeepAsync();

        Assert.False(await _client.CreateAccountAsync(muted.Name, Password));
        Assert.Contains((await SignInAsync(_user, muted.Name)).Name, await ListedAsync("mutes"));

        await fixture.ExecuteAsync($"UPDATE mutes SET until = now() - INTERVAL '8 days' WHERE player = {id}");
        await UpkeepAsync();
        Assert.Equal(!unlinks, await _client.CreateAccountAsync(muted.Name, Password));
        Assert.Equal(unlinks, (await TablesWithAsync($"{id}")).Any(table => table is "mutes" or "sanction_keys"));
    }

    private Task<PlayerLogin> SignInAsync(ulong user, string? name = null, string provider = "steam") =>
        PlayerLogin.SignInAsync(_client, _ => Task.FromResult(_stores.Prove(provider, user)), name);

    // A new one, because only a first round finds a sanction whose end a test has moved into the past.
    private Task UpkeepAsync() => ActivatorUtilities.CreateInstance<Upkeep>(_gateway.Services).RunAsync(default);

    private async Task<long> IdAsync(string name) =>
        (long)(await fixture.ExecuteAsync($"SELECT player FROM accounts WHERE name = '{name}'"))!;

    private async Task<int> OperateAsync(HttpMethod method, string path, object? body = null)
    {
        using var answer = await _gateway.SendAsync(method, $"/v1/admin/players/{path}", body, _key);
        return (int)answer.StatusCode;
    }

    private async Task<List<string?>> ListedAsync(string kind)
    {
        using var answer = await _gateway.SendAsync(HttpMethod.Get, $"/v1/admin/{kind}", null, _key);
        var listed = (await answer.Content.ReadFromJsonAsync<JsonElement>()).GetProperty(kind);
        return [.. listed.EnumerateArray().Select(one => one.GetProperty("name").GetString())];
    }

    // Every value of every table, so that a table of the future is covered too.
    private async Task<List<string>> TablesWithAsync(params string[] texts)
    {
        const string tables = "SELECT tablename::TEXT FROM pg_tables WHERE schemaname = 'public' ORDER BY 1";
        var found = new List<string>();
        foreach (var table in await Database.ReadRowsAsync(tables, [], row => row.GetString(0), default))
        {
            var rows = await Database.ReadRowsAsync($"SELECT * FROM {table}", [], Show, default);
            if (rows.Any(row => texts.Any(text => row.Contains(text, StringComparison.OrdinalIgnoreCase))))
                found.Add(table);
        }

        return found;

        static string Show(NpgsqlDataReader row) => string.Join(' ', Enumerable.Range(0, row.FieldCount)
            .Select(i => row[i] is byte[] bytes ? System.Text.Encoding.Latin1.GetString(bytes) : $"{row[i]}"));
    }
}
