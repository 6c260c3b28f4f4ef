using System.CommandLine;
using Npgsql;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Ops;

/// <summary>A database and how to get there.</summary>
internal sealed class Database(NpgsqlConnectionStringBuilder settings)
{
    private const string Variable = "ConnectionStrings__world";

    /// <summary>Where it is. The mesh's programs read the same variable.</summary>
    public static Option<string?> Option { get; } = new("--database")
    {
        Description = $"The database, as {DatabaseAddress.Forms}. Defaults to {Variable}, which is safer for passwords.",
    };

    public NpgsqlConnectionStringBuilder Settings => settings;

    public string Name => settings.Database!;

    public static Database Of(ParseResult parsed) => Find(parsed) ?? throw Invalid($"it is missing. Expected {DatabaseAddress.Forms}");

    /// <summary>Null if neither the option, the environment nor a local run names one.</summary>
    public static Database? Find(ParseResult parsed)
    {
        if ((parsed.GetValue(Option) ?? LocalRun.Find(parsed)?.Database ?? Environment.GetEnvironmentVariable(Variable)) is not { } text)
            return null;

        try
        {
            // Only a Source has a pool, so that no connection outlives its use and a database can be dropped.
            var settings = DatabaseAddress.Parse(text);
            (settings.Pooling, settings.CommandTimeout) = (false, 0);
            return settings.Database is { Length: > 0 } ? new Database(settings) : throw Invalid($"it names no database. Expected {DatabaseAddress.Forms}");
        }
        catch (FormatException problem)
        {
            throw Invalid(problem.Message);
        }
    }

    /// <summary>For statements with parameters and transactions. It keeps its connections until the caller disposes of it.</summary>
    /// <remarks>The schema has only built-in types. Loading the others would take part of the first transaction's time limit.</remarks>
    public NpgsqlDataSource Source() => new NpgsqlDataSourceBuilder(settings.ConnectionString) { ConnectionStringBuilder = { Pooling = true } }
        .ConfigureTypeLoading(types => types.EnableTypeLoading(false)).Build();

    /// <summary>The one that each server has, to make, rename and drop others.</summary>
    public Database Server => Beside("postgres");

    /// <summary>Another database of the same server.</summary>
    public Database Beside(string name) => new(new NpgsqlConnectionStringBuilder(settings.ConnectionString) { Database = name });

    /// <summary>The same, for statements that only PostgreSQL is sent. In tests, those of others are held against what CockroachDB understands.</summary>
    public Database OnlyPostgres => new(new NpgsqlConnectionStringBuilder(settings.ConnectionString) { ApplicationName = "PostgreSQL only" });

    public async Task<NpgsqlConnection> OpenAsync(CancellationToken cancellation)
    {
        var connection = new NpgsqlConnection(settings.ConnectionString);
        try
        {
            await connection.OpenAsync(cancellation);
            return connection;
        }
        catch (NpgsqlException problem)
        {
            var code = problem is PostgresException ? ExitCode.Refused : ExitCode.Unreachable;
            throw new CommandException(code, $"Cannot connect to the database {Name} at {settings.Host}: {problem.Message}.", problem);
        }
    }

    public Task ExecuteAsync(string sql, CancellationToken cancellation) => ReadAsync(sql, cancellation);

    /// <summary>Runs statements and returns the first value of the first row, if there is one.</summary>
    public async Task<object?> ReadAsync(string sql, CancellationToken cancellation, params object[] values)
    {
        await using var connection = await OpenAsync(cancellation);
        await using var command = new NpgsqlCommand(sql, connection);
        foreach (var value in values)
            command.Parameters.Add(new NpgsqlParameter { Value = value });
        return await command.ExecuteScalarAsync(cancellation);
    }

    private static CommandException Invalid(string reason) => new(ExitCode.Usage, $"The database address in --database or {Variable} is invalid: {reason}");
}
