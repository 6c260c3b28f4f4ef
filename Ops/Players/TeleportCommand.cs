using System.CommandLine;
using System.Globalization;
using System.Text.Json.Serialization;
using PlanetarySurvival.Storage;
using Spectre.Console;

namespace PlanetarySurvival.Ops.Players;

/// <summary><c>ops teleport</c>: has the gateway store an order, and reports whether a game server has carried it out.</summary>
internal static class TeleportCommand
{
    /// <param name="output">For what was found or done.</param>
    /// <param name="errors">For what went wrong.</param>
    public static Command Create(IAnsiConsole output, IAnsiConsole errors)
    {
        var destination = new Argument<string[]>("place")
        {
            Description = $"'spawn', or {Places.Forms}. Without it, the latest order is shown.",
            Arity = ArgumentArity.ZeroOrMore,
        };
        var command = new Command("teleport", "Moves a player to the spawn point or to a place. An offline player is moved at the next login.")
        {
            PlayerRoute.Name, destination, Waiting.Option,
        };
        return command.AskingGateway(errors, async (gateway, parsed, cancellation) =>
        {
            var route = PlayerRoute.Of(parsed, "teleport");
            var order = parsed.GetValue(destination) is [_, ..] words
                ? await OrderAsync(gateway, route, Destination(string.Join(' ', words)), parsed, cancellation)
                : await gateway.ReadAsync<TeleportReply>(route, cancellation);
            output.Say(Describe(PlayerRoute.Player(parsed), order));
        });
    }

    private static PlayerPlace? Destination(string text) => text.Trim().Equals("spawn", StringComparison.OrdinalIgnoreCase)
        ? null
        : Places.Parse(text) ?? throw new CommandException(ExitCode.Usage, $"place must be 'spawn', or {Places.Forms}.");

    private static async Task<TeleportReply> OrderAsync(MeshApi gateway, string route, PlayerPlace? place, ParseResult parsed, CancellationToken cancellation)
    {
        using var body = JsonContent.Create(new TeleportRequest(place?.X, place?.Y, place?.Z), options: OpsJson.Options);
        var order = await gateway.AskAsync<TeleportReply>(HttpMethod.Post, route, body, cancellation);
        var latest = await Waiting.UntilAsync(
            parsed, () => gateway.ReadAsync<TeleportReply>(route, cancellation), now => now.Id != order.Id || now.FinishedAt is not null,
            cancellation);
        return latest.Id == order.Id
            ? latest
            : throw new CommandException(ExitCode.Refused, $"A newer order has replaced this one. {Describe(PlayerRoute.Player(parsed), latest)}");
    }

    private static string Describe(string player, TeleportReply order)
    {
        var place = order.Place?.ToString() ?? "the spawn point";
        return order.FinishedAt is { } at
            ? string.Create(CultureInfo.InvariantCulture, $"Moved {player} to {place} at {at.UtcDateTime:yyyy-MM-dd HH:mm:ss} UTC.")
            : $"The order to move {player} to {place} is waiting. If the player is offline, it applies at the next login.";
    }
}

internal sealed record TeleportRequest(double? X, double? Y, double? Z);

internal sealed record TeleportReply(string Id, PlayerPlace? Place, [property: JsonPropertyName("finishedAt")] DateTimeOffset? FinishedAt);
