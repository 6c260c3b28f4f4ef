using PlanetarySurvival.Client;
using PlanetarySurvival.Contracts.Snapshots;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Replication;
using PlanetarySurvival.Simulation.Transfers;
using PlanetarySurvival.Simulation.Visibility;

namespace PlanetarySurvival.Simulator;

/// <summary>
/// Reads what leaves processes, and nothing else: who acted for which region and player and when, and whether all of it fits together. Regions that share space
/// are one to it.
/// </summary>
internal sealed class Observer(Timeline time, Action<string>? count = null)
{
    private readonly Dictionary<RegionId, List<Reign>> _reigns = [];
    private SpaceEpochs _written = new();
    private readonly Dictionary<PlayerId, Life> _lives = [];
    private readonly Dictionary<Guid, SpaceEpochs> _taken = [];
    private readonly Dictionary<TransferId, bool> _outcomes = [];
    private readonly HashSet<TransferId> _closed = [];

    public EarlyPromotions Promotions => field ??= new(time, Fail, count);

    /// <summary>The first thing that must not be.</summary>
    public string? Violation { get; private set; }

    /// <summary>An operator has accepted a loss: only authority and progress are checked, until <see cref="Rebase"/>.</summary>
    public bool IsForfeited { get; set; }

    /// <summary>The kinds of action that succeeded.</summary>
    public HashSet<PlayerActionKind> Actions { get; } = [];

    /// <summary>Where each player's last finished teleport led.</summary>
    public Dictionary<PlayerId, WorldPosition> Destinations { get; } = [];

    /// <summary>Loads that a conveyor sent to another server.</summary>
    public int Parcels { get; private set; }

    /// <summary>Players that came to another server.</summary>
    public int Transfers { get; private set; }

    /// <summary>Regions that changed hands.</summary>
    public int TakeOvers => _reigns.Values.Sum(reigns => reigns.Count - 1);

    /// <summary>Between the last snapshot of one authority over a player and the first of the next, in ticks: in between it stands still.</summary>
    public List<long> Pauses { get; } = [];

    /// <summary>A frame leaves for a peer.</summary>
    public void Sent(GameServerProcess server, ReadOnlySpan<byte> frame)
    {
        var authority = PeerFrames.Read<ReplicaLog>(frame, out _) is { } log ? (log.Region, log.Epoch)
            : PeerFrames.Read<GhostStates>(frame, out _) is { } ghosts ? (ghosts.Region, ghosts.Epoch)
            : PeerFrames.Read<EntityList>(frame, out _) is { } list ? (list.Region, list.Epoch)
            : PeerFrames.Read<TransferCommit>(frame, out _) is { Id: var id } ? (id.Source, id.Epoch)
            : default((RegionId Region, ulong Epoch)?);
        if (authority is var (region, epoch))
            Acts(server, region, epoch, time.Now);
        else if (PeerFrames.Read<ReplicaAnswer>(frame, out _) is { } taken)
            Took(server, taken.Region, taken.Epoch, taken.Number);
        else if (PeerFrames.Read<EntityCommit>(frame, out _) is { } commit)
            Sent(server, commit);
        else if (PeerFrames.Read<TransferClose>(frame, out _) is { } close)
            _closed.Add(close.Id);
        else if (PeerFrames.Read<TransferAnswer>(frame, out _) is { } answer)
            Answered(server, answer.Id, answer.Decision.Arrived);
    }

    /// <summary>The database took a statement of an owner.</summary>
    public void Written(RegionId region, ulong epoch, Guid owner)
    {
        if (epoch < _written.Of(region))
            Fail($"I4: the database takes epoch {epoch} of {region} from {owner} after {_written.Of(region)}");
        _written.Note(region, epoch);
    }

    /// <summary>A snapshot reached a player, whether or not the player believes it.</summary>
    public void Shown(SimulatedPlayer player, GameServerProcess server, long leftAt, in Snapshot snapshot)
    {
        Acts(server, snapshot.Region, snapshot.RegionEpoch, leftAt);
        _lives.GetOrAdd(player.Id).Show(this, player, server, leftAt, snapshot);
    }

