using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Snapshots;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Contracts.Transport;
using PlanetarySurvival.World;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Crafting;
using PlanetarySurvival.World.Edits;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.Client.Tests.Stages;

/// <summary>What a server knows of the one player of a stage; copied from server to server.</summary>
internal sealed class TestPlayer
{
    public ulong PlayerEpoch { get; set; } = 1;

    public ulong RegionEpoch { get; set; } = 1;

    public RegionId Region { get; set; }

    public uint Applied { get; set; }

    public uint Safe { get; set; }

    public PlayerBody Body;

    public Inventory Inventory;

    public Progress Progress;

    /// <summary>Null as without that extension.</summary>
    public byte? TeleportCount { get; set; }

    /// <summary>The inputs that made this state, in order: the first has sequence 1.</summary>
    public List<PlayerInput> History { get; init; } = [];

    public TestPlayer Copy() => new()
    {
        PlayerEpoch = PlayerEpoch,
        RegionEpoch = RegionEpoch,
        Region = Region,
        Applied = Applied,
        Safe = Safe,
        Body = Body,
        Inventory = Inventory,
        Progress = Progress,
        History = [.. History],
    };
}

/// <summary>A small server for one player that speaks plain protocol 5 over a real socket, ticked by the stage.</summary>
internal sealed class TestGameServer : IDisposable
{
    public const ulong Seed = 20261123;
    public const int RadiusMetres = 8000;
    public static readonly Planet Planet = new(Seed, RadiusMetres);

    private readonly PlayerInput[] _read = new PlayerInput[ProtocolLimits.InputsPerPacketMax];
    private readonly VoxelField _field = new(Planet);
    private readonly byte[] _buffer = new byte[2048];
    private readonly SortedDictionary<uint, PlayerInput> _waiting = [];
    private readonly TestListener _listener;
    private readonly PlayerId _player;
    private uint _tick = 1;
    private ulong _stamp;
    private int _inputPackets;
    private int _snapshots;

    public TestGameServer(string name, PlayerId player, int port = 0)
    {
        (Name, _player) = (name, player);
        _listener = new TestListener(name, Incarnation, port) { Asked = Reasons.Add, Connected = Welcome, Received = Take };
    }

    public string Name { get; }

    public ushort Port => _listener.Port;

    public Guid Incarnation { get; } = Guid.NewGuid();

    /// <summary>The player that this server acts for; null if it only stands by.</summary>
    public TestPlayer? Acting { get; set; }

    /// <summary>A player that joins begins with this.</summary>
    public Func<TestPlayer>? Begin { get; set; }

    public SealedConnection? Peer => _listener.Peer;

    public List<ConnectReason> Reasons { get; } = [];

    public DenyReason? Deny
    {
        get => _listener.Deny;
        set => _listener.Deny = value;
    }

    public bool LeaveSeen { get; private set; }

    /// <summary>Whether a player who left begins anew with <see cref="Begin"/>, as from its database row.</summary>
    public bool ForgetsWhoLeaves { get; init; }

    /// <summary>Every nth input packet is lost; 0 loses none.</summary>
    public int LoseInputsEvery { get; set; }

    /// <summary>Players in the far tier, from id 1000 on. They stand 20 m from the client's player.</summary>
    public int FarPlayers { get; set; }

    /// <summary>Every nth snapshot is lost; 0 loses none.</summary>
    public int LoseSnapshotsEvery { get; set; }

    /// <summary>Whether snapshots leave only in odd ticks.</summary>
    public bool SkipsEvenTicks { get; set; }

    /// <summary>The other player whom its snapshots show.</summary>
    public PlayerId Shown { get; set; } = new(77);

    /// <summary>Whether the server answers pings but sends nothing of its own.</summary>
    public bool Mute { get; set; }

    /// <summary>Whether applied inputs become safe at once.</summary>
    public bool MakesSafe { get; set; } = true;

    /// <summary>Whether the answer to an action leaves; or dies with the server.</summary>
    public bool AnswersActions { get; set; } = true;

    /// <summary>What actions are answered with.</summary>
    public ActionRefusal Refusal { get; set; }

