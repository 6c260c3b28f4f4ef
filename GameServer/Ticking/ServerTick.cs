using PlanetarySurvival.GameServer.Connections;
using PlanetarySurvival.GameServer.Journals;
using PlanetarySurvival.GameServer.Mesh;
using PlanetarySurvival.GameServer.Operators;
using PlanetarySurvival.GameServer.Peers;
using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.GameServer.Storage;
using PlanetarySurvival.GameServer.Telemetry;
using PlanetarySurvival.GameServer.Terrain;
using PlanetarySurvival.Simulation.Building;
using PlanetarySurvival.Simulation.Chat;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Ownership;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Rules;
using PlanetarySurvival.Simulation.Streaming;
using PlanetarySurvival.Simulation.Transfers;

namespace PlanetarySurvival.GameServer.Ticking;

/// <summary>Runs the <see cref="ServerLoop"/> on the process's sockets, database and clock. Nothing here waits for another thread.</summary>
internal sealed class ServerTick(
    Simulation.Simulation simulation, MeshInbox mesh, PeerLinks peers, PlayerStore storage, TransferLog transfers, ClientConnections connections,
    RegionReleases releases, Chronicle chronicle, ChunkWorker terrain, Journal journal, AnnouncementInbox announcements, KickInbox kicks,
    StructureHistory history, HostedGame game, StatusWatch watch, LoadGovernor governor, TickMeter meter, ServerMetrics metrics,
    ServerNode node, TrailFile trail, LoginQueue logins, ReportStore reports) : IServerHost
{
    private long _handOutAt;

    public IStorage Storage => storage;

    private ServerLoop Loop => field ??= new(simulation, this, governor, logins);

    public void Run(long nowMicroseconds)
    {
        trail.Follow(mesh.Map);
        game.DrainInto(simulation);
        Loop.Drain();
        Loop.Step(node.TickInput(nowMicroseconds), Math.Max(meter.Busy, connections.SenderBusy));
        metrics.PhysicsTook(simulation.PhysicsMicroseconds);
        HandOut();
        watch.Check();
        if (node.Ticked(MonotonicClock.NowMicroseconds, (long)Environment.CpuUsage.TotalTime.TotalMicroseconds))
            mesh.StepDue.Set();
    }

    /// <summary>Between two ticks, when a peer has sent something that players are waiting for.</summary>
    public void React(long nowMicroseconds)
    {
        Loop.DrainMesh();
        simulation.React(nowMicroseconds);
        HandOut();
    }

    /// <summary>After the last tick: peers and clients are told.</summary>
    public void RunLast()
    {
        simulation.Shutdown();
        HandOut();
    }

    public void DrainPeers() => peers.DrainInto(simulation);

    public void DrainCoordinators() => mesh.DrainInto(simulation);

    public void DrainStorage()
    {
        storage.DrainInto(simulation);
        journal.DrainInto(simulation);
        terrain.DrainInto(simulation);
    }

    public void DrainClients()
    {
        connections.DrainInto(simulation);
        announcements.DrainInto(simulation);
        kicks.DrainInto(simulation);
        reports.DrainInto(simulation);
    }

    public bool MayLeave(in OutputEntry entry)
    {
        if (node.MayLeave(entry, _handOutAt))
            return true;

        metrics.PacketDropped(DropReason.PermissionGone);
        return false;
    }

    public void SendToClient(in OutputEntry entry, ReadOnlySpan<byte> message) =>
        connections.Send(entry.Connection, message, entry.Delivery, entry.Deadline);

    public void SendToPeer(string peer, ReadOnlySpan<byte> frame) => peers.Send(peer, frame);

    public void AppendToJournal(ReadOnlySpan<byte> record) => journal.Add(record);

    public void Disconnect(DisconnectClient request) => connections.Disconnect(request);

    public void Offer(OfferStandby request) => connections.Offer(request);

    public void Store(StoreReport request) => reports.Request(request);

    public void Generate(GenerateChunk request) => terrain.Request(request);

    public void Release(ReleaseRegion request) => releases.TryAdd(request);

    public void Record(SimulationEvent occurred)
    {
        if (occurred is TransferFailed)
            metrics.TransferEnded(arrived: false, milliseconds: 0);
        if (occurred is Expired expired)
            metrics.Expired(expired.Name, expired.Count, expired.IsItem);
        if (occurred is not (HandlerFailed { IsRepeat: true } or TransferFailed or Expired or StructureEvent { IsOfPiece: true }))
            chronicle.Add(occurred);
        if (occurred is HandlerFailed failed)
            metrics.HandlerFailed(failed.Handler);
        if (occurred is StructureEvent structure)
            history.Add(structure);
        if (occurred is CheckpointLost)
            metrics.CheckpointLost();
        if (occurred is DependencyDropped)
            metrics.DependencyDropped();
        if (occurred is not TransferEnded transfer)
            return;

        transfers.Add(transfer);
        metrics.TransferEnded(transfer.Arrived, TransferLog.Milliseconds(transfer));
    }

    public void Flush()
    {
        journal.Wake();
        peers.Flush();
        connections.Flush();
    }

    private void HandOut()
    {
        _handOutAt = MonotonicClock.NowMicroseconds;
        Loop.HandOut();
    }
}
