namespace PlanetarySurvival.Simulation.Messaging;

/// <summary>
/// The payload of a <see cref="Message"/> that digs, fills or moves: X, Y, Z (24), Size (1), Material (1), By (8), Corners (1) and
/// Outcome (1). Release 1.3 stored none of the last two.
/// </summary>
/// <param name="Place">The centre of the ball, or the destination.</param>
/// <param name="Size">The radius in 1/16 m.</param>
/// <param name="Material">Of a fill.</param>
/// <param name="By">On whose behalf.</param>
internal readonly record struct PlaceOrder(WorldPosition Place, byte Size = 0, Material Material = default, PlayerId By = default)
{
    public const int Bytes = 36;

    /// <summary>A bit for each corner of the cube around the ball whose region has yet to edit its part.</summary>
    public byte Corners { get; init; }

    /// <summary>What came of the parts so far.</summary>
    public ActionRefusal Outcome { get; init; }

    public static PlaceOrder Read(ReadOnlySpan<byte> payload)
    {
        Span<byte> bytes = stackalloc byte[Bytes];
        payload[..Math.Min(Bytes, payload.Length)].CopyTo(bytes);
        var reader = new WireReader(bytes);
        return new PlaceOrder(reader.Place(), reader.Byte(), (Material)reader.Byte(), reader.Player())
        {
            Corners = reader.Byte(),
            Outcome = (ActionRefusal)reader.Byte(),
        };
    }

    public Span<byte> Write(Span<byte> bytes)
    {
        var writer = new WireWriter(bytes);
        writer.Put(Place).Put(Size).Put((byte)Material).Put(By).Put(Corners).Put((byte)Outcome);
        return bytes;
    }
}