    /// <summary>Which edited chunks the client said it has, each time that it began to follow this server.</summary>
    public List<GroundStamp[]> GroundTold { get; } = [];

    public List<string> GamesNamed { get; } = [];

    /// <summary>The chat messages that the client sent.</summary>
    public List<byte[]> Chat { get; } = [];

    public List<byte[]> Tails { get; } = [];

    /// <summary>The last message of each kind that left, to be spoilt.</summary>
    public Dictionary<MessageKind, byte[]> Sent { get; } = [];

    /// <summary>The ground as this server has it.</summary>
    public VoxelField Field => _field;

    public uint SnapshotTickSeen { get; private set; }

    public static TestPlayer AtSpawn(PlayerId player)
    {
        var place = Planet.SpawnPlace(player);
        var region = RegionId.At(place);
        return new TestPlayer { Region = region, Body = new PlayerBody { Position = place.RelativeTo(region.Origin) } };
    }

    public void Tick()
    {
        if (!_listener.IsOpen)
            return;

        _listener.Receive(_tick * 1_000_000L / ProtocolLimits.TickRate);
        if (Acting is { } player)
        {
            ApplyInputs(player);
            SendSnapshot(player);
        }

        _tick++;
        _listener.Update();
    }

    /// <summary>Begins to act and says so over the connection that stands.</summary>
    public void TakeOver(TestPlayer player)
    {
        Acting = player;
        _waiting.Clear();
        SendWelcome(player, _player);
    }

    /// <summary>A welcome that is meant for somebody else.</summary>
    public void SendWelcomeTo(PlayerId stranger) => SendWelcome(Acting!, stranger);

    public void Offer(TestGameServer other)
    {
        var (ticket, secret) = TestListener.Ticket(other.Name, _player, standby: true);
        SendReliable(new StandbyOffer(other.Name, "127.0.0.1", other.Port, secret, ticket).Write(_buffer));
    }

    /// <summary>Takes a ball of ground away and tells the client.</summary>
    public void Dig(WorldPosition place, float radiusMetres)
    {
        var gained = default(MaterialAmounts);
        Span<ChunkId> changed = stackalloc ChunkId[TerrainBrush.ChunksMax];
        Assert.True(TerrainBrush.TrySphere(place, (int)(radiusMetres * WorldPosition.UnitsPerMetre), out var brush));
        var outcome = TerrainEdits.Dig(_field, brush, 255, ref gained, changed);
        Assert.True(outcome.Chunks > 0, "There is nothing to dig.");
        var delta = new byte[ProtocolLimits.GroundBytesMax];
        var message = new byte[GroundDelta.SizeMax];
        foreach (var chunk in changed[..outcome.Chunks])
        {
            var length = _field.EncodeDelta(chunk, delta);
            length = new GroundDelta(chunk, ++_stamp, isChange: false, delta.AsSpan(0, length)).Write(message);
            Sent[MessageKind.GroundDelta] = message[..length];
            _listener.Send(message.AsSpan(0, length), Delivery.Bulk);
        }
    }

    public void SendWait()
    {
        _buffer[0] = (byte)MessageKind.Wait;
        SendReliable(1);
    }

    public void SendRaw(byte[] bytes, Delivery delivery = Delivery.Reliable) => _listener.Send(bytes, delivery);

    public void Disconnect(DenyReason reason) => _listener.Close(reason);

    /// <summary>As kill -9 does: nobody is told.</summary>
    public void Kill()
    {
        _listener.Dispose();
        Acting = null;
    }

    public void Dispose() => _listener.Dispose();

    private void Welcome(ConnectReason reason)
    {
        if (reason != ConnectReason.Standby)
            TakeOver(Acting ?? Begin!());
    }

