using PlanetarySurvival.Contracts.Players;

namespace PlanetarySurvival.Client;

/// <summary>A frame of another player's stream that is due to be played, or a gap in its place.</summary>
/// <param name="Stream">The stream's number.</param>
/// <param name="Speaker">Who has sent it.</param>
/// <param name="Bytes">What was sent; empty for a gap. Valid until the client's next update.</param>
public readonly record struct StreamFrame(int Stream, PlayerId Speaker, ReadOnlyMemory<byte> Bytes)
{
    /// <summary>
    /// Whether the frame has not come in time, so that a decoder should conceal it. Gaps are reported for a tenth of a second in a row. The
    /// beginning of a pause looks the same.
    /// </summary>
    public bool IsGap => Bytes.IsEmpty;
}
