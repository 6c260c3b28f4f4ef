using System.Numerics;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Snapshots;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Contracts.Tickets;
using PlanetarySurvival.Contracts.Transport;

namespace PlanetarySurvival.Contracts.Tests.Protocol;

/// <summary>
/// One example of each message. Their bytes lie in <c>Golden</c> beside these tests and, as hex, in <c>docs/protocol.md</c>.
/// </summary>
internal static class Samples
{
    /// <summary>A secret as long as a real one.</summary>
    public const string Secret = "a secret of the examples";

    public static readonly PlayerId Player = new(0x0123_4567_89ab_cdef);

    public static readonly RegionId Region = new(0, -1, 3, 0);

    public static readonly byte[] FakeTicket = [0xca, 0xfe, 0xba, 0xbe];

    /// <summary>00 01 02 … 1f.</summary>
    public static readonly TicketSecret TicketSecret = TicketSecret.From([.. Enumerable.Range(0, TicketSecret.Size).Select(i => (byte)i)]);

    public static readonly PlayerInput[] Inputs =
    [
        new(0, 127, 16384, -256, PlayerButtons.Run),
        new(-127, 64, 16400, 0, PlayerButtons.Jump | PlayerButtons.Gather, new(PlayerActionKind.Dig, Hand.Right, Material.Stone, 24, 1024, -512, 2048, 0)),
    ];

    public static readonly EntityTraits[] Others =
    [
        EntityTraits.Avatar(new PlayerId(2)), new(EntityKind.Box, 3, Material.Iron, 10, 20, 30),
    ];

    public static readonly EntityFrame[] Frames =
    [
        new(new GridPlace(1_000_000, -1, 4_000_000), 2048, true, QuantisedPose.Standing with { Fingers = 0xf_0000_000f }),
        new(new GridPlace(1_000_500, 250, 4_000_000), 3u << 30 | 511 << 20 | 512 << 10 | 600, false, default),
    ];

    public static readonly Snapshot Snapshot = new(
        90, Region, 5, 7, 41, 40, new PlayerBody(new Vector3(1998.5f, 0.25f, 12), new Vector3(0, -1, 4), BodyFlags.OnGround, 30, 200), Carried(),
        new Progress(600, 0b11));

    /// <summary>Five ticks later: the player has made an iron plate.</summary>
    public static readonly Snapshot SnapshotAfter = Snapshot with
    {
        Tick = 95,
        AppliedInput = 46,
        SafeInput = 45,
        Inventory = Carried(iron: 3992, plates: 1),
        Progress = new Progress(602, 0b11),
    };

    public static readonly EntityFrame[] FramesAfter =
    [
        Frames[0] with { Place = new GridPlace(1_000_500, -1, 4_000_000), Pose = Frames[0].Pose with { Right = Frames[0].Pose.Right with { Y = 525 } } },
        Frames[1] with { Turn = 3u << 30 | 512 << 20 | 512 << 10 | 873 },
    ];

    /// <summary>Five ticks later: the player has gone on to the bit, the avatar nearly, and of the box's rotation another part is the largest.</summary>
    public static readonly Snapshot SnapshotLater = SnapshotAfter with
    {
        Tick = 100,
        AppliedInput = 50,
        SafeInput = 48,
        Body = Snapshot.Body with { Position = Snapshot.Body.Position + Snapshot.Body.Velocity * (5 * (1f / ProtocolLimits.TickRate)) },
    };

    public static readonly EntityFrame[] FramesLater =
    [
        FramesAfter[0] with { Place = new GridPlace(1_001_003, -1, 4_000_000) },
        Frames[1] with { Turn = 945 << 20 | 512 << 10 | 513 },
    ];

    public static readonly Welcome Welcome = new(
        89, Region, 5, 7, 40, Player, new Guid("00112233-4455-6677-8899-aabbccddeeff"), 20261123, 8000, "game-server-1");

    public static readonly StandbyOffer StandbyOffer = new("game-server-2", "127.0.0.1", 7797, TicketSecret, FakeTicket);

    public static readonly Ticket Ticket = new(
        Player, 3, DateTimeOffset.FromUnixTimeMilliseconds(1_795_437_030_000), new Guid("ffeeddcc-bbaa-9988-7766-554433221100"), TicketSecret, true,
        "game-server-2", "Ada")
    {
        Login = new Guid("00112233-4455-6677-8899-aabbccddeeff"),
    };