    private void Take(byte[] message)
    {
        if (message is [(byte)MessageKind.Leave])
        {
            LeaveSeen = true;
            if (ForgetsWhoLeaves)
                Acting = null;
            Disconnect(DenyReason.Left);
            return;
        }

        if ((MessageKind)message[0] is MessageKind.Say or MessageKind.NumberedSay or MessageKind.ChatResume or MessageKind.PlayerReport)
        {
            Chat.Add(message);
            return;
        }

        if ((MessageKind)message[0] == MessageKind.ActionTail)
        {
            Tails.Add(message);
            return;
        }

        if ((MessageKind)message[0] == MessageKind.ExtensionsOffered)
            return;

        if (GameHello.TryRead(message, out var hello))
        {
            GamesNamed.Add(hello.Game);
            return;
        }

        var held = new GroundStamp[ProtocolLimits.GroundChunksMax];
        if (GroundHeld.TryRead(message, held, out var chunks))
        {
            GroundTold.Add(held[..chunks]);
            return;
        }

        if (++_inputPackets % Math.Max(LoseInputsEvery, 1) == 0 && LoseInputsEvery > 0)
            return;

        Assert.True(InputPacket.TryRead(message, _read, out var packet));
        SnapshotTickSeen = Math.Max(SnapshotTickSeen, packet.Seen.Tick);
        for (var i = 0; i < packet.Inputs.Length; i++)
            _waiting[packet.FirstSequence + (uint)i] = packet.Inputs[i];
    }

    // A few a tick, so that what waited during an interruption is caught up.
    private void ApplyInputs(TestPlayer player)
    {
        for (var count = 0; count < 8 && _waiting.Count > 0; count++)
        {
            var (sequence, input) = _waiting.First();
            if (sequence > player.Applied + 1)
                return;

            _waiting.Remove(sequence);
            if (sequence <= player.Applied)
                continue;

            PlayerStep.Apply(ref player.Body, ref player.Inventory, ref player.Progress, input, _field, player.Region.Origin);
            player.History.Add(input);
            player.Applied = sequence;
            var refusal = CraftRules.AreFor(input.Action.Kind)
                ? CraftRules.Apply(GameContent.Standard, input.Action, ref player.Inventory, ref player.Progress)
                : Refusal;
            if (input.Action.Kind != PlayerActionKind.None && AnswersActions)
                SendReliable(new ActionAnswer(sequence, refusal, 0, 0, default).Write(_buffer));
        }

        if (MakesSafe)
            player.Safe = player.Applied;
    }

    private void SendSnapshot(TestPlayer player)
    {
        if (Peer is null || Mute || (SkipsEvenTicks && _tick % 2 == 0) ||
            (++_snapshots % Math.Max(LoseSnapshotsEvery, 1) == 0 && LoseSnapshotsEvery > 0))
            return;

        var own = new Snapshot(
            _tick, player.Region, player.RegionEpoch, player.PlayerEpoch, player.Applied, player.Safe, player.Body, player.Inventory,
            player.Progress)
        {
            TeleportCount = player.TeleportCount,
        };
        var writer = new SnapshotWriter(_buffer, own, default);
        writer.Appear(0, EntityTraits.Avatar(Shown), new EntityFrame(new GridPlace(500, 1000, 1500), 0, true, QuantisedPose.Standing));
        var far = GridPlace.Of(WorldPosition.From(own.Region.Origin, own.Body.Position + new System.Numerics.Vector3(20, 0, 0)));
        var code = CoarseCode.Pack(new EntityFrame(far, 0, false, QuantisedPose.Standing));
        for (var number = (int)(_tick % 10); number < FarPlayers; number += 10)
            writer.Far(new FarEntry(number, FarChange.Appears, 1000 + (ulong)number, code));
        var length = writer.Finish();
        Sent[MessageKind.Snapshot] = _buffer[..length];
        _listener.Send(_buffer.AsSpan(0, length), Delivery.Unreliable);
    }

    private void SendWelcome(TestPlayer state, PlayerId player) => SendReliable(new Welcome(
        _tick, state.Region, state.RegionEpoch, state.PlayerEpoch, state.Applied, player, Incarnation, Seed, RadiusMetres, Name).Write(_buffer));

    private void SendReliable(int length)
    {
        Sent[(MessageKind)_buffer[0]] = _buffer[..length];
        _listener.Send(_buffer.AsSpan(0, length), Delivery.Reliable);
    }
}
