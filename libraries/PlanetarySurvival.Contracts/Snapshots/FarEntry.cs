namespace PlanetarySurvival.Contracts.Snapshots;

/// <summary>What a snapshot says of one player in the far tier. The values are sent.</summary>
internal enum FarChange : byte
{
    Moves = 0,

    /// <summary>The entry also names the player who has its number from now on.</summary>
    Appears = 1,

    Vanishes = 2,
}

/// <summary>
/// An entry of the far tier. They follow a snapshot's slots, for a client that has <see cref="Protocol.ProtocolExtensions.FarTier"/>.
/// </summary>
/// <param name="Number">Stands for a player on one connection.</param>
/// <param name="Change">What happened.</param>
/// <param name="Player">Only in <see cref="FarChange.Appears"/>.</param>
/// <param name="Code">See <see cref="CoarseCode"/>; absent in <see cref="FarChange.Vanishes"/>.</param>
internal readonly record struct FarEntry(int Number, FarChange Change, ulong Player, ulong Code)
{
    public const int NumbersMax = 8192;

    /// <summary>The size of most entries.</summary>
    public const int BitsUsually = 3 + CoarseCode.Bits;

    public const int BitsMax = 1 + 29 + 3 + 64 + CoarseCode.Bits;

    /// <param name="bits">The snapshot.</param>
    /// <param name="expected">One more than the previous entry's number; 0 for the first.</param>
    public void Write(ref BitWriter bits, int expected)
    {
        bits.Bit(true);
        bits.Signed(Number - expected);
        bits.Number((uint)Change);
        if (Change == FarChange.Appears)
            bits.Write(Player, 64);
        if (Change != FarChange.Vanishes)
            bits.Write(Code, CoarseCode.Bits);
    }

    /// <summary>False at the snapshot's padding, and after a failure.</summary>
    public static bool TryRead(ref BitReader bits, int expected, out FarEntry entry)
    {
        entry = default;
        if (bits.Peek(1) == 0)
            return false;

        bits.Skip(1);
        var number = (long)expected + bits.Signed();
        var change = bits.Number();
        if (number is < 0 or >= NumbersMax || change > (uint)FarChange.Vanishes)
            bits.Fail();

        var player = change == (uint)FarChange.Appears ? bits.Read(64) : 0;
        entry = new FarEntry((int)number, (FarChange)change, player, change == (uint)FarChange.Vanishes ? 0 : bits.Read(CoarseCode.Bits));
        return !bits.Failed;
    }
}
