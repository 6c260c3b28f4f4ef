#nullable enable
using System;
using static PlanetarySurvival.Engine.Imports;

namespace PlanetarySurvival.Engine
{
    // Voice, and the game's other streams. The host brings the codec.
    public sealed unsafe partial class PlanetaryClient
    {
        private readonly byte[] _frame = new byte[256];

        /// <summary>The own frames that were refused so far, or found no room on the uplink in time.</summary>
        public long StreamFramesDropped => Checked(ps_get_dropped_stream_frames(_handle, out var count), count);

        /// <summary>
        /// Sends a frame to the players nearby, with the next update. False if it is dropped: it is too large, it exceeds the stream's
        /// rates, or the player is not in the game.
        /// </summary>
        public bool SendStreamFrame(int stream, ReadOnlySpan<byte> frame)
        {
            fixed (byte* bytes = frame)
                return Check(ps_send_stream_frame(_handle, stream, bytes, (uint)frame.Length));
        }

        /// <summary>Takes the next frame of another player whose time has come. Call it after each update until it returns false.</summary>
        /// <param name="stream">The stream's number.</param>
        /// <param name="speaker">The id of one of the avatars.</param>
        /// <param name="frame">Valid until the next call. It is empty for a gap, which a decoder should conceal.</param>
        public bool NextStreamFrame(out int stream, out ulong speaker, out ReadOnlySpan<byte> frame)
        {
            var isDue = Check(ps_next_stream_frame(_handle, out var next));
            new ReadOnlySpan<byte>(next.Bytes, (int)next.Size).CopyTo(_frame);
            stream = next.Stream;
            speaker = next.Speaker;
            frame = _frame.AsSpan(0, (int)next.Size);
            return isDue;
        }
    }
}
