using System.CommandLine;
using PlanetarySurvival.Storage;
using Spectre.Console;

namespace PlanetarySurvival.Ops.Backups;

/// <summary><c>ops backup</c>, <c>backups</c>, <c>restore</c>, <c>verify</c> and <c>fence</c>.</summary>
internal static class BackupCommands
{
    private const int KeyLengthMin = 32;
    private const int KeepDaysMax = 36_500;
    private const string LostKeysVariable = "Accounts__LostKeys";

    private static readonly Option<string> Key = new("--key-file")
    {
        Description = "A file with the passphrase that encrypts backups. To create one: openssl rand -base64 32 > KEYFILE",
        Required = true,
        CustomParser = Arguments.Path,
    };

    private static readonly Option<string?> LostKeys = new("--lost-keys")
    {
        Description = $"Ids of account keys that the backup needs but that are lost. Those accounts need a password reset. Defaults to {LostKeysVariable}.",
    };

    private static readonly Option<bool> OldAccounts = new("--old-accounts")
    {
        Description = "Also takes the accounts back: old passwords and deleted players return, newer ones go, and all logins end.",
    };

    private static readonly Option<bool> IfActive = new("--if-active")
    {
        Description = "Does nothing if the gateway says that its cluster is a standby. For schedules that every cluster has.",
    };

    private static readonly Option<string?> IfFile = new("--if-file")
    {
        Description = "Does nothing unless this file exists. For a hook that also runs before the first deployment.",
    };

    private static readonly Option<string> From = new("--from") { Description = $"The backup location: {BackupPlace.Forms}.", Required = true };

    private static readonly Argument<string?> Name = new("name")
    {
        Description = "The backup's name, as 'ops backups' lists it. Defaults to the newest. On CockroachDB, NAME@2026-12-22T13:45 omits later increments.",
        Arity = ArgumentArity.ZeroOrOne,
    };

    /// <param name="output">For what was done.</param>
    /// <param name="errors">For what went wrong.</param>
    /// <param name="time">Says when a backup is made.</param>
    public static IEnumerable<Command> Create(IAnsiConsole output, IAnsiConsole errors, TimeProvider time)
    {
        var to = new Option<string[]>("--to") { Description = $"The destination: {BackupPlace.Forms}. Repeat it to write copies.", Required = true };
        var keepDays = new Option<int?>("--keep-days")
        {
            Description = "After a successful backup, deletes backups older than this many days. By default all are kept.",
            CustomParser = result => Arguments.Whole(result, 0, KeepDaysMax),
        };
        var incremental = new Option<bool>("--incremental") { Description = "Backs up only the changes since the last backup. CockroachDB only." };
        yield return Scheduled(
            new Command("backup", "Creates an encrypted backup of the database while the mesh runs.") { to, keepDays, incremental, Key, Database.Option },
            (parsed, cancellation) => new BackupRun(
                    Database.Of(parsed), ReadKey(parsed), time, Say, what => NoteAsync(parsed, "delete backups", what, cancellation))
                .MakeAsync(parsed.GetRequiredValue(to), parsed.GetValue(keepDays), parsed.GetValue(incremental), cancellation));

        yield return Running(
            new Command("backups", "Lists a location's backups, inconsistent and old ones first. CockroachDB's need the database.")
            {
                From, Showing.Json, Database.Option,
            },
            async (parsed, cancellation) => output.Show(
                parsed, await ListAsync(parsed, errors, cancellation),
                names => new Rows(names.Select(name => new Text(name)))));

        var sameWorld = new Option<bool>("--same-world")
        {
            Description = "With false, defaults to the newest backup even if the location also holds those of an earlier world.",
            DefaultValueFactory = _ => true,
        };
        yield return Running(
            new Command("restore", "Takes the world, but not the accounts, back to a backup. Keeps the old database. Stop the mesh first.")
            {
                Name, From, Key, AccountKeys.KeysFile, LostKeys, Database.Option, sameWorld, OldAccounts,
            },
            async (parsed, cancellation) =>
            {
                var run = Restore(parsed);
                var made = await run.RestoreAsync(parsed.GetValue(sameWorld), cancellation);
                Say($"Restored the backup of {made:u}. The previous database, if there was one, is kept as {run.Former}.");
                Array.ForEach([.. run.Notices], Say);
            });

        var metrics = new Option<string?>("--metrics")
        {
            Description = "Writes the backup's timestamp to this file for the node exporter's textfile collector, such as /var/lib/node_exporter/backup.prom.",
            CustomParser = Arguments.Path,
        };
        yield return Scheduled(
            new Command("verify", "Verifies a backup by restoring it into a temporary database on the same server.")
            {
                Name, From, Key, AccountKeys.KeysFile, LostKeys, Database.Option, metrics,
            },
            async (parsed, cancellation) =>
            {
                var run = Restore(parsed);
                var made = await run.VerifyAsync(cancellation);
                if (parsed.GetValue(metrics) is { } file)
                    await WriteMetricAsync(file, made, cancellation);
                Say($"The backup of {made:u} can be restored: all integrity checks passed.");
                Array.ForEach([.. run.Notices], Say);
            });

        yield return Running(
            new Command("fence", "After a restore with other tools, fences off earlier owners and ends all logins. Stop the mesh first.")
            {
                Database.Option,
            },
            async (parsed, cancellation) =>
            {
                await Database.Of(parsed).ExecuteAsync(Fences.Raise(known: 0), cancellation);
                Say("Raised the fencing tokens: earlier region owners can no longer write to the database.");
                await using var source = Database.Of(parsed).Source();
                await AccessRules.EndLoginsAsync(source, cancellation);
                Say("Ended all logins.");
                await NoteAsync(parsed, "raise the fencing tokens", "", cancellation);
            });

        Command Running(Command command, Func<ParseResult, CancellationToken, Task> act) => command.Running(errors, act);

        // A gateway that does not answer is no reason to go without backups.
        Command Scheduled(Command command, Func<ParseResult, CancellationToken, Task> act) =>
            Running(command.Asking([IfActive, IfFile, MeshApi.Gateway]), async (parsed, cancellation) =>
            {
                if (parsed.GetValue(IfFile) is { } file && !File.Exists(file))
                    Say($"Nothing to do: {file} does not exist.");
                else if (parsed.GetValue(IfActive) && await GatewayProbe.ReadAsync(parsed, cancellation) == GatewayState.Standby)
                    Say("Nothing to do: this cluster is a standby.");
                else
                    await act(parsed, cancellation);
            });

        RestoreRun Restore(ParseResult parsed)
        {
            var (place, name) = ConsistentCut.Locate(parsed.GetRequiredValue(From), parsed.GetValue(Name)?.Trim());
            var keys = new AccountKeyCheck(
                AccountKeys.Find(parsed), parsed.GetValue(LostKeys) ?? Environment.GetEnvironmentVariable(LostKeysVariable));
            return new(Database.Of(parsed), place, name, ReadKey(parsed), time.GetUtcNow(), keys)
            {
                TakesOldAccounts = parsed.GetValue(OldAccounts),
            };
        }

        Task NoteAsync(ParseResult parsed, string did, string detail, CancellationToken cancellation) =>
            Audit.TryNoteAsync(Database.Of(parsed), did, detail, errors, cancellation);

        void Say(string what) => output.Say(what);
    }

