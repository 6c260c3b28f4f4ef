using System.CommandLine;
using System.Globalization;
using Npgsql;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.ServiceDefaults;
using PlanetarySurvival.Storage;
using Spectre.Console;

namespace PlanetarySurvival.Ops.Traces;

/// <summary><c>ops trace transfer</c>: a player's way through regions and servers, as the game servers wrote it down.</summary>
internal static class TraceCommands
{
    /// <param name="output">For what was found.</param>
    /// <param name="errors">For what went wrong.</param>
    public static Command Create(IAnsiConsole output, IAnsiConsole errors)
    {
        var whose = new Argument<string>("player-or-transfer")
        {
            Description = "A player's name or id, to show the latest transfers; or a transfer id, such as 0:0,4,0@3#17.",
        };
        return new Command("trace", "Looks up recorded events and their trace ids.")
        {
            new Command("transfer", "Shows a player's transfers between regions and servers, oldest first, with their trace ids.")
            {
                whose, Database.Option, Showing.Json,
            }.Running(errors, async (parsed, cancellation) =>
            {
                await using var database = Database.Of(parsed).Source();
                var steps = await ReadAsync(database, parsed.GetRequiredValue(whose).Trim(), cancellation);
                if (steps.Count == 0)
                    throw new CommandException(ExitCode.Refused, $"No transfer found for {parsed.GetRequiredValue(whose)}. Transfers are kept for 30 days.");
                output.Show(parsed, steps, Table);
            }),
        };
    }

    private static async Task<IReadOnlyList<TransferStep>> ReadAsync(NpgsqlDataSource database, string whose, CancellationToken cancellation)
    {
        await using var command = database.CreateCommand();
        if (whose.Split('@', '#') is [var region, var epoch, var count] && RegionId.TryParse(region, out var source) &&
            long.TryParse(epoch, CultureInfo.InvariantCulture, out var number) && long.TryParse(count, CultureInfo.InvariantCulture, out var index))
        {
            Ask(TransfersSql.ById, (long)source.Packed, number, index);
        }
        else if (PlayerId.TryParse(whose, out var player))
        {
            Ask(TransfersSql.NewestOfPlayer, (long)player.Value);
        }
        else
        {
            Ask(TransfersSql.NewestOfName, whose.ToLowerInvariant());
        }

        var steps = new List<TransferStep>();
        await using var row = await command.ExecuteReaderAsync(cancellation);
        while (await row.ReadAsync(cancellation))
        {
            var id = $"{Region(0)}@{row.GetInt64(1)}#{row.GetInt64(2)}";
            steps.Add(new TransferStep(
                id, $"{new PlayerId((ulong)row.GetInt64(3))}", Region(0), row.GetString(4), Region(5), row.GetString(6), row.GetBoolean(7), row.GetDouble(8),
                row.GetDateTime(9), SharedTraces.OfTransfer(id).ToHexString()));
        }

        steps.Reverse();
        return steps;

        void Ask(string sql, params object[] values)
        {
            command.CommandText = sql;
            foreach (var value in values)
                command.Parameters.Add(new NpgsqlParameter { Value = value });
        }

        string Region(int column) => RegionId.TryUnpack((ulong)row.GetInt64(column), out var region) ? $"{region}" : "";
    }

    private static Table Table(IReadOnlyList<TransferStep> steps)
    {
        var table = Cells.New("Time", "Player", "From", "Server", "To", "Server", "Duration", "Outcome", "Trace");
        foreach (var step in steps)
        {
            table.AddRow(
                Cells.Word(step.At.ToString("yyyy-MM-dd HH:mm:ss.fff", CultureInfo.InvariantCulture)), Cells.Word(step.Player), Cells.Word(step.From),
                Cells.Word(step.FromServer), Cells.Word(step.To), Cells.Word(step.ToServer),
                Cells.Word(step.Milliseconds.ToString("0 ms", CultureInfo.InvariantCulture)),
                step.Arrived ? Cells.Word("arrived", color: Color.Green) : Cells.Word("refused", color: Color.Red), Cells.Word(step.Trace));
        }

        return table;
    }
}

/// <summary>A step over a border. The trace is where servers send their telemetry, if it was kept.</summary>
internal sealed record TransferStep(
    string Id, string Player, string From, string FromServer, string To, string ToServer, bool Arrived, double Milliseconds, DateTime At, string Trace);
