using System.CommandLine;
using Npgsql;
using PlanetarySurvival.Ops.Pieces;
using PlanetarySurvival.Ops.Structures;
using PlanetarySurvival.Storage;
using Spectre.Console;

namespace PlanetarySurvival.Ops.Players;

/// <summary><c>ops player export</c>, <c>player delete</c> and <c>reseal</c>.</summary>
internal static class PlayerCommands
{
    private static readonly Argument<string> Name = new("name") { Description = "The player's login name." };

    /// <param name="output">For what was found or done.</param>
    /// <param name="errors">For what went wrong.</param>
    public static IEnumerable<Command> Create(IAnsiConsole output, IAnsiConsole errors)
    {
        var export = new Command("export", "Exports a player's personal data as JSON.") { Name, Database.Option };
        var yes = new Option<bool>("--yes") { Description = "Confirms the deletion, which cannot be undone." };
        var delete = new Command("delete", "Deletes a player's account and personal data.") { Name, yes, Database.Option };
        yield return new Command("player", "Exports or deletes a player's data, or resets the password.")
        {
            ModerationCommands.ResetPassword(output, errors),
            export.Running(errors, async (parsed, cancellation) =>
            {
                await using var database = Database.Of(parsed).Source();
                var player = await FindAsync(parsed, cancellation);
                var file = await PlayerRows.ReadAsync(database, player, cancellation) ?? throw Unknown(parsed);
                var structures = await StoredBody.StructuresOfAsync(database, player, cancellation);
                file = file with { Structures = structures.ConvertAll(body => new PlayerStructure(body.Type, body.Place)) };
                output.Say((file with { Pieces = await PiecesOfAsync(database, player, cancellation) }).ToJson());
            }),
            delete.Running(errors, async (parsed, cancellation) =>
            {
                await using var database = Database.Of(parsed).Source();
                var player = await FindAsync(parsed, cancellation);
                var file = await PlayerRows.ReadAsync(database, player, cancellation);
                foreach (var mail in file?.Mail.Where(one => !one.IsDelivered) ?? [])
                    output.Say($"The grant {mail.Key} has not reached the player yet, and is deleted with the account.");
                if (!parsed.GetValue(yes))
                    throw new CommandException(ExitCode.Usage, "Nothing was deleted. Deletion cannot be undone; pass --yes to confirm it.");
                if (!await database.RunSerializableAsync(SchemaStep.Deletions.IsAppliedAsync, cancellation))
                    throw new CommandException(ExitCode.Refused, "Nothing was deleted. Start a gateway of this release first.");

                await Database.Of(parsed).NoteAsync($"delete the player {player:x16}", "", cancellation);
                await PlayerDeletion.RunAsync(database, player, cancellation);
                await AuditNames.ReplaceAsync(database, cancellation);
                output.Say(
                    $"Deleted {parsed.GetRequiredValue(Name)}. " +
                    $"The player's structures and pieces remain, under the player id {player:x16}.");
            }),
        };

        const string resealing = "Re-encrypts all password hashes with the newest key, so that older keys can be removed.";
        yield return new Command("reseal", resealing) { AccountKeys.KeysFile, Database.Option }
            .Running(errors, async (parsed, cancellation) =>
            {
                var seal = AccountKeys.Find(parsed) ?? throw new CommandException(ExitCode.Usage, "Pass the gateways' Accounts:Keys with --keys-file.");
                await Database.Of(parsed).NoteAsync("re-encrypt the passwords", $"with the keys {seal.KeyIds}", cancellation);
                await using var database = Database.Of(parsed).Source();
                var (count, problems) = await Resealing.RunAsync(database, seal, cancellation);
                output.Say($"Re-encrypted {count} password hashes.");
                if (problems.Count > 0)
                    throw new CommandException(ExitCode.Refused, string.Join('\n', problems));
            });
    }

    private static async Task<List<PlayerPiece>> PiecesOfAsync(NpgsqlDataSource database, long player, CancellationToken cancellation)
    {
        if (!await database.RunSerializableAsync(SchemaStep.Plants.IsAppliedAsync, cancellation) ||
            await WorldLookup.OpenAsync(database, SchemaStep.Plants, cancellation) is not { HasPieces: true } world)
            return [];

        var found = await new PieceSearch { Builder = player }.RunAsync(database, cancellation);
        return found.Selected.ConvertAll(piece => new PlayerPiece(world.PieceName(piece.Kind), PieceSearch.PlaceOf(piece.Centre)));
    }

    private static async Task<long> FindAsync(ParseResult parsed, CancellationToken cancellation) => (long?)await Database.Of(parsed).ReadAsync(
        AccountsSql.IdByName, cancellation, parsed.GetRequiredValue(Name).Trim().ToLowerInvariant()) ?? throw Unknown(parsed);

    private static CommandException Unknown(ParseResult parsed) => new(ExitCode.Refused, $"Player {parsed.GetRequiredValue(Name)} does not exist.");
}
