using System.CommandLine;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Ops;

/// <summary>The gateways' <c>Accounts:Keys</c>, for commands that decrypt password hashes or check that they can be decrypted.</summary>
internal static class AccountKeys
{
    private const string Variable = "Accounts__Keys";

    public static Option<string?> KeysFile { get; } = new("--keys-file")
    {
        Description = $"A file with the gateways' Accounts:Keys, newest first. Defaults to the keys in {Variable}.",
        CustomParser = Arguments.Path,
    };

    /// <summary>Null if neither the option, the environment nor a local run has them.</summary>
    public static AccountSeal? Find(ParseResult parsed)
    {
        var keys = parsed.GetValue(KeysFile) is { } file
            ? File.ReadAllText(file)
            : Environment.GetEnvironmentVariable(Variable) ?? LocalRun.Find(parsed)?.AccountKeys;
        return keys is null
            ? null
            : AccountSeal.Of(keys) ?? throw new CommandException(ExitCode.Usage, $"--keys-file or {Variable} must contain {AccountSeal.Rule}.");
    }
}
