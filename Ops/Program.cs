using PlanetarySurvival.Ops;
using PlanetarySurvival.ServiceDefaults;
using Spectre.Console;

LoopbackBypass.Install();
return await OpsCommand.RunAsync(args, AnsiConsole.Console, AnsiConsole.Create(new AnsiConsoleSettings { Out = new AnsiConsoleOutput(Console.Error) }));
