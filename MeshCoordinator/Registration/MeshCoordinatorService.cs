using Grpc.Core;
using PlanetarySurvival.MeshCoordinator.Consensus;
using PlanetarySurvival.MeshCoordinator.Leadership;
using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.MeshCoordinator.Planning;
using PlanetarySurvival.MeshCoordinator.Voting;
using PlanetarySurvival.ServiceDefaults;
using Wire = PlanetarySurvival.Contracts.Mesh;

namespace PlanetarySurvival.MeshCoordinator.Registration;

/// <summary>What game servers, the gateway and the watcher ask. Only the leader changes anything; the others name it.</summary>
internal sealed partial class MeshCoordinatorService(
    IMeshLog log, LeaderDesk desk, Leaderships leaderships, MeshMapView maps, Standby standby, IHostApplicationLifetime lifetime,
    ILogger<MeshCoordinatorService> logger)
    : Wire.MeshCoordinator.MeshCoordinatorBase
{
    // A new leader hears every server within one or two heartbeats; until then its totals would seem to fall.
    private static readonly TimeSpan TotalsPatience = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan TotalsPause = TimeSpan.FromMilliseconds(20);

    public override async Task<Wire.RegisterReply> Register(Wire.RegisterRequest request, ServerCallContext context)
    {
        var command = MeshRequests.Register(request, desk);
        var isCommitted = log.Leading is not null && await log.ProposeAsync([command], context.CancellationToken);
        var holder = MeshRequests.Holder(request.Server, request.Incarnation);
        if (standby.IsStandingBy)
            standby.Hear(holder.Server);

        var reply = MeshReplies.Register(holder, isCommitted ? log.Applied : null, leaderships.Current());
        if (reply.Ok)
            Log.Registered(logger, holder.Server, holder.Incarnation);
        else if (isCommitted)
            Log.Refused(logger, holder.Server, holder.Incarnation, reply.Problem);
        return reply;
    }

    public override Task<Wire.HeartbeatReply> Heartbeat(Wire.HeartbeatRequest request, ServerCallContext context) =>
        AnswerAsync(request, isUrgent: true, context.CancellationToken);

    public override Task Heartbeats(
        IAsyncStreamReader<Wire.HeartbeatRequest> requestStream, IServerStreamWriter<Wire.HeartbeatReply> responseStream, ServerCallContext context) =>
        CallStream.ServeAsync(
            requestStream, responseStream, (request, token) => AnswerAsync(request, request.Urgent, token), context, lifetime.ApplicationStopping);

    private async Task<Wire.HeartbeatReply> AnswerAsync(Wire.HeartbeatRequest request, bool isUrgent, CancellationToken cancellation)
    {
        var holder = MeshRequests.Holder(request.Server, request.Incarnation);
        var report = MeshRequests.Report(request, holder.Incarnation, desk.Now);
        return MeshReplies.Heartbeat(request, await desk.HeartbeatAsync(report, isUrgent, cancellation), maps, leaderships.Current());
    }

    public override async Task<Wire.ReleaseReply> Release(Wire.ReleaseRequest request, ServerCallContext context)
    {
        var holder = MeshRequests.Holder(request.Server, request.Incarnation);
        desk.Note(MeshRequests.Fault(request));
        var ok = await log.ProposeAsync(MeshRequests.Release(request, holder.Incarnation), context.CancellationToken);
        if (ok)
            Log.Released(logger, holder.Server, holder.Incarnation, request.Regions.Count, request.Leaving);

        return new Wire.ReleaseReply { Ok = ok, Leadership = leaderships.Current() };
    }

    public override async Task<Wire.ReportExitReply> ReportExit(Wire.ReportExitRequest request, ServerCallContext context)
    {
        var incarnation = MeshRequests.Incarnation(request.Incarnation);
        desk.Note(TickFault.OfTrail(new Holder(request.Server, incarnation), request.Trail, request.ExitCode));
        var ok = await desk.DeclareDeadAsync(incarnation, context.CancellationToken);
        if (ok)
            Log.Died(logger, request.Server, incarnation, request.ExitCode);

        return new Wire.ReportExitReply { Ok = ok, Leadership = leaderships.Current() };
    }

    public override Task<Wire.GetMapReply> GetMap(Wire.GetMapRequest request, ServerCallContext context) => MapAsync(request, context.CancellationToken);

    public override Task GetMaps(
        IAsyncStreamReader<Wire.GetMapRequest> requestStream, IServerStreamWriter<Wire.GetMapReply> responseStream, ServerCallContext context) =>
        CallStream.ServeAsync(requestStream, responseStream, MapAsync, context, lifetime.ApplicationStopping);

    private async Task<Wire.GetMapReply> MapAsync(Wire.GetMapRequest request, CancellationToken cancellation)
    {
        var totals = await TotalsAsync(cancellation);
        return new Wire.GetMapReply
        {
            Leadership = leaderships.Current(),
            Map = maps.IfNewer(log.Applied, request.KnownRevision, knownMark: 0),
            Totals = totals,
            MeshTime = desk.MeshTime(),
        };
    }

    private async Task<Wire.MeshTotals?> TotalsAsync(CancellationToken cancellation)
    {
        var totals = default(Wire.MeshTotals);
        var giveUpAt = desk.Now + TotalsPatience;
        while (desk.TryLead(AddUp) && totals is null)
            await Task.Delay(TotalsPause, cancellation);

        return totals;

        void AddUp(MeshState state, LeaderMemory memory, TimeSpan now)
        {
            if (MeshTotals.AreComplete(state, memory) || now >= giveUpAt)
                totals = MeshTotals.Of(state, memory, now);
        }
    }

    private static partial class Log
    {
        [LoggerMessage(3180, LogLevel.Information, "Registered {Server} as incarnation {Incarnation}.")]
        public static partial void Registered(ILogger logger, string server, IncarnationId incarnation);

        [LoggerMessage(3181, LogLevel.Warning, "Refused to register {Server} as incarnation {Incarnation}: {Problem}")]
        public static partial void Refused(ILogger logger, string server, IncarnationId incarnation, string problem);

        [LoggerMessage(3182, LogLevel.Information, "{Server} (incarnation {Incarnation}) released {Regions} regions; leaving the mesh: {Leaving}.")]
        public static partial void Released(ILogger logger, string server, IncarnationId incarnation, int regions, bool leaving);

        [LoggerMessage(3183, LogLevel.Information, "The parent process reported that {Server} (incarnation {Incarnation}) exited with code {ExitCode}.")]
        public static partial void Died(ILogger logger, string server, IncarnationId incarnation, int exitCode);
    }
}
