using System.Collections.Concurrent;
using LiteNetLib;

namespace PlanetarySurvival.Benchmarks.Capacity;

/// <summary>As the game server used it before: its own threads receive and send. Nothing is sealed.</summary>
internal sealed class LiteNetLibServer : ITransportServer
{
    private readonly NetManager _net;
    private readonly ConcurrentDictionary<int, NetPeer> _peers = new();
    private long _received;

    public LiteNetLibServer()
    {
        var events = new EventBasedNetListener();
        events.ConnectionRequestEvent += request => request.Accept();
        events.PeerConnectedEvent += peer => _peers[peer.Id] = peer;
        events.NetworkReceiveEvent += (_, _, _, _) => Interlocked.Increment(ref _received);
        _net = new NetManager(events) { UnsyncedEvents = true, AutoRecycle = true, MtuOverride = 1232, IPv6Enabled = false };
        _net.Start();
    }

    public int Port => _net.LocalPort;

    public long Received => Volatile.Read(ref _received);

    public long Sent { get; private set; }

    public void Tick(ReadOnlySpan<byte> snapshot)
    {
        foreach (var (_, peer) in _peers)
        {
            peer.Send(snapshot, DeliveryMethod.Unreliable);
            Sent++;
        }

        _net.TriggerUpdate();
    }

    public void Dispose() => _net.Stop();
}

internal sealed class LiteNetLibClients : ITransportClients
{
    private readonly NetManager[] _clients;

    public LiteNetLibClients(int port, Traffic traffic) => _clients = [.. Enumerable.Range(0, traffic.Clients).Select(_ =>
    {
        var client = new NetManager(new EventBasedNetListener()) { AutoRecycle = true, MtuOverride = 1232, IPv6Enabled = false };
        client.StartInManualMode(0);
        client.Connect("127.0.0.1", port, "");
        return client;
    })];

    public void Tick(ReadOnlySpan<byte> input)
    {
        foreach (var client in _clients)
        {
            client.PollEvents();
            client.FirstPeer?.Send(input, DeliveryMethod.Unreliable);
            client.ManualUpdate(1000 / 90f);
        }
    }

    public void Dispose()
    {
        foreach (var client in _clients)
            client.Stop();
    }
}