    /// <summary>A player believes what it was told.</summary>
    public void Followed(SimulatedPlayer player, GameServerProcess server, in Snapshot snapshot)
    {
        var life = _lives.GetOrAdd(player.Id);
        life.Number(snapshot);
        if (snapshot.PlayerEpoch < life.FirstEpoch)
            return;

        if (snapshot.AppliedInput < life.Safe)
            Lost($"I2: {player.Name} was told that input {life.Safe} is safe, and {server.Name} knows only {snapshot.AppliedInput}");
        life.Safe = Math.Max(life.Safe, snapshot.SafeInput);
        if (life.Followed is { } last && !last.HasAuthorityOf(snapshot))
            Pauses.Add((time.Now - life.FollowedAt) * ProtocolLimits.TickRate / Timeline.Second);
        (life.Followed, life.FollowedAt) = (snapshot, time.Now);
    }

    public void Answered(ActionResult result) => Actions.UnionWith(result.Outcome == ActionOutcome.Done ? [result.Kind] : []);

    public void Ended(GameServerProcess server, TransferEnded ended)
    {
        time.Tell($"{server.Name} hears of {ended.Id} of player {ended.Player}: {(ended.Arrived ? "arrived" : "refused")} at {ended.TargetServer}");
        if (ended.Arrived && ended.TargetServer != server.Name)
            Transfers++;
    }

    /// <summary>Something acknowledged is lost or doubled.</summary>
    public void Lost(string problem)
    {
        if (!IsForfeited)
            Fail(problem);
    }

    /// <summary>The world has gone back in time. The checks of players and transfers begin again.</summary>
    public void Rebase()
    {
        _lives.Clear();
        Destinations.Clear();
        _outcomes.Clear();
    }

    /// <summary>The fences have gone back with the database.</summary>
    public void ForgetWrites() => _written = new SpaceEpochs();

    public void Fail(string problem)
    {
        time.Tell($"VIOLATION {problem}");
        Violation ??= problem;
    }

    private void Sent(GameServerProcess server, in EntityCommit commit)
    {
        Acts(server, commit.Id.Source, commit.Id.Epoch, time.Now);
        Parcels += commit.Payload is TransferPayload.Parcel parcel && OldWorld.IsStorage(parcel.Structure.Value) ? 1 : 0;
        if (commit.Entity.Motion != EntityMotion.None)
            count?.Invoke(commit.Entity.HasBody ? "commits of game entities between servers" : "commits of messages between servers");
    }

    /// <summary>
    /// I1: an epoch has one owner, and once a server has acted at a higher epoch, none acts at a lower one. A former owner that the map
    /// still lists is the exception, and <see cref="PlayerLedger"/> checks that it makes nothing durable.
    /// </summary>
    private void Acts(GameServerProcess server, RegionId region, ulong epoch, long leftAt)
    {
        Promotions.Acts(server, region, epoch, leftAt);
        var reigns = _reigns.GetOrAdd(region);
        var own = reigns.Find(reign => reign.Epoch == epoch);
        foreach (var (shared, others) in _reigns)
        {
            if (!shared.Overlaps(region))
                continue;

            foreach (var reign in others)
            {
                var overlaps = reign.Epoch > epoch
                    ? reign.FirstAt < leftAt && !Promotions.MayOverlap(region, epoch, server, leftAt)
                    : reign.LastAt > leftAt && !Promotions.MayOverlap(shared, reign.Epoch, reign.Owner, reign.LastAt);
                if (reign != own && overlaps)
                    Fail($"I1: {server.Name} acts for {region} at epoch {epoch}, and {reign.Owner.Name} does so for {shared} at {reign.Epoch}");
            }
        }

        if (own is null)
        {
            reigns.Add(own = new Reign(epoch, server) { FirstAt = leftAt });
            time.Tell($"{server.Name} acts for {region} at epoch {epoch}");
        }

        if (own.Owner != server)
            Fail($"I1: {server.Name} and {own.Owner.Name} act for {region} at epoch {epoch}");
        own.FirstAt = Math.Min(own.FirstAt, leftAt);
        own.LastAt = Math.Max(own.LastAt, leftAt);
    }

    /// <summary>I4: a backup that answered for an epoch takes nothing of a lower one.</summary>
    private void Took(GameServerProcess backup, RegionId region, ulong epoch, ulong number)
    {
        var taken = _taken.GetOrAdd(backup.Incarnation);
        if (number > 0 && epoch < taken.Of(region))
            Fail($"I4: {backup.Name} takes the log of {region} at epoch {epoch} after that of {taken.Of(region)}");
        taken.Note(region, epoch);
    }

