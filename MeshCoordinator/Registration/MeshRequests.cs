using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using System.Runtime.Intrinsics;
using System.Text;
using Grpc.Core;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.MeshCoordinator.Leadership;
using PlanetarySurvival.MeshCoordinator.Leases;
using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.MeshCoordinator.Planning;
using Wire = PlanetarySurvival.Contracts.Mesh;

namespace PlanetarySurvival.MeshCoordinator.Registration;

/// <summary>Reads requests that are not trusted. What is malformed is refused with <see cref="StatusCode.InvalidArgument"/>, naming the field.</summary>
internal static class MeshRequests
{
    /// <summary>Regions in one list of a request. After failovers, one server may own the whole map.</summary>
    private const int RegionsMax = MeshLimits.RegionsMax;

    /// <summary>Overfull regions that one release divides. The others are opened and released again.</summary>
    private const int OverfullMax = 8;

    /// <summary>Players in one heartbeat that are counted.</summary>
    private const int PlayersMax = 10_000;

    /// <summary>Relayed frames in one heartbeat that are read, and the bytes of each.</summary>
    private const int RelayedMax = 64, RelayedBytesMax = 256;

    public static Holder Holder(string server, Google.Protobuf.ByteString incarnation) => new(Name(server), Incarnation(incarnation));

    public static IncarnationId Incarnation(Google.Protobuf.ByteString bytes) =>
        IncarnationId.TryRead(bytes.Span, out var incarnation) ? incarnation
            : Refuse<IncarnationId>("An incarnation must be the 16 bytes of a non-empty GUID.");

    /// <summary>The command carries the last counters of the incarnation that it replaces.</summary>
    public static MeshCommand.Register Register(Wire.RegisterRequest request, LeaderDesk desk)
    {
        var holder = Holder(request.Server, request.Incarnation);
        var replaced = default(ServerCounters);
        desk.TryLead((state, memory, _) =>
        {
            if (state.Servers.GetValueOrDefault(holder.Server) is { } known && known.Incarnation != holder.Incarnation)
                replaced = memory.Reports.Of(known.Incarnation)?.Counters ?? default;
        });
        return new MeshCommand.Register(holder, Addresses(request.Addresses), request.PlayersMax, request.RegionsMax, replaced);
    }

    public static ServerAddresses Addresses(Wire.ServerAddresses? addresses)
    {
        if (addresses is null)
            return Refuse<ServerAddresses>("The server's addresses are missing.");

        if (addresses.GamePort is 0 or > ushort.MaxValue || addresses.GameHost.Length == 0)
            return Refuse<ServerAddresses>($"'{addresses.GameHost}:{addresses.GamePort}' is not a valid game address; expected a host and a port.");

        foreach (var text in (string[])[addresses.GameHost, addresses.Grpc, addresses.Http])
        {
            if (Encoding.UTF8.GetByteCount(text) > MeshLimits.AddressBytesMax)
                return Refuse<ServerAddresses>($"An address is longer than {MeshLimits.AddressBytesMax} bytes.");
        }

        return new ServerAddresses(addresses.GameHost, (ushort)addresses.GamePort, addresses.Grpc, addresses.Http);
    }

