using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using Npgsql;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Game;
using PlanetarySurvival.Storage;
using PlanetarySurvival.World.Content;

namespace PlanetarySurvival.GameServer.Storage;

/// <summary>The difference between some content and what a world has recorded in <c>world_content</c>. <c>ops content check</c> uses it too.</summary>
/// <param name="content">What a content file defines.</param>
/// <param name="recorded">What the world has recorded.</param>
/// <param name="game">The game that the content belongs to; null to compare only what a content file defines.</param>
internal sealed class ContentChange(GameContent content, Dictionary<ContentId, string> recorded, GameDefinition? game = null)
{
    public const string ExactPrefix = "exact ";

    private readonly Dictionary<ContentId, string> _names = game is null ? ContentId.NamesIn(content) : ContentId.NamesIn(game);

    /// <summary>The plants that grow in the world; see <see cref="WorldPlants"/>.</summary>
    public ulong Plants { get; init; }

    public IEnumerable<KeyValuePair<ContentId, string>> Added => _names.Where(entry => !recorded.ContainsKey(entry.Key));

    public IEnumerable<KeyValuePair<ContentId, string>> Removed => recorded.Where(entry => IsCompared(entry.Key) && !_names.ContainsKey(entry.Key));

    public IEnumerable<string> FlawsOfNewNames =>
        content.NameFlaws.Where(flaw => !recorded.ContainsKey(new ContentId(flaw.Kind, flaw.Number))).Select(flaw => flaw.Text);

    /// <summary>
    /// The same for all builds that have the same numbers and names. Releases before 2.0 stored only this, without enum members.
    /// </summary>
    public string Fingerprint => Hash(_names.Where(entry => !entry.Key.IsMember));

    /// <summary>Like <see cref="Fingerprint"/>, with the enum members.</summary>
    public string ExactFingerprint => ExactPrefix + Hash(_names);

    private string Source => game is null ? "items.json" : $"this build of {game.Name}";

    public static async Task<ContentChange> ReadAsync(
        NpgsqlConnection connection, GameContent content, CancellationToken cancellation, GameDefinition? game = null)
    {
        var plants = await WorldPlants.ReadAsync(connection, cancellation);
        var recorded = new Dictionary<ContentId, string>();
        await using var command = connection.Command(WorldSettingsSql.Content);
        await using var row = await command.ExecuteReaderAsync(cancellation);
        while (await row.ReadAsync(cancellation))
            recorded.Add(new ContentId(row.GetString(0), row.GetInt32(1)), row.GetString(2));
        return new ContentChange(content, recorded, game) { Plants = plants };
    }

    /// <summary>
    /// Names each recorded entry that has another name or number now, each new name that must not be stored, and each missing plant.
    /// </summary>
    public IEnumerable<string> Conflicts()
    {
        foreach (var flaw in FlawsOfNewNames)
            yield return flaw;

        // Even a build that has run before: its players would walk through the plants, and build where they stand.
        foreach (var number in Enumerable.Range(0, 64).Where(number => WorldPlants.Contains(Plants & ~content.AllPlants, number)))
        {
            yield return $"The world grows {Describe(ContentId.Plant(number))}, which is missing from {Source}. " +
                "A plant that grows cannot be removed.";
        }

        var byName = _names.ToLookup(entry => (entry.Key.Kind, entry.Value), entry => entry.Key);
        foreach (var (id, name) in recorded.Where(entry => !entry.Key.IsMember))
        {
            var isChanged = _names.TryGetValue(id, out var now) && now != name;
            if (id.TraitOf is { } owner)
            {
                if (isChanged)
                    yield return DescribeChange(owner, name, now!);
                continue;
            }

            if (id.Kind.Split(' ') is [var role, var number, "field"])
            {
                if (isChanged)
                {
                    var type = recorded[new ContentId(role, int.Parse(number, CultureInfo.InvariantCulture))];
                    yield return $"The world has stored field {id.Number} of {role} {number} '{type}' as '{name}', but {Source} has '{now}' there. " +
                        $"Fields can only be appended; any other change needs a new {role} number and name.";
                }

                continue;
            }

            if (isChanged)
                yield return $"The world has stored {id} as '{name}', but {Source} calls it '{now}'.";
            foreach (var moved in byName[(id.Kind, name)].Where(other => other != id))
                yield return $"The world has stored '{name}' as {id}, but {Source} defines it as {moved}.";
        }
    }

