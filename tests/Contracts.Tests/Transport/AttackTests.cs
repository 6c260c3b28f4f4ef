using PlanetarySurvival.Contracts.Congestion;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Tests.Protocol;
using PlanetarySurvival.Contracts.Transport;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Contracts.Tests.Transport;

/// <summary>What whoever sits on the network, or plays with a client of their own, may try.</summary>
public class AttackTests
{
    private readonly byte[] _buffer = new byte[TransportLimits.DatagramBytesMax];

    [Fact]
    public void One_changed_bit_anywhere_and_a_datagram_is_dropped()
    {
        var (datagram, server) = (Sealed.FromClient.ToArray(), Sealed.Server());
        for (var bit = 0; bit < datagram.Length * 8; bit++)
        {
            // Bytes 1 to 4 say whose datagram it is; they are sealed as well.
            datagram[bit / 8] ^= (byte)(1 << (bit % 8));
            Assert.NotEqual(DatagramFate.Taken, server.Receive(datagram, default, 0));
            datagram[bit / 8] ^= (byte)(1 << (bit % 8));
        }

        Assert.Equal(DatagramFate.Taken, server.Receive(datagram, default, 0));
    }

    [Fact]
    public void A_datagram_counts_once_whatever_comes_between()
    {
        var (client, server) = new Ends().Connect();
        var datagrams = Enumerable.Range(0, 600).Select(_ => _buffer[..client.Write([7], _buffer, 0)]).ToArray();
        var order = Enumerable.Range(0, 600).ToArray();

        // In blocks that arrive backwards: no datagram is 256 behind.
        for (var block = 0; block < 600; block += 200)
            Array.Reverse(order, block, 200);
        Assert.All(order, i => Assert.Equal(DatagramFate.Taken, server.Receive(datagrams[i], default, 0)));
        Assert.All(order, i => Assert.Equal(DatagramFate.Repeated, server.Receive(datagrams[i], default, 0)));
    }

    [Fact]
    public void A_datagram_that_is_256_behind_is_too_late()
    {
        var (client, server) = new Ends().Connect();
        var datagrams = Enumerable.Range(0, 257).Select(_ => _buffer[..client.Write([7], _buffer, 0)]).ToArray();
        server.Receive(datagrams[256], default, 0);
        Assert.Equal(DatagramFate.Repeated, server.Receive(datagrams[0], default, 0));
        Assert.Equal(DatagramFate.Taken, server.Receive(datagrams[1], default, 0));
    }

    [Fact]
    public void Datagrams_cost_no_memory_good_or_bad()
    {
        var (client, server) = new Ends().Connect();
        var forged = new byte[700];
        Exchange(100);
        var before = Allocations.SoFar();
        Exchange(5000);
        Assert.Equal(0, GC.GetAllocatedBytesForCurrentThread() - before);

        void Exchange(int count)
        {
            for (var i = 0; i < count; i++)
            {
                var now = i * 11_111L;
                server.TrySend([1, 2, 3], Delivery.Reliable);
                client.Receive(_buffer.AsSpan(0, server.Write(forged.AsSpan(0, 600), _buffer, now)), default, now);
                while (client.TryTake(out _, out _))
                {
                }

                server.Receive(_buffer.AsSpan(0, client.Write(forged.AsSpan(0, 60), _buffer, now)), Ends.Home, now);
                forged[0] = (byte)DatagramKind.Sealed;
                forged[7] = 0x40; // far ahead, so that it is not taken for an old one
                Assert.True(server.Receive(forged, Ends.Home, now) == DatagramFate.Forged);
            }
        }
    }

    [Fact]
    public void Pieces_beyond_the_window_are_refused_and_not_acknowledged()
    {
        var server = Sealed.Server();
        Assert.Equal(DatagramFate.Taken, Send(server, 1, Piece(FrameKind.Reliable, 63, 1)));
        Assert.Equal(DatagramFate.BeyondWindow, Send(server, 2, Piece(FrameKind.Reliable, 64, 1)));
        Assert.Equal(DatagramFate.BeyondWindow, Send(server, 3, Piece(FrameKind.Bulk, 0, 1)));

        // A good piece before a bad one in the same datagram does not count either.
        Assert.Equal(DatagramFate.BeyondWindow, Send(server, 4, [.. Piece(FrameKind.Reliable, 0, 1), .. Piece(FrameKind.Reliable, 64, 1)]));
        Assert.False(server.TryTake(out _, out _));
        Assert.Equal(DatagramFate.Taken, Send(server, 5, Piece(FrameKind.Reliable, 0, 1)));
        Assert.True(server.TryTake(out _, out _));
    }

