using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Ownership;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Replication;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.Simulation.Transfers;

namespace PlanetarySurvival.Simulation.Status;

/// <summary>Makes the <see cref="SimulationStatus"/> that the rest of the process reads.</summary>
internal sealed class StatusBoard(
    TickContext context, OwnedRegions regions, TerrainLedger terrain, PlayerRoster players, ClientSessions sessions,
    ReplicaProtocol replication, OwnerWatch owners, RegionHandOver handOver, HandOvers handOvers, MigrationTarget migrations,
    TransferRelay relay, TransferLinks links, DeadlineWatch deadlines, DatabaseWatch database, RegionLoading loading)
{
    /// <summary>A region is wanted while something is within so many metres of it: a little more than the border zone.</summary>
    private const int WantedMetres = RegionId.BorderZoneMetres + 50;

    private const uint TicksPerStatus = 9;

    /// <summary>A region stays active for a timer that is due within this time.</summary>
    private static readonly TimeSpan TimerWantsFor = TimeSpan.FromSeconds(30);

    private readonly Reachability _reachability = new(context, regions);
    private readonly BoundarySurvey _boundaries = new(context, regions);
    private readonly StatusExchange _exchange = new();

    /// <summary>For any thread.</summary>
    public SimulationStatus Status => _exchange.Read();

    /// <summary><see cref="SimulationStatus.ExpectsRegion"/> of the last published status, for the tick thread.</summary>
    public bool IsRegionExpected { get; private set; }

    /// <summary>See <see cref="Simulation.RosterFingerprint"/>.</summary>
    public ulong RosterFingerprint { get; private set; }

    /// <summary>Publishes at intervals, and at once when others should hurry.</summary>
    public void Step()
    {
        if (context.Tick % TicksPerStatus == 0 || (ExpectsRegion() && !IsRegionExpected))
            Publish();
    }

    public void Publish()
    {
        var draft = _exchange.Begin();
        var (pagedOut, awaiting) = (0, 0);
        var soon = (context.Date + TimerWantsFor).ToUnixTimeMilliseconds();
        RosterFingerprint = 0;
        foreach (var region in regions)
        {
            var playing = 0;
            if (region.Lifecycle.Closure is { } closure)
                RosterFingerprint += BodyIds.Mix(region.Id.Packed, 1, (ulong)closure.Reason).Value;
            pagedOut += region.Paging.PagedOut.Count;
            foreach (var player in region.Players)
            {
                RosterFingerprint += BodyIds.Mix(player.Id.Value, 0, 0).Value;
                if (sessions.IsPlaying(player))
                {
                    playing++;
                    draft.Playing.Add(player.Id);
                }

                draft.Present.Add(new(player.Id, new PlayerPresence(
                    region.Id, player.Place, player.IsFrozen || !region.IsAuthoritative, player.SinceTick, player.Inputs.Waiting, player.Inputs.TicksWithout,
                    player.Client?.Path.RoundTripMilliseconds ?? 0, player.Client?.Path.LossShare ?? 0)
                {
                    HasLeft = player.HasLeft,
                }));
                if (player.Conduct.WasRefused)
                    draft.Refused.Add(new(player.Id, player.Conduct.Counts));
                if (region.Paging.PagedOut.IsNear(player.Place))
                    awaiting++;
                Want(player.Place, draft.Wanted);
                if (player.Crossing.Teleport is { } teleport)
                    Want(teleport.Place, draft.Wanted);
            }

            if (!region.Lease.HasEnded)
            {
                var synced = region.Durability.HasInSyncReplica || region.Log.Replica is { IsCaughtUp: true } ? region.Log.ReplicaIncarnation : default;
                draft.Regions.Add(new RegionStatus(region.Id, region.Epoch, region.IsAuthoritative, region.Lease.WasGranted, playing, synced)
                {
                    Closure = region.Lifecycle.Closure,
                    PreparedChange = PreparedChange(region),
                    IsProvisional = region.View.IsProvisional,
                    Contents = (region.Entities.DropCount, region.Entities.StructureCount, region.Entities.GameWeight),
                });
                WantCounterparts(region, draft.WantedForTransfers);
                if (region.Bodiless.Timers.NextDueAt < soon)
                    draft.WantedForWork.Add(region.Id.Around(0));
            }
        }

        foreach (var region in deadlines.Wanted)
            draft.WantedForWork.Add(region);
        regions.Destinations.ForgetOld();
        foreach (var (cell, (from, _)) in regions.Destinations.Cells)
        {
            draft.WantedForWork.Add(cell.Around(0));
            draft.WantedForWork.Add(from.Around(0));
        }

        IsRegionExpected = ExpectsRegion();
        var isClosed = handOver.IsClosed && !replication.AwaitsMigration && !handOvers.ConcernUs && !migrations.IsCommitted;
        draft.Counts = new SimulationCounts(
            context.Tick, context.Map.Revision, draft.Playing.Count, players.Arrivals, players.Disconnects, terrain.Field.Chunks, players.TicksWithoutInput,
            players.Refusals, IsRegionExpected, isClosed, loading.Refusals, terrain.Chunks.Count, pagedOut, awaiting, database.Contact);
        players.ForgetOldHandOvers();

        foreach (var (player, _) in players.HandedOver)
            draft.Playing.Add(player);
        draft.Expected = IsRegionExpected || migrations.HasAny
            ? [.. ExpectedRegions().Select(region => (region, context.Map.Epochs.Of(region) + 1)).Union(migrations.Expected)]
            : [];
        draft.Unreachable = _reachability.Unreachable();
        draft.SilentOwners = owners.Silent.Count == 0 ? [] : [.. owners.Silent];
        draft.IsolatedLogins = sessions.IsolatedLogins.Current();
        links.Collect(draft.Links);
        draft.Relay = relay.Current();
        _boundaries.Step();
        draft.Neighbours.AddRange(_boundaries.Neighbours);
        draft.BoundaryEntities.AddRange(_boundaries.Entities);
        draft.IsBoundaryTruncated = _boundaries.IsTruncated;
        _exchange.Publish();
    }

    private static ulong PreparedChange(OwnedRegion region) =>
        region.ReplicaChange is { } change && (change.Next is null ? region.Durability.NeedsNoJournal : region.Log.NextReplica is { IsCaughtUp: true })
            ? change.Id
            : 0;

    // After a restore or a new Raft log, the other side of a transfer may be inactive with no player near it.
    private static void WantCounterparts(OwnedRegion region, HashSet<RegionId> wanted)
    {
        foreach (var transfer in region.Transfers.Outgoing.Values)
            wanted.Add(transfer.Target.Around(0));
        foreach (var source in region.Unsaved.Needs.Keys)
            wanted.Add(source.Around(0));
    }

    // One that was given up stays until a map says what came of it: its parts may be ours again.
    private bool ExpectsRegion() =>
        replication.ExpectsPromotion || owners.ExpectsPromotion || handOvers.ConcernUs || migrations.AwaitsLease ||
        regions.Due.Exists(region => region.Lease.HasEnded || !region.Lease.WasGranted);

    private IEnumerable<RegionId> ExpectedRegions() => replication.Expected.Concat(owners.Silent.Select(one => one.Region)).Concat(Reshaped());

    // The regions that replace those which were released for a split or merge.
    private IEnumerable<RegionId> Reshaped()
    {
        foreach (var region in regions)
        {
            if (region is { Lease.HasEnded: true, View.IsMerging: true } && region.Id == region.Id.Parent.Child(0))
                yield return region.Id.Parent;
            for (var i = 0; i < 8 && region is { Lease.HasEnded: true, View.IsSplitting: true }; i++)
                yield return region.Id.Child(i);
        }
    }

    private static void Want(WorldPosition place, HashSet<RegionId> wanted)
    {
        var home = RegionId.At(place);
        if (home.IsNone)
            return;

        for (var i = 0; i < 27; i++)
        {
            var near = home.Neighbour(i / 9 - 1, i / 3 % 3 - 1, i % 3 - 1);
            if (!near.IsNone && near.DistanceMetres(place) < WantedMetres)
                wanted.Add(near);
        }
    }
}
