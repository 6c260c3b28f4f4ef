using System.Net;
using System.Net.Sockets;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.ServiceDefaults.Tests.Endpoints;

public sealed class DatagramPortTests
{
    private const int BytesMax = 100;

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Datagrams_arrive_whole_in_order_and_with_their_sender(bool batches)
    {
        using Port sender = new(batches), receiver = new(batches);
        var sent = Enumerable.Range(1, BytesMax).Select(length => Enumerable.Repeat((byte)length, length).ToArray()).ToArray();

        foreach (var datagram in sent)
        {
            sender.Writer.Add(datagram, receiver.Address);
            if (sender.Writer.IsFull)
                sender.Writer.Flush(wait: true);
        }

        sender.Writer.Flush(wait: true);

        Assert.Equal(sent, sent.Select(_ => receiver.Next()));
        Assert.Equal(sender.Address, receiver.Reader.From);
        Assert.True(receiver.Reader.IsDrained);
        Assert.False(receiver.Reader.TryReceive(wait: false, out _));
        Assert.Equal((5050, 100, 5050, 100), (sender.Udp.BytesSent, sender.Udp.DatagramsSent, receiver.Udp.BytesReceived, receiver.Udp.DatagramsReceived));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_datagram_that_cannot_be_sent_is_lost_alone(bool batches)
    {
        using Port sender = new(batches), receiver = new(batches);

        sender.Writer.Add([1], receiver.Address);
        sender.Writer.Add([2], new IPEndPoint(IPAddress.IPv6Loopback, 1).Serialize());
        sender.Writer.Add([3], receiver.Address);
        sender.Writer.Flush(wait: true);

        Assert.Equal([1, 3], [.. receiver.Next(), .. receiver.Next()]);
        Assert.Equal((1, 2), (sender.Lost, sender.Udp.DatagramsSent));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Closing_the_port_ends_a_waiting_receive(bool batches)
    {
        using Port sender = new(batches), receiver = new(batches);
        var receiving = Task.Factory.StartNew(ReceiveAll, TaskCreationOptions.LongRunning);
        sender.Udp.Send([1], receiver.Address);
        await Wait.UntilAsync(() => receiver.Udp.BytesReceived == 1, "the first datagram");

        receiver.Dispose();

        await Wait.UntilAsync(() => receiving.IsCompleted, "the receive to end");
        Assert.Equal(1, await receiving);

        int ReceiveAll()
        {
            var bytes = 0;
            while (receiver.Reader.TryReceive(wait: true, out var datagram))
                bytes += datagram.Length;
            return bytes;
        }
    }

    [Fact]
    public async Task A_batched_port_tells_how_long_a_datagram_has_waited()
    {
        using Port sender = new(batches: true), receiver = new(batches: true);
        Assert.SkipUnless(receiver.Udp.IsBatched, "Only 64-bit Linux has batches.");

        // The kernel turns timestamps on in the background.
        await Wait.UntilAsync(
            async () =>
            {
                sender.Udp.Send([1], receiver.Address);
                await Task.Delay(TimeSpan.FromMilliseconds(20));
                receiver.Next();
                return receiver.Reader.AgeMicroseconds >= 10_000;
            },
            "a datagram with its age");
    }

    private sealed class Port : IDisposable
    {
        public Port(bool batches)
        {
            var number = FreePorts.Next();
            Udp = new DatagramPort("127.0.0.1", _ => Lost++, batches);
            Udp.Bind(number, "Port");
            (Address, Reader, Writer) = (new IPEndPoint(IPAddress.Loopback, number).Serialize(), new(Udp, BytesMax), new(Udp, BytesMax));
        }

        public DatagramPort Udp { get; }

        public SocketAddress Address { get; }

        public DatagramReader Reader { get; }

        public DatagramWriter Writer { get; }

        public int Lost { get; private set; }

        public byte[] Next() => Reader.TryReceive(wait: true, out var datagram) ? datagram.ToArray() : throw new SocketException();

        public void Dispose() => Udp.Dispose();
    }
}
