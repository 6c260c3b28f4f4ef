using PlanetarySurvival.Client.Chat;
using PlanetarySurvival.Client.Snapshots;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Snapshots;
using PlanetarySurvival.Contracts.Tickets;
using PlanetarySurvival.Simulation.State;
using PlanetarySurvival.World;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.Simulation.Tests.Scenarios;

/// <summary>A client that keeps the protocol's rules, without a network: it checks what it is told, and remembers what was acknowledged.</summary>
internal sealed class OneThreadClient(OneThreadMesh mesh, PlayerId id, Planet planet)
{
    private readonly Dictionary<string, (OneThreadMesh.Node Node, int Connection)> _connections = [];
    private readonly Dictionary<int, SeenWorld> _worlds = [];
    private readonly List<PlayerInput> _inputs = [];
    private ulong _session;
    private (OneThreadMesh.Node Node, int Connection)? _primary;
    private uint _joinAfterTick;
    private SnapshotsSeen _seen;
    private uint _heardTick;
    private (uint Input, uint Tick) _applied;
    private ChatChannel? _chat;

    public PlayerId Id => id;

    /// <summary>Makes the next input.</summary>
    public Func<uint, PlayerInput> Behaviour { get; set; } = _ => default;

    /// <summary>One for whoever plays by the rules.</summary>
    public int InputsPerTick { get; set; } = 1;

    /// <summary>Released SDKs send four while their server is behind.</summary>
    public int PacketsPerTick { get; set; } = 1;

    /// <summary>Why the server ended the connection, if it did.</summary>
    public DenyReason Denied { get; private set; }

    public Snapshot Last { get; private set; }

    public int EntitiesSeen { get; private set; }

    /// <summary>The bodies that the server shows.</summary>
    public IEnumerable<BodyState> BodiesSeen => _primary is { } primary ? WorldOf(primary.Connection).Bodies.ToArray() : [];

    public uint SafeMax { get; private set; }

    /// <summary>What was carried after the newest acknowledged input, if a snapshot said so.</summary>
    public Inventory? SafeInventory { get; private set; }

    /// <summary>Answers to actions that were done, by the input's sequence; a later answer to the same input counts.</summary>
    public SortedList<uint, ActionAnswer> Answers { get; } = [];

    /// <summary>What other players offered, gave or took.</summary>
    public List<TradeOffer> Offers { get; } = [];

    /// <summary>Whether what it offers may go while it does nothing itself.</summary>
    public bool Trades { get; set; }

    /// <summary>The edits that the server told of.</summary>
    public GroundLedger Ground { get; } = new(new VoxelField(planet, chunksMax: 1));

    /// <summary>The most ticks between two snapshots with more applied inputs. A test may reset it.</summary>
    public uint LongestGap { get; set; }

    public int Snapshots { get; private set; }

    public int Welcomes { get; private set; }

    public bool WasToldToWait { get; private set; }

    /// <summary>The other players that the server shows.</summary>
    public IEnumerable<AvatarState> AvatarsSeen => _primary is { } primary ? WorldOf(primary.Connection).Avatars.ToArray() : [];

    public int Switches { get; private set; }

    public int Losses { get; private set; }

    public int Made => _inputs.Count;

    /// <summary>The input of a sequence, as it was made.</summary>
    public PlayerInput Input(uint sequence) => _inputs[(int)sequence - 1];

    public bool Playing => _primary is not null && mesh.Tick - _heardTick < 45;

    public bool Stopped { get; set; }

    private readonly Dictionary<uint, Inventory> _inventoryAt = [];

    public void Step()
    {
        while (_chat is not null && _chat.TryTakeHeard(out var line))
            Heard.Add(line);
        if (_primary is null && mesh.Tick >= _joinAfterTick)
            Join();
        for (var i = 0; i < InputsPerTick && !Stopped && _inputs.Count - SafeMax < ProtocolLimits.InputsOutstandingMax - 1; i++)
            _inputs.Add(Behaviour((uint)_inputs.Count + 1));
        if (_primary is not { } primary || Last.Tick == 0)
            return;

        var first = Last.AppliedInput + 1;
        var waiting = _inputs.Skip((int)first - 1).Take(ProtocolLimits.InputsPerPacketMax).ToArray();
        if (waiting.Length == 0)
            return;

        var buffer = new byte[InputPacket.SizeMax];
        var length = new InputPacket(_seen, QuantisedPose.Standing, first, waiting).Write(buffer);
        for (var i = 0; i < PacketsPerTick; i++)
            mesh.ToServer(primary.Node, primary.Connection, buffer[..length]);
    }

