using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Game;

namespace PlanetarySurvival.Client.Streams;

/// <summary>Numbers the player's own frames, and keeps them until they leave with the next inputs.</summary>
/// <param name="random">For the first numbers.</param>
/// <param name="expired">Called for each frame that has waited too long.</param>
internal sealed class SpokenStreams(Random random, Action expired)
{
    /// <summary>What a game may send at once after a hitch.</summary>
    private const double BurstSeconds = 0.5;

    /// <summary>A frame that is later than this follows a pause.</summary>
    private const double PauseSecondsMin = 0.1;

    /// <summary>What frames may take of the uplink's rate. The rest is for the inputs.</summary>
    private const double UplinkShare = 0.6;

    private readonly Spoken?[] _streams = new Spoken?[ProtocolLimits.StreamsMax + 1];
    private double _sentUntil;

    public GameStream[] Declared
    {
        get;
        set
        {
            field = value;
            Array.Clear(_streams);
        }
    } = [];

    /// <summary>False if the frame is too large, or exceeds the stream's rates.</summary>
    public bool TryAdd(GameStream stream, ReadOnlySpan<byte> frame, TimeSpan time)
    {
        var now = time.TotalSeconds;

        // With a random start, listeners do not take the frames of a new login for old ones.
        var spoken = _streams[stream.Number] ??= new Spoken(stream, random.Next(ushort.MaxValue));
        if (frame.Length > stream.FrameBytesMax || !spoken.Allowance.TryTake(frame.Length, now))
            return false;

        DropOld(spoken, now);
        var byClock = spoken.FirstNumber + (long)(now * stream.FramesPerSecond);
        spoken.Number = byClock - spoken.Number > 1 + PauseSecondsMin * stream.FramesPerSecond ? byClock : spoken.Number + 1;
        spoken.Waiting.Enqueue((now, (ushort)spoken.Number, frame.ToArray()));
        return true;
    }

    /// <summary>Appends the frames that wait to an input run, as far as there is room, and returns their length.</summary>
    public int Write(Span<byte> buffer, int uplinkBytesPerSecond, TimeSpan time)
    {
        var now = time.TotalSeconds;
        var writer = new WireWriter(buffer);
        foreach (var stream in Declared)
        {
            if (_streams[stream.Number] is not { } spoken)
                continue;

            DropOld(spoken, now);
            while (spoken.Waiting.TryPeek(out var next) && SpokenFrame.HeaderSize + next.Bytes.Length is var size && size <= writer.Room &&
                _sentUntil < now + GameStream.WaitSecondsMax / 2)
            {
                new SpokenFrame(stream.Number, next.Number, spoken.Waiting.Dequeue().Bytes).Write(ref writer);
                _sentUntil = Math.Max(_sentUntil, now) + size / (UplinkShare * uplinkBytesPerSecond);
            }
        }

        return writer.Length;
    }

    private void DropOld(Spoken spoken, double now)
    {
        for (; spoken.Waiting.TryPeek(out var next) && now - next.At > GameStream.WaitSecondsMax; expired())
            spoken.Waiting.Dequeue();
    }

    private sealed class Spoken(GameStream stream, int firstNumber)
    {
        public StreamAllowance Allowance = new(stream, BurstSeconds);

        /// <summary>The number that stands for the beginning of the client's clock.</summary>
        public int FirstNumber { get; } = firstNumber;

        /// <summary>Of the last frame.</summary>
        public long Number { get; set; } = int.MinValue;

        public Queue<(double At, ushort Number, byte[] Bytes)> Waiting { get; } = [];
    }
}
