using System.Text.RegularExpressions;

namespace PlanetarySurvival.Testing;

/// <summary>
/// The part of PostgreSQL's SQL that CockroachDB v25.2 understands as PostgreSQL does, as far as we use it. Taken from CockroachDB's documentation of that
/// version: "SQL statements", "Functions and operators", "Data types", "PostgreSQL compatibility", "Known limitations". That version was never asked itself.
/// </summary>
/// <remarks>What is on no list here is refused: whoever needs it looks it up there, and adds it if it means the same in both.</remarks>
public static partial class CockroachSubset
{
    /// <summary>What a word before a bracket may be: a function, or one of the words after which brackets only group.</summary>
    private static readonly HashSet<string> Functions =
    [
        "coalesce", "count", "encode", "gen_random_uuid", "generate_series", "greatest", "least", "length", "lower", "max", "md5", "min", "now",
        "btrim", "decode", "pg_is_in_recovery", "row_number", "string_agg", "substring", "sum", "unnest", "upper", "version",

        "all", "and", "any", "as", "by", "check", "conflict", "else", "exists", "from", "in", "key", "not", "on", "or", "over", "select", "set", "then",
        "lateral", "limit", "unique", "using", "values", "when", "where",
    ];

    /// <summary>Words before a name whose brackets hold columns.</summary>
    private static readonly HashSet<string> BeforeTables = ["as", "exists", "into", "references", "table"];

    /// <summary>What stands between the columns of a new table.</summary>
    private static readonly HashSet<string> Constraints = ["check", "constraint", "foreign", "primary", "unique"];

    private static readonly HashSet<string> Types =
        ["bool", "bytea", "date", "float8", "int2", "int4", "int8", "interval", "jsonb", "numeric", "regclass", "text", "timestamptz", "uuid"];

    private static readonly HashSet<string> Signs =
        ["(", ")", "[", "]", ",", ".", ";", "::", "=", "<>", "!=", "<", ">", "<=", ">=", "+", "-", "*", "||", "<<", ">>", "->", "->>", "@>", "<@"];

    private static readonly string[] Statements =
    [
        "select", "with", "insert into", "update", "delete from", "begin", "commit", "rollback", "savepoint", "release", "set", "show", "reset",
        "discard all", "create table", "create index", "create unique index", "create database", "alter table", "alter database", "drop table",
        "drop index", "drop database",
    ];

    /// <summary>Why some is on no list: what begins so looks as if it worked, or is missed.</summary>
    private static readonly (string Start, string Reason)[] Traps =
    [
        ("pg_advisory", "locks nothing there, and says that it did; lock a row"),
        ("pg_try_advisory", "locks nothing there, and says that it did; lock a row"),
        ("listen ", "is not there; ask again now and then, or use Redis"),
        ("notify ", "is not there; ask again now and then, or use Redis"),
        ("copy ", "takes other options there"),
        ("create temp", "is switched off there"),
        ("int ", "has 64 bits there and 32 here; say INT8 or INT4"),
        ("serial ", "does not count one by one there; make keys in the program"),
        ("bigserial ", "does not count one by one there; make keys in the program"),
        ("nextval ", "costs a round of its own there; make keys in the program"),
        ("/ ", "divides whole numbers into fractions there; divide in the program"),
        ("~ ", "binds more tightly there; do it in the program"),
        ("& ", "binds more tightly there; do it in the program"),
        ("| ", "binds less tightly there; do it in the program"),
        ("# ", "binds otherwise there; do it in the program"),
    ];

