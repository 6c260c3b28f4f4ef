using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;
using PlanetarySurvival.ServiceDefaults;

namespace PlanetarySurvival.Gateway;

/// <summary>Reads small JSON bodies from strangers: bounded in size and depth, and whatever is wrong with them is an answer.</summary>
internal static class JsonBody
{
    /// <summary>The largest body in bytes.</summary>
    public const int SizeMax = 16 * 1024;

    /// <summary>The deepest nesting.</summary>
    public const int DepthMax = 8;

    /// <summary>The format of the gateway's own messages.</summary>
    public static readonly JsonSerializerOptions Options = new(JsonSerializerDefaults.Web) { MaxDepth = DepthMax, NumberHandling = JsonNumberHandling.Strict };

    private static readonly JsonSerializerOptions Reading = new(Options) { AllowDuplicateProperties = false, Converters = { new TimestampConverter() } };
    private static readonly Encoding Utf8 = new UTF8Encoding(encoderShouldEmitUTF8Identifier: true, throwOnInvalidBytes: true);

    /// <summary>The body, or the problem to answer with.</summary>
    public static async Task<(T? Body, IResult? Problem)> ReadAsync<T>(HttpContext context) where T : class
    {
        if (!context.Request.HasJsonContentType())
            return (null, Problems.Of(StatusCodes.Status415UnsupportedMediaType, "The body must be application/json."));
        if (context.Request.ContentLength > SizeMax)
            return (null, TooLarge);

        var buffer = new byte[SizeMax + 1];
        int length;
        try
        {
            length = await context.Request.Body.ReadAtLeastAsync(buffer, buffer.Length, throwOnEndOfStream: false, context.RequestAborted);
        }
        catch (BadHttpRequestException exception)
        {
            return (null, Problems.Of(exception.StatusCode, "The body could not be read."));
        }

        if (length > SizeMax)
            return (null, TooLarge);

        var (body, problem) = Parse<T>(buffer[..length]);
        return (body, body is null ? Problems.Bad(problem) : null);
    }

    /// <summary>The value, or what is wrong with it. A type with optional fields should disallow unmapped members, so that a misspelt one is refused.</summary>
    public static (T? Body, string Problem) Parse<T>(byte[] bytes) where T : class
    {
        try
        {
            // A byte order mark selects the encoding: Windows PowerShell saves files as UTF-16.
            using var text = new StreamReader(new MemoryStream(bytes), Utf8);
            return JsonSerializer.Deserialize<T>(text.ReadToEnd(), Reading) is { } body ? (body, "") : (null, NoObject<T>());
        }
        catch (DecoderFallbackException)
        {
            return (null, "The body is not valid UTF-8.");
        }
        catch (JsonException problem)
        {
            return (null, Describe<T>(problem));
        }
    }

    private static IResult TooLarge => Problems.Of(StatusCodes.Status413PayloadTooLarge, $"The body is larger than {SizeMax} bytes.");

    private static string Describe<T>(JsonException problem)
    {
        // The reader's own exception, which is a syntax error.
        if (problem.InnerException is JsonException)
            return $"The body is not valid JSON at line {problem.LineNumber + 1}, byte {problem.BytePositionInLine + 1}.";
        if (problem.Path?[1..].Trim('.', '[', ']', '\'') is not { Length: > 0 } name)
            return NoObject<T>();

        // The keys of a dictionary are the caller's own, and may contain dots and spaces.
        if (name.IndexOfAny(['.', '[']) is > 0 and var end && TypeOfField(typeof(T), name[..end]) is { GenericTypeArguments: [_, var of] })
            return $"'{name[end..].TrimStart('.', '[', '\'')}' in '{name[..end]}' must appear once and be {FormOf(of)}.";

        var type = name.Split('.').Aggregate<string, Type?>(typeof(T), TypeOfField);
        return type is null ? $"The field '{name}' is unknown. {NoObject<T>()}" : $"'{name}' must appear once and be {FormOf(type)}.";
    }

    private static Type? TypeOfField(Type? type, string name) => type is null ? null
        : Reading.GetTypeInfo(type).Properties.FirstOrDefault(field => field.Name.Equals(name, StringComparison.OrdinalIgnoreCase))?.PropertyType;

    private static string FormOf(Type type) => Type.GetTypeCode(Nullable.GetUnderlyingType(type) ?? type) switch
    {
        TypeCode.String => "a string",
        TypeCode.Int32 => "a whole number",
        TypeCode.Int64 => "a whole number, without quotes or a decimal point",
        TypeCode.Double => "a number",
        TypeCode.Boolean => "true or false",
        _ => type.IsClass ? "an object" : Timestamps.Forms,
    };

    private static string NoObject<T>() => "The body must be a JSON object with these fields: " +
        $"{string.Join(", ", Reading.GetTypeInfo(typeof(T)).Properties.Where(field => field.Get is not null).Select(field => field.Name))}.";

    private sealed class TimestampConverter : JsonConverter<DateTimeOffset>
    {
        public override DateTimeOffset Read(ref Utf8JsonReader reader, Type type, JsonSerializerOptions options) =>
            Timestamps.Parse(reader.GetString() ?? "") ?? throw new JsonException();

        public override void Write(Utf8JsonWriter writer, DateTimeOffset value, JsonSerializerOptions options) => writer.WriteStringValue(value);
    }
}
