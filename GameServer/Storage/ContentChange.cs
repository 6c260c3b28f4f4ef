using Npgsql;
using PlanetarySurvival.Storage;
using PlanetarySurvival.World.Content;

namespace PlanetarySurvival.GameServer.Storage;

/// <summary>The difference between some content and what a world has recorded in <c>world_content</c>. <c>ops content check</c> uses it too.</summary>
internal sealed class ContentChange(GameContent content, Dictionary<ContentId, string> recorded)
{
    private readonly Dictionary<ContentId, string> _names = ContentId.NamesIn(content);

    public IEnumerable<KeyValuePair<ContentId, string>> Added => _names.Where(entry => !recorded.ContainsKey(entry.Key));

    public IEnumerable<KeyValuePair<ContentId, string>> Removed => recorded.Where(entry => !_names.ContainsKey(entry.Key));

    public static async Task<ContentChange> ReadAsync(NpgsqlConnection connection, GameContent content, CancellationToken cancellation)
    {
        var recorded = new Dictionary<ContentId, string>();
        await using var command = connection.Command(WorldSettingsSql.Content);
        await using var row = await command.ExecuteReaderAsync(cancellation);
        while (await row.ReadAsync(cancellation))
            recorded.Add(new ContentId(row.GetString(0), row.GetInt32(1)), row.GetString(2));
        return new ContentChange(content, recorded);
    }

    /// <summary>Names each recorded entry that has another name or number now.</summary>
    public IEnumerable<string> Conflicts()
    {
        foreach (var (id, name) in recorded)
        {
            if (_names.TryGetValue(id, out var now) && now != name)
                yield return $"The world has stored {id} as '{name}', but items.json calls it '{now}'.";
            foreach (var moved in _names.Where(other => other.Value == name && other.Key.Kind == id.Kind && other.Key != id))
                yield return $"The world has stored '{name}' as {id}, but items.json defines it as {moved.Key}.";
        }
    }

    /// <summary>Names what stored rows still use but the content lacks.</summary>
    public async Task<IReadOnlyList<string>> FindMissingAsync(NpgsqlDataSource database, CancellationToken cancellation)
    {
        // The scan reads every player and item drop, so it runs only when content may be missing.
        if (recorded.Count > 0 && !Removed.Any())
            return [];

        var used = await new ContentUsage(database, content).ScanAsync(cancellation);
        return [.. used.Where(id => !_names.ContainsKey(id)).OrderBy(id => (id.Kind, id.Number))
            .Select(id => $"The world still uses {Describe(id)}, which is missing from items.json.")];

        string Describe(ContentId id) => recorded.TryGetValue(id, out var name) ? $"{id} '{name}'" : id.ToString();
    }
}
