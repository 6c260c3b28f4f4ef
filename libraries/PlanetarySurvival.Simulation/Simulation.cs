using PlanetarySurvival.Contracts.Cache;
using PlanetarySurvival.Contracts.Tickets;
using PlanetarySurvival.Simulation.Chat;
using PlanetarySurvival.Simulation.Directing;
using PlanetarySurvival.Simulation.Gameplay;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.Simulation.Ownership;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Replication;
using PlanetarySurvival.Simulation.Rules;
using PlanetarySurvival.Simulation.Snapshots;
using PlanetarySurvival.Simulation.Speakers;
using PlanetarySurvival.Simulation.Status;
using PlanetarySurvival.Simulation.Streaming;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.Simulation.Transfers;
using PlanetarySurvival.Simulation.Visibility;
using PlanetarySurvival.World.Structures;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.Simulation;

/// <summary>
/// All that this server decides, one tick after the other. Pure: what happens outside comes in by the methods below, on the tick thread,
/// and what should happen outside goes to the <see cref="Output"/>.
/// </summary>
public sealed partial class Simulation
{
    /// <summary>What the ticks want to happen outside; the caller hands it out after each and clears it.</summary>
    public OutputBuffer Output => Context.Output;

    /// <summary>Reads a clock in microseconds, for metrics alone: no decision depends on it.</summary>
    public Func<long>? Stopwatch { get; init; }

    /// <summary>The part of the last tick that moved players and item drops, applied actions and ran machines.</summary>
    public long PhysicsMicroseconds { get; private set; }

    /// <summary>The name of the game's handler that runs now. Another thread can read it to say why a tick does not end.</summary>
    public string? RunningHandler => _game.Transaction?.Running;

    /// <summary>Threads that help to build the snapshots of a crowd; null for none.</summary>
    public ISnapshotWorkers? SnapshotWorkers { get => _snapshots.Workers; set => _snapshots.Workers = value; }

    /// <summary>The players in this server's regions. For the thread that steps.</summary>
    public int PlayerCount => Players.Count;

    /// <summary>Whether any client is connected, standby connections included. For the thread that steps.</summary>
    public bool HasClients => _sessions.HasClients;

    /// <summary>What others in the process may know; replaced every few ticks, read by any thread.</summary>
    public SimulationStatus Status => _board.Status;

    /// <summary><see cref="SimulationStatus.ExpectsRegion"/> for the tick thread, which would allocate if it read the status.</summary>
    public bool ExpectsRegion => _board.IsRegionExpected;

    /// <summary>Changes with the players that are present and the regions that are closed in <see cref="Status"/>. For the thread that steps.</summary>
    public ulong RosterFingerprint => _board.RosterFingerprint;

    /// <summary>One tick: 1/90 s.</summary>
    internal void Step(in TickInput input)
    {
        Context.BeginTick(input, _stopPhase);
        for (byte stage = 1; stage <= _stages.Length; stage++)
        {
            Context.Trail.BeginStage(stage);
            _stages[stage - 1]();
        }

        Context.Trail.BeginStage(0);
    }

    /// <summary>
    /// Between two ticks, does what waiting players depend on: it opens the regions that were handed over, and sends the log entries of arrivals. No time
    /// passes in the world.
    /// </summary>
    /// <param name="nowMicroseconds">The lease clock.</param>
    public void React(long nowMicroseconds)
    {
        Context.AdvanceClock(nowMicroseconds);
        if (_handOvers.ConcernUs)
            _loading.Step(TerrainLoad.BytesWhilePlayersWait);
        foreach (var region in Regions)
            region.BeginTick(nowMicroseconds);

        _replication.FlushAwaited();
    }

    /// <summary>Whether a peer's frame should be followed by <see cref="React"/> at once. Any thread may ask.</summary>
    public bool IsUrgent(ReadOnlySpan<byte> frame) => Context.Frames.IsUrgent(frame);

    /// <summary>Whether a peer's frame may be left out while others wait for the tick. Any thread may ask.</summary>
    public bool IsDroppable(ReadOnlySpan<byte> frame) => Context.Frames.IsDroppable(frame);

