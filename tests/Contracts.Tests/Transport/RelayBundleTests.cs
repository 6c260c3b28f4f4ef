using PlanetarySurvival.Contracts.Transport;

namespace PlanetarySurvival.Contracts.Tests.Transport;

public sealed class RelayBundleTests
{
    private static readonly byte[] First = Labelled(1, 0xaa);
    private static readonly byte[] Second = Labelled(2, 0xbb);
    private static readonly byte[] Golden = [11, 32, 0, .. First, 33, 0, .. Second];

    private readonly RelayBundler _bundler = new();

    [Fact]
    public void Datagrams_for_one_receiver_share_a_bundle_and_a_single_one_stays_as_it_is()
    {
        _bundler.Add(First, Receiver(1));
        _bundler.Add(First, Receiver(2));
        _bundler.Add(Second, Receiver(1));

        Assert.Equal((2, 3), (_bundler.Count, _bundler.Entries));
        Assert.Equal(Golden, _bundler.Datagram(0, out var one));
        Assert.Equal(First, _bundler.Datagram(1, out var other));
        Assert.Equal((Receiver(1), Receiver(2)), (one, other));
        Assert.Equal([First, Second], Unpack(Golden));
    }

    [Fact]
    public void Datagrams_of_every_length_keep_their_order_and_need_no_larger_MTU()
    {
        var random = new Random(107);
        var lengths = new Queue<int>(Enumerable.Range(1, TransportLimits.DatagramBytesMax).OrderBy(_ => random.Next()));
        while (lengths.Count > 0)
        {
            List<(NetworkAddress To, string Bytes)> added = [];
            List<(NetworkAddress To, string Bytes)> sent = [];
            while (!_bundler.IsFull && lengths.TryDequeue(out var length))
            {
                var labelled = Labelled(length, (byte)random.Next());
                added.Add((Receiver(random.Next(3)), Convert.ToHexString(labelled)));
                _bundler.Add(labelled, added[^1].To);
            }

            for (var i = 0; i < _bundler.Count; i++)
            {
                var datagram = _bundler.Datagram(i, out var to).ToArray();
                Assert.InRange(datagram.Length, 1, RelayLabel.Size + TransportLimits.DatagramBytesMax);
                sent.AddRange((Unpack(datagram) ?? [datagram]).Select(entry => (to, Convert.ToHexString(entry))));
            }

            Assert.Equal(added.OrderBy(entry => entry.To.Port), sent.OrderBy(entry => entry.To.Port));
            _bundler.Clear();
        }
    }

    [Fact]
    public void A_bundle_that_is_cut_padded_nested_or_too_long_is_refused_whole()
    {
        var cut = Enumerable.Range(0, Golden.Length).Where(length => length != 3 + First.Length).Select(length => Golden[..length]);
        byte[][] bad =
        [
            .. cut, [.. Golden, 0], [.. Golden, 0, 0], [.. Golden, 0xff, 0xff, .. First], [7, .. Golden[1..]],
            [11, (byte)Golden.Length, 0, .. Golden], [11, 31, 0, .. First[..^1]],
            [11, .. Enumerable.Repeat(Golden[1..], 19).SelectMany(entries => entries)],
        ];

        Assert.All(bad, bytes => Assert.Null(Unpack(bytes)));
    }

    private static NetworkAddress Receiver(int port) => NetworkAddress.From([127, 0, 0, 1], (ushort)port);

    private static byte[] Labelled(int length, byte value) => [7, .. new byte[RelayLabel.Size - 1], .. Enumerable.Repeat(value, length)];

    private static List<byte[]>? Unpack(byte[] datagram)
    {
        if (!RelayBundle.TryRead(datagram, out var rest))
            return null;

        List<byte[]> entries = [];
        while (!rest.IsEmpty)
            entries.Add(RelayBundle.Take(ref rest).ToArray());
        return entries;
    }
}
