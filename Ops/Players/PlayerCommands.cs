using System.CommandLine;
using Npgsql;
using PlanetarySurvival.Storage;
using Spectre.Console;

namespace PlanetarySurvival.Ops.Players;

/// <summary><c>ops player export</c>, <c>player delete</c> and <c>reseal</c>.</summary>
internal static class PlayerCommands
{
    private static readonly Argument<string> Name = new("name") { Description = "The name that the player logs in with." };

    /// <param name="output">For what was found or done.</param>
    /// <param name="errors">For what went wrong.</param>
    public static IEnumerable<Command> Create(IAnsiConsole output, IAnsiConsole errors)
    {
        var export = new Command("export", "Writes what the database has about a player, as JSON.") { Name, Database.Option };
        var yes = new Option<bool>("--yes") { Description = "Says that it is meant: there is no way back." };
        var delete = new Command("delete", "Deletes a player's account and all that the database has about the player.") { Name, yes, Database.Option };
        yield return new Command("player", "Shows or deletes what there is about one player.")
        {
            export.Running(errors, async (parsed, cancellation) =>
            {
                await using var database = Open(parsed);
                var player = await FindAsync(parsed, cancellation);
                var file = await PlayerRows.ReadAsync(database, player, cancellation) ?? throw Unknown(parsed);
                output.Say((file with { Structures = await BuiltStructures.ReadAsync(database, player, cancellation) }).ToJson());
            }),
            delete.Running(errors, async (parsed, cancellation) =>
            {
                await using var database = Open(parsed);
                var player = await FindAsync(parsed, cancellation);
                if (!parsed.GetValue(yes))
                    throw new CommandException(ExitCode.Usage, "There is no way back, so nothing was deleted yet. Say --yes if you mean it.");
                if (!await PlayerRows.TryDeleteAsync(database, player, cancellation))
                    throw new CommandException(ExitCode.Refused, PlayerRows.IsHere);
                output.Say($"{parsed.GetRequiredValue(Name)} is deleted. What the player built stays, under the number {player:x16}.");
            }),
        };

        var keys = new Option<string>("--keys-file") { Description = "A file with the gateways' Accounts:Keys, the newest first.", Required = true };
        yield return new Command("reseal", "Seals all passwords in the database with the newest key, so that older ones can go.") { keys, Database.Option }
            .Running(errors, async (parsed, cancellation) =>
            {
                var seal = AccountSeal.Of(await File.ReadAllTextAsync(parsed.GetRequiredValue(keys), cancellation))
                    ?? throw new CommandException(ExitCode.Usage, $"The file with the keys must hold {AccountSeal.Rule}.");
                await using var database = Open(parsed);
                var (count, problems) = await Resealing.RunAsync(database, seal, cancellation);
                output.Say($"{count} passwords were sealed anew.");
                if (problems.Count > 0)
                    throw new CommandException(ExitCode.Refused, string.Join('\n', problems));
            });
    }

    private static NpgsqlDataSource Open(ParseResult parsed) => NpgsqlDataSource.Create(Database.Of(parsed).Settings);

    private static async Task<long> FindAsync(ParseResult parsed, CancellationToken cancellation) => (long?)await Database.Of(parsed).ReadAsync(
        AccountsSql.IdByName, cancellation, parsed.GetRequiredValue(Name).ToLowerInvariant()) ?? throw Unknown(parsed);

    private static CommandException Unknown(ParseResult parsed) => new(ExitCode.Refused, $"There is no player {parsed.GetRequiredValue(Name)}.");
}