    public static ServerReport Report(Wire.HeartbeatRequest request, IncarnationId incarnation, TimeSpan now)
    {
        if (request.Regions.Count > RegionsMax)
            Refuse<bool>($"A heartbeat may list at most {RegionsMax} regions.");

        var held = request.Regions.Select(Held).ToImmutableArray();
        var wanted = Wishes(request.Wanted);
        return new ServerReport(
            incarnation, now, Load(request.Load), Counters(request.Counters), held, wanted, [.. request.Playing.Take(PlayersMax)], request.Draining)
        {
            Expected = Pairs(request.Expected),
            WantedForTransfers = Wishes(request.WantedForTransfers),
            WantedForWork = Wishes(request.WantedForWork),
            AppliedRevision = request.AppliedRevision,
            Lease = request.LeaseMilliseconds == 0 ? LeaseRules.LeaseMax
                : request.LeaseMilliseconds <= LeaseRules.LeaseMax.TotalMilliseconds ? TimeSpan.FromMilliseconds(request.LeaseMilliseconds)
                : Refuse<TimeSpan>($"A lease may last at most {LeaseRules.LeaseMax.TotalMilliseconds} ms."),
            IsStalled = request.Stalled,
            Time = (request.MachineTime, request.MeshTime),
            WorldTime = WorldTimeOf(request.WorldTime),
            Build = MeshFields.Shortened(request.Build),
            GameSupport = request.GameSupport is { Components.Length: 32, GivenUp.Length: 32 } support
                ? new(Vector256.Create(support.Components.Span), Vector256.Create(support.GivenUp.Span))
                : default,
            Ticking = Duration(request.TickingMilliseconds),
            Lost = Duration(request.LostMilliseconds),
            Costly = request.CostlyRegion == 0 ? default
                : (Duration(request.CostlyMilliseconds), Region(request.CostlyRegion), new(request.CostlyPlayer)),
            Exclusion = request.Exclusion is { } kept && Enum.IsDefined((ExclusionReason)kept.Reason)
                ? new((ExclusionReason)kept.Reason, MeshFields.Shortened(kept.Evidence), (int)Math.Clamp(kept.Strikes, 1, 1000),
                    now + Duration(kept.MillisecondsLeft))
                : null,
            IsolatedLogins =
                [.. request.IsolatedLogins.Take(MeshLimits.IsolationsMax)
                    .Select(login => (new PlayerId(login.Player), Region(login.Region)))],
            Handlers = [.. request.Handlers.Where(name => name == MeshFields.Shortened(name))],
            Contents = [.. request.Regions.Select(one => (Region(one.Region), one.Drops, one.Structures, one.GameEntities))],
            Database = Enum.IsDefined(request.Database) ? (DatabaseContact)request.Database : DatabaseContact.Unknown,
            Unreachable = [.. request.Unreachable.Take(MeshLimits.ServersMax).Select(Name)],
            SilentOwners = [.. request.SilentOwners.Take(RegionsMax).Select(Silent)],
            Relay = [.. request.Relay.Take(RelayedMax).Select(Relayed)],
            Zone = Encoding.UTF8.GetByteCount(request.Zone) <= MeshLimits.NameBytesMax ? request.Zone
                : Refuse<string>($"The zone name is longer than {MeshLimits.NameBytesMax} bytes."),
        };
    }

    // Regions begin whole: a wish for a part is no wish.
    private static ImmutableArray<RegionId> Wishes(IEnumerable<ulong> regions) =>
        [.. regions.Take(RegionsMax).Select(Region).Where(region => region.Level == 0)];

    private static ImmutableArray<RegionEpochPair> Pairs(IReadOnlyCollection<Wire.RegionEpoch> regions)
    {
        if (regions.Count > RegionsMax)
            Refuse<bool>($"A request may list at most {RegionsMax} regions.");

        return [.. regions.Select(r => new RegionEpochPair(Region(r.Region), r.Epoch))];
    }

    /// <summary>The commands of a release, in the order in which they have to be applied.</summary>
    /// <remarks>An overfull region has no state but the database's, so it is retired, and its parts are activated in the same entry.</remarks>
    public static IReadOnlyList<MeshCommand> Release(Wire.ReleaseRequest request, IncarnationId incarnation)
    {
        var overfull = Pairs([.. request.Regions.Where(r => r.Overfull).Take(OverfullMax)]).RemoveAll(pair => pair.Region.Level == RegionId.LevelMax);
        var chunks = Pairs(request.Regions).Chunk(MeshLimits.ItemsPerCommandMax).DefaultIfEmpty([]).ToArray();
        var counters = Counters(request.Counters);
        MeshCommand[] release =
        [
            .. overfull.Select(pair => new MeshCommand.Retire(pair.Region, pair.Epoch)),
            .. chunks.Select(chunk => new MeshCommand.Release(incarnation, [.. chunk], request.Leaving && chunk == chunks[^1], counters)),
            .. overfull.Select(pair => new MeshCommand.Deactivate(pair.Region, pair.Epoch)),
            .. overfull.SelectMany(pair => Enumerable.Range(0, 8).Select(i => new MeshCommand.Activate(pair.Region.Child(i), incarnation))),
        ];
        return
        [
            .. request.Regions.Where(r => r.Settled).Take(MeshLimits.CommandsPerEntryMax - release.Length)
                .Select(r => new MeshCommand.Settle(Region(r.Region), r.Epoch, incarnation)),
            .. release,
        ];
    }