    /// <summary>What of a statement CockroachDB would refuse or understand otherwise, each with the reason.</summary>
    public static IEnumerable<string> Objections(string statement)
    {
        var tokens = Token().Matches(statement).Where(match => !match.Groups["space"].Success)
            .Select(match => match.Groups["value"].Success ? "?" : match.Value.ToLowerInvariant()).ToArray();
        var start = string.Join(' ', tokens.Take(3)) + ' ';
        if (!Statements.Any(known => start.StartsWith(known + ' ', StringComparison.Ordinal)))
            yield return Refusal(start.Trim());

        foreach (var type in TypesIn(tokens).Where(type => !Types.Contains(type)))
            yield return Refusal(type);

        for (var i = 0; i < tokens.Length; i++)
        {
            var (before, token, next) = (tokens.ElementAtOrDefault(i - 1), tokens[i], tokens.ElementAtOrDefault(i + 1));
            if (!IsWord(token))
            {
                if (token is not "?" && token[0] != '"' && !Signs.Contains(token))
                    yield return Refusal(token);
            }
            else if (next == "(" && !Functions.Contains(token) && !IsTable(tokens, i))
            {
                yield return Refusal(token);
            }
            else if (token == "pg_stat_activity")
            {
                yield return $"{token} is always empty there; use SHOW CLUSTER SESSIONS";
            }
            else if (token is "ctid" or "xmin" or "xmax" or "identity" or "family"
                || (token == "index" && before is not ("create" or "unique" or "drop")) || (token == "nothing" && before != "do"))
            {
                yield return $"{token} is no name there";
            }
            else if (token == "level" && before == "isolation" && next != "serializable")
            {
                yield return "only SERIALIZABLE transactions are protected from each other here, and CockroachDB's are by default";
            }
            else if (token == "conflict" && next == "(" && tokens.Skip(i + 2).TakeWhile(inside => inside != ")").Contains("("))
            {
                yield return "ON CONFLICT takes columns there, no expressions";
            }
        }
    }

    /// <summary>Why CockroachDB would refuse a message that PostgreSQL or version 19.2 accepts; null if it would not.</summary>
    /// <param name="bytes">The length of the message.</param>
    /// <param name="statement">The statement that it contains or binds.</param>
    /// <param name="isInTransaction">Whether an explicit transaction is open.</param>
    public static string? ObjectionToMessage(int bytes, string statement, bool isInTransaction) =>
        bytes > 16 << 20 ? $"a message of {bytes} bytes exceeds sql.conn.max_read_buffer_message_size, 16 MiB"
        : isInTransaction && statement.Contains("AS OF SYSTEM TIME", StringComparison.OrdinalIgnoreCase)
            ? "a statement in a transaction cannot have its own AS OF SYSTEM TIME"
            : null;

    /// <summary>Whether it changes the schema. Beside others in a transaction it may fail there after they were committed.</summary>
    public static bool ChangesSchema(string statement) => SchemaChange().IsMatch(statement);

    private static string Refusal(string what) =>
        Traps.FirstOrDefault(trap => $"{what} ".StartsWith(trap.Start, StringComparison.Ordinal)) is { Reason: { } reason }
            ? $"{what} {reason}"
            : $"{what} is on no list of what both understand alike; look it up, and add it to {nameof(CockroachSubset)} if it is";

    private static bool IsWord(string token) => char.IsLetter(token[0]) || token[0] == '_';

    private static bool IsTable(string[] tokens, int at)
    {
        while (at >= 2 && tokens[at - 1] == ".")
            at -= 2;
        return at > 0 && (BeforeTables.Contains(tokens[at - 1]) || (tokens[at - 1] == "on" && tokens[0] == "create"));
    }

    /// <summary>After a cast, and behind the name of each column that is made.</summary>
    private static IEnumerable<string> TypesIn(string[] tokens)
    {
        var makesTable = tokens is ["create", "table", ..];
        var depth = 0;
        for (var i = 0; i < tokens.Length; i++)
        {
            depth += tokens[i] switch { "(" => 1, ")" => -1, _ => 0 };
            if (tokens[i] == "::" || (tokens[i] == "type" && tokens.ElementAtOrDefault(i - 2) == "column"))
                yield return tokens[i + 1];
            else if (tokens[i] == "column" && tokens[i - 1] == "add")
                yield return tokens[tokens[i + 1] == "if" ? i + 5 : i + 2];
            else if (makesTable && depth == 1 && tokens[i] is "(" or "," && !Constraints.Contains(tokens[i + 1]))
                yield return tokens[i + 2];
        }
    }

    [GeneratedRegex(
        """
        (?<space>\s+|--[^\n]*|/\*[\s\S]*?\*/)
        |(?<value>[eE]'(?:[^'\\]|''|\\.)*'|[bBxX]?'(?:[^']|'')*'|(?<tag>\$(?:[A-Za-z_]\w*)?\$)[\s\S]*?\k<tag>|\$?\d[\w.]*)
        |"(?:[^"]|"")*"|[\w$]+|::|<=|>=|<>|!=|<<|>>|->>|->|@>|<@|\|\||\S
        """, RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex Token();

    [GeneratedRegex(@"^(\s|--[^\n]*\n)*(create|alter|drop)\s", RegexOptions.IgnoreCase)]
    private static partial Regex SchemaChange();
}
