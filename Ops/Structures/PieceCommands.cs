using System.CommandLine;
using System.Text;
using PlanetarySurvival.Ops.Pieces;
using PlanetarySurvival.Storage;
using PlanetarySurvival.World.Pieces;
using PlanetarySurvival.World.Space;
using PlanetarySurvival.World.Structures;
using Spectre.Console;
using static System.FormattableString;

namespace PlanetarySurvival.Ops.Structures;

/// <summary><c>ops pieces export</c>: writes stored pieces as a blueprint.</summary>
internal static class PieceCommands
{
    /// <param name="output">For what was done.</param>
    /// <param name="errors">For what went wrong.</param>
    public static Command Create(IAnsiConsole output, IAnsiConsole errors)
    {
        var file = new Argument<string>("file") { Description = "The file to write, such as ruin.txt.", CustomParser = Arguments.Path };
        var owner = new Option<string?>("--owner") { Description = "Only what this player built: a name or id." };
        var overwrite = new Option<bool>("--overwrite") { Description = "Replaces the file if it exists." };
        var export = new Command("export", "Writes the pieces near a place as a blueprint, which a game can place.")
        {
            file, Places.Near, Places.Radius, owner, overwrite, Database.Option,
        };
        return new Command("pieces", "Exports pieces as a blueprint. 'ops remove' removes them, and 'ops history' says who built them.")
        {
            export.Running(errors, async (parsed, cancellation) =>
            {
                var path = parsed.GetRequiredValue(file);
                var near = Places.SphereOf(parsed) ?? throw new CommandException(ExitCode.Usage, "Say where the pieces are, with --near.");
                if (File.Exists(path) && !parsed.GetValue(overwrite))
                    throw new CommandException(ExitCode.Refused, $"{path} exists. Choose another name, or pass --overwrite.");

                await using var database = Database.Of(parsed).Source();
                var world = await WorldLookup.OpenAsync(database, SchemaStep.Plants, cancellation);
                var search = new PieceSearch { Near = near, Builder = await world.FindPlayerAsync(parsed.GetValue(owner), cancellation) };
                var pieces = (await search.RunAsync(database, cancellation)).Selected;
                if (pieces.Count == 0)
                {
                    throw new CommandException(
                        ExitCode.Refused, Invariant($"Found no pieces within {near.RadiusMetres} m of {near.Centre}."));
                }

                var grid = MainGridOf(pieces);
                var text = Encoding.UTF8.GetBytes(Blueprint.Write(pieces, kind => world.PieceName(kind)));
                await using (var stream = new FileStream(path, parsed.GetValue(overwrite) ? FileMode.Create : FileMode.CreateNew))
                    await stream.WriteAsync(text, CancellationToken.None);

                var (name, place) = (Path.GetFileName(path), PieceSearch.PlaceOf(grid.Origin));
                output.Say($"Wrote {pieces.Count} piece{(pieces.Count == 1 ? "" : "s")} to {path}.");
                output.Say($"Embed it in the game, and declare game.Blueprint(\"{name}\"). This puts it where it stands now:");
                output.Say(
                    Invariant($"c.Place(\"{name}\", WorldPosition.FromMetres({place.X:0.####}, {place.Y:0.####}, {place.Z:0.####}), ") +
                    Invariant($"degrees: {grid.Yaw * 360.0 / 65536:0.###}, owner: default);"));
            }),
        };
    }

    /// <summary>The grid that gives a blueprint its place and heading. Refuses pieces that no game could read back.</summary>
    private static PieceGrid MainGridOf(List<Piece> pieces)
    {
        const string Remedy = "Pass a smaller --radius, or --owner.";
        if (pieces.Count > Blueprint.PiecesMax)
        {
            throw new CommandException(
                ExitCode.Refused, $"Found {pieces.Count} pieces, but a blueprint has at most {Blueprint.PiecesMax}. {Remedy}");
        }

        var grids = Blueprint.GridsOf(pieces).Select(grid => grid.Key).ToList();
        var offsets = grids.Select(grid => grids[0].In(DoubleVector.From(grid.Origin)));
        var metres = offsets.Max(offset => Math.Max(Math.Abs(offset.X), Math.Max(Math.Abs(offset.Y), Math.Abs(offset.Z))));
        return metres <= Blueprint.MetresMax ? grids[0] : throw new CommandException(
            ExitCode.Refused,
            Invariant($"A base is {metres:0.#} m from the largest, but a blueprint reaches at most {Blueprint.MetresMax} m. {Remedy}"));
    }
}
