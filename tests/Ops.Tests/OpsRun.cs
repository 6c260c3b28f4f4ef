using System.CommandLine;
using Spectre.Console;

namespace PlanetarySurvival.Ops.Tests;

/// <summary>One call of <c>ops</c> within the test's process.</summary>
internal sealed record OpsRun(int Code, string Output, string Errors)
{
    public static Task<OpsRun> OfAsync(Func<IAnsiConsole, IAnsiConsole, IEnumerable<Command>> create, params string[] args) =>
        OfAsync(create, TestContext.Current.CancellationToken, args);

    public static async Task<OpsRun> OfAsync(
        Func<IAnsiConsole, IAnsiConsole, IEnumerable<Command>> create, CancellationToken cancellation, params string[] args)
    {
        using var output = new StringWriter();
        using var errors = new StringWriter();
        var ops = new RootCommand();
        foreach (var command in create(Terminal(output), Terminal(errors)))
            ops.Add(command);

        var code = await ops.Parse(args).InvokeAsync(new() { Output = output, Error = errors }, cancellation);
        return new OpsRun(code, output.ToString().ReplaceLineEndings("\n"), errors.ToString().ReplaceLineEndings("\n"));
    }

    /// <summary>The whole program, writing to what it takes for a pipe.</summary>
    public static async Task<OpsRun> OfProgramAsync(params string[] args)
    {
        using var output = new StringWriter();
        using var errors = new StringWriter();
        var code = await OpsCommand.RunAsync(args, Terminal(output, width: 80), Terminal(errors));
        return new OpsRun(code, output.ToString().ReplaceLineEndings("\n"), errors.ToString().ReplaceLineEndings("\n"));
    }

    private static IAnsiConsole Terminal(TextWriter writer, int width = 1000)
    {
        var console = AnsiConsole.Create(new AnsiConsoleSettings
        {
            Ansi = AnsiSupport.No,
            Interactive = InteractionSupport.No,
            Out = new AnsiConsoleOutput(writer),
        });
        console.Profile.Width = width;
        return console;
    }
}
