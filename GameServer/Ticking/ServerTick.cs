using PlanetarySurvival.GameServer.Connections;
using PlanetarySurvival.GameServer.Journals;
using PlanetarySurvival.GameServer.Mesh;
using PlanetarySurvival.GameServer.Operators;
using PlanetarySurvival.GameServer.Peers;
using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.GameServer.Storage;
using PlanetarySurvival.GameServer.Telemetry;
using PlanetarySurvival.GameServer.Terrain;
using PlanetarySurvival.Simulation.State;

namespace PlanetarySurvival.GameServer.Ticking;

/// <summary>
/// One tick of the process: what has arrived goes in, the simulation makes a step, what it wants goes out. Nothing here waits or takes a
/// lock that others hold for long.
/// </summary>
internal sealed class ServerTick(
    Simulation.Simulation simulation, MeshInbox mesh, PeerLinks peers, PlayerStore storage, TransferLog transfers, ClientConnections connections,
    RegionReleases releases, Chronicle chronicle, ChunkWorker terrain, Journal journal, AnnouncementInbox announcements, KickInbox kicks,
    StructureHistory history, HostedGame game, StatusWatch watch, LoadGovernor governor, TickMeter meter, ServerMetrics metrics,
    ServerNode node, TrailFile trail, LoginQueue logins, ReportStore reports)
{
    /// <summary>The whole tick, in order.</summary>
    public void Run(long nowMicroseconds)
    {
        trail.Follow(mesh.Map);
        game.DrainInto(simulation);
        DrainMesh();
        storage.DrainInto(simulation);
        journal.DrainInto(simulation);
        terrain.DrainInto(simulation);
        connections.DrainInto(simulation);
        announcements.DrainInto(simulation);
        kicks.DrainInto(simulation);
        reports.DrainInto(simulation);
        if (logins.TakeSeatsShort() is > 0 and var seats)
            simulation.FreeSeats(seats);
        governor.Step(Math.Max(meter.Busy, connections.SenderBusy), simulation.PlayerCount);
        simulation.SnapshotInterval = governor.SnapshotInterval;
        simulation.Overload = governor.Overload;
        var (date, downtime, lag) = node.WorldTime(nowMicroseconds);
        simulation.World.Downtime = downtime;
        simulation.World.Lag = lag;
        simulation.World.Builds = node.Builds;
        simulation.Step(nowMicroseconds, date);
        metrics.PhysicsTook(simulation.PhysicsMicroseconds);
        HandOut();
        watch.Check();
        if (node.Ticked(MonotonicClock.NowMicroseconds, (long)Environment.CpuUsage.TotalTime.TotalMicroseconds))
            mesh.StepDue.Set();
    }

    /// <summary>Between two ticks, when a peer has sent something that players are waiting for.</summary>
    public void React(long nowMicroseconds)
    {
        DrainMesh();
        simulation.React(nowMicroseconds);
        HandOut();
    }

    /// <summary>After the last tick: peers and clients are told.</summary>
    public void RunLast()
    {
        simulation.Shutdown();
        HandOut();
    }

    /// <summary>Peers first: after a pause, the end of a migrating region's log waits together with the map that would make it outdated.</summary>
    private void DrainMesh()
    {
        peers.DrainInto(simulation);
        mesh.DrainInto(simulation);
    }

    private void HandOut()
    {
        var output = simulation.Output;

        var now = MonotonicClock.NowMicroseconds;
        var entries = output.Entries;
        for (var i = 0; i < entries.Count; i++)
        {
            var entry = entries[i];
            if (entry.Connection == OutputEntry.Journal)
                journal.Add(output.Bytes(entry));
            else if (!node.MayLeave(entry, now))
                metrics.PacketDropped(DropReason.PermissionGone);
            else if (entry.Peer is null)
                connections.Send(entry.Connection, output.Bytes(entry), entry.Delivery, entry.Deadline);
            else
                peers.Send(entry.Peer, output.Bytes(entry));
        }

        foreach (var request in output.Requests)
            HandOut(request);

        journal.Wake();
        peers.Flush();
        connections.Flush();
        output.Clear();
    }

    private void HandOut(SimulationRequest request)
    {
        switch (request)
        {
            case DisconnectClient disconnect:
                connections.Disconnect(disconnect);
                break;
            case OfferStandby offer:
                connections.Offer(offer);
                break;
            case LoadPlayer load:
                storage.Request(load);
                break;
            case LoadRegion load:
                storage.Request(load);
                break;
            case LoadChunks load:
                storage.Request(load);
                break;
            case LoadDirectives load:
                storage.Request(load);
                break;
            case CollectParcels collect:
                storage.Request(collect);
                break;
            case FinishTeleport finish:
                storage.Request(finish);
                break;
            case StoreReport report:
                reports.Request(report);
                break;
            case ProbeDatabase probe:
                storage.Request(probe);
                break;

            case TransferFailed:
                metrics.TransferEnded(arrived: false, milliseconds: 0);
                break;

            case Expired expired:
                metrics.Expired(expired.Name, expired.Count, expired.IsItem);
                break;
            case SaveRegion save:
                storage.Request(save);
                break;
            case GenerateChunk generate:
                terrain.Request(generate);
                break;
            case ReleaseRegion release:
                releases.TryAdd(release);
                break;
            case Happening happening:
                Tell(happening);
                break;
            default:
                throw new InvalidOperationException($"No handler is defined for the simulation request {request.GetType().Name}.");
        }
    }

    private void Tell(Happening happening)
    {
        if (happening is not HandlerFailed { IsRepeat: true })
            chronicle.Add(happening);
        if (happening is HandlerFailed failed)
            metrics.HandlerFailed(failed.Handler);
        if (happening is StructureEvent structure)
            history.Add(structure);
        if (happening is CheckpointLost)
            metrics.CheckpointLost();
        if (happening is DependencyDropped)
            metrics.DependencyDropped();
        if (happening is not TransferEnded transfer)
            return;

        transfers.Add(transfer);
        metrics.TransferEnded(transfer.Arrived, TransferLog.Milliseconds(transfer));
    }
}
