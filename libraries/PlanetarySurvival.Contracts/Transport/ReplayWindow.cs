namespace PlanetarySurvival.Contracts.Transport;

/// <summary>Which of the newest 256 datagrams have come, so that none counts twice. What is older is refused.</summary>
internal struct ReplayWindow
{
    private const int Size = 256;
    private ulong _bits0;
    private ulong _bits1;
    private ulong _bits2;
    private ulong _bits3;

    /// <summary>The newest sequence that came; 0 before the first.</summary>
    public ulong Newest { get; private set; }

    /// <summary>How many have come. The rest up to <see cref="Newest"/> are lost, or late.</summary>
    public ulong Count { get; private set; }

    /// <summary>Whether this one may still come for the first time.</summary>
    public readonly bool IsNew(ulong sequence)
    {
        if (sequence > Newest)
            return true;

        return sequence != 0 && Newest - sequence < Size && (Word(sequence) & Bit(sequence)) == 0;
    }

    /// <summary>Remembers one that is new.</summary>
    public void Add(ulong sequence)
    {
        if (sequence > Newest)
        {
            // Each place in the ring that now stands for a newer sequence is cleared.
            if (sequence - Newest >= Size)
                (_bits0, _bits1, _bits2, _bits3) = (0, 0, 0, 0);
            else
                for (var skipped = Newest + 1; skipped <= sequence; skipped++)
                    Word(ref this, skipped) &= ~Bit(skipped);
            Newest = sequence;
        }

        Word(ref this, sequence) |= Bit(sequence);
        Count++;
    }

    private static ulong Bit(ulong sequence) => 1ul << (int)(sequence % 64);

    private readonly ulong Word(ulong sequence) => (sequence / 64 % 4) switch
    {
        0 => _bits0,
        1 => _bits1,
        2 => _bits2,
        _ => _bits3,
    };

    private static ref ulong Word(ref ReplayWindow window, ulong sequence)
    {
        switch (sequence / 64 % 4)
        {
            case 0:
                return ref window._bits0;
            case 1:
                return ref window._bits1;
            case 2:
                return ref window._bits2;
            default:
                return ref window._bits3;
        }
    }
}
