using System.Net;
using System.Net.Sockets;
using PlanetarySurvival.Contracts.Transport;
using PlanetarySurvival.GameServer.Connections;
using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.ServiceDefaults;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.GameServer.Tests.Connections;

/// <summary>The game port's bundles to and from a relay.</summary>
public sealed class BundleTests
{
    private static readonly RelaySeal Seal = new(TestServer.TicketSecret);

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Bundles_are_unpacked_up_to_a_forged_label_and_answers_are_bundled_until_their_deadline(bool batches)
    {
        await using var server = await TestServer.StartAsync(ticks: false);
        var metrics = server.Get<ServerMetrics>();
        using var socket = new NativeSocket(new EndpointOptions { Host = "127.0.0.1", BatchDatagrams = batches }, Seal, metrics);
        var port = new IPEndPoint(IPAddress.Loopback, FreePorts.Next());
        socket.Bind(port.Port);
        using var relay = new Socket(AddressFamily.InterNetwork, SocketType.Dgram, ProtocolType.Udp);
        relay.ReceiveTimeout = (int)Wait.Limit.TotalMilliseconds;
        var forged = Labelled(client: 3, 30);
        forged[17] ^= 1;

        relay.SendTo(Bundle(Labelled(client: 1, 10), Labelled(client: 2, 20), forged, Labelled(client: 4, 40)), port);
        relay.SendTo(Labelled(client: 5, 50), port);

        var first = Receive([10]);
        Assert.False(socket.IsDrained);
        var second = Receive([20]);
        Receive([]);
        Receive([50]);
        Assert.Equal(1, metrics.PacketsDropped(DropReason.Forged));

        socket.Send([1], socket.RouteTo(first), deadline: MonotonicClock.NowMicroseconds);
        socket.Send([2], socket.RouteTo(second));
        socket.Flush();
        socket.Send([3], socket.RouteTo(first));
        socket.Send([4], socket.RouteTo(second));
        socket.Flush();

        var received = new byte[2048];
        Assert.Equal(Bundle(Labelled(client: 1, 3), Labelled(client: 2, 4)), received[..relay.Receive(received)]);
        Assert.Equal(2, metrics.PacketsDropped(DropReason.PermissionGone));

        NetworkAddress Receive(byte[] expected)
        {
            Assert.True(socket.TryReceive(wait: true, out var datagram, out var from));
            Assert.Equal(expected, datagram);
            return from;
        }
    }

    private static byte[] Labelled(ushort client, byte payload)
    {
        byte[] labelled = [.. new byte[RelayLabel.Size], payload];
        Seal.Label(NetworkAddress.From([192, 0, 2, 1], client), labelled);
        return labelled;
    }

    private static byte[] Bundle(params byte[][] entries)
    {
        var bundle = new byte[RelayBundle.BytesMax];
        return bundle[..entries.Aggregate(0, (length, entry) => RelayBundle.Write(bundle, length, entry))];
    }
}
