// Logs in, runs over borders until another server has the player, and leaves. It uses LiteNetLib instead of the SDK.
// dotnet run --project samples/LiteNet http://127.0.0.1:8080
using System.Net;
using System.Text.Json;
using LiteNetLib;
using LiteNetLib.Layers;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Snapshots;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Contracts.Tickets;
using PlanetarySurvival.Contracts.Transport;

using var gateway = new HttpClient { BaseAddress = new Uri(args.Length > 0 ? args[0] : "http://127.0.0.1:8080") };
var account = new { name = "grace", password = "a long password" };
(await gateway.PostAsJsonAsync("v1/accounts", account)).Dispose(); // 409 if it exists
gateway.DefaultRequestHeaders.Authorization = new("Bearer", (await PostAsync<Login>("v1/sessions", account)).Token);

GameTicket ticket;
var (refusal, refusals) = (default(DenyReason?), 0);
var connections = new Dictionary<string, (NetManager Manager, TicketLayer Layer)>();
var (primary, firstServer, isLeaving) = (default(NetPeer), default(NetPeer), false);
var (me, region, applied) = (default(Snapshot), default(RegionId), 0u);
var inputs = new List<PlayerInput>(); // input n is at index n - 1
var packet = new byte[InputPacket.SizeMax];
await JoinAsync();

using var ticks = new PeriodicTimer(TimeSpan.FromMilliseconds(12)); // a little under the server's 90 Hz
for (var tick = 0; tick < 10_000 && await ticks.WaitForNextTickAsync(); tick++)
{
    foreach (var (manager, layer) in connections.Values.ToArray())
    {
        manager.PollEvents();
        refusal = layer.Refused ?? refusal;
    }

    // Most refusals are temporary. For example, the player's region may have moved to another server since the ticket was issued.
    if (primary is null && refusal is { } reason)
    {
        if (refusals++ == 20 || reason is DenyReason.Version or DenyReason.Malformed or DenyReason.TicketInvalid or DenyReason.Replaced
            or DenyReason.Misconduct or DenyReason.Kicked)
            throw new InvalidOperationException($"The server refused the login: {reason}.");

        await Task.Delay(Math.Min(125 << refusals, 3000));
        await JoinAsync();
    }

    if (isLeaving && connections.Values.All(connection => connection.Manager.ConnectedPeersCount == 0))
        return 0;
    if (!isLeaving && primary is { ConnectionState: ConnectionState.Disconnected })
        return 1;
    if (!isLeaving && primary is not null && me.Tick > 0)
        Run(primary);
    foreach (var (manager, _) in connections.Values)
    {
        // Every server is told until it closes the connection, because the player may be on its way to any of them.
        if (isLeaving)
            manager.SendToAll([(byte)MessageKind.Leave], DeliveryMethod.ReliableOrdered);
        manager.ManualUpdate(12);
    }
}

Console.Error.WriteLine("No other server took the player over in two minutes. Does the mesh have only one?");
return 1;

async Task JoinAsync()
{
    foreach (var (manager, _) in connections.Values)
        manager.Stop();
    connections.Clear();
    (ticket, refusal) = (await PostAsync<GameTicket>("v1/tickets", null), null);
    if (ticket.LiteNetLibPort == 0)
        throw new InvalidOperationException("The mesh does not offer LiteNetLib: Endpoints:LiteNetLibOffset is not set.");

    Connect(ticket.Server, ticket.Host, ticket.LiteNetLibPort, ConnectReason.Join, ticket.Ticket, TicketSecret.From(ticket.Secret));
}

// Each server has its own NetManager, because a packet layer has the keys of one connection.
void Connect(string server, string host, int port, ConnectReason reason, byte[] encrypted, TicketSecret secret)
{
    var layer = new TicketLayer(reason, encrypted, secret, Guid.NewGuid());
    if (ticket.Relay is { } relay)
        (host, port, layer.Route) = (relay.Host, relay.Port, new RelayRoute(RelayRoute.LiteNetNumberOf(server), RelayPass.Read(relay.Pass)));

    var listener = new EventBasedNetListener();
    listener.NetworkReceiveEvent += (peer, reader, _, _) => Receive(peer, reader.GetRemainingBytesSpan());
    listener.PeerDisconnectedEvent += (_, info) =>
    {
        refusal = info.AdditionalData.AvailableBytes > 0 ? (DenyReason)info.AdditionalData.GetByte() : DenyReason.None;
        Console.WriteLine($"{server} disconnected: {(refusal == DenyReason.None ? info.Reason : refusal)}.");
    };
    var manager = new NetManager(listener, new Encryption(layer))
    {
        ChannelsCount = TicketLayer.Channels,
        AutoRecycle = true,
        ReconnectDelay = 50,
        MaxConnectAttempts = 100,
    };
    manager.StartInManualMode(0);
    manager.Connect(host, port, key: "");
    connections.Add(server, (manager, layer));
}

