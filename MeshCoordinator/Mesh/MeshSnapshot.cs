using System.Collections.Immutable;
using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.MeshCoordinator.Mesh;

/// <summary>The bytes of a whole <see cref="MeshState"/>: what replaces the log before it.</summary>
/// <remarks><code>
/// size  field
///    1  Version     of this layout
///    8  Revision
///    8  EpochFloor
///   16  PastCounters
///       Retired     count (2), incarnations (16 each)
///       Servers     count (2), each as <see cref="ServerRecord"/> lists its fields
///       Regions     count (2), each its Id, Epoch, Owner, OwnerGone, Backup, BackupSynced, Open, whether its
///                   Intent is Move and Retire (1 each), and FormerOwners
///    1  BalancingPaused   from version 2 on, as what follows
///       Drained     count (2), names
/// From version 3 on a region says whether its Intent is Split and Merge, and whether it is Settled (1 each), after its former owners.
/// From version 4 on it then says whether it is Cold (1).
/// From version 5 on it then says whether it has a Reservation (1), and which. Before, only a region that is to Move has one.
/// From version 6 on the Isolations come last: count (2), each its part and detail.
/// Versions 7 and 8 have the same layout. Version 8 is written, and releases before 3.0 refuse it.
/// </code></remarks>
internal static class MeshSnapshot
{
    private const byte Version = 8;
    private const int HeaderBytes = 64;
    private const int NameBytes = 1 + MeshLimits.NameBytesMax;
    private const int ServerBytesMax = 1024;
    private const int RegionBytesMax = 256;
    private const int FormerBytes = 24;
    private const int IsolationBytesMax = 18 + 2 * MeshLimits.TextBytesMax;

    public static byte[] Write(MeshState state)
    {
        var size = HeaderBytes + state.Retired.Count * IncarnationId.Size + state.Servers.Count * ServerBytesMax + state.Drained.Count * NameBytes +
            state.Regions.Values.Sum(r => RegionBytesMax + (r.FormerOwners.Length + 1) * FormerBytes);
        var buffer = new byte[size + state.Isolations.Length * IsolationBytesMax];
        var w = new WireWriter(buffer);
        w.Byte(Version);
        w.UInt64(state.Revision);
        w.UInt64(state.EpochFloor);
        MeshFields.Write(ref w, state.PastCounters);

        w.UInt16((ushort)state.Retired.Count);
        foreach (var incarnation in state.Retired)
            w.Guid(incarnation.Value);

        w.UInt16((ushort)state.Servers.Count);
        foreach (var (_, server) in state.Servers)
            Write(ref w, server);

        w.UInt16((ushort)state.Regions.Count);
        foreach (var (_, region) in state.Regions)
            Write(ref w, region);

        MeshFields.Write(ref w, state.BalancingPaused);
        w.UInt16((ushort)state.Drained.Count);
        foreach (var name in state.Drained)
            w.Text(name);

        w.UInt16((ushort)state.Isolations.Length);
        foreach (var isolation in state.Isolations)
            MeshFields.Write(ref w, isolation);
        return buffer[..w.Length];
    }

    /// <summary>Reads a snapshot. False for bytes that are none.</summary>
    public static bool TryRead(ReadOnlySpan<byte> bytes, out MeshState state)
    {
        state = MeshState.Empty;
        var r = new WireReader(bytes);
        if (r.Byte() is not (>= 1 and <= Version and var version))
            return false;

        var (revision, floor, past) = (r.UInt64(), r.UInt64(), MeshFields.ReadCounters(ref r));

        var retired = ImmutableList.CreateBuilder<IncarnationId>();
        for (var left = Count(ref r, MeshLimits.RetiredIncarnationsMax); left > 0 && !r.Failed; left--)
            retired.Add(new IncarnationId(r.Guid()));

        var servers = state.Servers.ToBuilder();
        var names = state.Names.ToBuilder();
        for (var left = Count(ref r, MeshLimits.ServersMax); left > 0 && !r.Failed; left--)
        {
            var server = ReadServer(ref r);
            servers[server.Name] = server;
            names[server.Incarnation] = server.Name;
        }

        var regions = state.Regions.ToBuilder();
        for (var left = Count(ref r, MeshLimits.RegionsMax); left > 0 && !r.Failed; left--)
        {
            var region = ReadRegion(ref r, version);
            regions[region.Id] = region;
        }

        var paused = version >= 2 && MeshFields.ReadBoolean(ref r);
        var drained = state.Drained.ToBuilder();
        for (var left = version >= 2 ? Count(ref r, MeshLimits.ServersMax) : 0; left > 0 && !r.Failed; left--)
            drained.Add(r.Text(MeshLimits.NameBytesMax));

        var isolations = state.Isolations;
        for (var left = version >= 6 ? Count(ref r, MeshLimits.IsolationsMax) : 0; left > 0 && !r.Failed; left--)
            isolations = isolations.Add(MeshFields.ReadIsolation(ref r));
        if (!r.Complete)
            return false;

        state = new MeshState
        {
            Revision = revision,
            EpochFloor = floor,
            PastCounters = past,
            Retired = retired.ToImmutable(),
            Servers = servers.ToImmutable(),
            Names = names.ToImmutable(),
            Regions = regions.ToImmutable(),
            BalancingPaused = paused,
            Drained = drained.ToImmutable(),
            Isolations = isolations,
        };
        return true;
    }

