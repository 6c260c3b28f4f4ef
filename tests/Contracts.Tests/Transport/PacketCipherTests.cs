using System.Security.Cryptography;
using PlanetarySurvival.Contracts.Tests.Protocol;
using PlanetarySurvival.Contracts.Transport;

namespace PlanetarySurvival.Contracts.Tests.Transport;

public class PacketCipherTests
{
    [Fact]
    public void The_documented_example_opens_with_plain_AES_GCM()
    {
        var datagram = Sealed.Steps["LiteNetCookie"];
        using var aes = new AesGcm(Sealed.Steps["ClientKey"], SealKey.TagSize);
        var text = new byte[datagram.Length - PacketCipher.Overhead];

        aes.Decrypt([0, 0, 0, 0, 1, 0, 0, 0, 0, 0, 0, 0], datagram.AsSpan(9..^16), datagram.AsSpan(^16..), text, datagram.AsSpan(..9));

        Assert.Equal("c0c1c2c3c4c5c6c7c8c9cacbcccdcecf00cafe", Convert.ToHexStringLower(text));
    }

    [Fact]
    public void A_datagram_with_any_bit_changed_or_cut_short_is_refused_and_the_original_opens_once()
    {
        var (datagram, keys) = (Sealed.Steps["LiteNetCookie"], Sealed.Keys());
        using var server = new PacketCipher(keys.ServerToClient, keys.ClientToServer, remote: 5);
        for (var bit = 0; bit < 8 * datagram.Length; bit++)
        {
            var changed = datagram.ToArray();
            changed[bit / 8] ^= (byte)(1 << bit % 8);
            Assert.NotEqual(DatagramFate.Taken, server.Open(changed, out _, out _));
            Assert.NotEqual(DatagramFate.Taken, server.Open(datagram[..(bit / 8)], out _, out _));
        }

        Assert.Equal(DatagramFate.Taken, server.Open(datagram.ToArray(), out var packet, out var cookie));
        Assert.Equal(("00cafe", (byte)0xc0), (Convert.ToHexStringLower(packet), cookie!.Value.ToByteArray()[0]));
        Assert.Equal(DatagramFate.Repeated, server.Open(datagram.ToArray(), out _, out _));
    }
}
