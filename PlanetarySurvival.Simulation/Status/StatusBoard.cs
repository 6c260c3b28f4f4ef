using System.Runtime.InteropServices;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Replication;
using PlanetarySurvival.Simulation.Sessions;
using PlanetarySurvival.Simulation.State;
using PlanetarySurvival.Simulation.Transfers;

namespace PlanetarySurvival.Simulation.Status;

/// <summary>Makes the <see cref="SimulationStatus"/> that the rest of the process reads.</summary>
internal sealed class StatusBoard(ServerWorld world, ClientSessions sessions, BackupProtocol backups, RegionHandOver handOver, TransferRelay relay)
{
    /// <summary>A region is wanted while something is within so many metres of it: a little more than the border zone.</summary>
    private const int WantedMetres = RegionId.BorderZoneMetres + 50;

    private const uint TicksPerStatus = 9;

    private readonly HashSet<RegionId> _wanted = [];
    private readonly List<PlayerId> _playing = [];
    private readonly List<RegionStatus> _regions = [];
    private readonly Reachability _reachability = new(world);
    private volatile SimulationStatus _status = SimulationStatus.None;

    public SimulationStatus Status => _status;

    /// <summary>Publishes at intervals, and at once when others should hurry.</summary>
    public void Step()
    {
        if (world.Tick % TicksPerStatus == 0 || (ExpectsRegion() && !_status.ExpectsRegion))
            Publish();
    }

    public void Publish()
    {
        _wanted.Clear();
        _playing.Clear();
        _regions.Clear();
        var present = new Dictionary<PlayerId, PlayerPresence>(world.Players.Count);
        Dictionary<PlayerId, RefusalCounts>? refused = null;
        var (pagedOut, awaiting) = (0, 0);
        foreach (var region in world.Regions)
        {
            var players = 0;
            pagedOut += region.Paging.PagedOut.Count;
            foreach (var player in region.Players)
            {
                if (sessions.IsPlaying(player))
                {
                    players++;
                    _playing.Add(player.Id);
                }

                present[player.Id] = new PlayerPresence(
                    region.Id, player.Place, player.IsFrozen || !region.IsAuthoritative, player.SinceTick, player.Inputs.Waiting, player.Inputs.TicksWithout,
                    player.Client?.Path.RoundTripMilliseconds ?? 0, player.Client?.Path.LossShare ?? 0);
                if (player.Conduct.WasRefused)
                    (refused ??= [])[player.Id] = player.Conduct.Counts;
                if (region.Paging.PagedOut.IsNear(player.Place))
                    awaiting++;
                Want(player.Place);
            }

            if (!region.Lease.HasEnded)
            {
                var synced = region.Durability.HasInSyncReplica || region.Log.IsCaughtUp ? region.Log.Backup : default;
                _regions.Add(new RegionStatus(region.Id, region.Epoch, region.IsAuthoritative, region.Lease.WasGranted, players, synced)
                {
                    Closure = region.Lifecycle.Closure,
                });
            }
        }

        var (here, expects) = (_playing.Count, ExpectsRegion());
        world.HandedOver.RemoveAll(gone => world.Tick >= gone.UntilTick || world.Players.ContainsKey(gone.Player));
        foreach (var (player, _) in world.HandedOver)
            _playing.Add(player);

        _status = new SimulationStatus(
            world.Tick, world.Map.Revision, here, world.Players.Count, Copy(_regions, _status.Regions), [.. _wanted], Copy(_playing, _status.Playing),
            world.Transfers, world.Disconnects, world.Field.Chunks, world.TicksWithoutInput, world.Refusals, present)
        {
            ExpectsRegion = expects,
            Expected = expects ? [.. backups.Expected.Concat(Reshaped()).Select(region => (region, world.Map.Epochs.Of(region) + 1))] : [],
            Unreachable = _reachability.Unreachable(),
            Relay = relay.Current(),
            IsClosed = handOver.IsClosed && !backups.AwaitsMigration,
            GroundRefused = world.GroundRefused,
            EditedChunks = world.Ground.Chunks.Count,
            PagedOutChunks = pagedOut,
            PlayersAwaitingTerrain = awaiting,
            Refused = refused ?? SimulationStatus.None.Refused,
        };
    }

    // Nobody changes what was published, so the last copy serves again while it is true: most of the time.
    private static T[] Copy<T>(List<T> now, IReadOnlyList<T> last)
        where T : IEquatable<T> =>
        last is T[] same && CollectionsMarshal.AsSpan(now).SequenceEqual(same) ? same : [.. now];

    // One that was given up stays until a map says what came of it: its parts may be ours again.
    private bool ExpectsRegion() => backups.ExpectsPromotion || world.Regions.Exists(region => region.Lease.HasEnded || !region.Lease.WasGranted);

    // What takes the place of regions that were given up to be divided or united.
    private IEnumerable<RegionId> Reshaped()
    {
        foreach (var region in world.Regions)
        {
            if (region is { Lease.HasEnded: true, View.Uniting: true } && region.Id == region.Id.Parent.Child(0))
                yield return region.Id.Parent;
            for (var i = 0; i < 8 && region is { Lease.HasEnded: true, View.Dividing: true }; i++)
                yield return region.Id.Child(i);
        }
    }

    private void Want(WorldPosition place)
    {
        var home = RegionId.At(place);
        if (home.IsNone)
            return;

        for (var x = -1; x <= 1; x++)
        {
            for (var y = -1; y <= 1; y++)
            {
                for (var z = -1; z <= 1; z++)
                {
                    var near = home.Neighbour(x, y, z);
                    if (!near.IsNone && near.DistanceMetres(place) < WantedMetres)
                        _wanted.Add(near);
                }
            }
        }
    }
}
