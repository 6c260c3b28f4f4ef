using System.CommandLine;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Game;
using PlanetarySurvival.Ops.Exporting;
using PlanetarySurvival.Storage;
using PlanetarySurvival.World;
using Spectre.Console;
using StbImageWriteSharp;

namespace PlanetarySurvival.Ops.Drawing;

/// <summary><c>ops game planet</c>: draws a game's planet without a mesh.</summary>
internal static class PlanetCommand
{
    private static readonly Option<string> Folder =
        new("--to") { Description = "The output folder. Defaults to the current one.", CustomParser = Arguments.Path };

    private static readonly Option<ulong> Seed = new("--seed") { Description = "As Planet:Seed.", DefaultValueFactory = _ => 20261123 };
    private static readonly Option<int> Radius =
        new("--radius") { Description = "As Planet:RadiusMetres.", DefaultValueFactory = _ => 8000 };

    private static readonly Option<PlayerPlace?> At = new("--at")
    {
        Description = "The middle of the map and the cut: x,y,z in metres from the planet's centre. Defaults to the first spawn point.",
        CustomParser = Places.Near.CustomParser,
    };

    private static readonly Option<int> Width =
        new("--width") { Description = "The map's width in metres. The cut has a quarter of it.", DefaultValueFactory = _ => 2000 };

    private static readonly Option<string?> Field =
        new("--field") { Description = "Colours the maps by a field: blue is least, red most." };

    public static Command Create(IAnsiConsole output, IAnsiConsole errors)
    {
        var command = new Command("planet", "Draws a game's planet: globe.png, map.png, and cut.png through the ground.")
        {
            GameAssembly.Rules, GameAssembly.Class, Folder, Seed, Radius, At, Width, Field,
        };
        return command.Running(errors, async (parsed, cancellation) =>
        {
            var game = await GameAssembly.LoadAsync(parsed, cancellation);
            var planet = Create(game, parsed);
            var (width, field) = (parsed.GetValue(Width), parsed.GetValue(Field)?.Trim());
            if (width is < 10 or > 2_000_000)
                throw new CommandException(ExitCode.Usage, "--width must be 10 to 2,000,000 m.");
            if (field is not null && !planet.Fields.Contains(field))
                throw new CommandException(
                    ExitCode.Usage, $"The planet has no field '{field}'. It has: {string.Join(", ", planet.Fields)}");

            var middle = planet.Surface(
                parsed.GetValue(At) is { } at ? WorldPosition.FromMetres(at.X, at.Y, at.Z) : planet.SpawnPoints.FirstOrDefault());
            var pictures = new PlanetPictures(planet, game.Content, field, cancellation);
            var folder = Directory.CreateDirectory(parsed.GetValue(Folder) ?? ".").FullName;
            Write("globe.png", pictures.Globe());
            Write("map.png", pictures.Map(middle, width));
            Write("cut.png", pictures.Cut(middle, width / 4.0));
            if (planet.SpawnPlace(new PlayerId(1)).MetresFromCentre < planet.WaterMetres)
                output.Say("Players spawn under water. Declare SpawnPoints on dry land.");

            void Write(string name, Picture picture)
            {
                using var file = File.Create(Path.Combine(folder, name));
                new ImageWriter().WritePng(picture.Rgb, picture.Width, picture.Height, ColorComponents.RedGreenBlue, file);
                output.Say($"Wrote {file.Name}: {picture.Legend}");
            }
        });
    }

    private static Planet Create(GameDefinition game, ParseResult parsed)
    {
        try
        {
            return game.CreatePlanet(parsed.GetValue(Seed), parsed.GetValue(Radius));
        }
        catch (Exception problem) when (problem is not OutOfMemoryException)
        {
            // The game's own code has run, so any exception is possible.
            throw new CommandException(ExitCode.Refused, problem.Message, problem);
        }
    }
}
