using System.Net;
using PlanetarySurvival.Contracts.Transport;
using PlanetarySurvival.ServiceDefaults;

namespace PlanetarySurvival.Gateway.Edge;

/// <summary>The relay's way from players to game servers. It checks each datagram, labels it, and bundles those for one server.</summary>
internal sealed class InboundLane(
    DatagramPort outside, DatagramPort inside, RelaySeal seal, RelayServers servers, int perAddress, RelayMetrics metrics,
    TimeProvider time, Action<TimeSpan> sleep)
{
    /// <summary>A busy lane lets datagrams gather for this long. That saves wake-ups and fills the bundles.</summary>
    public static readonly TimeSpan Gathering = TimeSpan.FromMilliseconds(1);

    /// <summary>Under a flood the socket is never drained, so a round also ends after this many datagrams.</summary>
    private const int RoundMax = 256;

    // The label is longer than the route that it replaces.
    private const int Offset = RelayLabel.Size - RelayRoute.Size;
    private const int BudgetPlaces = 1 << 16;

    private readonly DatagramReader _reader = new(outside, TransportLimits.DatagramBytesMax + 1);
    private readonly DatagramWriter _writer = new(inside, RelayBundle.BytesMax);
    private readonly RelayBundler _bundler = new();
    private readonly SocketAddress _to = inside.NewAddress();
    private readonly TrafficBudget _budget = new((ulong)Random.Shared.NextInt64(), BudgetPlaces);
    private readonly byte[] _labelled = new byte[Offset + TransportLimits.DatagramBytesMax];

    /// <summary>Runs until the port is closed.</summary>
    public void Run()
    {
        while (_reader.TryReceive(wait: true, out var first))
        {
            var passed = Pass(first);
            var received = 1;
            for (; received < RoundMax && !_reader.IsDrained && _reader.TryReceive(wait: false, out var next); received++)
                passed += Pass(next);
            Flush();

            // Datagrams that come one at a time never wait. Systems without batches cannot sleep this briefly.
            if (passed > 1 && received < RoundMax && outside.IsBatched)
                sleep(Gathering);
        }
    }

    // Returns the number of datagrams that go on.
    private int Pass(ReadOnlySpan<byte> datagram)
    {
        if (datagram.IsEmpty)
            return 0;

        var fate = Decide(datagram);
        metrics.Count(fate);
        return fate == RelayFate.ToServer ? 1 : 0;
    }

    private RelayFate Decide(ReadOnlySpan<byte> datagram)
    {
        if (!RelayRoute.TryRead(datagram, out var route))
            return RelayFate.Malformed;
        if (!seal.IsGenuine(route.Pass))
            return RelayFate.Forged;
        if (route.Pass.Expires <= time.GetUtcNow().ToUnixTimeSeconds())
            return RelayFate.Expired;

        var player = NetworkAddress.From(_reader.From);
        if (!MayPass(player, route.Pass.Holder))
            return RelayFate.TooMany;
        if (!servers.TryFind(route.Server, out var port) || !port.Address.Fits(_to.Family))
            return RelayFate.UnknownServer;

        var labelled = _labelled.AsSpan(0, Offset + datagram.Length);
        datagram.CopyTo(labelled[Offset..]);
        seal.Label(player, labelled);
        if (port.TakesBundles)
            _bundler.Add(labelled, port.Address);
        else
            Write(labelled, port.Address);
        if (_bundler.IsFull)
            Flush();
        return RelayFate.ToServer;
    }

    // A player's budget is one for each address: who overhears a pass uses up nothing of its holder's.
    private bool MayPass(in NetworkAddress player, uint holder)
    {
        var now = time.GetTimestamp() / (time.TimestampFrequency / 1_000_000);
        var (high, low) = player.Host;
        return _budget.TryTake((high ^ (ulong)holder << 32 ^ 1, low), Relay.PlayerDatagramsAtOnce, Relay.PlayerDatagramsPerSecond, now) &&
            _budget.TryTake((high, low), perAddress, perAddress, now);
    }

    private void Flush()
    {
        for (var i = 0; i < _bundler.Count; i++)
            Write(_bundler.Datagram(i, out var server), server);
        _bundler.Clear();
        _writer.Flush(wait: true);
    }

    private void Write(ReadOnlySpan<byte> datagram, in NetworkAddress server)
    {
        server.CopyTo(_to);
        _writer.Add(datagram, _to);
        if (_writer.IsFull)
            _writer.Flush(wait: true);
    }
}