void Receive(NetPeer peer, ReadOnlySpan<byte> message)
{
    if (StandbyOffer.TryRead(message, out var offer) && !connections.ContainsKey(offer.Server))
    {
        // This server may take the player over, at a border or after a crash.
        Connect(offer.Server, offer.Host, offer.Port, ConnectReason.Standby, offer.Ticket.ToArray(), offer.Secret);
    }
    else if (Welcome.TryRead(message, out var welcome) && welcome.PlayerEpoch >= me.PlayerEpoch)
    {
        // It has. Inputs go there from now on, starting after the last one that it knows.
        (primary, applied, me) = (peer, welcome.AppliedInput, new Snapshot { PlayerEpoch = welcome.PlayerEpoch });
        inputs.AddRange(new PlayerInput[Math.Max(0, applied - inputs.Count)]);
        peer.Tag = welcome.Server;
    }
    else if (peer == primary && new SnapshotReader(message) is { Failed: false } reader && reader.Tick > me.Tick)
    {
        // No snapshot is acknowledged here, so each holds the player's whole state.
        me = reader.Own(default);
        applied = me.AppliedInput;
    }
}

void Run(NetPeer server)
{
    if (me.Region != region)
    {
        Console.WriteLine($"grace {(region.IsNone ? "is in" : "crossed the border to")} region {region = me.Region} on {server.Tag}.");
        isLeaving = server != (firstServer ??= server);
    }

    // Players start at the north pole, where regions meet at x = 0 and z = 0. Yaw 0 faces +z there, and a quarter turn +x. This leads around the pole.
    var yaw = (ushort)(16_384 * (region.X < 0 ? (region.Z < 0 ? 1 : 2) : (region.Z < 0 ? 0 : 3)));
    if (inputs.Count - applied < ProtocolLimits.InputsPerPacketMax)
        inputs.Add(new PlayerInput(Right: 0, Forward: 127, yaw, Pitch: 0, PlayerButtons.Run | PlayerButtons.Jump));

    // Every packet repeats the inputs that the server has not applied, so a lost one costs nothing.
    var pending = inputs.Skip((int)applied).Take(ProtocolLimits.InputsPerPacketMax).ToArray();
    server.Send(packet, 0, new InputPacket(default, QuantisedPose.Standing, applied + 1, pending).Write(packet), DeliveryMethod.Unreliable);
}

async Task<T> PostAsync<T>(string path, object? body)
{
    using var response = await gateway.PostAsJsonAsync(path, body);
    if (response.Headers.RetryAfter?.Delta is { } pause)
    {
        await Task.Delay(pause);
        return await PostAsync<T>(path, body);
    }

    var text = await response.Content.ReadAsStringAsync();
    return response.IsSuccessStatusCode ? JsonSerializer.Deserialize<T>(text, JsonSerializerOptions.Web)! : throw new HttpRequestException($"{path}: {text}");
}

internal sealed record Login(string Token);

internal sealed record GameTicket(string Server, string Host, int LiteNetLibPort, byte[] Ticket, byte[] Secret, Relay? Relay);

internal sealed record Relay(string Host, int Port, byte[] Pass);

internal sealed class Encryption(TicketLayer layer) : PacketLayerBase(TicketLayer.Overhead)
{
    public override void ProcessInboundPacket(ref IPEndPoint endPoint, ref byte[] data, ref int length) => length = layer.Unwrap(data.AsSpan(0, length));

    public override void ProcessOutBoundPacket(ref IPEndPoint endPoint, ref byte[] data, ref int offset, ref int length) =>
        layer.Wrap(ref data, ref offset, ref length);
}
