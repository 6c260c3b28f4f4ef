using PlanetarySurvival.Client.Connections;
using PlanetarySurvival.Client.Snapshots;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Snapshots;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.Simulation.Tests.Scenarios;

/// <summary>The simulator's player, with scripted inputs and a record of what its client was told.</summary>
internal sealed class ScriptedPlayer : SimulatedPlayer
{
    private readonly Scenario _scenario;
    private readonly Dictionary<uint, Inventory> _inventoryAt = [];
    private readonly Dictionary<uint, PlayerInput> _inputs = [];
    private (uint Input, uint Tick) _applied;
    private Inventory? _safeInventory;
    private bool _usesSdkChat;

    public ScriptedPlayer(Scenario scenario, WholeMesh mesh, ulong id) : base(mesh, id, Role.Digger)
    {
        _scenario = scenario;
        Client.Heard += Heard.Add;
        Client.TradeOffered += Offers.Add;
        Ground = new TerrainLedger(new VoxelField(scenario.Planet, chunksMax: 1));
    }

    /// <summary>Makes the input of a sequence.</summary>
    public Func<uint, PlayerInput> Behaviour { get; set; } = _ => default;

    public int InputsPerStep { get; set; } = 1;

    /// <summary>Released SDKs send four while their server is behind.</summary>
    public int PacketsPerTick { get; set; } = 1;

    /// <summary>Whether what it carries may go while it does nothing itself.</summary>
    public bool Trades { get; set; }

    /// <summary>Why the server ended the connection, if it did.</summary>
    public DenyReason Denied { get; private set; }

    /// <summary>The same for its last connection of any kind.</summary>
    public DenyReason LastDenied { get; private set; }

    public BodyState[] BodiesSeen => Primary?.World.Bodies.ToArray() ?? [];

    public AvatarState[] AvatarsSeen => Primary?.World.Avatars.ToArray() ?? [];

    public uint SafeMax { get; private set; }

    /// <summary>By the input's sequence; a later answer to the same input counts.</summary>
    public SortedList<uint, ActionAnswer> Answers { get; } = [];

    public List<TradeOffer> Offers { get; } = [];

    public List<ChatLine> Heard { get; } = [];

    public List<ReportAnswer> ReportAnswers { get; } = [];

    public TerrainLedger Ground { get; }

    /// <summary>The most ticks between two snapshots with more applied inputs. A test may reset it.</summary>
    public uint LongestGap { get; set; }

    public int Snapshots { get; private set; }

    public int Welcomes { get; private set; }

    public bool WasToldToWait { get; private set; }

    public int Losses { get; private set; }

    public int Made => (int)Inputs;

    protected override bool WantsToPlay => !IsDone;

    /// <summary>The input of a sequence, as it was made.</summary>
    public PlayerInput Input(uint sequence) => _inputs[sequence];

    public override void Step()
    {
        // A player that is done does not reconnect.
        if (IsDone)
            Gateway.UnreachableUntil = _scenario.Mesh.Time.Now + 1;
        for (var i = 0; i < InputsPerStep; i++)
            base.Step();
    }

    public override void LoseEverything(long microseconds = Timeline.Second)
    {
        Losses++;
        base.LoseEverything(microseconds);
    }

    /// <summary>The client notices at once that its server is gone.</summary>
    public void LoseServer()
    {
        Losses++;
        Primary!.Break();
    }

    public override int CopiesOf(MessageKind kind) => kind switch
    {
        MessageKind.Input => PacketsPerTick,
        MessageKind.ChatResume when !_usesSdkChat => 0,
        _ => 1,
    };

    public override void OnDenied(PlayerPath path, DenyReason reason)
    {
        Denied = path == Primary ? reason : Denied;
        LastDenied = reason;
        IsDone |= Denied is DenyReason.Left or DenyReason.Misconduct;
    }

    public void Leave()
    {
        IsDone = true;
        Client.Leave();
    }

    /// <summary>From now on it chats with the SDK's code. Otherwise it chats like a client without numbered chat.</summary>
    public void UseSdkChat() => _usesSdkChat = true;

    public bool Say(string text)
    {
        if (_usesSdkChat)
            return Client.Say(text);

        var buffer = new byte[Contracts.Protocol.Say.SizeMax];
        Primary!.Send(buffer.AsSpan(0, new Say(text).Write(buffer)), Delivery.Reliable);
        return true;
    }

    public void Report(PlayerReport report)
    {
        var buffer = new byte[PlayerReport.SizeMax];
        Primary!.Send(buffer.AsSpan(0, report.Write(buffer)), Delivery.Reliable);
    }

    public override void OnMessage(ServerConnection connection, ReadOnlySpan<byte> message, bool isMalformed)
    {
        base.OnMessage(connection, message, isMalformed);
        var kind = (MessageKind)message[0];
        WasToldToWait |= kind == MessageKind.Wait;
        Welcomes += kind == MessageKind.Welcome ? 1 : 0;
        if (ActionAnswer.TryRead(message, out var answer))
            Answers[answer.Sequence] = answer;
        else if (ReportAnswer.TryRead(message, out var reported))
            ReportAnswers.Add(reported);
        else if (connection == Primary && GroundDelta.TryRead(message, out var delta))
            Assert.True(Ground.TryTake(delta.Chunk, delta.Stamp, delta.IsChange, delta.Delta), $"{_scenario.At}: edits of {delta.Chunk}");
    }

    public override void OnSnapshotApplied(in Snapshot snapshot)
    {
        base.OnSnapshotApplied(snapshot);

        // An isolated player was logged out, and its inputs are numbered anew.
        if (LastDenied == DenyReason.Isolated && Last.AppliedInput < SafeMax)
        {
            SafeMax = 0;
            _safeInventory = null;
        }

        // More can come without an input: what was asked for beyond a border.
        Assert.True(Last.AppliedInput >= SafeMax, $"{_scenario.At}: {Name} has lost the acknowledged input {SafeMax}");
        for (var i = 0; i < Inventory.ItemCount && Last.AppliedInput == SafeMax && !Trades && _safeInventory is { } safe; i++)
            Assert.True(Last.Inventory[i] >= safe[i], $"{_scenario.At}: {Name} has lost acknowledged items");

        Snapshots++;
        _inventoryAt[Last.AppliedInput] = Last.Inventory;
        if (Last.AppliedInput > _applied.Input)
        {
            LongestGap = Math.Max(LongestGap, _scenario.Tick - _applied.Tick);
            _applied = (Last.AppliedInput, _scenario.Tick);
        }

        if (Last.SafeInput > SafeMax)
            _safeInventory = _inventoryAt.TryGetValue(SafeMax = Last.SafeInput, out var inventory) ? inventory : null;
    }

    protected override PlayerInput NextInput() => _inputs[Inputs + 1] = Behaviour(Inputs + 1);
}
