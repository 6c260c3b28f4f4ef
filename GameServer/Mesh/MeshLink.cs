using Google.Protobuf;
using Grpc.Core;
using Microsoft.Extensions.Options;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.ServiceDefaults;
using PlanetarySurvival.Simulation.State;
using PlanetarySurvival.Simulation.Transfers;
using Wire = PlanetarySurvival.Contracts.Mesh;

namespace PlanetarySurvival.GameServer.Mesh;

/// <summary>
/// The server's client of the coordinators: it registers, renews its leases five to ten times a second, more often while players wait
/// for one, and releases regions. It finds the leader by itself.
/// </summary>
internal sealed partial class MeshLink(
    ServerIdentity identity, IOptions<MeshOptions> mesh, IOptions<EndpointOptions> endpoints, IOptions<SimulationOptions> options,
    Simulation.Simulation simulation, TickLoop ticks, TickMeter meter, CoordinatorChannels coordinators, MeshInbox inbox,
    RegionReleases releases, AwaitedRegions awaited, ProbationTrials trials,
    ProcessLoad load, IHostApplicationLifetime lifetime, ILogger<MeshLink> logger) : BackgroundService
{
    /// <summary>If a coordinator needs longer, the next one is asked. Its answer still counts when it comes, so a slow leader is no dead one.</summary>
    public static readonly TimeSpan Patience = TimeSpan.FromMilliseconds(500);

    /// <summary>A permission that takes longer has run out when it arrives.</summary>
    public static readonly TimeSpan Deadline = TimeSpan.FromMilliseconds(2700);

    /// <summary>Heartbeats under way at a time: a slow answer must not delay the next question.</summary>
    public const int HeartbeatsUnderWayMax = 2;

    private const long TickSilenceMicrosecondsMax = 1_000_000;

    private readonly byte[] _incarnation = identity.Incarnation.ToByteArray();
    private readonly HeartbeatPace _pace = new();
    private ulong _lastRequest;
    private int _underWay;
    private volatile bool _registered;
    private volatile bool _draining;
    private volatile bool _leaving;
    private volatile bool _retired;
    private volatile bool _mapUnreadable;
    private long _lastAnswer;

    /// <summary>How long this server's leases last.</summary>
    public Lease Lease { get; } = new(mesh.Value.Lease);

    /// <summary>Whether a leader knows this incarnation.</summary>
    public bool IsRegistered => _registered;

    /// <summary>Whether the coordinators refuse this incarnation for good. The process then stops.</summary>
    public bool IsRetired => _retired;

    /// <summary>When a leader last answered, in clock microseconds; 0 if none did.</summary>
    public long LastAnswerMicroseconds => Volatile.Read(ref _lastAnswer);

    /// <summary>Asks the coordinators, with the next heartbeats, to move everything away.</summary>
    public void Drain() => _draining = true;

    /// <summary>Whether this server asked to be emptied.</summary>
    public bool IsDraining => _draining;

    /// <summary>
    /// Says goodbye: all these regions are released, and the incarnation is forgotten. Heartbeats end. The simulation must have stopped. False if
    /// no leader took it in time.
    /// </summary>
    public async Task<bool> LeaveAsync(IEnumerable<Wire.RegionEpoch> regions, CancellationToken cancellation)
    {
        _leaving = true;
        if (!_registered)
            return true;

        var request = new Wire.ReleaseRequest { Server = identity.Name, Incarnation = Incarnation, Leaving = true, Counters = Counters() };
        request.Regions.AddRange(releases.Pending().Concat(regions).Distinct());
        var hasLeft = false;
        while (!cancellation.IsCancellationRequested && !hasLeft)
        {
            await AskAsync(async coordinator =>
            {
                if (await TryReleaseAsync(coordinator, request, cancellation))
                    hasLeft = true;
                else
                    await PauseAsync(HeartbeatPace.Interval, cancellation);
            });
        }

        return hasLeft;
    }

    /// <inheritdoc/>
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        // A registered server gets regions at once, so it must be able to carry them.
        await ticks.Warm.WaitAsync(stoppingToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await trials.RunAsync(stoppingToken);
        await Task.WhenAll(KeepHeartbeatsAsync(stoppingToken), KeepReleasesAsync(stoppingToken));
    }

    private async Task KeepHeartbeatsAsync(CancellationToken cancellation)
    {
        await using var timer = new Timer(_ => inbox.HeartbeatDue.Set(), null, HeartbeatPace.Interval, HeartbeatPace.Interval);
        while (!cancellation.IsCancellationRequested && !_leaving)
        {
            if (!_registered)
                await AskAsync(coordinator => RegisterAsync(coordinator, cancellation));
            else if (Volatile.Read(ref _underWay) < HeartbeatsUnderWayMax)
                _ = HeartbeatAsync(cancellation);

            var status = simulation.Status;
            timer.Change(_pace.Next(status, _draining), HeartbeatPace.Interval);
            if (status.ExpectsRegion)
                await PauseAsync(HeartbeatPace.HurriedInterval, cancellation);
            await inbox.HeartbeatDue.WaitAsync();
        }
    }

    private async Task RegisterAsync(CoordinatorChannels.Coordinator coordinator, CancellationToken cancellation)
    {
        var request = new Wire.RegisterRequest
        {
            Server = identity.Name,
            Incarnation = Incarnation,
            Addresses = new Wire.ServerAddresses
            {
                GameHost = mesh.Value.AdvertisedHost,
                GamePort = (uint)endpoints.Value.Game,
                Grpc = $"https://{mesh.Value.AdvertisedHost}:{endpoints.Value.Grpc}",
                Http = $"http://{mesh.Value.AdvertisedHost}:{endpoints.Value.Http}",
            },
            PlayersMax = (uint)options.Value.PlayersPerServerMax,
            RegionsMax = (uint)mesh.Value.RegionsPerServerMax,
        };

        var reply = await CallAsync(coordinator, coordinator.Client.RegisterAsync(request, Call(cancellation)).ResponseAsync, cancellation);
        if (reply is { Ok: true })
        {
            _registered = true;
            Log.Registered(logger, identity.Name, identity.Incarnation, coordinator.Address);
            return;
        }

        if (reply is { Retired: true })
        {
            _leaving = _retired = true;
            Log.Retired(logger, identity.Incarnation, identity.Name);
            lifetime.StopApplication();
            return;
        }

        if (reply is { Problem.Length: > 0 })
            Log.Refused(logger, coordinator.Address, reply.Problem);
        coordinators.TurnFrom(coordinator, reply?.Leadership);
    }

    private async Task HeartbeatAsync(CancellationToken cancellation)
    {
        Interlocked.Increment(ref _underWay);
        try
        {
            await AskAsync(async coordinator =>
            {
                var known = _mapUnreadable ? MeshView.Empty : inbox.Map;
                var request = Heartbeat(known);
                // Permission is counted from here (rule L1): before anything of the request has left.
                var sent = MonotonicClock.NowMicroseconds;
                var reply = await CallAsync(coordinator, coordinator.Heartbeats.SendAsync(request, Deadline, cancellation), cancellation);
                Take(coordinator, request, known, sent, reply);
            });
        }
        finally
        {
            Interlocked.Decrement(ref _underWay);
        }
    }

    private void Take(
        CoordinatorChannels.Coordinator coordinator, Wire.HeartbeatRequest request, MeshView known, long sent, Wire.HeartbeatReply? reply)
    {
        _pace.Ended(wasRoutine: reply is { Ok: true, Map: null, Relay.Count: 0, ReplicaChanges.Count: 0 });
        if (reply is { Unknown: true })
        {
            _registered = false;
            return;
        }

        if (reply is not { Ok: true } || reply.Request != request.Request)
        {
            coordinators.TurnFrom(coordinator, reply?.Leadership);
            return;
        }

        MeshView? map = null;
        if (reply.Map is not null)
        {
            _mapUnreadable = !MeshMapReading.TryRead(reply.Map, known, out map);
            if (_mapUnreadable)
            {
                // Permissions without the map that they were given for would be guesses. The next request asks for everything.
                Log.MapUnreadable(logger, coordinator.Address, reply.Map.Revision);
                return;
            }
        }

        var received = MonotonicClock.NowMicroseconds;
        Volatile.Write(ref _lastAnswer, received);
        inbox.Add(
            map, Grants(request, reply, sent), [.. reply.Relay.Select(frame => new RelayedFrame(frame.Server, frame.Payload.ToByteArray()))],
            new TimedAdvice(MeshMapReading.Advice(reply), sent, received));
    }

    // Only answers to what this very request asked.
    private LeaseGrant[] Grants(Wire.HeartbeatRequest request, Wire.HeartbeatReply reply, long sent)
    {
        if (reply.Leases.Count == 0)
            return [];

        var asked = request.Regions.Select(held => (held.Region, held.Epoch)).Concat(request.Expected.Select(pair => (pair.Region, pair.Epoch))).ToHashSet();
        var grants = new List<LeaseGrant>(reply.Leases.Count);
        foreach (var lease in reply.Leases)
        {
            if (asked.Contains((lease.Region, lease.Epoch)) && RegionId.TryUnpack(lease.Region, out var region))
                grants.Add(new LeaseGrant(region, lease.Epoch, Answer(lease.Answer), sent, Lease.HeldMicroseconds));
        }

        return [.. grants];
    }

    private static LeaseAnswer Answer(Wire.LeaseAnswer answer) => answer switch
    {
        Wire.LeaseAnswer.Granted => LeaseAnswer.Granted,
        Wire.LeaseAnswer.Refused => LeaseAnswer.Refused,
        Wire.LeaseAnswer.Reserved => LeaseAnswer.Reserved,
        _ => LeaseAnswer.NotYet,
    };

    private Wire.HeartbeatRequest Heartbeat(MeshView known)
    {
        var status = simulation.Status;
        var request = new Wire.HeartbeatRequest
        {
            Server = identity.Name,
            Incarnation = Incarnation,
            Request = Interlocked.Increment(ref _lastRequest),
            Load = load.Read(status.Players),
            Counters = Counters(),
            MapRevision = known.Revision,
            MapMark = known.Mark,
            Draining = _draining,
            Urgent = HeartbeatPace.IsUrgent(status, _draining),
            Zone = mesh.Value.Zone,
            AppliedRevision = status.MapRevision,
            FollowsAdvice = true,
            LeaseMilliseconds = (uint)Math.Ceiling(Lease.Length.TotalMilliseconds),
            Database = (Wire.DatabaseContact)status.Database,
            Unreachable = { status.Unreachable },
            Relay = { status.Relay.Select(frame => new Wire.RelayedFrame { Server = frame.Server, Payload = ByteString.CopyFrom(frame.Payload) }) },
        };
        // A server that does not tick must not keep its regions from one that would.
        foreach (var region in Ticks ? status.Regions.Where(region => !region.IsProvisional) : [])
        {
            request.Regions.Add(new Wire.HeldRegion
            {
                Region = region.Region.Packed,
                Epoch = region.Epoch,
                Players = (uint)region.Players,
                PreparedChange = region.PreparedChange,
                SyncedBackup = region.SyncedBackup == default ? ByteString.Empty : ByteString.CopyFrom(region.SyncedBackup.ToByteArray()),
            });
        }

        foreach (var (region, epoch) in Ticks ? status.Expected : [])
            request.Expected.Add(new Wire.RegionEpoch { Region = region.Packed, Epoch = epoch });
        foreach (var wanted in status.Wanted.Union(awaited.Current()))
            request.Wanted.Add(wanted.Packed);
        foreach (var player in status.Playing)
            request.Playing.Add(player.Value);
        return request;
    }

    /// <summary>Whether the simulation goes on.</summary>
    public bool Ticks =>
        ticks.Failure is null && meter.LastMicroseconds is { } last && MonotonicClock.NowMicroseconds - last < TickSilenceMicrosecondsMax;

    private async Task KeepReleasesAsync(CancellationToken cancellation)
    {
        while (!cancellation.IsCancellationRequested)
        {
            await releases.WaitAsync(cancellation);
            while (releases.Pending() is { Length: > 0 } pending && !cancellation.IsCancellationRequested && !_leaving)
            {
                var request = new Wire.ReleaseRequest { Server = identity.Name, Incarnation = Incarnation, Counters = Counters() };
                request.Regions.AddRange(pending);
                await AskAsync(async coordinator =>
                {
                    if (await TryReleaseAsync(coordinator, request, cancellation))
                        releases.Done(pending);
                    else
                        await PauseAsync(HeartbeatPace.Interval, cancellation);
                });
            }
        }
    }

    private async Task<bool> TryReleaseAsync(CoordinatorChannels.Coordinator coordinator, Wire.ReleaseRequest request, CancellationToken cancellation)
    {
        var reply = await CallAsync(coordinator, coordinator.Client.ReleaseAsync(request, Call(cancellation)).ResponseAsync, cancellation);
        if (reply is { Ok: true })
            return true;

        coordinators.TurnFrom(coordinator, reply?.Leadership);
        return false;
    }

    // Returns when the exchange has ended, or leaves it running and turns to the next coordinator.
    private async Task AskAsync(Func<CoordinatorChannels.Coordinator, Task> exchange)
    {
        var coordinator = coordinators.Current;
        try
        {
            await exchange(coordinator).WaitAsync(Patience);
        }
        catch (TimeoutException)
        {
            coordinators.TurnFrom(coordinator, leadership: null);
        }
    }

    // Null if the coordinator did not answer.
    private async Task<TReply?> CallAsync<TReply>(CoordinatorChannels.Coordinator coordinator, Task<TReply> call, CancellationToken cancellation)
        where TReply : class
    {
        try
        {
            return await call;
        }
        catch (RpcException exception)
        {
            if (!cancellation.IsCancellationRequested)
                Log.NoAnswer(logger, coordinator.Address, exception.StatusCode);
            return null;
        }
    }

    private static CallOptions Call(CancellationToken cancellation) =>
        new(deadline: DateTime.UtcNow + Deadline, cancellationToken: cancellation);

    private Wire.Counters Counters()
    {
        var status = simulation.Status;
        return new Wire.Counters { Transfers = status.Transfers, Disconnects = status.Disconnects };
    }

    private ByteString Incarnation => UnsafeByteOperations.UnsafeWrap(_incarnation);

    private static async Task PauseAsync(TimeSpan pause, CancellationToken cancellation) =>
        await Task.Delay(pause, cancellation).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

    private static partial class Log
    {
        [LoggerMessage(2140, LogLevel.Information, "Registered as {Server}, incarnation {Incarnation}, with the coordinator at {Address}.")]
        public static partial void Registered(ILogger logger, string server, Guid incarnation, string address);

        [LoggerMessage(2141, LogLevel.Warning, "The coordinator at {Address} refused to register this server: {Problem}")]
        public static partial void Refused(ILogger logger, string address, string problem);

        [LoggerMessage(2142, LogLevel.Error, "Ignored an unreadable region map (revision {Revision}) from the coordinator at {Address}.")]
        public static partial void MapUnreadable(ILogger logger, string address, ulong revision);

        [LoggerMessage(2143, LogLevel.Debug, "A request to the coordinator at {Address} failed: {Status}.")]
        public static partial void NoAnswer(ILogger logger, string address, StatusCode status);

        [LoggerMessage(2144, LogLevel.Error, "Incarnation {Incarnation} was replaced or reported dead, so this process exits and must be restarted. " +
            "If this recurs, check that only one process is named {Server} and that each start has a new Mesh:Incarnation.")]
        public static partial void Retired(ILogger logger, Guid incarnation, string server);
    }
}
