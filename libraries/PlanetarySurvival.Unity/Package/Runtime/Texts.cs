#nullable enable
using System;
using System.Runtime.InteropServices;
using System.Text;

namespace PlanetarySurvival.Engine
{
    /// <summary>A text of an event, in the library's memory. Only <see cref="ToString"/> allocates.</summary>
    public readonly struct Utf8Text
    {
        internal readonly IntPtr Bytes;

        internal Utf8Text(IntPtr bytes) => Bytes = bytes;

        public override string ToString() => Marshal.PtrToStringUTF8(Bytes) ?? "";
    }

    /// <summary>A text in a component or action: one line of up to 60 bytes of UTF-8.</summary>
    public unsafe struct ShortText
    {
        public const int BytesMax = 60;

        private fixed byte _bytes[BytesMax];

        /// <exception cref="ArgumentException">The text is too long.</exception>
        public ShortText(string text)
        {
            this = default;
            if (Encoding.UTF8.GetByteCount(text) > BytesMax)
                throw new ArgumentException($"The text has {Encoding.UTF8.GetByteCount(text)} bytes of UTF-8: the limit is {BytesMax}.");

            fixed (byte* bytes = _bytes)
                Encoding.UTF8.GetBytes(text, new Span<byte>(bytes, BytesMax));
        }

        public override string ToString()
        {
            fixed (byte* bytes = _bytes)
                return Encoding.UTF8.GetString(bytes, BytesMax).TrimEnd('\0');
        }
    }
}
