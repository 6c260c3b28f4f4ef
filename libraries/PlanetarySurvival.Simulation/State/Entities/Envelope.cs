using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Game;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Simulation.State;

/// <summary>A message as an entity without a body. It is logged, saved and transferred like an item drop, and thus arrives exactly once.</summary>
/// <param name="To">The recipient.</param>
/// <param name="From">The sender.</param>
/// <param name="ExpiresAt">When it becomes undelivered, in milliseconds since 1970.</param>
/// <remarks>In the place of the entity's components: To (8 + 1), From (8 + 1), ExpiresAt (8), then the payload.</remarks>
internal readonly record struct Envelope(EntityId To, EntityId From, long ExpiresAt)
{
    public const int HeaderSize = 26;

    public static Envelope Of(in EntityComponents message)
    {
        var reader = new WireReader(message.Bytes);
        return new Envelope(new EntityId(reader.UInt64(), reader.Byte() != 0), new EntityId(reader.UInt64(), reader.Byte() != 0), reader.Int64());
    }

    /// <summary>The message as an entity at its sender's place.</summary>
    public EntityRecord Seal(BodyId id, byte message, ReadOnlySpan<byte> payload, WorldPosition place)
    {
        const double metresPerUnit = 1.0 / WorldPosition.UnitsPerMetre;
        Span<byte> bytes = stackalloc byte[HeaderSize + payload.Length];
        var writer = new WireWriter(bytes);
        Write(ref writer, To);
        Write(ref writer, From);
        writer.Int64(ExpiresAt);
        writer.Bytes(payload);
        var body = EntityRecord.FreeBody(id, default, 0, place.X * metresPerUnit, place.Y * metresPerUnit, place.Z * metresPerUnit);
        return new EntityRecord(body with { IsAsleep = true }, default, 1)
        {
            Kind = RecordKind.Message,
            Type = message,
            Components = new EntityComponents(bytes),
        };
    }

    private static void Write(ref WireWriter writer, EntityId id)
    {
        writer.UInt64(id.Value);
        writer.Byte(id.IsPlayer ? (byte)1 : (byte)0);
    }
}