    /// <summary>Only CockroachDB can list its own backups. Those of PostgreSQL must be listed also while the database is down.</summary>
    private static async Task<IReadOnlyList<string>> ListAsync(ParseResult parsed, IAnsiConsole errors, CancellationToken cancellation)
    {
        var place = parsed.GetRequiredValue(From);
        Database? cockroach = null;
        try
        {
            if (place.Contains("://", StringComparison.Ordinal) && Database.Find(parsed) is { } world)
                cockroach = await CockroachBackup.IsForAsync(world.Server, cancellation) ? world : null;
        }
        catch (CommandException problem)
        {
            errors.Say($"Warning: only PostgreSQL backups are listed. {problem.Message}");
        }

        var consistent = await BackupPlace.ListAsync(cockroach, place, cancellation);
        return [.. await ConsistentCut.ListMarkedAsync(cockroach, place, cancellation), .. consistent];
    }

    private static string ReadKey(ParseResult parsed) => File.ReadAllText(parsed.GetRequiredValue(Key)).Trim() is { Length: >= KeyLengthMin } key
        ? key
        : throw new CommandException(ExitCode.Usage, $"The key is shorter than {KeyLengthMin} characters. Create one with: openssl rand -base64 32");

    /// <summary>A proof that fails leaves the file alone: alerts ask how long ago the time in it is.</summary>
    private static async Task WriteMetricAsync(string file, DateTimeOffset made, CancellationToken cancellation)
    {
        // The collector takes only what ends with .prom, so it never reads half a file.
        const string Metric = "backup_last_success_timestamp_seconds";
        var text = $"# HELP {Metric} Creation time of the newest verified backup.\n# TYPE {Metric} gauge\n{Metric} {made.ToUnixTimeSeconds()}\n";
        await File.WriteAllTextAsync(file + ".new", text, cancellation);
        File.Move(file + ".new", file, overwrite: true);
    }
}
