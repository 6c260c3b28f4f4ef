namespace PlanetarySurvival.Simulation.Speakers;

/// <summary>A player of this server or a neighbour who sends frames of a stream, with its newest ones.</summary>
internal sealed class Speaker(PlayerId player, GameStream stream)
{
    /// <summary>A speaker keeps its listeners through the pause between two sentences.</summary>
    private const uint PauseTicksMax = 54;

    /// <summary>Twice what the SDK allows, because a link that has stalled delivers at once what it held.</summary>
    private const double BurstSeconds = 1;

    private const int FramesKept = 20;

    private readonly byte[] _bytes = new byte[FramesKept * stream.FrameBytesMax];
    private readonly KeptFrame[] _frames = new KeptFrame[FramesKept];

    public StreamAllowance Allowance = new(stream, BurstSeconds);

    public PlayerId Player { get; } = player;

    /// <summary>Where it was at its newest frame.</summary>
    public WorldPosition Place { get; private set; }

    /// <summary>Frames have rising positions in the order of their arrival. This one is the next.</summary>
    public long End { get; private set; }

    public long Oldest => Math.Max(End - FramesKept, 0);

    /// <summary>When its last frame came, even if that was dropped.</summary>
    public uint SeenTick { get; set; }

    public ref readonly KeptFrame this[long position] => ref _frames[position % FramesKept];

    public bool IsSpeaking(uint tick) =>
        End > 0 && tick - this[End - 1].Tick <= PauseTicksMax + ProtocolLimits.TickRate / stream.FramesPerSecond;

    public ReadOnlySpan<byte> BytesAt(long position) =>
        _bytes.AsSpan((int)(position % FramesKept) * stream.FrameBytesMax, this[position].Length);

    /// <summary>The position of the oldest frame that is kept, and has come in or after a tick.</summary>
    public long FirstSince(long tick)
    {
        var position = End;
        while (position > Oldest && this[position - 1].Tick >= tick)
            position--;
        return position;
    }

    /// <summary>While a speaker changes servers, a frame can come by way of both.</summary>
    public bool Has(ushort number)
    {
        for (var position = Oldest; position < End; position++)
        {
            if (this[position].Number == number)
                return true;
        }

        return false;
    }

    public void Add(in SpokenFrame frame, WorldPosition place, uint tick)
    {
        frame.Bytes.CopyTo(_bytes.AsSpan((int)(End % FramesKept) * stream.FrameBytesMax));
        _frames[End++ % FramesKept] = new KeptFrame(frame.Number, (byte)frame.Bytes.Length, tick, place);
        Place = place;
    }
}

/// <param name="Number">See <see cref="SpokenFrame"/>.</param>
/// <param name="Length">In bytes.</param>
/// <param name="Tick">The tick after which it came.</param>
/// <param name="Place">Of the speaker's feet.</param>
internal readonly record struct KeptFrame(ushort Number, byte Length, uint Tick, WorldPosition Place);
