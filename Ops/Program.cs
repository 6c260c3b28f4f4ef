using System.CommandLine;
using PlanetarySurvival.Ops.Announcements;
using PlanetarySurvival.Ops.Backups;
using PlanetarySurvival.Ops.Capacity;
using PlanetarySurvival.Ops.Completion;
using PlanetarySurvival.Ops.Coordinators;
using PlanetarySurvival.Ops.Mesh;
using PlanetarySurvival.Ops.Operators;
using PlanetarySurvival.Ops.Players;
using PlanetarySurvival.Ops.Top;
using PlanetarySurvival.Ops.Traces;
using Spectre.Console;

var errors = AnsiConsole.Create(new AnsiConsoleSettings { Out = new AnsiConsoleOutput(Console.Error) });

var ops = new RootCommand("Administers a Planetary Survival mesh.")
{
    TopCommand.Create(AnsiConsole.Console, errors),
    MeshCommand.Create(AnsiConsole.Console, errors),
    SayCommand.Create(AnsiConsole.Console, errors),
    KeyCommands.Create(AnsiConsole.Console, errors),
    TraceCommands.Create(AnsiConsole.Console, errors),
    CapacityCommand.Create(AnsiConsole.Console, errors),
    CompletionCommand.Create(AnsiConsole.Console),
};
foreach (var command in CoordinatorCommands.Create(AnsiConsole.Console, errors))
    ops.Add(command);
foreach (var command in BackupCommands.Create(AnsiConsole.Console, errors, TimeProvider.System))
    ops.Add(command);
foreach (var command in PlayerCommands.Create(AnsiConsole.Console, errors))
    ops.Add(command);

return await ops.Parse(args).InvokeAsync();
