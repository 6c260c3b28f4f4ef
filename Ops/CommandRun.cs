using System.CommandLine;
using Spectre.Console;

namespace PlanetarySurvival.Ops;

/// <summary>What commands have in common.</summary>
internal static class CommandRun
{
    /// <summary>Gives the command its action. What the outside breaks becomes a sentence and an exit code.</summary>
    public static Command Running(this Command command, IAnsiConsole errors, Func<ParseResult, CancellationToken, Task> act)
    {
        command.SetAction(async (parsed, cancellation) =>
        {
            try
            {
                await act(parsed, cancellation);
                return ExitCode.Success;
            }
            catch (Exception problem) when (CommandException.CodeOf(problem) is not null)
            {
                errors.Say(problem.Message);
                return CommandException.CodeOf(problem)!.Value;
            }
        });
        return command;
    }

    /// <summary>Gives the command options that say whom it asks.</summary>
    public static Command Asking(this Command command, Option[] options)
    {
        foreach (var option in options)
            command.Add(option);
        return command;
    }

    /// <summary>Gives the command the gateway's options, and an action that sends requests to it.</summary>
    public static Command AskingGateway(this Command command, IAnsiConsole errors, Func<MeshApi, ParseResult, CancellationToken, Task> act) =>
        command.Asking(MeshApi.GatewayOptions).Running(errors, async (parsed, cancellation) =>
        {
            using var gateway = MeshApi.OfGateway(parsed);
            await act(gateway, parsed, cancellation);
        });

    /// <summary>Writes a line as it is, for who copies a name: the terminal breaks lines where it must.</summary>
    public static void Say(this IAnsiConsole console, string what) => console.Profile.Out.Writer.WriteLine(what);
}