    /// <summary>A client connected and its ticket was good.</summary>
    public void ClientConnected(int connection, in Ticket ticket, ConnectReason reason) => _sessions.Connected(connection, ticket, reason);

    /// <summary>A client's connection ended. One that ended with its login does not count as lost.</summary>
    public void ClientDisconnected(int connection, bool isLost = true) => _sessions.Disconnected(connection, isLost);

    /// <summary>The transport measured the way to a client.</summary>
    public void ClientPathChanged(int connection, in ClientPath path) => _sessions.PathChanged(connection, path);

    /// <summary>A client sent something; it need not make sense.</summary>
    public void ClientMessage(int connection, ReadOnlySpan<byte> message) => _sessions.Message(connection, message);

    /// <summary>A link to a peer is up; frames of a former link do not arrive any more.</summary>
    public void PeerUp(string peer, Guid peerIncarnation)
    {
        Context.Peers[peer] = peerIncarnation;
        Regions.WakeAll();
        _replication.PeerUp(peer);
        _owners.Heard(peer);
        _feeds.PeerUp(peer);
        _ghosts.PeerUp();
        _entityLists.PeerUp();
    }

    /// <summary>Before a tick: the bytes that a link has not sent yet. On a slow link, copies wait and streams are dropped.</summary>
    public void PeerBacklog(string peer, int bytes)
    {
        _replication.NoteBacklog(peer, bytes);
        Speakers.Forwarding.NoteBacklog(peer, bytes);
    }

    /// <summary>A link broke.</summary>
    public void PeerDown(string peer, Guid peerIncarnation)
    {
        if (Context.Peers.GetValueOrDefault(peer) == peerIncarnation)
            Context.Peers.Remove(peer);
    }

    /// <summary>A peer's simulation sent something.</summary>
    public void PeerMessage(string peer, Guid peerIncarnation, ReadOnlySpan<byte> frame)
    {
        if (!Context.Peers.TryGetValue(peer, out var linked) || linked != peerIncarnation)
            return;

        _owners.Heard(peer);
        Context.Frames.Receive(peer, frame);
        FollowMap();
    }

    /// <summary>The coordinator passed on a frame from a server that has no link to this one.</summary>
    public void Relayed(RelayedFrame frame)
    {
        if (Context.Frames.MayBeRelayed(frame.Payload))
            Context.Frames.Receive(frame.Server, frame.Payload);
    }

    /// <summary>A newer revision of the map, or other advice with the same.</summary>
    public void MapChanged(MeshView map)
    {
        if (map.Revision < Context.Map.Revision || (map.Revision == Context.Map.Revision && map.Advice.Equals(Context.Map.Advice)))
            return;

        _handOvers.Follow(map);
        FollowMap();
    }

    /// <summary>A coordinator answered this incarnation's own request.</summary>
    public void LeaseAnswered(in LeaseGrant grant)
    {
        if (grant.Answer == LeaseAnswer.Reserved)
            _migrationTarget.Reserved(grant);
        else
            Regions.Of(grant.Region)?.Lease.Apply(grant);
    }

    /// <summary>A <see cref="LoadPlayer"/> ended.</summary>
    public void PlayerLoaded(PlayerLoad load) => _sessions.Loaded(load);

    /// <summary>A <see cref="LoadRegion"/> ended.</summary>
    public void RegionLoaded(RegionLoad load) => _assignment.Loaded(load);

    /// <summary>A <see cref="LoadChunks"/> ended.</summary>
    public void ChunksLoaded(ChunksLoad load) => Paging.Loaded(load);

    /// <summary>A <see cref="LoadDirectives"/> ended.</summary>
    public void DirectivesLoaded(DirectivesLoad load) => _directives.Loaded(load);

    /// <summary>A <see cref="StoreReport"/> ended.</summary>
    public void ReportEnded(StoreReport request, ReportOutcome outcome) => _chat.ReportEnded(request, outcome);

    /// <summary>A <see cref="SaveRegion"/> ended.</summary>
    public void RegionSaved(SaveResult result) => _saves.Saved(result, _sessions);

    /// <summary>A <see cref="ProbeDatabase"/> ended.</summary>
    public void DatabaseProbed(DatabaseProbed answer) => _database.Probed(answer);