    [Fact]
    public void The_first_piece_of_a_number_counts_whatever_comes_under_it_later()
    {
        var server = Sealed.Server();
        Send(server, 1, Piece(FrameKind.Reliable, 1, 11));
        Send(server, 2, Piece(FrameKind.Reliable, 1, 22));
        Send(server, 3, Piece(FrameKind.Reliable, 0, 10));
        Assert.True(server.TryTake(out var first, out _) && first.SequenceEqual([(byte)10]));
        Assert.True(server.TryTake(out var second, out _) && second.SequenceEqual([(byte)11]));
        Send(server, 4, Piece(FrameKind.Reliable, 0, 33));
        Assert.False(server.TryTake(out _, out _));
    }

    [Fact]
    public void A_message_that_never_ends_breaks_the_connection_at_its_bound()
    {
        var server = Sealed.Server();
        for (ushort number = 0; number < 6; number++)
            Assert.Equal(DatagramFate.Taken, Send(server, number + 1u, [2, (byte)number, 0, 0x50, 0x82, .. new byte[592]]));
        Assert.False(server.TryTake(out _, out _) || server.IsBroken);

        Send(server, 7, [2, 6, 0, 0x50, 0x82, .. new byte[592]]);
        Assert.False(server.TryTake(out _, out _));
        Assert.True(server.IsBroken);
    }

    [Theory]
    [InlineData(new byte[] { 0 })]
    [InlineData(new byte[] { 8 })]
    [InlineData(new byte[] { 1 })] // an empty message
    [InlineData(new byte[] { 2, 0, 0, 0, 0 })] // an empty piece
    [InlineData(new byte[] { 2, 0, 0, 1, 0x80, 7 })] // a short piece that claims to go on
    [InlineData(new byte[] { 2, 0, 0, 2, 0, 7 })]
    [InlineData(new byte[] { 5, 1, 2 })]
    [InlineData(new byte[] { 7 })]
    public void Frames_that_cannot_be_are_refused(byte[] frames) => Assert.Equal(DatagramFate.Malformed, Send(Sealed.Server(), 1, frames));

    [Fact]
    public void Who_never_acknowledges_holds_a_bounded_queue_and_is_then_cut_off()
    {
        var (_, server) = new Ends().Connect();
        var (queued, sent) = (0, 0.0);
        while (server.TrySend(new byte[1000], Delivery.Bulk))
            queued++;
        Assert.InRange(queued, 500, TransportLimits.BulkQueuedMax);

        for (var now = 0L; now < 5_000_000; now += 11_111)
        {
            while (server.WriteDue(_buffer, now) is > 0 and var length)
                sent += length;
        }

        // In the five seconds until it counts as gone: no more than the first guess of what its way bears.
        Assert.InRange(sent, 1, 5.2 * RateControl.BytesPerSecondFirst);
    }

    // A datagram of a client that plays by its own rules.
    private static DatagramFate Send(SealedConnection server, uint sequence, byte[] frames)
    {
        byte[] datagram = [5, 5, 0, 0, 0, (byte)sequence, 0, 0, .. new byte[7], .. frames, .. new byte[16]];
        var text = datagram.AsSpan(8..^16);
        Sealed.Keys().ClientToServer.Seal([0, 0, 0, 0, (byte)sequence, 0, 0, 0, 0, 0, 0, 0], text, text, datagram.AsSpan(^16..), datagram.AsSpan(..8));
        return server.Receive(datagram, default, 0);
    }

    private static byte[] Piece(FrameKind stream, byte number, byte content) => [(byte)stream, number, 0, 1, 0, content];
}
