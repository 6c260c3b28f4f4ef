using System.Numerics;
using System.Text.Json;
using System.Text.Json.Serialization;
using PlanetarySurvival.Client;

namespace PlanetarySurvival.Play;

/// <summary>The encoding of messages to and from the page. Forward is +z in the SDK and -z in three.js, so this flips z in both directions.</summary>
internal static class Wire
{
    public static JsonSerializerOptions Json { get; } = new(JsonSerializerDefaults.Web)
    {
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
        NumberHandling = JsonNumberHandling.Strict,
        Converters =
        {
            new JsonStringEnumConverter(),
            new Numbers<Vector3>(3, v => [v.X, v.Y, -v.Z], n => new(n[0], n[1], -n[2])),
            new Numbers<Placement>(
                7,
                p => [p.Position.X, p.Position.Y, -p.Position.Z, -p.Rotation.X, -p.Rotation.Y, p.Rotation.Z, p.Rotation.W],
                n => new(new(n[0], n[1], -n[2]), new(-n[3], -n[4], n[5], n[6]))),
        },
    };

    /// <summary>Builds and compiles the serializers, which would otherwise delay the first login by seconds on a busy machine.</summary>
    public static void WarmUp(GatewayClient gateway)
    {
        var login = new Login("nobody", "never sent", 0, 0);
        foreach (var request in (Request[])[login, new Controls(0, 0, default, default, default, default, default, default)])
            JsonSerializer.Deserialize<Request>(JsonSerializer.SerializeToUtf8Bytes(request, Json), Json);

        using var unconnected = new GameClient(new PlayerLogin(gateway, login.Name, login.Password));
        var own = new Belongings(unconnected.Content, default, default);
        var frame = Views.Frame(unconnected, null!, own, null!, null, null, default, false, 0);
        foreach (var message in (object[])[Views.Content(own.Content), own.Describe(), frame])
            JsonSerializer.SerializeToUtf8Bytes(message, Json);
    }

    /// <summary>An array of a fixed number of floats.</summary>
    private sealed class Numbers<T>(int count, Func<T, float[]> write, Func<float[], T> read) : JsonConverter<T>
    {
        public override T Read(ref Utf8JsonReader reader, Type type, JsonSerializerOptions options) =>
            JsonSerializer.Deserialize<float[]>(ref reader, options) is { } numbers && numbers.Length == count && numbers.All(n => Math.Abs(n) <= 100)
                ? read(numbers)
                : throw new JsonException($"A {typeof(T).Name} must be {count} numbers from -100 to 100.");

        public override void Write(Utf8JsonWriter writer, T value, JsonSerializerOptions options) => JsonSerializer.Serialize(writer, write(value), options);
    }
}
