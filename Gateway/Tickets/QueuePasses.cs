using System.Buffers.Binary;
using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;
using Microsoft.Extensions.Options;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Gateway.Edge;

namespace PlanetarySurvival.Gateway.Tickets;

/// <summary>
/// Signs since when a player has been waiting to log in. With that pass it keeps its turn at any gateway and any game server, and neither has to store it.
/// </summary>
/// <remarks>Base64url of: since (8), expiry (8), both in Unix milliseconds, and 16 bytes of an HMAC-SHA-256 of those and the player.</remarks>
internal sealed class QueuePasses(IOptions<TicketOptions> options, TimeProvider time)
{
    /// <summary>Each answer renews it. This outlasts a failover and the restart of a gateway.</summary>
    public static readonly TimeSpan Lifetime = TimeSpan.FromMinutes(2);

    private const int TimesSize = 16;
    private const int Size = TimesSize + 16;

    private readonly byte[] _key = HKDF.DeriveKey(
        HashAlgorithmName.SHA256, Encoding.UTF8.GetBytes(options.Value.Secret), 32, info: "planetary-survival login queue v1"u8.ToArray());

    public string Issue(PlayerId player, DateTimeOffset since)
    {
        Span<byte> pass = stackalloc byte[Size];
        BinaryPrimitives.WriteInt64LittleEndian(pass, since.ToUnixTimeMilliseconds());
        BinaryPrimitives.WriteInt64LittleEndian(pass[8..], (time.GetUtcNow() + Lifetime).ToUnixTimeMilliseconds());
        Tag(player, pass[..TimesSize]).CopyTo(pass[TimesSize..]);
        return Base64Url.EncodeToString(pass);
    }

    /// <summary>Since when the player has been waiting; null if the pass is missing, forged, expired or another player's.</summary>
    public DateTimeOffset? Read(PlayerId player, string? text)
    {
        if (text?.Length != Base64Url.GetEncodedLength(Size) || !Base64Url.IsValid(text, out var length) || length != Size)
            return null;

        var pass = Base64Url.DecodeFromChars(text).AsSpan();
        return CryptographicOperations.FixedTimeEquals(Tag(player, pass[..TimesSize]), pass[TimesSize..]) &&
            BinaryPrimitives.ReadInt64LittleEndian(pass[8..]) > time.GetUtcNow().ToUnixTimeMilliseconds()
                ? DateTimeOffset.FromUnixTimeMilliseconds(BinaryPrimitives.ReadInt64LittleEndian(pass))
                : null;
    }

    private ReadOnlySpan<byte> Tag(PlayerId player, ReadOnlySpan<byte> times)
    {
        Span<byte> text = stackalloc byte[TimesSize + 8];
        times.CopyTo(text);
        BinaryPrimitives.WriteUInt64LittleEndian(text[TimesSize..], player.Value);
        return HMACSHA256.HashData(_key, text).AsSpan(0, Size - TimesSize);
    }
}