    /// <summary>All connections end without a goodbye, as when the network is gone for a while.</summary>
    public void LoseEverything()
    {
        foreach (var (node, connection) in _connections.Values)
            mesh.Disconnect(node, connection);
        _connections.Clear();
        _primary = null;
        _joinAfterTick = mesh.Tick + 90;
        Losses++;
    }

    public void Leave()
    {
        Stopped = true;
        mesh.ToServer(_primary!.Value.Node, _primary.Value.Connection, [(byte)MessageKind.Leave]);
    }

    public List<ChatLine> Heard { get; } = [];

    /// <summary>From now on it chats with the SDK's code. Otherwise it chats like a client without numbered chat.</summary>
    public void UseSdkChat() => _chat = new ChatChannel(message => mesh.ToServer(_primary!.Value.Node, _primary.Value.Connection, message.ToArray()));

    public bool Say(string text)
    {
        if (_chat is not null)
            return _chat.Say(text, Now);

        var buffer = new byte[Contracts.Protocol.Say.SizeMax];
        mesh.ToServer(_primary!.Value.Node, _primary.Value.Connection, buffer[..new Say(text).Write(buffer)]);
        return true;
    }

    private TimeSpan Now => TimeSpan.FromSeconds((double)mesh.Tick / ProtocolLimits.TickRate);

    public void Receive(OneThreadMesh.Node node, int connection, byte[] bytes)
    {
        if (!_connections.ContainsValue((node, connection)))
            return;

        WasToldToWait |= bytes is [(byte)MessageKind.Wait];
        if (NumberedLine.TryRead(bytes, out var numbered))
        {
            Assert.NotNull(_chat);
            _chat.Hear(numbered, Now);
        }
        else if (_chat is not null && ChatLine.TryRead(bytes, out var plain))
        {
            _chat.Hear(plain, id, isFromPrimary: _primary == (node, connection), Now);
        }
        else if (Welcome.TryRead(bytes, out var welcome))
        {
            Welcomes++;
            Follow(node, connection, welcome.PlayerEpoch, welcome.RegionEpoch, welcome.Region, welcome.AppliedInput, welcome.Tick, null);
        }
        else if (WorldOf(connection).TryRead(bytes, out var snapshot) &&
            Follow(node, connection, snapshot.PlayerEpoch, snapshot.RegionEpoch, snapshot.Region, snapshot.AppliedInput, snapshot.Tick, snapshot))
        {
            Snapshots++;
            if (snapshot.AppliedInput > _applied.Input)
                (LongestGap, _applied) = (Math.Max(LongestGap, mesh.Tick - _applied.Tick), (snapshot.AppliedInput, mesh.Tick));
            EntitiesSeen = WorldOf(connection).Avatars.Length;
            _seen = _seen.With(snapshot.Tick);
            _chat?.OnSnapshot(Now);
            _inventoryAt[snapshot.AppliedInput] = snapshot.Inventory;
            if (snapshot.SafeInput > SafeMax)
            {
                SafeMax = snapshot.SafeInput;
                SafeInventory = _inventoryAt.TryGetValue(SafeMax, out var inventory) ? inventory : null;
            }
        }
        else if (_primary != (node, connection))
        {
            return;
        }
        else if (ActionAnswer.TryRead(bytes, out var answer))
        {
            Answers[answer.Sequence] = answer;
        }
        else if (TradeOffer.TryRead(bytes, out var offer))
        {
            Offers.Add(offer);
        }
        else if (ChatLine.TryRead(bytes, out var line))
        {
            Heard.Add(line);
        }
        else if (GroundDelta.TryRead(bytes, out var delta))
        {
            Assert.True(Ground.TryTake(delta.Chunk, delta.Stamp, delta.IsChange, delta.Delta), $"{mesh.At}: {id} cannot use the edits of {delta.Chunk}");
        }
    }

    public void Offered(OfferStandby offer)
    {
        var node = mesh.Servers[offer.Server];
        if (_connections.TryGetValue(offer.Server, out var existing) && existing.Node == node)
            return;

        var ticket = new Ticket(id, offer.Session, DateTimeOffset.MaxValue, Guid.NewGuid(), default, true, offer.Server, "x");
        _connections[offer.Server] = (node, mesh.Connect(offer.Server, this, ticket, ConnectReason.Standby));
    }

