namespace PlanetarySurvival.Simulation.Messaging;

/// <summary>
/// The payload of a <see cref="Message"/> that damages, mends, removes or builds a structure: Value (4), By (8), Yaw (2), X, Y, Z (24).
/// </summary>
/// <param name="Value">The damage points, or the type that is built.</param>
/// <param name="By">On whose behalf.</param>
/// <param name="Yaw">Of a build, in 1/65536 turn.</param>
/// <param name="Foot">Where a build is to stand.</param>
internal readonly record struct StructureOrder(uint Value, PlayerId By, ushort Yaw = 0, WorldPosition Foot = default)
{
    public const int Bytes = 38;

    public static StructureOrder Read(ReadOnlySpan<byte> payload)
    {
        var reader = new WireReader(payload);
        return new StructureOrder(reader.UInt32(), reader.Player(), reader.UInt16(), reader.Place());
    }

    public Span<byte> Write(Span<byte> bytes)
    {
        var writer = new WireWriter(bytes);
        writer.Put(Value).Put(By).Put(Yaw).Put(Foot);
        return bytes;
    }
}
