using System.Runtime.InteropServices;
using PlanetarySurvival.Simulation.Ownership;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Replication;
using PlanetarySurvival.Simulation.Transfers;

namespace PlanetarySurvival.Simulation.Status;

/// <summary>The reusable form of a <see cref="SimulationStatus"/>, which the tick fills without allocating. One thread holds it at a time.</summary>
internal sealed class StatusDraft
{
    /// <summary>Grows with each draft that the tick fills.</summary>
    public long Sequence { get; set; }

    public SimulationCounts Counts { get; set; }

    public List<RegionStatus> Regions { get; } = [];

    public HashSet<RegionId> Wanted { get; } = [];

    public HashSet<RegionId> WantedForTransfers { get; } = [];

    public HashSet<RegionId> WantedForWork { get; } = [];

    public HashSet<string> Links { get; } = new(StringComparer.Ordinal);

    public List<PlayerId> Playing { get; } = [];

    public List<KeyValuePair<PlayerId, PlayerPresence>> Present { get; } = [];

    public List<KeyValuePair<PlayerId, RefusalCounts>> Refused { get; } = [];

    public List<(RegionId Region, RegionId Neighbour)> Neighbours { get; } = [];

    public List<BoundaryEntity> BoundaryEntities { get; } = [];

    public bool IsBoundaryTruncated { get; set; }

    public IReadOnlyList<(RegionId Region, ulong Epoch)> Expected { get; set; } = [];

    public IReadOnlyList<string> Unreachable { get; set; } = [];

    public IReadOnlyList<SilentOwner> SilentOwners { get; set; } = [];

    public IReadOnlyList<(PlayerId Player, RegionId Cell)> IsolatedLogins { get; set; } = [];

    public IReadOnlyList<RelayedFrame> Relay { get; set; } = [];

    public void Clear()
    {
        Regions.Clear();
        Wanted.Clear();
        WantedForTransfers.Clear();
        WantedForWork.Clear();
        Links.Clear();
        Playing.Clear();
        Present.Clear();
        Refused.Clear();
        Neighbours.Clear();
        BoundaryEntities.Clear();
    }

    /// <summary>An immutable copy, which shares the lists that are unchanged since the last one.</summary>
    public SimulationStatus ToStatus(SimulationStatus last) => new(
        Counts.Tick, Counts.MapRevision, Counts.Players, Present.Count(player => !player.Value.HasLeft), Copy(Regions, last.Regions), [.. Wanted],
        Copy(Playing, last.Playing), Counts.Transfers, Counts.Disconnects, Counts.Chunks, Counts.TicksWithoutInput, Counts.Refusals,
        new Dictionary<PlayerId, PlayerPresence>(Present))
    {
        Sequence = Sequence,
        ExpectsRegion = Counts.ExpectsRegion,
        Expected = Expected,
        WantedForTransfers = [.. WantedForTransfers],
        WantedForWork = [.. WantedForWork],
        Unreachable = Unreachable,
        SilentOwners = SilentOwners,
        IsolatedLogins = IsolatedLogins,
        Relay = Relay,
        Links = Links.Count == 0 ? [] : [.. Links],
        Neighbours = Copy(Neighbours, last.Neighbours),
        BoundaryEntities = Copy(BoundaryEntities, last.BoundaryEntities),
        IsBoundaryTruncated = IsBoundaryTruncated,
        IsClosed = Counts.IsClosed,
        Database = Counts.Database,
        LoadsRefused = Counts.LoadsRefused,
        EditedChunks = Counts.EditedChunks,
        PagedOutChunks = Counts.PagedOutChunks,
        PlayersAwaitingTerrain = Counts.PlayersAwaitingTerrain,
        Refused = Refused.Count == 0 ? SimulationStatus.None.Refused : new Dictionary<PlayerId, RefusalCounts>(Refused),
    };

    private static T[] Copy<T>(List<T> now, IReadOnlyList<T> last)
        where T : IEquatable<T> =>
        last is T[] same && CollectionsMarshal.AsSpan(now).SequenceEqual(same) ? same : [.. now];
}

/// <summary>The single values of a <see cref="SimulationStatus"/>, which describes them.</summary>
internal readonly record struct SimulationCounts(
    uint Tick, ulong MapRevision, int Players, ulong Transfers, ulong Disconnects, int Chunks, ulong TicksWithoutInput, RefusalCounts Refusals,
    bool ExpectsRegion, bool IsClosed, int LoadsRefused, int EditedChunks, int PagedOutChunks, int PlayersAwaitingTerrain, DatabaseContact Database);
