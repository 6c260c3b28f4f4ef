using System.Runtime.InteropServices;
using System.Text.Unicode;
using PlanetarySurvival.Engine;

namespace PlanetarySurvival.Native;

/// <summary>The message of the calling thread's last failure.</summary>
internal static class LastError
{
    private const int BytesMax = 2048;

    [ThreadStatic]
    private static byte[]? t_bytes;

    public static nint Address => Marshal.UnsafeAddrOfPinnedArrayElement(Bytes, 0);

    private static byte[] Bytes => t_bytes ??= GC.AllocateArray<byte>(BytesMax + 1, pinned: true);

    public static Status Of(Exception problem) => problem switch
    {
        ArgumentException => Set(Status.InvalidArgument, problem.Message.Split(" (Parameter")[0]),
        WrongStateException => Set(Status.WrongState, problem.Message),
        NotSupportedException => Set(Status.Unsupported, problem.Message),
        OutOfMemoryException => Set(Status.InternalError, "The client is out of memory."),
        _ => Set(Status.InternalError, problem.ToString()),
    };

    /// <summary>It does not allocate, because hosts ask for a length this way.</summary>
    public static Status ShortBuffer(uint capacity, int count)
    {
        Utf8.TryWrite(Bytes, $"The buffer has a capacity of {capacity}, but {count} is needed.\0", out _);
        return Status.ShortBuffer;
    }

    /// <summary>A long message is cut between two characters.</summary>
    public static Status Set(Status status, string message)
    {
        Utf8.FromUtf16(message, Bytes.AsSpan(0, BytesMax), out _, out var length);
        Bytes[length] = 0;
        return status;
    }
}

/// <summary>The host has made a call that does not fit the client's state.</summary>
internal sealed class WrongStateException(string message) : Exception(message);
