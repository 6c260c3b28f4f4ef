using System.CommandLine;
using PlanetarySurvival.Storage;
using Spectre.Console;

namespace PlanetarySurvival.Ops.Backups;

/// <summary><c>ops backup</c>, <c>backups</c>, <c>restore</c>, <c>verify</c> and <c>fence</c>.</summary>
internal static class BackupCommands
{
    private const int KeyLengthMin = 32;

    private static readonly Option<string> Key = new("--key-file")
    {
        Description = "A file with the passphrase that encrypts backups. To make one: openssl rand -base64 32 > KEYFILE",
        Required = true,
    };

    private static readonly Option<string> From = new("--from") { Description = $"Where the backups lie: {BackupPlace.Forms}.", Required = true };

    private static readonly Argument<string?> Name = new("name")
    {
        Description = "Such as 20261222T020000Z.sql.gpg; the newest one if left out.",
        Arity = ArgumentArity.ZeroOrOne,
    };

    /// <param name="output">For what was done.</param>
    /// <param name="errors">For what went wrong.</param>
    /// <param name="time">Says when a backup is made.</param>
    public static IEnumerable<Command> Create(IAnsiConsole output, IAnsiConsole errors, TimeProvider time)
    {
        var to = new Option<string[]>("--to") { Description = $"Where the backup goes: {BackupPlace.Forms}. Give it twice for a copy.", Required = true };
        var keepDays = new Option<int?>("--keep-days")
        {
            Description = "Deletes older ones, once the new one is there. Without it, and on CockroachDB, all are kept.",
        };
        var incremental = new Option<bool>("--incremental") { Description = "On CockroachDB, only what is new since the last one. PostgreSQL's are whole." };
        yield return Running(
            new Command("backup", "Makes an encrypted backup of the database, while the world goes on.") { to, keepDays, incremental, Key, Database.Option },
            (parsed, cancellation) => new BackupRun(Database.Of(parsed), ReadKey(parsed), time, Say)
                .MakeAsync(parsed.GetRequiredValue(to), parsed.GetValue(keepDays), parsed.GetValue(incremental), cancellation));

        yield return Running(new Command("backups", "Lists the backups of a place, the oldest first.") { From, Showing.Json }, async (parsed, cancellation) =>
            output.Show(
                parsed, await BackupPlace.Parse(parsed.GetRequiredValue(From)).ListAsync(cancellation), OpsJson.Default.IReadOnlyListString,
                names => new Rows(names.Select(name => new Text(name)))));

        yield return Running(
            new Command("restore", "Puts a backup in the place of the database, which is kept under another name. Stop the mesh first.")
            {
                Name, From, Key, Database.Option,
            },
            async (parsed, cancellation) =>
            {
                var run = Restore(parsed);
                var made = await run.RestoreAsync(cancellation);
                Say($"The world is as it was at {made:u}. If there was another in its place, that is kept as the database {run.Former}.");
            });

        var metrics = new Option<string?>("--metrics")
        {
            Description = "A file for the node exporter's textfile collector, such as /var/lib/node_exporter/backup.prom: says when the backup was made.",
        };
        yield return Running(
            new Command("verify", "Proves that a backup can be restored: does it in a database of its own on the same server, and drops that.")
            {
                Name, From, Key, Database.Option, metrics,
            },
            async (parsed, cancellation) =>
            {
                var made = await Restore(parsed).VerifyAsync(cancellation);
                if (parsed.GetValue(metrics) is { } file)
                    await WriteMetricAsync(file, made, cancellation);
                Say($"The backup of {made:u} can be restored: all rows came back as they were.");
            });

        yield return Running(
            new Command("fence", "After a restore by other means: nobody from before can write to the database. Stop the mesh first.") { Database.Option },
            async (parsed, cancellation) =>
            {
                await Database.Of(parsed).ExecuteAsync(Fences.Raise(known: 0), cancellation);
                Say("Nobody from before can write to the database.");
            });

        Command Running(Command command, Func<ParseResult, CancellationToken, Task> act) => command.Running(errors, act);

        RestoreRun Restore(ParseResult parsed) =>
            new(Database.Of(parsed), parsed.GetRequiredValue(From), parsed.GetValue(Name), ReadKey(parsed), time.GetUtcNow());

        void Say(string what) => output.Say(what);
    }

    private static string ReadKey(ParseResult parsed) => File.ReadAllText(parsed.GetRequiredValue(Key)).Trim() is { Length: >= KeyLengthMin } key
        ? key
        : throw new CommandException(ExitCode.Usage, $"The key has less than {KeyLengthMin} characters. Make one with: openssl rand -base64 32");

    /// <summary>A proof that fails leaves the file alone: alerts ask how long ago the time in it is.</summary>
    private static async Task WriteMetricAsync(string file, DateTimeOffset made, CancellationToken cancellation)
    {
        // The collector takes only what ends with .prom, so it never reads half a file.
        const string Metric = "backup_last_success_timestamp_seconds";
        var text = $"# HELP {Metric} When the newest backup was made that is known to restore.\n# TYPE {Metric} gauge\n{Metric} {made.ToUnixTimeSeconds()}\n";
        await File.WriteAllTextAsync(file + ".new", text, cancellation);
        File.Move(file + ".new", file, overwrite: true);
    }
}