    public static TickFault? Fault(Wire.ReleaseRequest request) => request.Fault is not { } fault ? null : new TickFault(
        Holder(request.Server, request.Incarnation), fault.Hangs ? FaultKind.Hung : FaultKind.Crashed,
        fault.Region == 0 ? default : Region(fault.Region), new PlayerId(fault.Player), fault.Place);

    public static ServerCounters Counters(Wire.Counters? counters) => counters is null ? default : new(counters.Transfers, counters.Disconnects);

    public static RegionId Region(ulong packed) =>
        RegionId.TryUnpack(packed, out var region) ? region : Refuse<RegionId>($"{packed} is not a valid region id.");

    private static ReportedLoad Load(Wire.Load? load) => load is null ? default : new ReportedLoad(
        load.Players, Number(load.TickMillisecondsP99), Number(load.Cpu), Number(load.MemoryMegabytes))
    {
        CpuMax = Number(load.CpuMax),
        MemoryMegabytesMax = Number(load.MemoryMegabytesMax),
        SentMegabits = Number(load.SentMegabits),
        ReceivedMegabits = Number(load.ReceivedMegabits),
    };

    private static TimeSpan Duration(ulong milliseconds) =>
        milliseconds < 1ul << 48 ? TimeSpan.FromMilliseconds(milliseconds) : Refuse<TimeSpan>($"{milliseconds} ms is no valid duration.");

    private static WorldTime? WorldTimeOf(Wire.WorldTime? time) =>
        time is null ? null : new WorldTime(DateOf(time.Now), DateOf(time.Running));

    private static DateTimeOffset DateOf(long milliseconds) =>
        milliseconds >= 0 && milliseconds < DateTimeOffset.MaxValue.AddYears(-100).ToUnixTimeMilliseconds()
            ? DateTimeOffset.FromUnixTimeMilliseconds(milliseconds)
            : Refuse<DateTimeOffset>($"The world's time {milliseconds} is out of range.");

    // Averages are made of these: what is no number would stay in them for good.
    private static double Number(double value) =>
        double.IsFinite(value) && value >= 0 ? value : Refuse<double>($"The load value {value} must be finite and not negative.");

    private static RelayFrame Relayed(Wire.RelayedFrame frame) => frame.Payload.Length <= RelayedBytesMax
        ? new RelayFrame(Name(frame.Server), frame.Payload.Memory)
        : Refuse<RelayFrame>($"A relayed frame is longer than {RelayedBytesMax} bytes.");

    private static SilentOwner Silent(Wire.SilentOwner silent) =>
        new(Incarnation(silent.Incarnation), Region(silent.Region), Duration(silent.Milliseconds), silent.Heir);

    private static HeldReport Held(Wire.HeldRegion held) => new(
        Region(held.Region), held.Epoch, held.Players, held.SyncedBackup.IsEmpty ? default : Incarnation(held.SyncedBackup),
        held.PreparedChange)
    {
        IsRunning = held.Running,
    };

    private static string Name(string server)
    {
        var plain = server.Length is > 0 and <= MeshLimits.NameBytesMax && server.All(c => char.IsAsciiLetterOrDigit(c) || c is '-' or '.' or '_');
        return plain ? server : Refuse<string>($"A server name must have 1 to {MeshLimits.NameBytesMax} letters, digits, '-', '.' or '_'.");
    }

    [DoesNotReturn]
    private static T Refuse<T>(string problem) => throw new RpcException(new Status(StatusCode.InvalidArgument, problem));
}
