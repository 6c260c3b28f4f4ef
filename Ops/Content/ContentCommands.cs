using System.CommandLine;
using System.Text.Json;
using System.Text.Json.Nodes;
using Npgsql;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.GameServer.Storage;
using PlanetarySurvival.Storage;
using PlanetarySurvival.World.Content;
using Spectre.Console;

namespace PlanetarySurvival.Ops.Content;

/// <summary><c>ops content check</c>: validates <c>items.json</c> and compares it with a stored world. It changes nothing.</summary>
internal static class ContentCommands
{
    private const int FileBytesMax = 16 * 1024 * 1024;

    private static readonly JsonDocumentOptions Lenient = new() { CommentHandling = JsonCommentHandling.Skip, AllowTrailingCommas = true };

    /// <param name="output">For the findings.</param>
    /// <param name="errors">For what went wrong.</param>
    public static Command Create(IAnsiConsole output, IAnsiConsole errors)
    {
        var file = new Argument<string>("file")
        {
            Description = "The content file, in the format of items.json: a complete one, or a game's additions.",
            CustomParser = Arguments.Path,
        };
        var check = new Command("check", "Validates a content file, and says what it would do to an existing world.") { file, Database.Option };
        return new Command("content", "Checks the definitions of items, recipes, technologies, structures, pieces and plants.")
        {
            check.Running(errors, async (parsed, cancellation) =>
            {
                var path = parsed.GetRequiredValue(file);
                var (json, content) = await ReadAsync(path, cancellation);
                if (content.NameFlaws.Count > 0)
                    await RefuseNewNamesAsync(path, content, Database.Find(parsed), cancellation);

                output.Say(
                    $"{path} is valid: {content.Items.Count} items, {content.Recipes.Count} recipes, " +
                    $"{content.Technologies.Count} technologies" +
                    (content.HasScenery
                        ? $", {content.Structures.Count} structures, {content.Pieces.Count} pieces and {content.Plants.Count} plants."
                        : $" and {content.Structures.Count} structures."));
                foreach (var change in Redefined(Parse(json)))
                    output.Say($"Differs from this build, and applies to what players already have: {change}.");

                if (Database.Find(parsed) is { } database)
                    await CompareAsync(database, content, output, cancellation);
                else
                    output.Say("It was not compared with a world; pass --database for that.");
            }),
        };
    }

    private static async Task<(string Json, GameContent Content)> ReadAsync(string path, CancellationToken cancellation)
    {
        if (new FileInfo(path) is { Exists: true, Length: > FileBytesMax })
            throw new CommandException(ExitCode.Refused, $"{path} is larger than {FileBytesMax} bytes.");

        var json = await File.ReadAllTextAsync(path, cancellation);
        try
        {
            return (json, IsComplete(json) ? GameContent.Parse(json) : GameContent.Standard.Extend(json));
        }
        catch (FormatException problem)
        {
            throw new CommandException(ExitCode.Refused, $"{path} is invalid. {problem.Message}", problem);
        }
    }

    private static JsonNode Parse(string json) => JsonNode.Parse(json, documentOptions: Lenient)!;

    private static async Task RefuseNewNamesAsync(string path, GameContent content, Database? world, CancellationToken cancellation)
    {
        await using var database = world?.Source();
        var change = database is null ? new ContentChange(content, []) : await ChangeAsync(database, content, cancellation);
        if (change.FlawsOfNewNames.Any())
        {
            string[] hint = world is null ? ["A name that a world has stored already stays valid; pass --database to check that."] : [];
            throw new CommandException(ExitCode.Refused, string.Join('\n', [$"{path} is invalid.", .. change.FlawsOfNewNames, .. hint]));
        }
    }

    // A complete file defines the terrain materials. A mistaken low number in a game's file does not make it one.
    private static bool IsComplete(string json)
    {
        try
        {
            var root = JsonElement.Parse(json, Lenient);
            var low = root.GetProperty("items").EnumerateArray()
                .Where(item => item.TryGetProperty("number", out var text) && int.TryParse($"{text}", out var n) && n < Inventory.ItemCount)
                .Select(item => item.TryGetProperty("name", out var name) ? $"{name}" : "").ToList();
            return (root.TryGetProperty("carried", out _) && low.Count >= Inventory.MaterialCount) ||
                GameContent.Standard.Items.Any(item => low.Contains(item.Name));
        }
        catch (Exception problem) when (problem is JsonException or InvalidOperationException or KeyNotFoundException)
        {
            // The content's own reader explains it.
            return false;
        }
    }

    // A world records only numbers and names, so the other fields are compared with the content of this build.
    private static IEnumerable<string> Redefined(JsonNode file)
    {
        using var text = new StreamReader(typeof(GameContent).Assembly.GetManifestResourceStream("items.json")!);
        var before = Entries(JsonNode.Parse(text.ReadToEnd())!);
        return
            from entry in Entries(file)
            let old = before.GetValueOrDefault(entry.Key)
            where old is not null
            from field in old.Select(pair => pair.Key).Union(entry.Value.Select(pair => pair.Key))
            where field is not ("number" or "name") && !JsonNode.DeepEquals(old[field], entry.Value[field])
            select $"{field} of {entry.Key} changes from {old[field]?.ToJsonString() ?? "none"} to {entry.Value[field]?.ToJsonString() ?? "none"}";

        static Dictionary<string, JsonObject> Entries(JsonNode root) => root.AsObject().SelectMany(part => part.Value is JsonArray list
            ? list.Select(entry => ($"'{entry!["name"]}' in {part.Key}", entry.AsObject()))
            : [(part.Key, part.Value!.AsObject())]).ToDictionary();
    }

    private static async Task<ContentChange> ChangeAsync(NpgsqlDataSource database, GameContent content, CancellationToken cancellation)
    {
        try
        {
            return await database.RunSerializableAsync((open, token) => ContentChange.ReadAsync(open, content, token), cancellation);
        }
        catch (PostgresException problem) when (problem.SqlState == PostgresErrorCodes.UndefinedTable)
        {
            // A world from release 0.9 has recorded no names.
            return new ContentChange(content, []);
        }
    }

    private static async Task CompareAsync(Database world, GameContent content, IAnsiConsole output, CancellationToken cancellation)
    {
        await using var database = world.Source();
        var change = await ChangeAsync(database, content, cancellation);
        string[] conflicts = [.. change.Conflicts(), .. await change.FindMissingAsync(database, cancellation)];
        if (conflicts.Length > 0)
            throw new CommandException(ExitCode.Refused, string.Join('\n', [$"Game servers would not start on the database {world.Name}:", .. conflicts]));

        foreach (var (id, name) in change.Added.Where(entry => entry.Key.TraitOf is null))
            output.Say(id.Kind == "plant" ? $"Adds {id} '{name}', which grows after 'ops game plants'." : $"Adds {id} '{name}'.");
        foreach (var (id, name) in change.Removed.Where(entry => entry.Key.TraitOf is null))
            output.Say($"Removes {id} '{name}', which nothing in the database uses.");
        output.Say($"Game servers would start on the database {world.Name}.");
    }
}
