using System.Text.Json;

namespace PlanetarySurvival.World.Content;

/// <summary>One object of the content's text. Each field is taken once; what is wrong is said with the name of the entry.</summary>
internal sealed class ContentEntry
{
    private readonly string _label;
    private readonly Dictionary<string, JsonElement> _fields = [];

    /// <param name="label">How people find it.</param>
    /// <param name="element">Its text.</param>
    public ContentEntry(string label, JsonElement element)
    {
        _label = label;
        if (element.ValueKind != JsonValueKind.Object)
            throw Wrong("must be a JSON object");

        foreach (var field in element.EnumerateObject())
        {
            if (!_fields.TryAdd(field.Name, field.Value))
                throw Wrong($"has a duplicate field '{field.Name}'");
        }
    }

    private ContentEntry(string kind, int row, JsonElement element)
        : this($"{kind} in row {row}", element)
    {
        Name = Word("name");
        _label = $"{kind} '{Name}'";
    }

    /// <summary>What it is called; empty if it needs no name.</summary>
    public string Name { get; } = "";

    public FormatException Wrong(string what) => new($"{_label} {what}.");

    public JsonElement Take(string field) => _fields.Remove(field, out var value) ? value : throw Wrong($"is missing the required field '{field}'");

    public uint Number(string field, uint min, uint max) => Number(field, Take(field), min, max);

    /// <summary>A number that need not be there: 0 then.</summary>
    public uint OptionalNumber(string field, uint min, uint max) => _fields.ContainsKey(field) ? Number(field, min, max) : 0;

    public string Word(string field) => Text(field, Take(field));

    public string? OptionalName(string field) => _fields.ContainsKey(field) ? Word(field) : null;

    public bool Has(string field) => _fields.ContainsKey(field);

    public ContentEntry? OptionalEntry(string field) => _fields.ContainsKey(field) ? new ContentEntry($"{_label}, '{field}'", Take(field)) : null;

    /// <summary>A list of names; empty if there is none.</summary>
    public IEnumerable<string> Names(string field) => _fields.ContainsKey(field) ? [.. List(field).Select(name => Text(field, name))] : [];

    /// <summary>How many of what; at least one of something.</summary>
    public List<(string Name, uint Units)> Amounts(string field, uint max)
    {
        var amounts = new ContentEntry($"{_label}, '{field}'", Take(field));
        return amounts._fields.Count > 0
            ? [.. amounts._fields.Select(amount => (amount.Key, amounts.Number(amount.Key, amount.Value, 1, max)))]
            : throw Wrong($"must list at least one item in '{field}'");
    }

    /// <summary>The named entries of a list.</summary>
    public IEnumerable<ContentEntry> Entries(string field, string kind) => List(field).Select((entry, row) => new ContentEntry(kind, row + 1, entry));

    /// <summary>Everything was taken.</summary>
    public void End()
    {
        if (_fields.Count > 0)
            throw Wrong($"has an unexpected field '{_fields.Keys.First()}'");
    }

    private JsonElement[] List(string field) =>
        Take(field) is { ValueKind: JsonValueKind.Array } list ? [.. list.EnumerateArray()] : throw Wrong($"must have an array in '{field}'");

    private string Text(string field, JsonElement value) =>
        value.ValueKind == JsonValueKind.String && value.GetString() is { Length: > 0 } text
            ? text
            : throw Wrong($"must have a non-empty string in '{field}'");

    private uint Number(string field, JsonElement value, uint min, uint max) =>
        value.ValueKind == JsonValueKind.Number && value.TryGetUInt32(out var number) && number >= min && number <= max
            ? number
            : throw Wrong($"has {value.GetRawText()} as '{field}': expected an integer from {min} to {max}");
}
