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
        return new StructureOrder(
            reader.UInt32(), new PlayerId(reader.UInt64()), reader.UInt16(),
            new WorldPosition(reader.Int64(), reader.Int64(), reader.Int64()));
    }

    public Span<byte> Write(Span<byte> bytes)
    {
        var writer = new WireWriter(bytes);
        writer.UInt32(Value);
        writer.UInt64(By.Value);
        writer.UInt16(Yaw);
        writer.Int64(Foot.X);
        writer.Int64(Foot.Y);
        writer.Int64(Foot.Z);
        return bytes;
    }
}
