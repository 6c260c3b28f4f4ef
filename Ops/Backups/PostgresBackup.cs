using System.ComponentModel;
using System.Diagnostics;
using System.Globalization;
using System.Text;
using Npgsql;
using PlanetarySurvival.Contracts.Space;

namespace PlanetarySurvival.Ops.Backups;

/// <summary>
/// A backup of PostgreSQL is one script for <c>psql</c>: a transaction that makes the tables and compares them with what they were. Nobody sees anything of it
/// before all is right, whoever runs it.
/// </summary>
internal static class PostgresBackup
{
    // Deferrable waits for a moment at which no transaction under way can make the snapshot one that no order of transactions would have given.
    private const string BeginSql = "BEGIN ISOLATION LEVEL SERIALIZABLE, READ ONLY, DEFERRABLE; " + TableCheck.Settings;
    private const string TablesSql =
        "SELECT format('%I.%I', schemaname, tablename) FROM pg_tables WHERE schemaname NOT IN ('pg_catalog', 'information_schema') ORDER BY 1";

    /// <summary>After an end of its input or output, a program has ended by then.</summary>
    private static readonly TimeSpan EndTimeMax = TimeSpan.FromSeconds(5);

    /// <summary>Writes the script as of one moment, while the world goes on. Returns the regions that lag behind then.</summary>
    public static async Task<IReadOnlyList<RegionId>> WriteAsync(Database database, Stream script, CancellationToken cancellation)
    {
        await using var connection = await database.OnlyPostgres.OpenAsync(cancellation);
        await using (var begin = new NpgsqlCommand(BeginSql, connection))
            await begin.ExecuteNonQueryAsync(cancellation);
        await using var export = new NpgsqlCommand("SELECT pg_export_snapshot()", connection);
        var snapshot = await export.ExecuteScalarAsync(cancellation);
        var tables = await TablesAsync(connection, cancellation);
        if (!tables.Contains("public.region_fences") || !tables.Contains("public.players"))
            throw new CommandException(ExitCode.Refused, $"The database {database.Name} has no Planetary Survival tables.");

        await WriteAsync("\\set ON_ERROR_STOP on\nBEGIN;\n");
        await RunAsync(
            "pg_dump", [$"--snapshot={snapshot}", "--no-owner", "--no-privileges"], database, connection,
            dump => dump.StandardOutput.BaseStream.CopyToAsync(script, cancellation), cancellation);
        await WriteAsync(TableCheck.Settings);
        foreach (var table in tables)
            await WriteAsync(await TableCheck.MakeAsync(connection, table, cancellation));
        await WriteAsync("COMMIT;\n");
        await using (var find = new NpgsqlCommand("SET LOCAL search_path = public", connection))
            await find.ExecuteNonQueryAsync(cancellation);
        return await ConsistentCut.FindLaggingAsync(connection, cancellation);

        async Task WriteAsync(string sql) => await script.WriteAsync(Encoding.UTF8.GetBytes(sql), cancellation);
    }

    /// <summary>Runs a script. If it fails, the database is as it was.</summary>
    /// <param name="database">Must be empty.</param>
    /// <param name="write">Writes the script to the stream.</param>
    /// <param name="cancellation">Gives up.</param>
    public static async Task RunAsync(Database database, Func<Stream, Task> write, CancellationToken cancellation)
    {
        await using var connection = await database.OpenAsync(cancellation);
        await RunAsync(
            "psql", ["--no-psqlrc", "--quiet", "--output=/dev/null", "--set=VERBOSITY=terse"], database, connection,
            psql => write(psql.StandardInput.BaseStream), cancellation);
    }

    private static async Task<IReadOnlyList<string>> TablesAsync(NpgsqlConnection connection, CancellationToken cancellation)
    {
        await using var command = new NpgsqlCommand(TablesSql, connection);
        await using var reader = await command.ExecuteReaderAsync(cancellation);
        var tables = new List<string>();
        while (await reader.ReadAsync(cancellation))
            tables.Add(reader.GetString(0));
        return tables;
    }

    /// <summary>Runs one of PostgreSQL's own programs on the server that the connection goes to, of several. Throws if it complains.</summary>
    private static async Task RunAsync(
        string name, string[] arguments, Database database, NpgsqlConnection connection, Func<Process, Task> talk, CancellationToken cancellation)
    {
        using var process = Start(name, arguments, database.Settings, connection);
        var errors = process.StandardError.ReadToEndAsync(cancellation);
        try
        {
            await talk(process);
            process.StandardInput.Close();
            await process.WaitForExitAsync(cancellation);
        }
        catch (IOException) when (process.WaitForExit(EndTimeMax) && process.ExitCode != 0)
        {
            // It did not listen to the end, and says why.
        }
        finally
        {
            process.Kill();
        }

        if (process.ExitCode != 0)
            throw new CommandException(ExitCode.Refused, $"{name} failed: {(await errors).Trim()}");
    }

    private static Process Start(string name, string[] arguments, NpgsqlConnectionStringBuilder settings, NpgsqlConnection connection)
    {
        // Debian has several versions side by side. What an older one writes a newer server reads, but not the other way round.
        var ofServer = $"/usr/lib/postgresql/{connection.PostgreSqlVersion.Major}/bin/{name}";
        var start = new ProcessStartInfo(File.Exists(ofServer) ? ofServer : name, arguments)
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };

        // In its environment, other users do not see the password. What is not set here, both read from the same variables.
        foreach (var (variable, value) in new (string, string?)[]
        {
            ("PGHOST", connection.Host), ("PGPORT", connection.Port.ToString(CultureInfo.InvariantCulture)), ("PGDATABASE", connection.Database),
            ("PGUSER", connection.UserName), ("PGPASSWORD", settings.Password), ("PGSSLROOTCERT", settings.RootCertificate),
            ("PGSSLMODE", settings.SslMode.ToString().ToLowerInvariant().Replace("verify", "verify-", StringComparison.Ordinal)),
        })
        {
            if (value is not null)
                start.Environment[variable] = value;
        }

        try
        {
            return Process.Start(start)!;
        }
        catch (Win32Exception problem)
        {
            var version = connection.PostgreSqlVersion.Major;
            throw new CommandException(ExitCode.Refused, $"Cannot start {name}. Install the PostgreSQL client tools, version {version}.", problem);
        }
    }
}
