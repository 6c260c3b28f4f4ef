using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;

namespace PlanetarySurvival.Gossip;

/// <summary>
/// Seals datagrams with the cluster's key and opens those of others, each once. Whoever lacks the secret can neither read nor write nor repeat
/// one. For one thread.
/// </summary>
/// <remarks>
/// A sealed datagram. No nonce is used twice: the sender's number is drawn at random for each start of a process, and each counts.
/// <code>
/// offset  size  field
///      0     1  Version    3
///      1     8  Sender     random; with Count the nonce of AES-256-GCM
///      9     4  Count      little-endian, from 1
///     13     n  the message, sealed
///   13+n    16  Tag        covers the version, too
/// </code></remarks>
internal sealed class GossipSeal : IDisposable
{
    /// <summary>Bytes that sealing adds.</summary>
    public const int Overhead = HeaderSize + TagSize;

    /// <summary>Senders whose counts are remembered, at least; the next ones push out those that were silent for longest.</summary>
    public const int SendersMax = 4096;

    private const byte Version = 3;
    private const int HeaderSize = 13;
    private const int NonceSize = 12;
    private const int TagSize = 16;
    private const int KeySize = 32;

    private readonly AesGcm _key;
    private readonly byte[] _nonce = new byte[NonceSize];
    private Dictionary<ulong, ReplayWindow> _young = [];
    private Dictionary<ulong, ReplayWindow> _old = [];
    private uint _count;

    /// <summary>Derives the key from the secret that all programs of the mesh share, for this purpose alone.</summary>
    public GossipSeal(string secret)
    {
        var key = HKDF.DeriveKey(HashAlgorithmName.SHA256, Encoding.UTF8.GetBytes(secret), KeySize, info: "planetary-survival gossip 1"u8.ToArray());
        _key = new AesGcm(key, TagSize);
        CryptographicOperations.ZeroMemory(key);
        RandomNumberGenerator.Fill(_nonce.AsSpan(0, 8));
    }

    /// <summary>Writes the sealed message and returns its length.</summary>
    public int Seal(ReadOnlySpan<byte> message, Span<byte> datagram)
    {
        if (_count == uint.MaxValue)
        {
            RandomNumberGenerator.Fill(_nonce.AsSpan(0, 8));
            _count = 0;
        }

        BinaryPrimitives.WriteUInt32LittleEndian(_nonce.AsSpan(8), ++_count);
        datagram[0] = Version;
        _nonce.CopyTo(datagram[1..]);
        _key.Encrypt(_nonce, message, datagram.Slice(HeaderSize, message.Length), datagram.Slice(HeaderSize + message.Length, TagSize), datagram[..1]);
        return message.Length + Overhead;
    }

    /// <summary>Opens a datagram and returns the length of its message; -1 if it was not sealed with this key, is damaged, or came before.</summary>
    public int Open(ReadOnlySpan<byte> datagram, Span<byte> message)
    {
        var length = datagram.Length - Overhead;
        if (length <= 0 || length > message.Length || datagram[0] != Version)
            return -1;

        try
        {
            _key.Decrypt(datagram.Slice(1, NonceSize), datagram.Slice(HeaderSize, length), datagram[^TagSize..], message[..length], datagram[..1]);
        }
        catch (AuthenticationTagMismatchException)
        {
            return -1; // the answer to whether it is genuine, which .NET gives no other way
        }

        return IsNew(BinaryPrimitives.ReadUInt64LittleEndian(datagram[1..]), BinaryPrimitives.ReadUInt32LittleEndian(datagram[9..])) ? length : -1;
    }

    /// <inheritdoc/>
    public void Dispose() => _key.Dispose();

    private bool IsNew(ulong sender, uint count)
    {
        if (!_young.TryGetValue(sender, out var window))
        {
            if (_young.Count >= SendersMax)
                (_young, _old) = ([], _young);
            _old.TryGetValue(sender, out window);
        }

        var isNew = window.TryTake(count);
        _young[sender] = window;
        return isNew;
    }

    /// <summary>The newest count of a sender, and which of the 64 up to it came.</summary>
    private struct ReplayWindow
    {
        private uint _newest;
        private ulong _seen;

        public bool TryTake(uint count)
        {
            if (count > _newest)
            {
                var step = count - _newest;
                _seen = step < 64 ? _seen << (int)step | 1 : 1;
                _newest = count;
                return true;
            }

            var age = _newest - count;
            if (age >= 64 || (_seen >> (int)age & 1) != 0)
                return false;

            _seen |= 1UL << (int)age;
            return true;
        }
    }
}
