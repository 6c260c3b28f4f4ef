using Google.Protobuf;
using Grpc.Core;
using Microsoft.Extensions.Options;
using Npgsql;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.GameServer.Connections;
using PlanetarySurvival.GameServer.Journals;
using PlanetarySurvival.GameServer.Mesh;
using PlanetarySurvival.GameServer.Operators;
using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.GameServer.Storage;
using PlanetarySurvival.ServiceDefaults;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.World;
using Wire = PlanetarySurvival.Contracts.Mesh;

namespace PlanetarySurvival.GameServer.Peers;

/// <summary>What a game server answers to the others and to the Gateway.</summary>
internal sealed class PeerEndpoint(
    PeerLinks links, Simulation.Simulation simulation, PlayerStore store, RegionRecovery recovery, Planet planet, MeshLink mesh,
    KickInbox kicks, TickMeter ticks, LoadGovernor governor, LoginQueue logins, HealthMetrics health, IOptions<SimulationOptions> options,
    PostOffice posts, ServerNode node, IHostApplicationLifetime lifetime) : Wire.GameServer.GameServerBase
{
    /// <inheritdoc/>
    public override Task Link(
        IAsyncStreamReader<Wire.PeerFrame> requestStream, IServerStreamWriter<Wire.PeerFrame> responseStream, ServerCallContext context) =>
        links.AcceptAsync(requestStream, responseStream, context.RequestHeaders, context.CancellationToken);

    /// <inheritdoc/>
    public override async Task<Wire.LocateReply> Locate(Wire.LocateRequest request, ServerCallContext context)
    {
        var player = new PlayerId(request.Player);
        if (player.IsNone)
            throw new RpcException(new Status(StatusCode.InvalidArgument, "The player id must not be 0."));

        var reply = new Wire.LocateReply();
        var status = simulation.Status;
        if (status.Present.TryGetValue(player, out var presence))
        {
            reply.Presence = presence.Moving ? Wire.Presence.Moving : Wire.Presence.Here;
            reply.Region = presence.Region.Packed;
        }
        else if (request.WaitingSince > 0)
        {
            var room = Math.Min(options.Value.Seats - status.Entities, governor.RoomBeside(status.Entities));
            reply.QueuePosition = (uint)logins.Ask(player, request.WaitingSince, room, status.Present.ContainsKey);
            reply.RoomSoon = governor.HasRoomSoon(reply.QueuePosition, options.Value.Seats - status.Entities);
        }
        else if (request.ReadRecord && await store.ReadPlaceAsync(player, context.CancellationToken) is { } record)
        {
            var region = record.Region ?? RegionId.At(options.Value.SpawnPlace(planet, player), RegionId.LevelMax);
            mesh.Want(region.Around(0));
            reply.RecordRead = true;
            reply.Region = region.Packed;
        }

        return reply;
    }

    /// <inheritdoc/>
    public override Task<Wire.KickReply> Kick(Wire.KickRequest request, ServerCallContext context)
    {
        var player = new PlayerId(request.Player);
        return kicks.TryAdd(player)
            ? Task.FromResult(new Wire.KickReply { Found = simulation.Status.Present.ContainsKey(player) })
            : throw new RpcException(new Status(StatusCode.ResourceExhausted, "The kick queue is full. Retry later."));
    }

    /// <inheritdoc/>
    public override async Task<Wire.PostReply> Post(Wire.PostRequest request, ServerCallContext context)
    {
        var (now, downtime, _) = node.WorldTime(MonotonicClock.NowMicroseconds);
        try
        {
            return await posts.PostAsync(request, (now - downtime).ToUnixTimeMilliseconds(), context.CancellationToken);
        }
        catch (Exception failure) when (failure is NpgsqlException or TimeoutException)
        {
            throw new RpcException(new Status(StatusCode.Unavailable, failure.Message));
        }
    }

    /// <inheritdoc/>
    public override Task Looks(
        IAsyncStreamReader<Wire.LookRequest> requestStream, IServerStreamWriter<Wire.LookReply> responseStream, ServerCallContext context) =>
        CallStream.ServeAsync(requestStream, responseStream, (request, _) => Look(request, context), context, lifetime.ApplicationStopping);

    /// <inheritdoc/>
    public override Task<Wire.LookReply> Look(Wire.LookRequest request, ServerCallContext context)
    {
        var reply = new Wire.LookReply { TicksPerSecond = ticks.TicksPerSecond(MonotonicClock.NowMicroseconds), Degraded = { health.Degraded } };
        foreach (var (player, presence) in simulation.Status.Present.Where(player => !player.Value.HasLeft))
        {
            reply.Players.Add(player.Value);
            var place = presence.Place.RelativeTo(default);
            reply.Places.Add([place.X, place.Y, place.Z]);
        }

        foreach (var (region, closure) in simulation.Status.ClosedRegions)
            reply.Closed.Add(new Wire.ClosedRegion { Region = region.Packed, Reason = ServerMetrics.SnakeCase(closure.Reason), Detail = closure.Detail });

        return Task.FromResult(reply);
    }

    /// <inheritdoc/>
    public override async Task ReadJournal(
        Wire.ReadJournalRequest request, IServerStreamWriter<Wire.JournalPart> responseStream, ServerCallContext context)
    {
        if (!RegionId.TryUnpack(request.Region, out var region))
            throw new RpcException(new Status(StatusCode.InvalidArgument, $"{request.Region} is not a valid region id."));
        if (!MeshMapReading.TryRead(request.Incarnation, out var incarnation))
            throw new RpcException(new Status(StatusCode.InvalidArgument, "An incarnation id must be 16 bytes long."));

        try
        {
            foreach (var record in await recovery.ReadOwnAsync(region, request.Epoch, context.CancellationToken, incarnation))
                await responseStream.WriteAsync(new Wire.JournalPart { Record = UnsafeByteOperations.UnsafeWrap(record) }, context.CancellationToken);
        }
        catch (InvalidDataException exception)
        {
            throw new RpcException(new Status(StatusCode.DataLoss, exception.Message));
        }
    }
}
