using System.Collections.Concurrent;
using System.Net;
using Microsoft.Extensions.Logging;
using PlanetarySurvival.Contracts.Transport;
using PlanetarySurvival.Gateway.Edge;
using PlanetarySurvival.ServiceDefaults;

namespace PlanetarySurvival.Gateway.Tests.Edge;

/// <summary>The relay over real sockets.</summary>
public class RelayTests
{
    [Theory]
    [InlineData("127.0.0.1")]
    [InlineData("*")] // IPv4 in IPv6
    public void A_datagram_reaches_the_server_with_the_address_of_the_player_and_the_answer_comes_back_bare(string host)
    {
        using var relay = new RelayUnderTest(host);

        relay.Send(relay.Routed([1, 2, 3]));
        var (labelled, from) = relay.Receive(relay.Server);
        Assert.True(RelayUnderTest.Seal.TryRead(labelled, out var player));
        Assert.Equal(NetworkAddress.From(((IPEndPoint)relay.Player.LocalEndPoint!).Serialize()), player);
        Assert.Equal([1, 2, 3], labelled[RelayLabel.Size..]);

        relay.Server.SendTo([.. labelled[..RelayLabel.Size], 4, 5], from);
        Assert.Equal([4, 5], relay.Receive(relay.Player).Datagram);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_burst_passes_both_ways_whole_and_in_order_with_forged_datagrams_in_between(bool batches)
    {
        using var relay = new RelayUnderTest(batches: batches);
        var numbers = Enumerable.Range(0, 70).Select(number => (byte)number).ToArray();

        foreach (var number in numbers)
        {
            relay.Post(relay.Routed([number]));
            relay.Post([number]);
        }

        var passed = Array.ConvertAll(numbers, _ => relay.ReceiveUnpacked());
        foreach (var (labelled, from) in passed)
            relay.Server.SendTo(labelled, from);

        Assert.Equal(numbers, numbers.SelectMany(_ => relay.Receive(relay.Player).Datagram));
    }

    [Fact]
    public void Datagrams_that_come_together_are_bundled_except_for_LiteNetLib_and_only_they_make_the_relay_gather()
    {
        using var sleeps = new BlockingCollection<TimeSpan>();
        using var relay = new RelayUnderTest(sleep: sleeps.Add);
        Assert.SkipUnless(HostPlatform.IsLinux, "Only Linux gathers.");
        const string LiteNet = $"{RelayUnderTest.ServerName}/litenetlib";

        relay.PostTogether(relay.Routed([1]), relay.Routed([2], LiteNet), relay.Routed([3], LiteNet), relay.Routed([4]));

        Assert.True(RelayBundle.TryRead(relay.Receive(relay.Server).Datagram, out var entries));
        Assert.Equal([1], RelayBundle.Take(ref entries)[RelayLabel.Size..].ToArray());
        Assert.Equal([4], RelayBundle.Take(ref entries)[RelayLabel.Size..].ToArray());
        Assert.Equal([2], relay.Receive(relay.LiteNetServer).Datagram[RelayLabel.Size..]);
        Assert.Equal([3], relay.Receive(relay.LiteNetServer).Datagram[RelayLabel.Size..]);

        // The relay has decided whether to sleep by the time that it passes the next datagram on.
        relay.Post(relay.Routed([5]));
        relay.Receive(relay.Server);
        Assert.Equal([TimeSpan.FromMilliseconds(1)], sleeps);
    }

    [Fact]
    public void Of_a_servers_bundle_only_entries_with_a_good_label_reach_a_player_and_nothing_of_a_malformed_one()
    {
        using var relay = new RelayUnderTest();
        relay.Send(relay.Routed([1]));
        var (labelled, from) = relay.Receive(relay.Server);
        var label = labelled[..RelayLabel.Size];
        byte[] forged = [.. label[..^1], (byte)~label[^1]];

        relay.Server.SendTo([11, 32, 0, .. label, 2, 33, 0, .. label, 3], from);
        relay.Server.SendTo([11, 32, 0, .. label, 4, 32, 0, .. forged, 5, 32, 0, .. label, 6], from);

        Assert.Equal([4, 6], [.. relay.Receive(relay.Player).Datagram, .. relay.Receive(relay.Player).Datagram]);
        Assert.Equal(2, relay.Metrics[RelayFate.ForgedLabel]);
    }

    [Fact]
    public void Another_relay_passes_an_answer_on_as_well()
    {
        using var first = new RelayUnderTest();
        first.Send(first.Routed([1]));
        var (labelled, _) = first.Receive(first.Server);

        using var second = new RelayUnderTest();
        second.Send(second.Routed([1]));
        var (_, from) = second.Receive(second.Server);
        second.Server.SendTo([.. labelled[..RelayLabel.Size], 6], from);

        Assert.Equal([6], first.Receive(first.Player).Datagram);
    }

    [Theory]
    [InlineData(0, false, 0)]
    [InlineData(40, false, 2)]
    [InlineData(40, true, 40)]
    public async Task A_stopping_relay_forwards_until_its_players_have_left_or_its_time_is_up(int lingerSeconds, bool playerStays, int stopsAfterSeconds)
    {
        using var relay = new RelayUnderTest(lingerMax: TimeSpan.FromSeconds(lingerSeconds));
        relay.Send(relay.Routed([0]));

        var stop = relay.StopAsync();
        for (var second = 0; second < stopsAfterSeconds; second++)
        {
            Assert.False(stop.IsCompleted);
            if (playerStays)
                relay.Send(relay.Routed([1]));

            // Without a synchronization context, the relay reacts before Advance returns.
            await Task.Run(() => relay.Clock.Advance(TimeSpan.FromSeconds(1)), TestContext.Current.CancellationToken);
        }

        await stop.WaitAsync(Wait.Limit, TestContext.Current.CancellationToken);
        Assert.Equal(playerStays ? 1 + stopsAfterSeconds : 1, relay.Metrics[RelayFate.ToServer]);
        Assert.Equal(playerStays, relay.Logs.Of(nameof(Relay)).Any(line => line.Level == LogLevel.Warning));
    }

    [Fact]
    public void Garbage_of_every_length_and_forged_passes_go_nowhere()
    {
        using var relay = new RelayUnderTest();
        var random = new Random(9133);
        for (var length = 1; length <= 1300; length++)
        {
            var garbage = new byte[length];
            random.NextBytes(garbage);
            garbage[0] |= 0x80; // a kind that there is not
            relay.Send(garbage);
            garbage[0] = (byte)DatagramKind.Relayed;
            relay.Send(garbage);
        }

        relay.Send(relay.Routed([]));
        relay.Send(relay.Routed(new byte[TransportLimits.DatagramBytesMax - RelayRoute.Size + 1]));
        relay.Send(relay.Routed([1], age: RelaySeal.PassLifetime + TimeSpan.FromHours(1)));
        relay.Send(relay.Routed([1], server: "game-server-9"));
        Assert.Equal(0, relay.Metrics[RelayFate.ToServer]);
        Assert.Equal(TransportLimits.DatagramBytesMax - RelayRoute.Size, relay.Metrics[RelayFate.Forged]);
        Assert.Equal((1, 1), (relay.Metrics[RelayFate.Expired], relay.Metrics[RelayFate.UnknownServer]));

        relay.Send(relay.Routed(new byte[TransportLimits.DatagramBytesMax - RelayRoute.Size]));
        Assert.Equal(RelayLabel.Size + TransportLimits.DatagramBytesMax - RelayRoute.Size, relay.Receive(relay.Server).Datagram.Length);
    }

    [Fact]
    public async Task What_has_no_good_label_reaches_no_player()
    {
        using var relay = new RelayUnderTest();
        relay.Send(relay.Routed([1]));
        var (labelled, from) = relay.Receive(relay.Server);

        relay.Server.SendTo([4, 5], from);
        relay.Server.SendTo(labelled[..RelayLabel.Size], from);
        labelled[17] ^= 1; // another port
        relay.Server.SendTo(labelled, from);
        labelled[17] ^= 1;
        relay.Server.SendTo(labelled, from);

        Assert.Equal([1], relay.Receive(relay.Player).Datagram);
        await Wait.UntilAsync(() => relay.Metrics[RelayFate.ToPlayer] == 1, "one datagram passed on");
        Assert.Equal(3, relay.Metrics[RelayFate.ForgedLabel]);
    }

    [Fact]
    public void Who_floods_uses_up_the_own_budget_and_nobody_elses()
    {
        using var relay = new RelayUnderTest();
        for (var i = 0; i < 2 * Relay.PlayerDatagramsAtOnce; i++)
            relay.Send(relay.Routed([1]));
        Assert.Equal(Relay.PlayerDatagramsAtOnce, relay.Metrics[RelayFate.ToServer]);

        relay.Send(relay.Routed([1], player: 8));
        Assert.Equal(Relay.PlayerDatagramsAtOnce + 1, relay.Metrics[RelayFate.ToServer]);

        relay.Clock.Advance(TimeSpan.FromSeconds(1));
        for (var i = 0; i < 2 * Relay.PlayerDatagramsPerSecond; i++)
            relay.Send(relay.Routed([1]));
        Assert.Equal(Relay.PlayerDatagramsAtOnce + 1 + Relay.PlayerDatagramsPerSecond, relay.Metrics[RelayFate.ToServer]);
    }

    [Fact]
    public void All_players_of_one_address_share_a_budget()
    {
        using var relay = new RelayUnderTest(perAddress: 30);
        for (var player = 1u; player <= 50; player++)
            relay.Send(relay.Routed([1], player: player));
        Assert.Equal((30, 20), (relay.Metrics[RelayFate.ToServer], relay.Metrics[RelayFate.TooMany]));
    }

    [Fact]
    public void A_probe_goes_back_to_its_server()
    {
        using var relay = new RelayUnderTest();
        relay.Send(relay.Routed([1]));
        var (labelled, from) = relay.Receive(relay.Server);
        byte[] probe = [.. labelled[..RelayLabel.Size], (byte)DatagramKind.RelayProbe, 1, 2, 3, 4];

        relay.Server.SendTo(probe, from);

        Assert.Equal(probe, relay.Receive(relay.Server).Datagram);
    }
}
