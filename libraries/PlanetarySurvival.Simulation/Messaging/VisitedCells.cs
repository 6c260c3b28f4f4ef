namespace PlanetarySurvival.Simulation.Messaging;

/// <summary>
/// The cells for which a rule of population has run (rule G9). A record has a bit for each of 32 by 32 cells, but counts only those whose
/// centres are in one of the smallest regions. It is stored there, so it stays with them however regions are split and merged. The
/// planet's surface limits their number.
/// </summary>
internal sealed class VisitedCells(BodyId id, WorldPosition place, byte[] bits) : BodilessRecord(id, place)
{
    public const int Bytes = Edge * Edge / 8;

    private const int Edge = 32;

    public ReadOnlySpan<byte> Bits => bits;

    public static bool Has(RecordList<VisitedCells> visits, in Cell cell, byte rule) =>
        visits.Find(IdOf(cell, rule)) is { } record && (record.Bits[BitOf(cell) / 8] >> (BitOf(cell) % 8) & 1) != 0;

    /// <summary>The record with the cell added, at the cell's centre.</summary>
    public static VisitedCells With(RecordList<VisitedCells> visits, in Cell cell, byte rule)
    {
        var bits = visits.Find(IdOf(cell, rule))?.Bits.ToArray() ?? new byte[Bytes];
        bits[BitOf(cell) / 8] |= (byte)(1 << (BitOf(cell) % 8));
        return new VisitedCells(IdOf(cell, rule), cell.Centre, bits);
    }

    private static BodyId IdOf(in Cell cell, byte rule) => BodyIds.Mix(
        RegionId.At(cell.Centre, RegionId.LevelMax).Packed, ulong.MaxValue - rule,
        (ulong)cell.Id.Face << 48 | (ulong)(cell.Id.Column / Edge) << 24 | (uint)(cell.Id.Row / Edge));

    private static int BitOf(in Cell cell) => cell.Id.Column % Edge * Edge + cell.Id.Row % Edge;
}
