using System.Buffers;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.MeshCoordinator.Mesh;

namespace PlanetarySurvival.MeshCoordinator.Planning;

/// <summary>Where a server's tick has ended. Region and player are none where they are not known.</summary>
internal sealed record TickFault(Holder Server, FaultKind Kind, RegionId Region, PlayerId Player, string Place)
{
    private const int UnknownExitCode = -1;
    private const int Aborted = 134;
    private const int SegmentationFault = 139;

    /// <summary>Whether the place names a player or an entity.</summary>
    public bool IsExact { get; init; }

    /// <summary>The server kept its trail only because another had just failed, so this is the second death.</summary>
    public bool FollowsFailover { get; init; }

    /// <summary>That of the server's last heartbeat.</summary>
    public string Build { get; init; } = "";

    /// <summary>Whether the process cannot have been killed.</summary>
    public bool IsCertain => Kind != FaultKind.Vanished;

    /// <summary>
    /// Reads what a process left in its trail file. Null if it was killed, or may have been and was at no region or player.
    /// </summary>
    public static TickFault? OfTrail(Holder server, string trail, int exitCode)
    {
        var unplaced = exitCode is Aborted or SegmentationFault
            ? new TickFault(server, FaultKind.Crashed, default, default, "an abort")
            : null;
        Span<byte> bytes = stackalloc byte[26];
        if (exitCode is not (UnknownExitCode or Aborted or SegmentationFault) || trail.Split(' ') is not [_, var hex] ||
            Convert.FromHexString(hex, bytes, out _, out var length) != OperationStatus.Done || length < bytes.Length)
            return unplaced;

        var reader = new WireReader(bytes);
        var hasRegion = RegionId.TryUnpack(reader.UInt64(), out var region);
        var (player, entity) = (new PlayerId(reader.UInt64()), reader.UInt64());
        var place = $"stage {reader.Byte()} of the tick{(entity == 0 ? "" : $", entity {entity:x16}")}";
        var kind = exitCode == UnknownExitCode ? FaultKind.Vanished : FaultKind.Crashed;
        return hasRegion || !player.IsNone
            ? new(server, kind, region, player, place) { IsExact = (player.Value | entity) != 0, FollowsFailover = bytes[^1] != 0 }
            : unplaced;
    }

    public bool IsAt(WorldPart part) =>
        part.Player.IsNone ? !Region.IsNone && !part.Region.IsNone && part.Region.Overlaps(Region) : part.Player == Player;
}

internal enum FaultKind
{
    /// <summary>The tick threw, or the runtime aborted the process.</summary>
    Crashed,
    Hung,

    /// <summary>The process is gone, and nobody knows whether it crashed or was killed.</summary>
    Vanished,
}
