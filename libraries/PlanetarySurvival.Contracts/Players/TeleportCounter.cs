namespace PlanetarySurvival.Contracts.Players;

/// <summary>
/// A player's teleports are counted in four bits, so that a client sees each as a change, whichever snapshots are lost. A login begins at
/// 0, and the count never returns to it.
/// </summary>
internal static class TeleportCounter
{
    public const int Mask = 15;

    public static byte After(byte count) => (byte)(count % Mask + 1);
}
