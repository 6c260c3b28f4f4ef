using System.Globalization;

namespace PlanetarySurvival.Game;

/// <summary>
/// Reads components and writes actions and messages as text, for tools that lack the game's types. It needs only the entries of
/// <see cref="GameDefinition.Schema"/>, which a world also stores.
/// </summary>
internal sealed class GameSchema
{
    public GameSchema(IEnumerable<(string Kind, int Number, string Name)> entries)
    {
        var byKind = entries.OrderBy(entry => entry.Number).ToLookup(entry => entry.Kind, entry => (entry.Number, entry.Name));
        Components = Read(byKind, Layout.Roles.Component).ToDictionary(component => component.Number);
        Actions = Read(byKind, Layout.Roles.Action);
        Messages = Read(byKind, Layout.Roles.Message);
    }

    public IReadOnlyDictionary<int, Struct> Components { get; }

    public IReadOnlyList<Struct> Actions { get; }

    public IReadOnlyList<Struct> Messages { get; }

    /// <summary>The fields of each component in a block, by name. One that the schema lacks has its number and bytes instead.</summary>
    public Dictionary<string, Dictionary<string, string>> Describe(ReadOnlySpan<byte> block)
    {
        var described = new Dictionary<string, Dictionary<string, string>>();
        while (ComponentBlock.TryNext(ref block, out var entry))
        {
            var bytes = entry[ComponentBlock.HeaderSize..];
            if (Components.TryGetValue(entry[0], out var component))
                described[component.Name] = component.Describe(bytes);
            else if (entry[0] != 0)
                described[$"#{entry[0]}"] = new() { ["bytes"] = Convert.ToHexString(bytes) };
        }

        return described;
    }

    private static List<Struct> Read(ILookup<string, (int Number, string Name)> entries, string role) =>
        [.. entries[role].Select(entry => new Struct(entry.Number, entry.Name, ReadFields(entries, $"{role} {entry.Number} field")))];

    private static List<SchemaField> ReadFields(ILookup<string, (int Number, string Name)> entries, string kind)
    {
        var fields = new List<SchemaField>();
        foreach (var (number, entry) in entries[kind])
        {
            var parts = entry.Split(": ");
            var members = entries[string.Create(CultureInfo.InvariantCulture, $"{kind} {number} member")];
            var field = new SchemaField(parts[0], parts[^1], [.. members]);

            // The schema has the two fields of an EntityId.
            if (field.Type == "Boolean" && fields is [.., { Type: "UInt64" } last] && last.Name.EndsWith(".Value", StringComparison.Ordinal)
                && last.Name[..^".Value".Length] is var name && field.Name == $"{name}.IsPlayer")
                fields[^1] = new SchemaField(name, nameof(EntityId), []);
            else
                fields.Add(field);
        }

        return fields;
    }

    /// <summary>A component, an action or a message.</summary>
    internal sealed record Struct(int Number, string Name, IReadOnlyList<SchemaField> Fields)
    {
        /// <summary>The value of each field. Missing bytes read as zero, and those of unknown fields are shown in hexadecimal.</summary>
        public Dictionary<string, string> Describe(ReadOnlySpan<byte> bytes)
        {
            var values = new Dictionary<string, string>();
            foreach (var field in Fields.TakeWhile(field => field.Size > 0))
            {
                var length = Math.Min(field.Size, bytes.Length);
                values[field.Name] = field.Read(bytes[..length]);
                bytes = bytes[length..];
            }

            if (!bytes.IsEmpty)
                values["other bytes"] = Convert.ToHexString(bytes);
            return values;
        }

        /// <summary>The encoding of these values. A field without a value is zero.</summary>
        /// <exception cref="ArgumentException">A field does not exist, or its value is invalid. The message is for the user.</exception>
        public byte[] Encode(IReadOnlyDictionary<string, string> values)
        {
            if (values.Keys.Except(Fields.Select(field => field.Name)).FirstOrDefault() is { } unknown)
                throw new ArgumentException($"{Name} has no field {unknown}.");

            return [.. Fields.SelectMany(field => field.Write(values.GetValueOrDefault(field.Name) ?? ""))];
        }
    }
}
