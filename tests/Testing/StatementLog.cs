using System.Text.RegularExpressions;
using Xunit;

namespace PlanetarySurvival.Testing;

/// <summary>PostgreSQL's log, in which every statement stands that it was sent, whoever sent it. Held against <see cref="CockroachSubset"/>.</summary>
public static partial class StatementLog
{
    /// <summary>PostgreSQL's arguments with which it writes the log so.</summary>
    public static string[] Arguments { get; } = ["-c", "log_statement=all", "-c", "log_parameter_max_length=0", "-c", "log_line_prefix=%c|%v|%a|"];

    /// <summary>Whose statements are for PostgreSQL alone: its own programs, and sessions that say so by their Application Name.</summary>
    private static readonly string[] OnlyForPostgres = ["pg_dump", "psql", "PostgreSQL only"];

    /// <summary>What Npgsql asks for by itself. It knows CockroachDB, whose documentation names it as fully supported.</summary>
    private const string DriversQuestion = "SELECT version();";

    /// <summary>The statements of <c>DurableCommit</c> and <c>StandbyCheck</c>, which CockroachDB is not sent.</summary>
    private const string AboutStandbys = "current_setting('synchronous_standby_names')";

    /// <summary>Fails the test if a statement does not fit, with the reason.</summary>
    public static void AssertFits(string path)
    {
        var objections = Objections(path);
        if (objections.Count > 0)
            Assert.Fail($"Not for CockroachDB:\n{string.Join("\n\n", objections)}");
    }

    private static List<string> Objections(string path)
    {
        var objections = new List<string>();
        var known = new HashSet<string>();
        var transactions = new Dictionary<string, Transaction>();
        foreach (var match in Messages(path).Select(message => Sent().Match(message)).Where(match => match.Success))
        {
            var statement = match.Groups["statement"].Value;
            if (OnlyForPostgres.Contains(match.Groups["program"].Value) ||
                statement.StartsWith(DriversQuestion, StringComparison.Ordinal) ||
                statement.Contains(AboutStandbys, StringComparison.Ordinal))
                continue;

            if (known.Add(statement))
                objections.AddRange(CockroachSubset.Objections(statement).Select(reason => $"{reason}:\n{statement}"));
            if (BeginOrEnd().IsMatch(statement))
                continue;

            var (session, id) = (match.Groups["session"].Value, match.Groups["transaction"].Value);
            var former = transactions.GetValueOrDefault(session);
            var change = CockroachSubset.ChangesSchema(statement) ? statement : null;
            if (former.Id == id && (change ?? former.Change) is { } together && known.Add(id + together))
                objections.Add($"a change of the schema is not alone in its transaction, and may fail there after the rest was committed:\n{together}");
            transactions[session] = new Transaction(id, change ?? (former.Id == id ? former.Change : null));
        }

        return objections;
    }

    // Further lines of a message begin with a tab.
    private static IEnumerable<string> Messages(string path)
    {
        var message = "";
        foreach (var line in File.ReadLines(path))
        {
            if (line.StartsWith('\t'))
            {
                message += $"\n{line[1..]}";
                continue;
            }

            yield return message;
            message = line;
        }

        yield return message;
    }

    [GeneratedRegex(@"^(?<session>[^|]*)\|(?<transaction>[^|]*)\|(?<program>[^|]*)\|LOG:  (statement|execute [^:]+): (?<statement>[\s\S]*)$")]
    private static partial Regex Sent();

    [GeneratedRegex("^(BEGIN|COMMIT|ROLLBACK)")]
    private static partial Regex BeginOrEnd();

    /// <summary>The newest transaction of a session.</summary>
    /// <param name="Id">PostgreSQL's; one that begins by itself has one as well.</param>
    /// <param name="Change">Its statement that changes the schema; null if there is none.</param>
    private readonly record struct Transaction(string Id, string? Change);
}