    /// <summary>T6: whoever has the target says the same of a transfer until the source has closed it. A relayed query may come later.</summary>
    private void Answered(GameServerProcess server, TransferId id, bool arrived)
    {
        if (_outcomes.TryGetValue(id, out var before) && before != arrived && !_closed.Contains(id))
            Lost($"I2: {server.Name} says of {id} that it {(arrived ? "arrived" : "did not arrive")}, and the opposite was said before");
        _outcomes[id] = arrived;
    }

    private sealed class Reign(ulong epoch, GameServerProcess owner)
    {
        public ulong Epoch { get; } = epoch;

        public GameServerProcess Owner { get; } = owner;

        public long FirstAt { get; set; }

        public long LastAt { get; set; }
    }

    /// <summary>What a player was shown by each authority over it.</summary>
    private sealed class Life
    {
        private readonly List<Stay> _stays = [];
        private long? _gathered;
        private ulong _newestEpoch;

        /// <summary>The last input that was acknowledged to it.</summary>
        public uint Safe { get; set; }

        /// <summary>Since this epoch the inputs are numbered as they are now: a player that is loaded from its row starts at 0 again.</summary>
        public ulong FirstEpoch { get; private set; }

        /// <summary>The last snapshot that it believed.</summary>
        public Snapshot? Followed { get; set; }

        /// <summary>When that was.</summary>
        public long FollowedAt { get; set; }

        public void Number(in Snapshot snapshot)
        {
            if (snapshot.AppliedInput == 0 && snapshot.PlayerEpoch > _newestEpoch)
                (FirstEpoch, Safe, _gathered) = (snapshot.PlayerEpoch, 0, null);
            _newestEpoch = Math.Max(_newestEpoch, snapshot.PlayerEpoch);
        }

        public void Show(Observer observer, SimulatedPlayer player, GameServerProcess server, long leftAt, in Snapshot snapshot)
        {
            Number(snapshot);
            if (snapshot.PlayerEpoch < FirstEpoch)
                return;

            var own = default(Stay);
            foreach (var stay in _stays)
            {
                if (stay.First.HasAuthorityOf(snapshot))
                    own = stay;
                else if (stay.First.PlayerEpoch == snapshot.PlayerEpoch && stay.First.Region.Around(0) != snapshot.Region.Around(0))
                    observer.Lost($"I2: {player.Name} is in {stay.First.Region} and in {snapshot.Region} at its epoch {snapshot.PlayerEpoch}");
                else if (IsBefore(snapshot, stay.First) && leftAt > stay.FirstAt && snapshot.AppliedInput > stay.First.AppliedInput &&
                    !observer.Promotions.MayOverlap(snapshot.Region, snapshot.RegionEpoch, server, leftAt))
                    observer.Lost(
                        $"I2: {server.Name} applies input {snapshot.AppliedInput} of {player.Name} at its epoch {snapshot.PlayerEpoch} " +
                        $"after {stay.First.PlayerEpoch} began");
            }

            if (own is null)
                _stays.Add(own = new Stay(snapshot, leftAt));
            if (leftAt < own.FirstAt)
                (own.First, own.FirstAt) = (snapshot, leftAt);

            if (player.Role == Role.Gatherer)
                CountGathered(observer, player, server, snapshot);
        }

        // Whoever gathers all the time gains a unit with every 45th input, so that units and cooldown together count the inputs whose effect is there.
        private void CountGathered(Observer observer, SimulatedPlayer player, GameServerProcess server, in Snapshot snapshot)
        {
            // One that comes from its row has units, but no cooldown before its first input.
            if (snapshot.Inventory.Total == 0 || snapshot.AppliedInput == 0)
                return;

            var effects = 45 * (long)snapshot.Inventory.Total - snapshot.Body.GatherCooldown - snapshot.AppliedInput;
            _gathered ??= effects;
            if (effects != _gathered)
                observer.Lost($"I2: at {server.Name} input {snapshot.AppliedInput} of {player.Name} comes with the effects of {effects - _gathered} more");
        }

        private static bool IsBefore(in Snapshot a, in Snapshot b) =>
            a.PlayerEpoch < b.PlayerEpoch || (a.PlayerEpoch == b.PlayerEpoch && a.RegionEpoch < b.RegionEpoch);
    }

    private sealed class Stay(in Snapshot first, long firstAt)
    {
        public Snapshot First { get; set; } = first;

        public long FirstAt { get; set; } = firstAt;
    }
}
