using PlanetarySurvival.Storage;
using Spectre.Console;

namespace PlanetarySurvival.Ops;

/// <summary>Writes the changes that do not pass through a gateway to the audit log.</summary>
internal static class Audit
{
    /// <summary>Records a change before it is made. Throws what the database throws, so that the change is not made then.</summary>
    public static async Task NoteAsync(this Database database, string did, string detail, CancellationToken cancellation)
    {
        await using var source = database.Source();
        await source.ChangeRowsAsync(AuditSql.Insert, [Guid.NewGuid(), $"{Environment.UserName}@{Environment.MachineName} (ops)", did, detail], cancellation);
    }

    /// <summary>The same for a change that must be possible during a database outage. Warns if it cannot be recorded.</summary>
    public static async Task TryNoteAsync(Database? database, string did, string detail, IAnsiConsole errors, CancellationToken cancellation)
    {
        try
        {
            await (database ?? throw new CommandException(ExitCode.Usage, "No database is set; pass --database.")).NoteAsync(did, detail, cancellation);
        }
        catch (Exception problem) when (CommandException.CodeOf(problem) is not null)
        {
            errors.Say($"Warning: this change is not in the audit log. {problem.Message}");
        }
    }
}
