using System.Runtime.InteropServices;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Engine;

namespace PlanetarySurvival.Native;

// Voice, and the game's other streams.
internal sealed partial class NativeClient
{
    public Status SendStreamFrame(int stream, ReadOnlySpan<byte> bytes) => _game?.StreamOf(stream) is null
        ? throw new ArgumentException($"The manifest has no stream {stream}.")
        : Connected.SendStreamFrame(stream, bytes) ? Status.Ok : Status.None;

    public unsafe Status NextStreamFrame(out StreamFrame frame)
    {
        frame = default;
        if (_client is null || !_client.TryTakeStreamFrame(out var due))
            return Status.None;

        frame = new StreamFrame { Speaker = due.Speaker.Value, Stream = due.Stream, Size = (uint)due.Bytes.Length };
        due.Bytes.Span.CopyTo(MemoryMarshal.CreateSpan(ref frame.Bytes[0], ProtocolLimits.StreamFrameBytesMax));
        return Status.Ok;
    }

    public Status GetDroppedStreamFrames(out long count)
    {
        count = _client?.Statistics.StreamFramesDropped ?? 0;
        return Status.Ok;
    }
}
