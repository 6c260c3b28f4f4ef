using PlanetarySurvival.Client.Chat;
using PlanetarySurvival.Client.Snapshots;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Simulation.Gameplay;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.Simulation.Tests.Scenarios;

/// <summary>The simulator's client, with a record of what it was told.</summary>
internal sealed class ScriptedPlayer : SimulatedPlayer
{
    private readonly Scenario _scenario;
    private readonly Dictionary<uint, Inventory> _inventoryAt = [];
    private (uint Input, uint Tick) _applied;
    private Inventory? _safeInventory;
    private ChatChannel? _chat;

    public ScriptedPlayer(Scenario scenario, WholeMesh mesh, ulong id) : base(mesh, id, Role.Digger)
    {
        _scenario = scenario;
        InputsPerStep = PacketsPerStepMax = 1;
        Behaviour = _ => default;
        Ground = new TerrainLedger(new VoxelField(scenario.Planet, chunksMax: 1));
    }

    /// <summary>Released SDKs send four while their server is behind.</summary>
    public int PacketsPerTick { get; set; } = 1;

    /// <summary>Whether what it carries may go while it does nothing itself.</summary>
    public bool Trades { get; set; }

    /// <summary>Why the server ended the connection, if it did.</summary>
    public DenyReason Denied { get; private set; }

    /// <summary>The same for its last connection of any kind.</summary>
    public DenyReason LastDenied { get; private set; }

    public BodyState[] BodiesSeen => Bodies.ToArray();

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

    private TimeSpan Now => TimeSpan.FromSeconds((double)_scenario.Tick / ProtocolLimits.TickRate);

    public override void Step()
    {
        while (_chat is not null && _chat.TryTakeHeard(out var line))
            Heard.Add(line);
        base.Step();
    }

    public override void LoseEverything(long microseconds = Timeline.Second)
    {
        Losses++;
        base.LoseEverything(microseconds);
    }

    public override void LoseServer()
    {
        Losses++;
        base.LoseServer();
    }

    public override void Ended(PlayerPath path, DenyReason reason)
    {
        Denied = path == Primary ? reason : Denied;
        LastDenied = reason;
        IsDone |= Denied is DenyReason.Left or DenyReason.Misconduct;
        base.Ended(path, reason);
    }

    public void Leave()
    {
        IsDone = true;
        Primary!.SendReliably([(byte)MessageKind.Leave]);
    }

    /// <summary>From now on it chats with the SDK's code. Otherwise it chats like a client without numbered chat.</summary>
    public void UseSdkChat() => _chat = new ChatChannel(message => Primary!.SendReliably(message.ToArray()));

    public bool Say(string text)
    {
        if (_chat is not null)
            return _chat.Say(text, Now);

        var buffer = new byte[Contracts.Protocol.Say.SizeMax];
        Primary!.SendReliably(buffer[..new Say(text).Write(buffer)]);
        return true;
    }

    public void Report(PlayerReport report)
    {
        var buffer = new byte[PlayerReport.SizeMax];
        Primary!.SendReliably(buffer[..report.Write(buffer)]);
    }

    protected override void Join()
    {
        if (!IsDone)
            base.Join();
    }

    protected override void Send(PlayerPath path, byte[] inputs)
    {
        for (var i = 0; i < PacketsPerTick; i++)
            base.Send(path, inputs);
    }

    protected override void Take(PlayerPath path, long leftAt, byte[] message)
    {
        if (!path.Server.IsAlive)
            return;

        var (former, tick) = (Primary, Last.Tick);
        base.Take(path, leftAt, message);
        var kind = (MessageKind)message[0];
        WasToldToWait |= kind == MessageKind.Wait;
        Welcomes += kind == MessageKind.Welcome ? 1 : 0;
        if (path == Primary && (path != former || kind == MessageKind.Welcome))
            _chat?.Follow();
        if (Primary != former)
            TellGround(path);

        if (NumberedLine.TryRead(message, out var numbered))
            _chat!.Hear(numbered, Now);
        else if (_chat is not null && path == Primary && ChatLine.TryRead(message, out var plain))
            _chat.Hear(plain, Now);
        else if (ActionAnswer.TryRead(message, out var answer))
            Answers[answer.Sequence] = answer;
        else if (ReportAnswer.TryRead(message, out var reported))
            ReportAnswers.Add(reported);
        else if (path != Primary)
            return;
        else if (kind == MessageKind.Snapshot && Last.Tick != tick)
            NoteSnapshot();
        else if (TradeOffer.TryRead(message, out var offer))
            Offers.Add(offer);
        else if (ChatLine.TryRead(message, out var line))
            Heard.Add(line);
        else if (GroundDelta.TryRead(message, out var delta))
            Assert.True(Ground.TryTake(delta.Chunk, delta.Stamp, delta.IsChange, delta.Delta), $"{_scenario.At}: edits of {delta.Chunk}");
    }

    private void NoteSnapshot()
    {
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
        _chat?.OnSnapshot(Now);
        _inventoryAt[Last.AppliedInput] = Last.Inventory;
        if (Last.AppliedInput > _applied.Input)
        {
            LongestGap = Math.Max(LongestGap, _scenario.Tick - _applied.Tick);
            _applied = (Last.AppliedInput, _scenario.Tick);
        }

        if (Last.SafeInput > SafeMax)
            _safeInventory = _inventoryAt.TryGetValue(SafeMax = Last.SafeInput, out var inventory) ? inventory : null;
    }

    private void TellGround(PlayerPath path)
    {
        var held = Ground.Chunks.Select(chunk => new GroundStamp(chunk, Ground.StampOf(chunk))).ToArray();
        var buffer = new byte[GroundHeld.SizeMax];
        path.SendReliably(buffer[..GroundHeld.Write(buffer, held)]);
    }
}
