using System.CommandLine;
using System.CommandLine.Invocation;
using System.Text.RegularExpressions;
using PlanetarySurvival.Ops.Announcements;
using PlanetarySurvival.Ops.Backups;
using PlanetarySurvival.Ops.Capacity;
using PlanetarySurvival.Ops.Completion;
using PlanetarySurvival.Ops.Content;
using PlanetarySurvival.Ops.Coordinators;
using PlanetarySurvival.Ops.Inspecting;
using PlanetarySurvival.Ops.Keys;
using PlanetarySurvival.Ops.Mesh;
using PlanetarySurvival.Ops.Messages;
using PlanetarySurvival.Ops.Operators;
using PlanetarySurvival.Ops.Players;
using PlanetarySurvival.Ops.Smoke;
using PlanetarySurvival.Ops.Structures;
using PlanetarySurvival.Ops.Top;
using PlanetarySurvival.Ops.Traces;
using Spectre.Console;

namespace PlanetarySurvival.Ops;

/// <summary>The command tree, and how a command line is parsed.</summary>
internal static partial class OpsCommand
{
    public static async Task<int> RunAsync(string[] args, IAnsiConsole output, IAnsiConsole errors)
    {
        var ops = new RootCommand("Administers a Planetary Survival mesh.") { LocalRun.Option };
        Command[] commands =
        [
            TopCommand.Create(output, errors),
            MeshCommand.Create(output, errors),
            .. CoordinatorCommands.Create(output, errors),
            SmokeCommand.Create(output, errors),
            SayCommand.Create(output, errors),
            .. ModerationCommands.Create(output, errors, TimeProvider.System),
            TeleportCommand.Create(output, errors),
            GiveCommand.Create(output, errors),
            PostCommand.Create(output, errors),
            HistoryCommand.Create(output, errors),
            ReportsCommand.Create(output, errors),
            ShowCommands.Create(output, errors),
            RemoveCommand.Create(output, errors),
            PieceCommands.Create(output, errors),
            .. StuckCommands.Create(output, errors),
            .. PlayerCommands.Create(output, errors),
            KeyCommands.Create(output, errors),
            SecretsCommand.Create(output, errors),
            .. BackupCommands.Create(output, errors, TimeProvider.System),
            ContentCommands.Create(output, errors),
            GameCommands.Create(output, errors),
            TraceCommands.Create(output, errors),
            CapacityCommand.Create(output, errors),
            CompletionCommand.Create(output),
        ];
        Array.ForEach(commands, ops.Add);

        // @everyone in free text, or @Ben as a name, is not the name of a response file.
        var parsing = new ParserConfiguration();
        if (args is not ["key", ..] &&
            (args is ["show" or "reports" or "pieces", ..] ||
                args.Any(word => word is
                    "say" or "post" or "ban" or "kick" or "mute" or "unmute" or "teleport" or "give" or "history" or "remove")))
            parsing.ResponseFileTokenReplacer = null;

        var parsed = ops.Parse(args, parsing);
        if (parsed.Action is not ParseErrorAction)
            return await parsed.InvokeAsync();
        if (!parsed.Errors.Any(error => Secret().IsMatch(error.Message)))
            return await parsed.InvokeAsync(new() { Output = errors.Profile.Out.Writer, Error = errors.Profile.Out.Writer });

        // The value of a misspelt option is quoted in the error, and may be a secret.
        foreach (var error in parsed.Errors)
            errors.Say(Secret().Replace(error.Message, "'***'"));
        return ExitCode.Usage;
    }

    [GeneratedRegex(@"'[^']*(password\s*=|pwd\s*=|://[^']*@|psk_|[\w+/]{32}).*'", RegexOptions.IgnoreCase | RegexOptions.Singleline)]
    private static partial Regex Secret();
}