    public void Disconnected(OneThreadMesh.Node node, int connection, DenyReason reason)
    {
        if (_connections.TryGetValue(node.Name, out var known) && known == (node, connection))
            _connections.Remove(node.Name);
        if (_primary != (node, connection))
            return;

        _primary = null;
        Denied = reason;
        _joinAfterTick = mesh.Tick + 20;
        Stopped |= reason is DenyReason.Left or DenyReason.Misconduct;
    }

    public void ServerDied(OneThreadMesh.Node node)
    {
        if (!_connections.Remove(node.Name, out var known) || _primary != known)
            return;

        Losses++;
        _primary = null;
        _joinAfterTick = mesh.Tick + 300; // the stand-by connections come first
    }

    private SeenWorld WorldOf(int connection)
    {
        if (!_worlds.TryGetValue(connection, out var world))
            _worlds.Add(connection, world = new SeenWorld());
        return world;
    }

    private void Join()
    {
        if (Stopped)
            return;

        _joinAfterTick = mesh.Tick + 40;
        var holder = mesh.Servers.Values.FirstOrDefault(node => node.Alive && node.Simulation.Status.Present.ContainsKey(id));
        var region = mesh.RowOf(id)?.Region ?? Contracts.Space.RegionId.At(planet.SpawnPlace(id));
        var name = holder?.Name ?? mesh.Regions.FirstOrDefault(view => view.Region.Overlaps(region))?.Owner;
        if (name is null || !mesh.Servers[name].Alive)
            return;

        foreach (var (node, connection) in _connections.Values.ToArray())
            mesh.Disconnect(node, connection);
        _connections.Clear();
        var ticket = new Ticket(id, ++_session, DateTimeOffset.MaxValue, Guid.NewGuid(), default, false, name, "x");
        var made = mesh.Connect(name, this, ticket, Last.Tick == 0 ? ConnectReason.Join : ConnectReason.Resume);
        _connections[name] = (mesh.Servers[name], made);
    }

    private bool Follow(
        OneThreadMesh.Node node, int connection, ulong playerEpoch, ulong regionEpoch, Contracts.Space.RegionId region, uint applied,
            uint tick, Snapshot? snapshot)
    {
        var isNewer = playerEpoch > Last.PlayerEpoch ||
            (playerEpoch == Last.PlayerEpoch && region.Overlaps(Last.Region) && regionEpoch >= Last.RegionEpoch);
        if (!isNewer)
            return false;

        // I2, I3: what was acknowledged stays applied, whoever acts now.
        Assert.True(applied >= SafeMax, $"{mesh.At}: {id} was told that input {SafeMax} is safe, and {node.Name} knows only {applied}");
        if (snapshot is { } now && applied == SafeMax && SafeInventory is { } safe && !Trades)
            Assert.True(HoldsAll(now.Inventory, safe), $"{mesh.At}: {id} had {safe.Total} safely, and {node.Name} gives {now.Inventory.Total}");

        if (snapshot is null || _primary != (node, connection))
            _chat?.Follow();
        if (_primary != (node, connection))
        {
            Switches++;
            _primary = (node, connection);
            _seen = default;
            Last = Last with { Tick = 0 };
            TellGround(node, connection);
        }
        else if (tick < Last.Tick)
        {
            return false;
        }

        _heardTick = mesh.Tick;
        Last = snapshot ?? Last with { Tick = tick, Region = region, RegionEpoch = regionEpoch, PlayerEpoch = playerEpoch, AppliedInput = applied };
        return true;
    }

    /// <summary>More can come without an input: what was asked for beyond a face.</summary>
    private static bool HoldsAll(Inventory now, in Inventory safe)
    {
        var holds = true;
        for (var i = 0; i < Inventory.ItemCount; i++)
            holds &= now[i] >= safe[i];
        return holds;
    }

    private void TellGround(OneThreadMesh.Node node, int connection)
    {
        var held = Ground.Chunks.Select(chunk => new GroundStamp(chunk, Ground.StampOf(chunk))).ToArray();
        var buffer = new byte[GroundHeld.SizeMax];
        mesh.ToServer(node, connection, buffer[..GroundHeld.Write(buffer, held)]);
    }
}
