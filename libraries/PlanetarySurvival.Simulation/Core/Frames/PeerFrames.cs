using System.Buffers;

namespace PlanetarySurvival.Simulation.Core;

/// <summary>Turns peer frames into bytes and back.</summary>
internal static class PeerFrames
{
    private const int FixedBytesMax = 128;

    /// <summary>Null if the bytes are malformed, or a frame of another kind.</summary>
    public static TFrame? Read<TFrame>(ReadOnlySpan<byte> bytes, out ReadOnlySpan<byte> body)
        where TFrame : struct, IPeerFrame<TFrame>
    {
        var reader = new WireReader(bytes);
        var frame = reader.Byte() == TFrame.Kind ? TFrame.Read(ref reader) : default(TFrame?);
        body = bytes[^reader.Remaining..];
        return reader.Failed ? null : frame;
    }

    public static byte[] ToBytes<TFrame>(in TFrame frame)
        where TFrame : struct, IPeerFrame<TFrame>
    {
        var buffer = ArrayPool<byte>.Shared.Rent(FixedBytesMax + TFrame.VariableBytes(frame));
        var writer = new WireWriter(buffer);
        var bytes = buffer[..writer.Put(TFrame.Kind).Put(frame).Length];
        ArrayPool<byte>.Shared.Return(buffer);
        return bytes;
    }

    /// <summary>Writes a frame's fields. The caller writes the body and calls <see cref="OutputBuffer.CommitPeer"/>.</summary>
    public static WireWriter Begin<TFrame>(this OutputBuffer output, scoped in TFrame frame, int bodyBytesMax)
        where TFrame : struct, IPeerFrame<TFrame>
    {
        var writer = new WireWriter(output.Reserve(FixedBytesMax + TFrame.VariableBytes(frame) + bodyBytesMax));
        writer.Put(TFrame.Kind).Put(frame);
        return writer;
    }

    /// <summary>Returns the frame's length.</summary>
    public static int Send<TFrame>(
        this OutputBuffer output, string peer, in TFrame frame, Deadline deadline, ReadOnlySpan<byte> body = default)
        where TFrame : struct, IPeerFrame<TFrame>
    {
        var writer = output.Begin(frame, body.Length);
        writer.Bytes(body);
        output.CommitPeer(peer, writer.Length, deadline);
        return writer.Length;
    }
}
