using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.GameServer.Connections;
using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.GameServer.Storage;
using PlanetarySurvival.Simulation.Chat;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Directing;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.Simulation.Ownership;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Replication;
using PlanetarySurvival.Simulation.Streaming;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.Simulation.Transfers;

namespace PlanetarySurvival.GameServer.Ticking;

/// <summary>
/// A host without I/O, for the warm-up and for tests. Frames reach its peers at once, and its journal confirms at once. Its database
/// keeps nothing and answers before the next tick, and every lease is granted.
/// </summary>
internal abstract class MemoryServer : IServerHost, IStorage
{
    private const long LeaseMicroseconds = 1_000_000;

    private readonly Dictionary<string, MemoryServer> _peers = [];
    private readonly Queue<Action> _answers = new();
    private long _now;

    protected MemoryServer(Simulation.Simulation simulation)
    {
        Simulation = simulation;
        Name = simulation.Context.Server;
        Loop = new ServerLoop(simulation, this, new LoadGovernor(), new LoginQueue(TimeProvider.System));
    }

    public Simulation.Simulation Simulation { get; }

    public ServerLoop Loop { get; }

    public string Name { get; }

    public Guid Incarnation => Simulation.Context.Incarnation;

    /// <summary>The input of every tick, apart from its times.</summary>
    public TickInput Input { get; set; }

    public bool RenewsLeases { get; set; } = true;

    public IStorage Storage => this;

    public void Link(MemoryServer peer)
    {
        _peers[peer.Name] = peer;
        Simulation.PeerUp(peer.Name, peer.Incarnation);
    }

    public void Tick(long now, DateTimeOffset date)
    {
        Drain(now);
        Step(date);
        Loop.HandOut();
    }

    public void Drain(long now)
    {
        _now = now;
        Loop.Drain();
    }

    public void Step(DateTimeOffset date) => Loop.Step(Input with { Now = _now, Date = date }, load: 0);

    public void DrainPeers()
    {
    }

    public virtual void DrainCoordinators()
    {
        if (!RenewsLeases)
            return;

        foreach (var region in Simulation.Regions)
            Simulation.LeaseAnswered(new LeaseGrant(region.Id, region.Epoch, LeaseAnswer.Granted, _now, LeaseMicroseconds));
    }

    public virtual void DrainStorage()
    {
        for (var left = _answers.Count; left > 0; left--)
            _answers.Dequeue()();
    }

    public virtual void DrainClients()
    {
    }

    public bool MayLeave(in OutputEntry entry) => _now < entry.Deadline;

    public virtual void SendToClient(in OutputEntry entry, ReadOnlySpan<byte> message)
    {
    }

    public virtual void SendToPeer(string peer, ReadOnlySpan<byte> frame) => _peers[peer].Simulation.PeerMessage(Name, Incarnation, frame);

    public virtual void AppendToJournal(ReadOnlySpan<byte> record)
    {
        if (JournalRecord.TryRead(record, out var read))
            Simulation.JournalWritten(read.Region, read.Epoch, read.Number);
    }

    public virtual void Disconnect(DisconnectClient request)
    {
    }

    public virtual void Offer(OfferStandby request)
    {
    }

    public void Store(StoreReport request) => Answer(() => Simulation.ReportEnded(request, ReportOutcome.Stored));

    public virtual void Generate(GenerateChunk request) => Answer(() =>
    {
        request.Blank.Generate(Simulation.Context.Planet);
        Simulation.ChunkGenerated(request.Blank);
    });

    public virtual void Release(ReleaseRegion request)
    {
    }

    public virtual void Record(SimulationEvent occurred)
    {
    }

    public virtual void Flush()
    {
    }

    public void Request(LoadPlayer request) => Answer(() => Simulation.PlayerLoaded(Read(request)));

    public void Request(LoadRegion request) => Answer(() => Simulation.RegionLoaded(Read(request)));

    public void Request(LoadChunks request) => Answer(() => Simulation.ChunksLoaded(new ChunksLoad(request, Rows: null)));

    public void Request(LoadDirectives request) => Answer(() => Simulation.DirectivesLoaded(new DirectivesLoad(request, Read(request))));

    public void Request(CollectParcels request) => Answer(() => Simulation.ParcelsCollected(new ParcelsCollected(request, Read(request))));

    public virtual void Request(FinishTeleport request)
    {
    }

    public void Request(ProbeDatabase request) => Answer(() => Simulation.DatabaseProbed(new DatabaseProbed([])));

    public virtual void Request(SaveRegion request) =>
        Answer(() => Simulation.RegionSaved(new SaveResult(request.Region, request.Epoch, request.Number, SaveOutcome.Committed, [])));

    /// <summary>Runs an action before the next tick.</summary>
    protected void Answer(Action answer) => _answers.Enqueue(answer);

    protected abstract PlayerLoad Read(LoadPlayer request);

    protected virtual RegionLoad Read(LoadRegion request) => new(request.Region, request.Epoch, SaveOutcome.Committed, IsNew: true, [], []);

    protected virtual Directives? Read(LoadDirectives request) => new();

    protected virtual ILookup<RegionId, EntitySave>? Read(CollectParcels request) => Array.Empty<EntitySave>().ToLookup(row => row.Cell);
}
