using System.Net.Sockets;
using System.Runtime.InteropServices;

namespace PlanetarySurvival.ServiceDefaults;

/// <summary>Datagrams for one call of <c>recvmmsg</c> or <c>sendmmsg</c>, in the layout of 64-bit Linux.</summary>
internal sealed unsafe partial class DatagramBatch
{
    public const int Capacity = 64;

    private const string Process = "process";
    private const int AddressBytes = 28;
    private const int SocketLevel = 1;
    private const int TimestampOption = 29;
    private const int DoNotWait = 0x40;
    private const int WaitForOne = 0x10000;
    private const int Interrupted = 4;
    private const int WouldBlock = 11;

    // All are pinned, because the headers point into the others.
    private readonly Header[] _headers = GC.AllocateArray<Header>(Capacity, pinned: true);
    private readonly Slot[] _slots = GC.AllocateArray<Slot>(Capacity, pinned: true);
    private readonly byte[] _data;
    private readonly int _bytesMax;
    private int _received = Capacity;

    // Like .NET's other calls on the same socket, these must reach a library that LD_PRELOAD has put before the C library.
    static DatagramBatch() =>
        NativeLibrary.SetDllImportResolver(typeof(DatagramBatch).Assembly, (name, _, _) => name == Process ? NativeLibrary.GetMainProgramHandle() : 0);

    public DatagramBatch(int bytesMax)
    {
        (_bytesMax, _data) = (bytesMax, GC.AllocateArray<byte>(Capacity * bytesMax, pinned: true));
        for (var i = 0; i < Capacity; i++)
        {
            var slot = (Slot*)Marshal.UnsafeAddrOfPinnedArrayElement(_slots, i);
            slot->Data = new Vector { Start = Marshal.UnsafeAddrOfPinnedArrayElement(_data, i * bytesMax), Length = bytesMax };
            _headers[i] = new Header { Address = slot->Address, Vectors = &slot->Data, VectorCount = 1, Control = &slot->Arrival };
        }
    }

    public static bool IsSupported => HostPlatform.IsLinux && Environment.Is64BitProcess;

    /// <summary>Why the last call of this thread failed.</summary>
    public static SocketError LastError => Marshal.GetLastPInvokeError() == WouldBlock ? SocketError.WouldBlock : SocketError.SocketError;

    /// <summary>Makes the kernel note when each datagram arrives.</summary>
    public static void AskForTimestamps(Socket socket) => socket.SetRawSocketOption(SocketLevel, TimestampOption, BitConverter.GetBytes(1));

    /// <summary>A datagram that was received or sent.</summary>
    public Span<byte> Datagram(int index) => _data.AsSpan(index * _bytesMax, _headers[index].Length);

    /// <summary>The sender of a received datagram.</summary>
    public ReadOnlySpan<byte> Address(int index) => new(_headers[index].Address, _headers[index].AddressLength);

    /// <summary>When a datagram arrived, in microseconds of Unix time; null if the kernel did not tell.</summary>
    public long? ArrivalOf(int index) =>
        _headers[index].ControlLength > 0 && _slots[index].Arrival is { Level: SocketLevel, Type: TimestampOption } arrival
            ? arrival.Seconds * 1_000_000 + arrival.Microseconds
            : null;

    /// <summary>Returns the number of datagrams received, or -1 after an error.</summary>
    public int Receive(SafeSocketHandle socket, bool wait)
    {
        for (var i = 0; i < _received; i++)
            (_headers[i].AddressLength, _headers[i].ControlLength) = (AddressBytes, sizeof(Timestamp));

        var count = recvmmsg(socket, ref _headers[0], Capacity, wait ? WaitForOne : DoNotWait, timeout: 0);
        _received = Math.Max(count, 0);
        return count < 0 && Marshal.GetLastPInvokeError() is Interrupted or WouldBlock ? 0 : count;
    }

    /// <summary>Copies a datagram for <see cref="Send"/>.</summary>
    public void Set(int index, ReadOnlySpan<byte> datagram, ReadOnlySpan<byte> address)
    {
        datagram.CopyTo(_data.AsSpan(index * _bytesMax, _bytesMax));
        address.CopyTo(new Span<byte>(_headers[index].Address, AddressBytes));
        (_slots[index].Data.Length, _headers[index].AddressLength) = (datagram.Length, address.Length);
    }

    /// <summary>Returns the number of datagrams sent, or -1 if the first one failed.</summary>
    public int Send(SafeSocketHandle socket, int first, int count, bool wait)
    {
        var sent = sendmmsg(socket, ref _headers[first], count, wait ? 0 : DoNotWait);
        return sent < 0 && Marshal.GetLastPInvokeError() == Interrupted ? 0 : sent;
    }

    [LibraryImport(Process, SetLastError = true)]
    private static partial int recvmmsg(SafeSocketHandle socket, ref Header headers, int count, int flags, nint timeout);

    [LibraryImport(Process, SetLastError = true)]
    private static partial int sendmmsg(SafeSocketHandle socket, ref Header headers, int count, int flags);

    /// <summary><c>struct mmsghdr</c>.</summary>
    [StructLayout(LayoutKind.Explicit, Size = 64)]
    private struct Header
    {
        [FieldOffset(0)] public byte* Address;
        [FieldOffset(8)] public int AddressLength;
        [FieldOffset(16)] public Vector* Vectors;
        [FieldOffset(24)] public nint VectorCount;
        [FieldOffset(32)] public Timestamp* Control;
        [FieldOffset(40)] public nint ControlLength;
        [FieldOffset(56)] public int Length;
    }

    /// <summary><c>struct iovec</c>.</summary>
    [StructLayout(LayoutKind.Sequential)]
    private struct Vector
    {
        public nint Start;
        public nint Length;
    }

    /// <summary><c>struct cmsghdr</c> with a <c>struct timeval</c>.</summary>
    [StructLayout(LayoutKind.Sequential)]
    private readonly record struct Timestamp(nint Length, int Level, int Type, long Seconds, long Microseconds);

    [StructLayout(LayoutKind.Sequential)]
    private struct Slot
    {
        public Vector Data;
        public Timestamp Arrival;
        public fixed byte Address[AddressBytes];
    }
}