    public static readonly ActionAnswer ActionAnswer = new(42, ActionRefusal.None, 3, 0, Iron(64), Carried());

    public static readonly GroundStamp[] GroundHeld = [new(new ChunkId(-1, 320, 2), 0x0500_0000_0000_0007), new(new ChunkId(0, 320, 2), 9)];

    // An edit of one voxel: dug to the density of -24.
    public static readonly byte[] FakeDelta = [1, 1, 0, 0, 0, 1, 0, 73, 28, 2, 0, 0, 0, 0, 0, 0, 0, 232, 2, 0];

    public static readonly ChatLine ChatLine = new(Player, "Ada", "Grüße");

    public static readonly TradeOffer TradeOffer = new(Player, new Goods(Material.Iron, 2), new Goods(new Item(18), 3), IsDone: false);

    /// <summary>By the name under which the document and the golden file have it.</summary>
    /// <remarks>Built on first use: <see cref="Sealed"/> is initialized from this class, so this class's initializer must not read it.</remarks>
    public static IReadOnlyDictionary<string, byte[]> Messages => field ??= new Dictionary<string, byte[]>
    {
        ["ConnectRequest"] = Sealed.Request,
        ["ConnectChallenge"] = Sealed.Challenge,
        ["ConnectAccepted"] = Sealed.Accepted,
        ["ConnectRefused"] = Written(buffer => new ConnectRefused(5, Sealed.ClientNonce, DenyReason.Full).Write(buffer)),
        ["FromClient"] = Sealed.FromClient,
        ["FromServer"] = Sealed.FromServer,
        ["Input"] = Written(buffer => new InputPacket(new SnapshotsSeen(90, 0b1011), QuantisedPose.Standing, 41, Inputs).Write(buffer)),
        ["InputRun"] = Written(buffer => InputRun.Write(
            buffer, new SnapshotsSeen(90, 0b1011), 41, Inputs, QuantisedPose.Standing,
            _ => new ActionContext(QuantisedPose.Standing, new ActionView(88.5).With(2, 3), default))),
        ["ExtensionsOffered"] = Written(buffer => new ExtensionList(IsAnswer: false, ProtocolExtensions.InputRuns).Write(buffer)),
        ["ServerStatus"] = Written(buffer => new ServerStatus(90, 45, IsLinkLimited: true).Write(buffer)),
        ["DatagramReceipt"] = Written(buffer => new DatagramReceipt(300, 0b1011, 5000).Write(buffer)),
        ["DownlinkHint"] = Written(buffer => new DownlinkHint(20_000).Write(buffer)),
        ["PlayerReport"] = Written(buffer => new PlayerReport(0x0a0b0c0d, new PlayerId(77), "spam").Write(buffer)),
        ["ReportAnswer"] = Written(buffer => new ReportAnswer(0x0a0b0c0d, ReportOutcome.Stored).Write(buffer)),
        ["Leave"] = [(byte)MessageKind.Leave],
        ["Snapshot"] = Written(WriteSnapshot),
        ["SnapshotChange"] = Written(buffer => WriteSnapshotChange(buffer, SnapshotAfter, FramesAfter, EntityChange.Changes, Snapshot, Frames, Frames)),
        ["SnapshotGoesOn"] = Written(buffer => WriteSnapshotChange(
            buffer, SnapshotLater, FramesLater, EntityChange.GoesOn, SnapshotAfter, FramesAfter, Frames)),
        ["Welcome"] = Written(buffer => Welcome.Write(buffer)),
        ["StandbyOffer"] = Written(buffer => StandbyOffer.Write(buffer)),
        ["Wait"] = [(byte)MessageKind.Wait],
        ["Say"] = Written(buffer => new Say("Grüße").Write(buffer)),
        ["GroundHeld"] = Written(buffer => Contracts.Protocol.GroundHeld.Write(buffer, GroundHeld)),
        ["ActionAnswer"] = Written(buffer => ActionAnswer.Write(buffer)),
        ["GroundDelta"] = Written(buffer => new GroundDelta(GroundHeld[0].Chunk, GroundHeld[0].Stamp, true, FakeDelta).Write(buffer)),
        ["ChatLine"] = Written(buffer => ChatLine.Write(buffer)),
        ["ChatResume"] = Written(buffer => new ChatResume(5000).Write(buffer)),
        ["NumberedSay"] = Written(buffer => new NumberedSay(0x0a0b0c0d, 2, "Grüße").Write(buffer)),
        ["NumberedLine"] = Written(buffer => new NumberedLine(0x0a0b0c0d, 2, ChatLine).Write(buffer)),
        ["TradeOffer"] = Written(buffer => TradeOffer.Write(buffer)),
        ["PlanetHello"] = Written(buffer => new PlanetHello(0x0a0b0c0d).Write(buffer)),
        ["ServerTime"] = Written(buffer => new ServerTime(0x0a0b0c0d).Write(buffer)),
        ["StructuresHeld"] = Written(buffer => StructuresHeld.Write(buffer, 7, [(new(0, 244, -1), new(StructureDigest.Hash(Placed), 0))])),
        ["StructureUpdates"] = [(byte)MessageKind.StructureUpdates, 7, 0, .. Placed],
        ["PlantedKinds"] = Written(buffer => new PlantedKinds(6).Write(buffer)),
        ["GameHello"] = Written(buffer => new GameHello("Survival").Write(buffer)),
        ["ComponentUpdates"] = Written(WriteComponents),
        ["Ticket"] = Written(buffer => Ticket.Write(buffer)),
    };