    /// <summary>
    /// Names the recorded components that the game neither declares, replaces nor retires. Their bytes would stay for good.
    /// </summary>
    public IEnumerable<(ContentId Id, string Text)> AbandonedComponents() =>
        from entry in Removed
        where entry.Key.Kind == Layout.Roles.Component && !game!.Retired.Contains((byte)entry.Key.Number)
        select (entry.Key, $"The world has stored {entry.Key} '{entry.Value}', which is missing from {Source}. Convert it with " +
            $"game.Replaces<{entry.Value}, TNew>(…), or delete it with game.Retire({entry.Key.Number}).");

    /// <summary>Names what stored rows still use but the content lacks.</summary>
    public async Task<IReadOnlyList<string>> FindMissingAsync(NpgsqlDataSource database, CancellationToken cancellation)
    {
        var usage = new ContentUsage(database, content);
        var used = await ScanBodiesAsync(database, usage, cancellation);
        if (Removed.Any(entry => entry.Key.Kind == "piece"))
            used.UnionWith(await usage.ScanPiecesAsync(cancellation));
        return [.. used.Where(id => IsCompared(id) && !_names.ContainsKey(id)).OrderBy(id => (id.Kind, id.Number))
            .Select(id => $"The world still uses {Describe(id)}, which is missing from {Source}.")];
    }

    /// <summary>Names the recorded enum members whose stored values would take on another meaning.</summary>
    public IEnumerable<(ContentId Id, string Text)> ChangedMembers()
    {
        var values = _names.Where(entry => entry.Key.IsMember)
            .ToDictionary(entry => (entry.Key.Kind, entry.Value), entry => entry.Key.Number);
        foreach (var (id, name) in recorded.Where(entry => entry.Key.IsMember))
        {
            var change = values.TryGetValue((id.Kind, name), out var value) ? value == id.Number ? null : $"gives it the value {value}"
                : _names.TryGetValue(id, out var now) ? $"has {now} there"
                : null;
            if (change is null || id.Kind.Split(' ') is not [var role, var number, _, var field, _])
                continue;

            var type = recorded[new ContentId(role, int.Parse(number, CultureInfo.InvariantCulture))];
            var path = recorded[new ContentId($"{role} {number} field", int.Parse(field, CultureInfo.InvariantCulture))].Split(':')[0];
            yield return (id, $"The world has stored {name} as the value {id.Number} of {type}.{path}, but {Source} {change}. " +
                "Keep the names and values of an enum's members, and add new ones at its end.");
        }
    }

    private static string Hash(IEnumerable<KeyValuePair<ContentId, string>> names) => Convert.ToHexString(SHA256.HashData(
        Encoding.UTF8.GetBytes(string.Join('\n', names.Select(entry => $"{entry.Key} {entry.Value}").Order(StringComparer.Ordinal)))));

    // The scan reads every player and item drop, so it runs only when content may be missing.
    private async Task<HashSet<ContentId>> ScanBodiesAsync(NpgsqlDataSource database, ContentUsage usage, CancellationToken cancellation)
    {
        if (recorded.Count > 0 &&
            !Removed.Any(entry => entry.Key is { IsInFile: true, IsOfScenery: false } or { Kind: "entity type" or "message" }))
            return [];

        var readsBags = Removed.Any(entry => entry.Key is { Kind: "item", Number: >= ItemId.BagMin } or { Kind: "entity type" });
        var readsMail = Removed.Any(entry => entry.Key.Kind == "item") &&
            await database.RunSerializableAsync(SchemaStep.Game.IsAppliedAsync, cancellation) &&
            await database.ReadRowsAsync(MailSql.Any, [], _ => true, cancellation) is [_];
        return await usage.ScanAsync(readsBags, readsMail, cancellation);
    }

    private string DescribeChange(ContentId owner, string before, string now) => owner.Kind == "piece"
        ? $"The world has stored {Describe(owner)} with the slot '{before.ToLowerInvariant()}', but {Source} gives it " +
            $"'{now.ToLowerInvariant()}'. A piece in another slot needs a new number and name."
        : $"The world has stored the habitat of {Describe(owner)} as \"{before}\", but {Source} has \"{now}\". " +
            "Another perHectare, on or field would move the plants, so it needs a new number and name.";

    private string Describe(ContentId id) => recorded.TryGetValue(id, out var name) ? $"{id} '{name}'" : id.ToString();

    private bool IsCompared(ContentId id) => id.IsInFile || game is not null;
}
