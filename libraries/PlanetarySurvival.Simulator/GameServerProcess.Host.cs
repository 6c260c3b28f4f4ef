using PlanetarySurvival.GameServer.Storage;
using PlanetarySurvival.GameServer.Ticking;
using PlanetarySurvival.Simulation.Chat;
using PlanetarySurvival.Simulation.Directing;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.Simulation.Ownership;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Replication;
using PlanetarySurvival.Simulation.Rules;
using PlanetarySurvival.Simulation.Streaming;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.Simulation.Transfers;

namespace PlanetarySurvival.Simulator;

// The loop's I/O, on the simulated network and database.
internal sealed partial class GameServerProcess : IServerHost, IStorage
{
    // How many more entries of this tick's output leave before the process dies.
    private int _entriesLeft;

    public IStorage Storage => this;

    private Database Database => _mesh.Database;

    public void DrainPeers() => Drain(_fromPeers);

    public void DrainCoordinators() => _inbox.DrainInto(_simulation);

    // One queue holds these results and the clients' messages, so that they come in any order.
    public void DrainStorage() => Drain(_arrived);

    public void DrainClients()
    {
    }

    public bool MayLeave(in OutputEntry entry)
    {
        if (entry.Peer is not null && !_simulation.Regions.HasJournal)
            _mesh.Ledger.Logged(this, _simulation.Output.Bytes(entry));
        return _entriesLeft-- > 0 && _node.MayLeave(entry, Clock);
    }

    public void SendToClient(in OutputEntry entry, ReadOnlySpan<byte> message) =>
        _clients.GetValueOrDefault(entry.Connection)?.ToClient(message.ToArray(), entry.Delivery);

    public void SendToPeer(string peer, ReadOnlySpan<byte> frame)
    {
        var bytes = frame.ToArray();
        if (!_links.TryGetValue(peer, out var link) || _mesh.Script?.Carries(this, peer, bytes) == false)
            return;

        _mesh.Observer.Sent(this, bytes);
        link.Send(this, bytes);
        if (PeerFrames.Read<HandOver>(bytes, out _)?.To == peer && _mesh.AtNextHandOver is { } strike)
        {
            _mesh.AtNextHandOver = null;
            strike(this, link.Other(this));
        }

        if (Carelessness.Answer(_mesh, bytes) is { } answer)
            PeerFrame(link, link.Other(this), answer);
    }

    public void Disconnect(DisconnectClient request)
    {
        if (_clients.Remove(request.Connection, out var client))
            client.End(request.Reason);
    }

    public void Offer(OfferStandby request) => _clients.GetValueOrDefault(request.Connection)?.Offer(request);

    public void Store(StoreReport request) => Query(
        () => Database.Store(request),
        stored => _simulation.ReportEnded(request, stored is null ? ReportOutcome.Unavailable : ReportOutcome.Stored));

    public void Generate(GenerateChunk request) => Later(Time.Between(Timeline.Millisecond, 50 * Timeline.Millisecond), () =>
    {
        ThinWorld.Generate(request.Blank, _mesh.Planet);
        _arrived.Enqueue(() => _simulation.ChunkGenerated(request.Blank));
    });

    public void Release(ReleaseRegion request)
    {
        Time.Tell($"{Name} releases {request.Region} at epoch {request.Epoch}");
        _releases.TryAdd(request);
    }

    public void Record(SimulationEvent occurred)
    {
        _mesh.Script?.Happenings.Add(occurred);
        switch (occurred)
        {
            case HandlerLogged line:
                Time.Tell($"{line.Handler} on {line.Entity}: {line.Text}");
                break;
            case HandlerFailed { Cause: Deliveries.InjectedFailure }:
                _mesh.Count("handlers failed by the simulator");
                break;
            case HandlerFailed { Cause: HandlerOverrunException } when _mesh.Game!.HasEndlessHandlers:
                _mesh.Count("endless handlers");
                break;
            case HandlerFailed failed:
                _mesh.Observer.Fail($"the handler {failed.Handler} failed on {failed.Entity}: {failed.Cause}");
                break;
            case ReplicaUnreadable replica:
                _mesh.Observer.Fail($"{Name} cannot read the log of {replica.Region} from {replica.Owner}");
                break;
            case ChunkNotLoaded missing when _mesh.Script is null:
                _mesh.Observer.Fail($"{Name} finds no readable row of the paged-out chunk {missing.Chunk}");
                break;
            case CheckpointLost lost:
                _mesh.CheckpointLost(this, lost);
                break;
            case DependencyDropped dropped:
                _mesh.DependencyDropped(this, dropped);
                break;
            case TransferTaken taken:
                Time.Tell($"{Name} answers {taken.SourceServer} about {taken.Id} of player {taken.Player}: {(taken.Arrived ? "arrived" : "refused")}");
                break;
            case TransferEnded ended:
                _mesh.Observer.Ended(this, ended);
                break;
        }
    }

    public void Request(LoadPlayer request) => Query(() => Database.Claim(request, Incarnation), load => _simulation.PlayerLoaded(
        load ?? new PlayerLoad(request.Connection, request.Player, request.Session, LoadOutcome.Failed, 0, default, null, default)));

    public void Request(LoadRegion request) => Database.Ask(this, () => Database.Load(request, Incarnation), load => Complete(
        load ?? new RegionLoad(request.Region, request.Epoch, SaveOutcome.Failed, false, [], [])));

    public void Request(LoadChunks request) =>
        Query(() => Database.Read(request.Chunks), rows => _simulation.ChunksLoaded(new ChunksLoad(request, rows)));

    public void Request(LoadDirectives request) =>
        Query(() => _mesh.Teleports.Read(request), read => _simulation.DirectivesLoaded(new DirectivesLoad(request, read)));

    public void Request(CollectParcels request) =>
        Query(() => Database.Parcels.Collect(request), rows => _simulation.ParcelsCollected(new(request, rows)));

    public void Request(FinishTeleport request) => Database.Ask(this, () => _mesh.Teleports.Finish(request), _ => { });

    public void Request(ProbeDatabase request) =>
        Query(() => Database.Probe(request), probed => _simulation.DatabaseProbed(probed ?? new DatabaseProbed(null)));

    public void Request(SaveRegion request) => Query(() => Database.Save(request, Name, Incarnation), result => _simulation.RegionSaved(
        result ?? new SaveResult(request.Region, request.Epoch, request.Number, SaveOutcome.Failed, [])));

    /// <summary>Passes the result of a query to the next tick; null if the database did not answer.</summary>
    private void Query<T>(Func<T> query, Action<T?> answered)
        where T : class => Database.Ask(this, query, result => _arrived.Enqueue(() => answered(result)));

    private void HandOut()
    {
        var output = _simulation.Output;
        _usage?.Count(output);
        _entriesLeft = DiesInTick ? Time.Pick(output.Entries.Count + 1) : int.MaxValue;
        if (DiesInTick)
            output.Requests.RemoveAll(_ => Time.Chance(0.5));
        _loop.HandOut();
        if (DiesInTick)
            Die();
    }
}
