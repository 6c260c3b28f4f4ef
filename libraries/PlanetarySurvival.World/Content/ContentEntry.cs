using System.Globalization;
using System.Text.Json;

namespace PlanetarySurvival.World.Content;

/// <summary>One object of the content's text. Each field is taken once; what is wrong is said with the name of the entry.</summary>
internal sealed class ContentEntry
{
    private readonly string _label;
    private readonly string _file;
    private readonly int _start;
    private readonly int _end;
    private readonly Dictionary<string, JsonElement> _fields = [];

    /// <param name="label">How people find it.</param>
    /// <param name="element">Its text.</param>
    /// <param name="file">The whole text, for line numbers.</param>
    /// <param name="from">Where in it to look for the element.</param>
    public ContentEntry(string label, JsonElement element, string file, int from)
    {
        var text = element.GetRawText();
        _file = file;
        _start = Math.Max(from, file.IndexOf(text, from, StringComparison.Ordinal));
        _end = _start + text.Length;
        _label = label;
        if (element.ValueKind != JsonValueKind.Object)
            throw Wrong("must be a JSON object");

        foreach (var field in element.EnumerateObject())
        {
            if (!_fields.TryAdd(field.Name, field.Value))
                throw Wrong($"has a duplicate field '{field.Name}'", field.Name);
        }
    }

    private ContentEntry(string kind, int row, JsonElement element, string file, int from)
        : this($"{kind} in row {row}", element, file, from)
    {
        Name = Word("name");
        _label = $"{kind} '{string.Concat(Name.Take(64).Where(letter => !char.IsControl(letter)))}'";
    }

    /// <summary>What it is called; empty if it needs no name.</summary>
    public string Name { get; } = "";

    public FormatException Wrong(string what, string? field = null)
    {
        var offset = field is null ? _start : _file.IndexOf($"\"{field}\"", _start, _end - _start, StringComparison.Ordinal);
        return new FormatException($"Line {_file.AsSpan(0, Math.Max(offset, _start)).Count('\n') + 1}: {_label} {what}.");
    }

    public JsonElement Take(string field) => _fields.Remove(field, out var value) ? value : throw Wrong($"is missing the required field '{field}'");

    public uint Number(string field, uint min, uint max) => Number(field, Take(field), min, max);

    /// <summary>A number that need not be there: 0 then.</summary>
    public uint OptionalNumber(string field, uint min, uint max) => _fields.ContainsKey(field) ? Number(field, min, max) : 0;

    public string Word(string field) => Text(field, Take(field));

    /// <summary>False if it is missing.</summary>
    public bool Flag(string field) => _fields.ContainsKey(field) && Take(field).ValueKind switch
    {
        JsonValueKind.True => true,
        JsonValueKind.False => false,
        _ => throw Wrong($"must have true or false in '{field}'", field),
    };

    public uint Colour(string field) =>
        Word(field).Trim().TrimStart('#') is { Length: 6 } digits &&
            uint.TryParse(digits, NumberStyles.AllowHexSpecifier, null, out var colour)
            ? colour
            : throw Wrong($"must have a colour such as \"#c8a165\" in '{field}'", field);

    public string? OptionalName(string field) => _fields.ContainsKey(field) ? Word(field) : null;

    public bool Has(string field) => _fields.ContainsKey(field);

    public ContentEntry? OptionalEntry(string field) =>
        _fields.ContainsKey(field) ? new ContentEntry($"{_label}, '{field}'", Take(field), _file, _start) : null;

    /// <summary>A list of names; empty if there is none.</summary>
    public IEnumerable<string> Names(string field) => _fields.ContainsKey(field) ? [.. List(field).Select(name => Text(field, name))] : [];

    /// <summary>How many of what; at least one of something.</summary>
    public List<(string Name, uint Units)> Amounts(string field, uint max)
    {
        var amounts = new ContentEntry($"{_label}, '{field}'", Take(field), _file, _start);
        return amounts._fields.Count > 0
            ? [.. amounts._fields.Select(amount => (amount.Key, amounts.Number(amount.Key, amount.Value, 1, max)))]
            : throw Wrong($"must list at least one item in '{field}'");
    }

    /// <summary>The named entries of a list.</summary>
    public IEnumerable<ContentEntry> Entries(string field, string kind)
    {
        var entries = new List<ContentEntry>();
        foreach (var element in List(field))
            entries.Add(new ContentEntry(kind, entries.Count + 1, element, _file, entries is [.., var last] ? last._end : _start));
        return entries;
    }

    /// <summary>The entries of a list that have no names.</summary>
    public IEnumerable<ContentEntry> Parts(string field, string kind) =>
        [.. List(field).Select((element, i) => new ContentEntry($"{_label}, {kind} {i + 1},", element, _file, _start))];

    public double Real(string field, double min, double max) => Real(field, Take(field), min, max);

    public double[] Triple(string field, double min, double max) => List(field) is { Length: 3 } numbers
        ? [.. numbers.Select(number => Real(field, number, min, max))]
        : throw Wrong($"must have three numbers in '{field}'", field);

    /// <summary>Everything was taken.</summary>
    public void End()
    {
        if (_fields.Count > 0)
            throw Wrong($"has an unexpected field '{_fields.Keys.First()}'", _fields.Keys.First());
    }

    private JsonElement[] List(string field) =>
        Take(field) is { ValueKind: JsonValueKind.Array } list ? [.. list.EnumerateArray()] : throw Wrong($"must have an array in '{field}'");

    private string Text(string field, JsonElement value) =>
        value.ValueKind == JsonValueKind.String && value.GetString() is { Length: > 0 } text
            ? text
            : throw Wrong($"must have a non-empty string in '{field}'");

    private double Real(string field, JsonElement value, double min, double max) =>
        value.ValueKind == JsonValueKind.Number && value.TryGetDouble(out var number) && number >= min && number <= max
            ? number
            : throw Wrong(FormattableString.Invariant($"has {value.GetRawText()} in '{field}': expected a number from {min} to {max}"), field);

    private uint Number(string field, JsonElement value, uint min, uint max) =>
        value.ValueKind == JsonValueKind.Number && value.TryGetUInt32(out var number) && number >= min && number <= max
            ? number
            : throw Wrong($"has {value.GetRawText()} as '{field}': expected an integer from {min} to {max}", field);
}
