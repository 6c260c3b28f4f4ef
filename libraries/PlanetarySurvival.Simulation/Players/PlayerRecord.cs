using PlanetarySurvival.Simulation.Regions;

namespace PlanetarySurvival.Simulation.Players;

/// <summary>All of a player that goes from server to server: in a transfer's commit and in the log to the replica.</summary>
/// <param name="Id">Who.</param>
/// <param name="Session">The newest login.</param>
/// <param name="Epoch">Of the authority over the player.</param>
/// <param name="Region">Whose origin the body is relative to.</param>
/// <param name="Body">Where the player stands and how it moves.</param>
/// <param name="Yaw">1/65536 turn.</param>
/// <param name="Pose">Head, hands and fingers.</param>
/// <param name="Inventory">What the player carries.</param>
/// <param name="Progress">What the player has learned.</param>
/// <param name="AppliedInput">Sequence of the last input in this state.</param>
/// <param name="LossCounted">The player's client was lost and that is counted.</param>
/// <param name="Name">At most 32 bytes of UTF-8.</param>
/// <remarks><code>
/// offset  size  field
///      0     8  Id
///      8     8  Session
///     16     8  Epoch
///     24     8  Region
///     32    28  Body
///     60     2  Yaw
///     62    35  Pose
///     97     4  Experience
///    101     8  Technologies
///    109     4  AppliedInput
///    113     1  Flags        1: LossCounted; 2: IsLoginAnnounced; 4 to 32: TeleportCount; 128: an extension follows;
///                            64, only in a log: the extension is that of the previous entry
///    114     n  Inventory    only what there is
///      .   1+n  Name
///      . 0/4+n  Extension
/// </code></remarks>
internal readonly record struct PlayerRecord(
    PlayerId Id, ulong Session, ulong Epoch, RegionId Region, PlayerBody Body, ushort Yaw, QuantisedPose Pose, Inventory Inventory,
    Progress Progress, uint AppliedInput, bool LossCounted, string Name)
{
    /// <summary>The largest record in bytes, without the bytes of its extension.</summary>
    public const int SizeMax = 119 + Inventory.SizeMax + ProtocolLimits.NameBytesMax;

    private const int LossCountedFlag = 1;
    private const int LoginAnnouncedFlag = 2;
    private const int TeleportsShift = 2;
    private const int SameExtensionFlag = 64;
    private const int ExtensionFlag = 128;

    public PlayerExtension Extension { get; init; }

    /// <inheritdoc cref="Player.IsLoginAnnounced"/>
    public bool IsLoginAnnounced { get; init; }

    public byte TeleportCount { get; init; }

    public WorldPosition Place => WorldPosition.From(Region.Origin, Body.Position);

    /// <summary>The same player in another region: where it stands stays.</summary>
    public PlayerRecord In(RegionId region) => region == Region ? this : this with
    {
        Region = region,
        Body = Body with { Position = WorldPosition.Rebase(Body.Position, Region.Origin, region.Origin) },
    };

    public void Write(ref WireWriter writer) => Write(ref writer, Extension.Bytes, isExtensionLogged: false);

    /// <summary>Writes the record with another extension, or only says that it is unchanged.</summary>
    public void Write(ref WireWriter writer, scoped ReadOnlySpan<byte> extension, bool isExtensionLogged)
    {
        var flag = extension.IsEmpty ? 0 : isExtensionLogged ? SameExtensionFlag : ExtensionFlag;
        writer.Put(Id).Put(Session).Put(Epoch).Put(Region);
        Body.Write(ref writer);
        writer.UInt16(Yaw);
        Pose.Write(ref writer);
        writer.Put(Progress.Experience).Put(Progress.Technologies).Put(AppliedInput);
        var marks = (LossCounted ? LossCountedFlag : 0) | (IsLoginAnnounced ? LoginAnnouncedFlag : 0) | TeleportCount << TeleportsShift;
        writer.Byte((byte)(flag | marks));
        Inventory.Write(ref writer);
        writer.Text(Name);
        if (flag != ExtensionFlag)
            return;

        writer.Int32(extension.Length);
        writer.Bytes(extension);
    }

    /// <param name="reader">At the record.</param>
    /// <param name="logged">The players as the log's previous entries left them.</param>
    public static PlayerRecord Read(ref WireReader reader, Dictionary<PlayerId, PlayerRecord>? logged = null)
    {
        var id = reader.Player();
        var session = reader.UInt64();
        var epoch = reader.UInt64();
        var region = reader.Region();
        if (id.IsNone)
            reader.Fail();

        var body = PlayerBody.Read(ref reader);
        var yaw = reader.UInt16();
        var pose = QuantisedPose.Read(ref reader);
        var progress = new Progress(reader.UInt32(), reader.UInt64());
        var (appliedInput, flags, inventory) = (reader.UInt32(), reader.Byte(), Inventory.Read(ref reader));
        var name = reader.Text(ProtocolLimits.NameBytesMax);
        return new PlayerRecord(id, session, epoch, region, body, yaw, pose, inventory, progress, appliedInput, (flags & LossCountedFlag) != 0, name)
        {
            IsLoginAnnounced = (flags & LoginAnnouncedFlag) != 0,
            TeleportCount = (byte)(flags >> TeleportsShift & TeleportCounter.Mask),
            Extension = (flags & ExtensionFlag) != 0 ? new PlayerExtension(reader.Bytes(reader.Int32()))
                : (flags & SameExtensionFlag) != 0 && logged is not null ? logged.GetValueOrDefault(id).Extension
                : default,
        };
    }
}

internal static class PlayerEntries
{
    private const int SizeMax = RegionLog.EntrySizeMax + PlayerRecord.SizeMax;

    /// <summary>Logs a player with an extension, which is left out if the player's previous entry has it.</summary>
    public static ulong Player(this RegionLog log, in PlayerRecord player, ReadOnlySpan<byte> extension, bool isExtensionLogged)
    {
        var writer = log.Begin(LogEntryKind.Player, SizeMax + extension.Length);
        player.Write(ref writer, extension, isExtensionLogged);
        return log.End(writer.Length);
    }

    public static ulong FormerPlayer(this RegionLog log, FormerPlayer player)
    {
        var writer = log.Begin(LogEntryKind.FormerPlayer, SizeMax + player.Last.Extension.Bytes.Length);
        player.Last.Write(ref writer);
        return log.End(writer.Put(player.WasTransferred).Length);
    }

    public static ulong PlayerGone(this RegionLog log, PlayerId player) => log.Append(LogEntryKind.PlayerGone, player.Value);
}
