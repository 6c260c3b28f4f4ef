using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Npgsql;

namespace PlanetarySurvival.Storage.Tests.Database;

/// <summary>A program with two hosts of the database, each of which has a table with its name.</summary>
public sealed class WorldDatabaseTests : IAsyncLifetime
{
    private PostgresServer? _first;
    private PostgresServer? _second;
    private IHost? _program;

    public async ValueTask InitializeAsync()
    {
        _first = await StartAsync("first");
        _second = await StartAsync("second");
        _program = Build($"Host=127.0.0.1:{_first.Port},127.0.0.1:{_second.Port};Username=postgres;Database=postgres");
        await _program.StartAsync();
    }

    public async ValueTask DisposeAsync()
    {
        if (_program is not null)
            await _program.StopAsync();
        _program?.Dispose();
        foreach (var server in new[] { _first, _second }.OfType<PostgresServer>())
            await server.DisposeAsync();
    }

    [Fact]
    public async Task A_host_that_dies_is_left_and_used_again_when_the_other_one_dies()
    {
        await AnswersAsync("first");

        await _first!.StopAsync();
        await AnswersAsync("second");

        await _first.ResumeAsync();
        await _second!.StopAsync();
        await AnswersAsync("first");
    }

    /// <summary>As in a cluster, whose other nodes stand still until they have noticed.</summary>
    [Fact]
    [Trait("Tier", "2")]
    public async Task A_host_that_hangs_is_left_also_if_the_other_one_hung_for_a_while()
    {
        await AnswersAsync("first");
        _first!.Hang(true);
        await AnswersAsync("second");
        _second!.Hang(true);
        await using var command = _program!.Services.GetRequiredService<NpgsqlDataSource>().CreateCommand("SELECT name FROM host");
        await Wait.UntilAsync(
            async () => await Record.ExceptionAsync(() => command.ExecuteScalarAsync()) is NpgsqlException { InnerException: AggregateException },
            "the hosts are asked anew, in vain");

        _second.Hang(false);

        // Who tries the first host waits two seconds for it.
        await AnswersAsync("second", eachAttempt: TimeSpan.FromSeconds(1));
        _first.Hang(false);
    }

    [Fact]
    public async Task A_host_that_is_set_to_read_only_is_left()
    {
        await using var ordinary = NpgsqlDataSource.Create($"{_first!.ConnectionString};Application Name=PostgreSQL only");
        await using var readOnly = ordinary.CreateCommand("ALTER DATABASE postgres SET default_transaction_read_only = on");
        await readOnly.ExecuteNonQueryAsync();
        await _first.StopAsync();
        await _first.ResumeAsync();
        using var program = Build(_program!.Services.GetRequiredService<NpgsqlDataSource>().ConnectionString);

        var name = await program.Services.GetRequiredService<NpgsqlDataSource>()
            .ReadRowsAsync("SELECT name FROM host", [], row => row.GetString(0), default);

        Assert.Equal(["second"], name);
    }

    [Theory]
    [InlineData("", WorldDatabaseSetup.ConnectionsPerProcess)]
    [InlineData(";MaxPoolSize=40", 40)]
    public void A_process_takes_only_its_share_of_the_connections(string setting, int connections)
    {
        using var program = Build(_first!.ConnectionString + setting);

        var settings = new NpgsqlConnectionStringBuilder(program.Services.GetRequiredService<NpgsqlDataSource>().ConnectionString);

        Assert.Equal(connections, settings.MaxPoolSize);
    }

    [Fact]
    public async Task Connecting_does_not_load_the_types_of_the_server()
    {
        await using var ordinary = NpgsqlDataSource.Create($"{_first!.ConnectionString};Application Name=PostgreSQL only");
        await using var create = ordinary.CreateCommand("CREATE TYPE mood AS ENUM ('calm'); CREATE TABLE rare (name mood)");
        await create.ExecuteNonQueryAsync();

        Assert.Equal("public.mood", await RareTypeAsync(ordinary));
        Assert.NotEqual("public.mood", await RareTypeAsync(_program!.Services.GetRequiredService<NpgsqlDataSource>()));

        static async Task<string> RareTypeAsync(NpgsqlDataSource source)
        {
            await source.ReloadTypesAsync();
            await using var command = source.CreateCommand("SELECT name FROM rare");
            await using var reader = await command.ExecuteReaderAsync();
            return reader.GetDataTypeName(0);
        }
    }

    [Fact]
    public void Only_a_program_with_another_host_gives_up_a_statement_before_its_transaction_times_out()
    {
        using var single = Build($"Host=127.0.0.1:{_first!.Port}");
        using var configured = Build($"Host=127.0.0.1:{_first.Port};CommandTimeout=1");

        Assert.Equal(SerializableTransactions.Timeout.TotalSeconds, StatementSeconds(single));
        Assert.Equal(2, StatementSeconds(_program!));
        Assert.Equal(1, StatementSeconds(configured));

        static int StatementSeconds(IHost program)
        {
            using var connection = program.Services.GetRequiredService<NpgsqlDataSource>().CreateConnection();
            using var command = connection.Command("SELECT 1");
            return command.CommandTimeout;
        }
    }

    private static IHost Build(string connectionString)
    {
        var builder = Host.CreateEmptyApplicationBuilder(settings: null);
        builder.Configuration.AddInMemoryCollection(new Dictionary<string, string?> { ["ConnectionStrings:world"] = connectionString });
        builder.AddWorldDatabase();
        return builder.Build();
    }

    private static async Task<PostgresServer> StartAsync(string name)
    {
        var server = await PostgresServer.StartAsync();
        await using var source = NpgsqlDataSource.Create(server.ConnectionString);
        foreach (var sql in (string[])["CREATE TABLE host (name TEXT PRIMARY KEY)", $"INSERT INTO host (name) VALUES ('{name}')"])
        {
            await using var command = source.CreateCommand(sql);
            await command.ExecuteNonQueryAsync();
        }

        return server;
    }

    // What is under way when a host is lost fails; the programs ask again.
    private Task AnswersAsync(string host, TimeSpan? eachAttempt = null) => Wait.UntilAsync(
        async () =>
        {
            using var limit = new CancellationTokenSource(eachAttempt ?? Timeout.InfiniteTimeSpan);
            try
            {
                await using var command = _program!.Services.GetRequiredService<NpgsqlDataSource>().CreateCommand("SELECT name FROM host");
                return host.Equals(await command.ExecuteScalarAsync(limit.Token));
            }
            catch (Exception problem) when (problem is NpgsqlException or OperationCanceledException)
            {
                return false;
            }
        },
        $"the {host} host answers");
}
