using System.Runtime.Intrinsics.X86;
using PlanetarySurvival.Contracts.Transport;
using PlanetarySurvival.GameServer.Connections;

namespace PlanetarySurvival.GameServer.Tests.Connections;

public sealed class SodiumCipherTests
{
    [Fact]
    public void It_seals_the_same_bytes_as_the_cipher_of_clients_and_opens_nothing_that_was_changed()
    {
        Assert.SkipUnless(Aes.IsSupported && Avx.IsSupported || SodiumCipher.Factory is not null, "This processor has no AES instructions.");
        var random = new Random(1);
        for (var length = 0; length <= TransportLimits.DatagramBytesMax; length += 1 + length / 8)
        {
            var (key, nonce, associated, plaintext) = (Bytes(SealKey.KeySize), Bytes(SealKey.NonceSize), Bytes(length % 20), Bytes(length));
            using SealKey client = new(key), server = new(SodiumCipher.Factory!(key));
            var (expected, opened) = (new byte[length + SealKey.TagSize], new byte[length]);
            byte[] actual = [.. plaintext, .. new byte[SealKey.TagSize]];

            client.Seal(nonce, plaintext, expected.AsSpan(0, length), expected.AsSpan(length), associated);
            server.Seal(nonce, actual.AsSpan(0, length), actual.AsSpan(0, length), actual.AsSpan(length), associated);

            Assert.Equal(expected, actual);
            Assert.True(server.TryOpen(nonce, actual.AsSpan(0, length), actual.AsSpan(length), opened, associated));
            Assert.Equal(plaintext, opened);

            actual[random.Next(actual.Length)] ^= 1;
            Assert.False(server.TryOpen(nonce, actual.AsSpan(0, length), actual.AsSpan(length), opened, associated));
            Assert.Equal(new byte[length], opened);
        }

        byte[] Bytes(int count)
        {
            var bytes = new byte[count];
            random.NextBytes(bytes);
            return bytes;
        }
    }
}
