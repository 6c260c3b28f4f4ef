using System.Buffers.Binary;
using System.Security.Cryptography;

namespace PlanetarySurvival.Contracts.Transport;

/// <summary>
/// Stateless address-validation cookies, which prove that a peer receives datagrams at an address: HMAC-SHA-256 under a per-process key. Times are in
/// microseconds.
/// </summary>
/// <param name="key">Random bytes, new for each process.</param>
public sealed class AddressCookies(byte[] key)
{
    private const long SlotMicros = 8_000_000;

    /// <summary>Creates the cookie for an address and a nonce at the given time.</summary>
    public Guid Create(in NetworkAddress address, Guid nonce, long now) => Compute(address, nonce, now / SlotMicros);

    /// <summary>Whether the cookie was created for this address and nonce and has not expired. A cookie is valid for 8 to 16 s.</summary>
    public bool Check(Guid cookie, in NetworkAddress address, Guid nonce, long now) =>
        cookie == Compute(address, nonce, now / SlotMicros) || cookie == Compute(address, nonce, now / SlotMicros - 1);

    private Guid Compute(in NetworkAddress address, Guid nonce, long slot)
    {
        Span<byte> text = stackalloc byte[42];
        BinaryPrimitives.WriteUInt64LittleEndian(text, address.High);
        BinaryPrimitives.WriteUInt64LittleEndian(text[8..], address.Low);
        BinaryPrimitives.WriteUInt16LittleEndian(text[16..], address.Port);
        nonce.TryWriteBytes(text[18..]);
        BinaryPrimitives.WriteInt64LittleEndian(text[34..], slot);
        Span<byte> hash = stackalloc byte[HMACSHA256.HashSizeInBytes];
        HMACSHA256.HashData(key, text, hash);
        return new Guid(hash[..16]);
    }
}