    /// <summary>Whether the bytes are read as that message, with the buffers that a receiver has.</summary>
    public static bool TryRead(string name, ReadOnlySpan<byte> bytes)
    {
        Span<PlayerInput> inputs = stackalloc PlayerInput[ProtocolLimits.InputsPerPacketMax];
        return name switch
        {
            "ConnectRequest" => ConnectRequest.TryRead(bytes, out _),
            "ConnectChallenge" => ConnectChallenge.TryRead(bytes, out _),
            "ConnectAccepted" => ConnectAccepted.TryRead(bytes, out _),
            "ConnectRefused" => ConnectRefused.TryRead(bytes, out _),
            "FromClient" => Sealed.Server().Receive(bytes, default, 0) == DatagramFate.Taken,
            "FromServer" => Sealed.Client().Receive(bytes, default, 0) == DatagramFate.Taken,
            "Input" => InputPacket.TryRead(bytes, inputs, out _),
            "InputRun" => InputRun.TryRead(bytes, new PlayerInput[InputRun.InputsMax], out _),
            "ExtensionsOffered" => ExtensionList.TryRead(bytes, out var list) && !list.IsAnswer,
            "DownlinkHint" => DownlinkHint.TryRead(bytes, out _),
            "PlayerReport" => PlayerReport.TryRead(bytes, out _),
            "ReportAnswer" => ReportAnswer.TryRead(bytes, out _),
            "ServerStatus" => ServerStatus.TryRead(bytes, out _),
            "DatagramReceipt" => DatagramReceipt.TryRead(bytes, out _),
            "Snapshot" or "SnapshotChange" or "SnapshotGoesOn" => TryReadSnapshot(bytes, out _, []),
            "Welcome" => Welcome.TryRead(bytes, out _),
            "StandbyOffer" => StandbyOffer.TryRead(bytes, out _),
            "Say" => Say.TryRead(bytes, out _),
            "GroundHeld" => Contracts.Protocol.GroundHeld.TryRead(bytes, new GroundStamp[ProtocolLimits.GroundChunksMax], out _),
            "ActionAnswer" => ActionAnswer.TryRead(bytes, out _),
            "GroundDelta" => GroundDelta.TryRead(bytes, out _),
            "ChatLine" => ChatLine.TryRead(bytes, out _),
            "ChatResume" => ChatResume.TryRead(bytes, out _),
            "NumberedSay" => NumberedSay.TryRead(bytes, out _),
            "NumberedLine" => NumberedLine.TryRead(bytes, out _),
            "TradeOffer" => TradeOffer.TryRead(bytes, out _),
            "PlanetHello" => PlanetHello.TryRead(bytes, out _),
            "ServerTime" => ServerTime.TryRead(bytes, out _),
            "PlantedKinds" => PlantedKinds.TryRead(bytes, out _),
            "StructuresHeld" => StructuresHeld.TryRead(bytes, out _, new (StructureCell, StructureDigest)[StructuresHeld.CellsMax], out _),
            "StructureUpdates" => StructureUpdates.TryRead(bytes, out _, out _),
            "GameHello" => GameHello.TryRead(bytes, out _),
            "ComponentUpdates" => TryReadOneUpdate(bytes),
            "Ticket" => Ticket.TryRead(bytes, out _),
            "Leave" or "Wait" => bytes.Length == 1,
            _ => throw new ArgumentException($"There is no message {name}.", nameof(name)),
        };
    }

