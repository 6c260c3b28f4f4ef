using System.Globalization;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using YamlDotNet.Serialization;

namespace PlanetarySurvival.Hosting.Deployments;

/// <summary>
/// Generates the JSON schemas by which Helm refuses unknown keys and wrong types. The platform's <c>files/known-values.yaml</c> explains
/// the types. Null is valid everywhere, because it removes a value, and so are quoted numbers and flags.
/// </summary>
internal sealed class ValuesSchema
{
    public const string FileName = "values.schema.json";

    private static readonly string[] Roles =
    [
        "game-server", "mesh-coordinator", "gateway", "ops", "cockroachdb", "backup-store", "redis", "prometheus", "alertmanager",
        "grafana", "node-exporter", "kube-state-metrics", "fluent-bit", "elasticsearch", "kibana",
    ];

    private static readonly Dictionary<string, (string Pattern, string Meaning)> Forms = new()
    {
        ["flag"] = ("[Tt][Rr][Uu][Ee]|[Ff][Aa][Ll][Ss][Ee]|1|0|", "true or false"),
        ["name"] = ("([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?)?", "a name of lower-case letters, digits and hyphens"),
        ["host"] = ("([a-zA-Z0-9]([-.a-zA-Z0-9]*[a-zA-Z0-9])?|YOUR-.*)?", "a host name, without scheme and port"),
        ["registry"] = (@"((https?://)?([-\w]+[.:][-\w.:]+|localhost)(/[-a-z0-9._]+)*/*)?",
            "a host with a dot or a port, and an optional path"),
        ["range"] = (@"((\d+(\.\d+){3}|[0-9a-fA-F]*:[0-9a-fA-F:.]*)/\d+)?", "an address range such as 10.0.0.0/8"),
        ["quantity"] = (@"(\d+\.?\d*|\.\d+)(m|[kMGTP]|[KMGTP]i|[eE]\d+)?", "a quantity such as 500m or 10Gi"),
    };

    private static readonly JsonSerializerOptions Readable =
        new() { WriteIndented = true, NewLine = "\n", Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    private readonly string[] _roles;

    private ValuesSchema(IEnumerable<string> services) => _roles = [.. Roles, .. services];

    /// <summary>The schema of the platform's chart, from the text of its <c>files/known-values.yaml</c>.</summary>
    public static string OfPlatform(string types, IEnumerable<string> services) =>
        new ValuesSchema(services).Write(new Deserializer().Deserialize<object>(types));

    /// <summary>The schema of the top chart. The last three keys belong to a chart that has it as a dependency.</summary>
    public static string OfPrograms(IReadOnlyList<KubernetesResource> programs) => new ValuesSchema([]).Write(new Dictionary<object, object>
    {
        ["parameters"] = programs.ToDictionary(object (one) => one.Key, one => Texts([$"{one.Key}_image"])),
        ["config"] = programs.ToDictionary(object (one) => one.Key, one => Texts(one.Settings.Keys)),
        ["platform"] = "any",
        ["secrets"] = "any",
        ["global"] = "any",
        ["enabled"] = "any",
        ["tags"] = "any",
    });

    private static object Texts(IEnumerable<string> keys) => keys.ToDictionary(object (key) => key, object (_) => "text");

    private string Write(object types)
    {
        var schema = Of(types);
        schema.Insert(0, "$schema", "http://json-schema.org/draft-07/schema#");
        return schema.ToJsonString(Readable) + "\n";
    }

    private JsonObject Of(object type) => type switch
    {
        Dictionary<object, object> keys => OfMap(keys),
        List<object> and [string item] => OfList(item),
        "any" => [],
        "text" => Typed("string", "number", "boolean"),
        "quoted" => Typed("string"),
        "flag" => Matching(Forms["flag"], "boolean", "integer").With("minimum", 0).With("maximum", 1),
        "name" or "quantity" => Matching(Forms[(string)type], "number").With("minimum", 0),
        string form when Forms.TryGetValue(form, out var found) => Matching(found),
        string range when range.Split("..") is [var least, var most] => OfRange(least, most),
        string choice when choice.Contains('|') => Matching((choice, $"one of {choice.TrimEnd('|').Replace("|", ", ")}")),
        _ => throw new DistributedApplicationException($"known-values.yaml has the unknown type '{type}'."),
    };

    // A key that starts with "x-" or "." may hold YAML anchors.
    private JsonObject OfMap(Dictionary<object, object> keys)
    {
        var properties = new JsonObject();
        foreach (var (key, type) in keys.Where(one => one.Key is not "*"))
        {
            foreach (var name in key is "ROLE" ? _roles : [(string)key])
                properties[name] = Of(type);
        }

        var map = Typed("object").With("properties", properties);
        return keys.TryGetValue("*", out var others)
            ? map.With("additionalProperties", Of(others))
            : map.With("patternProperties", new JsonObject { [@"^(x-|\.)"] = true }).With("additionalProperties", false);
    }

    // One value stands for a list of it. "--set NAME={}" gives a list with one empty text.
    private JsonObject OfList(string type)
    {
        var item = type.Contains('|') ? $"{type}|" : type;
        var list = Of(item).With("items", Of(item));
        list["type"]!.AsArray().Insert(0, "array");
        return list;
    }

    // A schema's bounds do not apply to a quoted number, so a pattern repeats them. The lower bound has one digit.
    private static JsonObject OfRange(string least, string most)
    {
        var shorter = Enumerable.Range(1, most.Length - 2).Select(digits => $@"[1-9]\d{{{digits}}}");
        var equallyLong =
            from at in Enumerable.Range(0, most.Length)
            let lowest = at == 0 ? '1' : '0'
            where most[at] > lowest
            select $@"{most[..at]}[{lowest}-{(char)(most[at] - 1)}]\d{{{most.Length - at - 1}}}";
        var numbers = string.Join('|', [$"[{least}-9]", .. shorter, .. equallyLong, most]);
        return Matching(($"0*({numbers}){(least == "0" ? "?" : "")}", $"a whole number from {least} to {most}"), "integer")
            .With("minimum", int.Parse(least, CultureInfo.InvariantCulture))
            .With("maximum", int.Parse(most, CultureInfo.InvariantCulture));
    }

    // Helm's error shows only the pattern. Its second alternative matches nothing, and says in words what the first one matches.
    private static JsonObject Matching((string Pattern, string Meaning) form, params string[] otherTypes) =>
        Typed([.. otherTypes, "string"]).With("pattern", $@"^\s*({form.Pattern})\s*$|$ must be {form.Meaning}");

    private static JsonObject Typed(params string[] types) =>
        new() { ["type"] = new JsonArray([.. types.Append("null").Select(type => (JsonNode)type)]) };
}

file static class SchemaKeywords
{
    public static JsonObject With(this JsonObject schema, string keyword, JsonNode value)
    {
        schema[keyword] = value;
        return schema;
    }
}
