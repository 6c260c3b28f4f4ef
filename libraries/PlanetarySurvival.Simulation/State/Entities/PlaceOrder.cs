using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;

namespace PlanetarySurvival.Simulation.State;

/// <summary>The payload of a <see cref="Letter"/> that digs, fills or moves: X, Y, Z (24), Size (1), Material (1), By (8).</summary>
/// <param name="Place">The centre of the ball, or the destination.</param>
/// <param name="Size">The radius in 1/16 m.</param>
/// <param name="Material">Of a fill.</param>
/// <param name="By">On whose behalf.</param>
internal readonly record struct PlaceOrder(WorldPosition Place, byte Size = 0, Material Material = default, PlayerId By = default)
{
    public const int Bytes = 34;

    public static PlaceOrder Read(ReadOnlySpan<byte> payload)
    {
        var reader = new WireReader(payload);
        return new PlaceOrder(
            new WorldPosition(reader.Int64(), reader.Int64(), reader.Int64()), reader.Byte(), (Material)reader.Byte(),
            new PlayerId(reader.UInt64()));
    }

    public Span<byte> Write(Span<byte> bytes)
    {
        var writer = new WireWriter(bytes);
        writer.Int64(Place.X);
        writer.Int64(Place.Y);
        writer.Int64(Place.Z);
        writer.Byte(Size);
        writer.Byte((byte)Material);
        writer.UInt64(By.Value);
        return bytes;
    }
}
