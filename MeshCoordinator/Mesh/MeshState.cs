using System.Collections.Immutable;
using PlanetarySurvival.Contracts.Space;

namespace PlanetarySurvival.MeshCoordinator.Mesh;

/// <summary>
/// What the coordinators agree on: servers, and who owns which region at which epoch. Immutable; <see cref="Apply(MeshCommand)"/> is the only way on,
/// and gives the same state on every coordinator, since it knows no clock, no chance and no order but that of the log.
/// </summary>
internal sealed partial record MeshState
{
    /// <summary>Before the first command.</summary>
    public static MeshState Empty { get; } = new();

    /// <summary>Grows with every change that others can see in the map.</summary>
    public ulong Revision { get; init; }

    /// <summary>The newest incarnation of each name, in the order of names.</summary>
    public ImmutableSortedDictionary<string, ServerRecord> Servers { get; init; } =
        ImmutableSortedDictionary.Create<string, ServerRecord>(StringComparer.Ordinal);

    /// <summary>Active regions in the order of their ids.</summary>
    public ImmutableSortedDictionary<RegionId, RegionRecord> Regions { get; init; } = ImmutableSortedDictionary<RegionId, RegionRecord>.Empty;

    /// <summary>No lower than any epoch of a region that was retired: one number keeps the epochs of all space growing.</summary>
    public ulong EpochFloor { get; init; }

    /// <summary>How often a log of this mesh was begun before this one: the top bits of every epoch and revision.</summary>
    public ulong Generation => EpochFloor >> MeshLimits.GenerationShift;

    /// <summary>What forgotten and dead incarnations counted in all.</summary>
    public ServerCounters PastCounters { get; init; }

    /// <summary>Incarnations that can never be registered again, oldest first.</summary>
    public ImmutableList<IncarnationId> Retired { get; init; } = [];

    /// <summary>Names of servers that operators want to be empty.</summary>
    public ImmutableSortedSet<string> Drained { get; init; } = ImmutableSortedSet.Create<string>(StringComparer.Ordinal);

    /// <summary>Operators want regions to stay where they are unless they must go.</summary>
    public bool BalancingPaused { get; init; }

    /// <summary>What no server may run, oldest first.</summary>
    public ImmutableArray<Isolation> Isolations { get; init; } = [];

    /// <summary>The name of each incarnation in <see cref="Servers"/>.</summary>
    public ImmutableDictionary<IncarnationId, string> Names { get; init; } = ImmutableDictionary<IncarnationId, string>.Empty;

    /// <summary>The record of an incarnation; null if it is not the newest of its name.</summary>
    public ServerRecord? Find(IncarnationId incarnation) => Names.TryGetValue(incarnation, out var name) ? Servers[name] : null;

    /// <summary>Whether the incarnation is registered and can act.</summary>
    public bool IsLive(IncarnationId incarnation) => Find(incarnation) is { IsLive: true };

    /// <summary>Whether some active region shares space with this one.</summary>
    public bool Overlaps(RegionId region) => SharedSpace.Of(region).Any(Regions.ContainsKey);
}
