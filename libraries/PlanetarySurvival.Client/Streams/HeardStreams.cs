using PlanetarySurvival.Client.Snapshots;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Snapshots;
using PlanetarySurvival.Game;

namespace PlanetarySurvival.Client.Streams;

/// <summary>The jitter buffers of all speakers. They outlast a change of server.</summary>
internal sealed class HeardStreams
{
    /// <summary>A buffer is kept through a pause, because it knows the speaker's jitter.</summary>
    private static readonly TimeSpan SilenceMax = TimeSpan.FromSeconds(20);

    private readonly List<(GameStream Stream, PlayerId Speaker, JitterBuffer Buffer)> _speakers = [];

    public GameStream[] Declared { get; set; } = [];

    /// <summary>Takes the frames at the end of a snapshot.</summary>
    public void Hear(ReadOnlySpan<byte> frames, uint tick, SpeakerChannels channels, TimeSpan now)
    {
        var reader = new WireReader(frames);
        while (HeardFrame.TryRead(ref reader, out var frame))
        {
            // A server with another build of the game may have other streams.
            if (channels.SpeakerOf(frame, tick) is { IsNone: false } speaker && GameStream.Find(Declared, frame.Stream) is { } stream &&
                frame.Bytes.Length <= stream.FrameBytesMax)
                BufferOf(stream, speaker, now).Add(frame.Number, frame.Bytes, now);
        }
    }

    public bool TryTake(TimeSpan now, out StreamFrame frame)
    {
        foreach (var (stream, speaker, buffer) in _speakers)
        {
            if (!buffer.TryTake(now, out var bytes))
                continue;

            frame = new StreamFrame(stream.Number, speaker, bytes);
            return true;
        }

        frame = default;
        return false;
    }

    private JitterBuffer BufferOf(GameStream stream, PlayerId speaker, TimeSpan now)
    {
        for (var i = _speakers.Count - 1; i >= 0; i--)
        {
            if (now - _speakers[i].Buffer.HeardAt > SilenceMax)
                _speakers.RemoveAt(i);
            else if (_speakers[i].Speaker == speaker && _speakers[i].Stream == stream)
                return _speakers[i].Buffer;
        }

        _speakers.Add((stream, speaker, new JitterBuffer(stream)));
        return _speakers[^1].Buffer;
    }
}