    /// <summary>A <see cref="CollectParcels"/> ended.</summary>
    internal void ParcelsCollected(ParcelsCollected answer) => _parcels.Collected(answer);

    /// <summary>The world runs this server's game from now on.</summary>
    internal void ActivateGame(RecordedComponents recorded = default)
    {
        var game = Context.BuiltGame ?? throw new InvalidOperationException("This server was built without a game.");
        _game.Activate(game, HandlerTimes, recorded);
    }

    /// <summary>The world has these of the game's plants from now on; see <see cref="PlantedKinds"/>.</summary>
    internal void Plant(ulong kinds) => _game.Plant(kinds);

    /// <summary>An operator says something to all players of the mesh; the others are told by their own servers.</summary>
    internal void Announce(in Announcement announcement) => _chat.Announcements.Add(announcement);

    /// <summary>An operator puts a player out. All servers are told: whichever has it, or gets it in the next seconds, saves it and lets it go.</summary>
    public void Kick(PlayerId player) => _sessions.Kick(player);

    /// <summary>The login queue is so many seats short. Idle players give theirs up.</summary>
    public void FreeSeats(int seats) => _idleSeats.Free(seats);

    /// <summary>The journal began a file: from now on it takes every region's log, beginning with everything.</summary>
    public void JournalBegun() => Regions.FollowJournal(isWritable: true);

    /// <summary>The journal takes nothing for now, and may have lost something: what it has does not count.</summary>
    public void JournalFailed() => Regions.FollowJournal(isWritable: false);

    /// <summary>The journal has a region's log up to a number on disk.</summary>
    public void JournalWritten(RegionId region, ulong epoch, ulong number)
    {
        _saves.DiskAnswered();
        if (Regions.Of(region) is { } ours && ours.Epoch == epoch)
            ours.Log.Written(number, keepsBypass: ours.Durability.KeepsJournalBypassed || _saves.AvoidsDisk(ours));
    }

    /// <summary>A <see cref="GenerateChunk"/> was done.</summary>
    public void ChunkGenerated(ChunkVoxels chunk) => _generation.Generated(chunk);

    /// <summary>Enters a phase of an orderly stop with the next tick. Any thread may call it.</summary>
    public void BeginStop(StopPhase phase) => _stopPhase = phase;

    /// <summary>The process is about to go: peers and clients are told. No tick follows.</summary>
    public void Shutdown()
    {
        _replication.AnnounceStop();
        _sessions.Shutdown();
    }

    // For hosts, and for checks from outside.
    internal TickContext Context { get; }

    internal OwnedRegions Regions { get; }

    internal TerrainLedger Terrain { get; }

    internal PlayerRoster Players { get; }

    /// <summary>The structures that bodies collide with, here and beyond the borders.</summary>
    internal SolidStructures Solids { get; }

    internal TransferProtocol Transfers { get; }

    internal Messages Messages { get; }

    internal RemoteActions RemoteActions { get; }

    /// <summary>What clients were shown in the last tick, and the neighbours' entities; for checks from outside.</summary>
    internal (Scene Scene, EntityCopies Copies) Shown => (_scene.Scene, _entities);

    internal SpeakerStage Speakers { get; }

    internal Backlog Backlog { get; }

    /// <summary>Null without a game or a <see cref="Stopwatch"/>.</summary>
    internal HandlerTimes? HandlerTimes =>
        field ??= Context.BuiltGame is { } game && Stopwatch is { } clock ? new HandlerTimes(game.Handlers.Count, clock) : null;

    /// <summary>Lets a test evict chunks at any moment.</summary>
    internal TerrainPaging Paging { get; }

    /// <summary>Lets the simulator count what the game's handlers do; null until the world runs a game.</summary>
    internal Transaction? Transaction => _game.Transaction;

    /// <summary>The stage, handler and entity at which the tick stands still, for another thread.</summary>
    internal string Describe(TickPlace place) =>
        (place.Stage > 0 && _stages[place.Stage - 1].Method is var stage ? $"{stage.DeclaringType!.Name}.{stage.Name}" : "the tick's I/O") +
        (RunningHandler is { } handler ? $", handler {handler}" : "") + (place.Entity != 0 ? $", entity {place.Entity:x16}" : "");
}