    private static byte[] Placed => Written(buffer =>
    {
        var writer = new WireWriter(buffer);
        var traits = new EntityTraits(EntityKind.Box, 9, new Item(64), 50, 100, 50, new PlayerId(77));
        new StructureEntry { Traits = traits, Place = new(500, 4_000_000, -500), Turn = 0xe0080200 }.Write(ref writer);
        return writer.Length;
    });

    private static int WriteComponents(Span<byte> buffer)
    {
        var writer = new WireWriter(buffer);
        var bag = default(Bag).With(new ItemId(256), 2);
        writer.Byte((byte)MessageKind.ComponentUpdates);
        new ComponentUpdate
        {
            Id = Player.Value,
            IsPlayer = true,
            Components = [1, 4, 8, 0, 0, 0],
            Bag = bag
        }.Write(ref writer);
        return writer.Length;
    }

    private static bool TryReadOneUpdate(ReadOnlySpan<byte> bytes)
    {
        var reader = new WireReader(bytes);
        var kind = (MessageKind)reader.Byte();
        ComponentUpdate.Read(ref reader);
        return reader.Complete && kind == MessageKind.ComponentUpdates;
    }

    /// <summary>Reads a snapshot with the memory of a client that has the examples before it.</summary>
    public static bool TryReadSnapshot(ReadOnlySpan<byte> bytes, out Snapshot own, List<(int Slot, EntityTraits Traits, EntityFrame Frame)> others)
    {
        own = default;
        var reader = new SnapshotReader(bytes);
        if (reader.KnownTick != 0 && Known(reader.KnownTick) is null)
            return false;

        own = reader.Own(reader.KnownTick == 0 ? default : reader.KnownTick == Snapshot.Tick ? Snapshot : SnapshotAfter);
        while (reader.TryNext(out var slot, out var change, out var age))
        {
            var row = slot == 0 ? 0 : 1;
            var (traits, frame) = (Others[row], default(EntityFrame));
            if (change == EntityChange.Appears)
                frame = reader.Whole(out traits);
            else if (change == EntityChange.Vanishes)
                traits = default;
            else if (Known(reader.Tick - age) is { } then && (change == EntityChange.GoesOn ? Known(reader.Tick - 2 * age) : then) is { } earlier)
                frame = reader.Change(traits.Kind, then[row], earlier[row]);
            else
                return false;
            others.Add((slot, traits, frame));
        }

        return reader.Complete;
    }

    private static EntityFrame[]? Known(uint tick) => tick == Snapshot.Tick ? Frames : tick == SnapshotAfter.Tick ? FramesAfter : null;

    private static int WriteSnapshot(Span<byte> buffer)
    {
        var writer = new SnapshotWriter(buffer, Snapshot, default);
        writer.Appear(0, Others[0], Frames[0]);
        writer.Vanish(1);
        writer.Appear(4, Others[1], Frames[1]);
        return writer.Finish();
    }

    private static int WriteSnapshotChange(
        Span<byte> buffer, in Snapshot own, EntityFrame[] now, EntityChange change, in Snapshot known, EntityFrame[] then, EntityFrame[] earlier)
    {
        var writer = new SnapshotWriter(buffer, own, known);
        Span<byte> code = stackalloc byte[EntityCode.BytesMax];
        foreach (var (slot, row) in new[] { (0, 0), (4, 1) })
        {
            var bits = new BitWriter(code);
            EntityCode.WriteChange(ref bits, Others[row].Kind, then[row], earlier[row], now[row]);
            var length = bits.Bits;
            bits.Finish();
            writer.Copy(slot, change, (int)(own.Tick - known.Tick), code, length);
        }

        return writer.Finish();
    }

    private delegate int Writer(Span<byte> buffer);

    private static byte[] Written(Writer write)
    {
        var buffer = new byte[ProtocolLimits.DatagramBytesMax];
        return buffer[..write(buffer)];
    }

    private static Inventory Iron(uint units)
    {
        var inventory = new Inventory();
        inventory[(int)Material.Iron] = units;
        return inventory;
    }

    private static Inventory Carried(uint iron = 4000, uint plates = 0)
    {
        var inventory = new Inventory();
        inventory[(int)Material.Stone] = 1;
        inventory[(int)Material.Sand] = 20;
        inventory[(int)Material.Soil] = 300;
        inventory[(int)Material.Iron] = iron;
        inventory[(int)Material.Titanium] = 5;
        inventory[18] = plates;
        return inventory;
    }
}