    private static void Write(ref WireWriter w, ServerRecord server)
    {
        MeshFields.Write(ref w, server.Holder);
        w.Byte((byte)server.State);
        MeshFields.Write(ref w, server.Addresses);
        w.UInt32(server.PlayersMax);
        w.UInt32(server.RegionsMax);
        MeshFields.Write(ref w, server.Counters);
        MeshFields.Write(ref w, server.Leaving);
    }

    private static ServerRecord ReadServer(ref WireReader r) => new(
        MeshFields.ReadHolder(ref r), MeshFields.ReadState(ref r), MeshFields.ReadAddresses(ref r), r.UInt32(), r.UInt32(),
        MeshFields.ReadCounters(ref r), MeshFields.ReadBoolean(ref r));

    private static void Write(ref WireWriter w, RegionRecord region)
    {
        w.UInt64(region.Id.Packed);
        w.UInt64(region.Epoch);
        MeshFields.Write(ref w, region.Owner);
        MeshFields.Write(ref w, region.OwnerGone);
        MeshFields.Write(ref w, region.Backup is not null);
        if (region.Backup is { } backup)
            MeshFields.Write(ref w, backup);
        MeshFields.Write(ref w, region.BackupSynced);
        MeshFields.Write(ref w, region.Open);
        MeshFields.Write(ref w, region.Intent == RegionIntent.Move);
        MeshFields.Write(ref w, region.Intent == RegionIntent.Retire);
        w.UInt16((ushort)region.FormerOwners.Length);
        foreach (var former in region.FormerOwners)
            MeshFields.Write(ref w, former);
        MeshFields.Write(ref w, region.Intent == RegionIntent.Split);
        MeshFields.Write(ref w, region.Intent == RegionIntent.Merge);
        MeshFields.Write(ref w, region.Settled);
        MeshFields.Write(ref w, region.Cold);
        MeshFields.Write(ref w, region.Reservation is not null);
        if (region.Reservation is { } reserved)
            MeshFields.Write(ref w, reserved);
    }

    private static RegionRecord ReadRegion(ref WireReader r, byte version)
    {
        var region = new RegionRecord
        {
            Id = MeshFields.ReadRegion(ref r),
            Epoch = r.UInt64(),
            Owner = MeshFields.ReadHolder(ref r),
            OwnerGone = MeshFields.ReadBoolean(ref r),
            Backup = MeshFields.ReadBoolean(ref r) ? MeshFields.ReadHolder(ref r) : null,
            BackupSynced = MeshFields.ReadBoolean(ref r),
            Open = MeshFields.ReadBoolean(ref r),
        };
        var intent = ReadIntent(ref r, RegionIntent.None, RegionIntent.Move, RegionIntent.Retire);

        var former = ImmutableArray.CreateBuilder<FormerOwner>();
        for (var left = Count(ref r, MeshLimits.FormerOwnersMax); left > 0 && !r.Failed; left--)
            former.Add(MeshFields.ReadFormer(ref r));

        region = region with { Intent = intent, FormerOwners = former.ToImmutable() };
        region = version < 3 ? region : region with
        {
            Intent = ReadIntent(ref r, intent, RegionIntent.Split, RegionIntent.Merge),
            Settled = MeshFields.ReadBoolean(ref r),
            Cold = version >= 4 && MeshFields.ReadBoolean(ref r),
        };
        return region with { Reservation = version < 5 ? region.ReservationOfMove : MeshFields.ReadBoolean(ref r) ? MeshFields.ReadFormer(ref r) : null };
    }

    /// <summary>Reads one flag for each of some intents. A region with two intents is malformed.</summary>
    private static RegionIntent ReadIntent(ref WireReader r, RegionIntent intent, params ReadOnlySpan<RegionIntent> flags)
    {
        foreach (var flag in flags)
        {
            if (!MeshFields.ReadBoolean(ref r))
                continue;

            if (intent != RegionIntent.None)
                r.Fail();
            intent = flag;
        }

        return intent;
    }

    private static int Count(ref WireReader r, int max)
    {
        int count = r.UInt16();
        if (count <= max)
            return count;

        r.Fail();
        return 0;
    }
}
