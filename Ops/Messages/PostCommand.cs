using System.CommandLine;
using PlanetarySurvival.Ops.Players;
using Spectre.Console;

namespace PlanetarySurvival.Ops.Messages;

/// <summary><c>ops post</c>: sends the game a message.</summary>
internal static class PostCommand
{
    public static Command Create(IAnsiConsole output, IAnsiConsole errors)
    {
        var recipient = new Argument<string>("to") { Description = "A player's login name, or TYPE/NAME for a named entity." };
        var message = new Argument<string>("message") { Description = "The name of the game's message." };
        var fields = new Argument<string[]>("fields")
        {
            Description = "Its values, such as Coins=50. A field that is left out is zero.",
            Arity = ArgumentArity.ZeroOrMore,
        };
        var key = new Option<string>("--key") { Description = "Names the post: repeating it sends nothing. Defaults to a new key." };
        var command = new Command("post", "Sends a message of the game to a player or a named entity, exactly once.")
        {
            recipient, message, fields, key,
        };
        return command.AskingGateway(errors, async (gateway, parsed, cancellation) =>
        {
            var (to, name, values) =
                (parsed.GetRequiredValue(recipient).Trim(), parsed.GetRequiredValue(message), Parse(parsed.GetValue(fields)));
            var request = to.Split('/', 2) is [var type, var entity]
                ? new PostRequest(name, values, Player: null, type, entity)
                : new PostRequest(name, values, to.TrimStart('@'), Type: null, Name: null);
            var id = GiveCommand.KeyOf(parsed.GetValue(key));
            try
            {
                using var body = JsonContent.Create(request, options: OpsJson.Options);
                output.Say((await gateway.AskAsync<PostReply>(HttpMethod.Put, $"admin/game/posts/{id}", body, cancellation)).Repeated
                    ? $"{name} (key {id}) was posted before, and is not sent again."
                    : $"{name} (key {id}) is on its way to {to}.");
            }
            catch (CommandException problem) when (problem.Code == ExitCode.Unreachable)
            {
                throw new CommandException(problem.Code, $"{problem.Message} It may have been stored: repeat it with --key {id}.", problem);
            }
        });
    }

    private static Dictionary<string, string> Parse(string[]? fields)
    {
        var values = new Dictionary<string, string>();
        foreach (var field in fields ?? [])
        {
            if (field.Split('=', 2) is not [var name, var value] || !values.TryAdd(name.Trim(), value))
                throw new CommandException(
                    ExitCode.Usage, $"'{field}' must be a field and its value, such as Coins=50, and each only once.");
        }

        return values;
    }
}

internal sealed record PostRequest(string Message, Dictionary<string, string> Fields, string? Player, string? Type, string? Name);

internal sealed record PostReply(bool Repeated);
