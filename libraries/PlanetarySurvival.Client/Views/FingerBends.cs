using System.Runtime.CompilerServices;
using PlanetarySurvival.Contracts.Players;

namespace PlanetarySurvival.Client;

/// <summary>The bend of each of the ten fingers: 0 is straight, 1 is fully bent.</summary>
public struct FingerBends
{
    private const int FingersPerHand = 5;
    private const int BitsPerFinger = 4;
    private const int BentMost = 15;

    private Fingers _fingers;

    /// <summary>The bend of one finger.</summary>
    /// <param name="hand">The hand.</param>
    /// <param name="finger">0 (thumb) to 4 (little finger); other values throw.</param>
    public float this[Hand hand, int finger]
    {
        readonly get => _fingers[Index(hand, finger)];
        set => _fingers[Index(hand, finger)] = value;
    }

    internal static FingerBends Of(ulong packed) => Between(packed, packed, 0);

    internal static FingerBends Between(ulong from, ulong to, float part)
    {
        var bends = default(FingerBends);
        for (var i = 0; i < 2 * FingersPerHand; i++)
        {
            var (a, b) = ((float)(from >> (i * BitsPerFinger) & BentMost), (float)(to >> (i * BitsPerFinger) & BentMost));
            bends._fingers[i] = (a + (b - a) * part) / BentMost;
        }

        return bends;
    }

    internal readonly ulong Pack()
    {
        var packed = 0UL;
        for (var i = 0; i < 2 * FingersPerHand; i++)
        {
            // What is no number is straight.
            var bent = _fingers[i] > 0 ? Math.Min(_fingers[i], 1) : 0;
            packed |= (ulong)MathF.Round(bent * BentMost) << (i * BitsPerFinger);
        }

        return packed;
    }

    private static int Index(Hand hand, int finger)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(finger);
        ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual(finger, FingersPerHand);
        return hand == Hand.Left ? finger : FingersPerHand + finger;
    }

    [InlineArray(2 * FingersPerHand)]
    private struct Fingers
    {
        private float _first;
    }
}
