using System.Collections.Frozen;
using System.Collections.Immutable;

namespace PlanetarySurvival.Simulation.Core;

/// <summary>One revision of the coordinators' map, as the simulation reads it. Immutable.</summary>
public sealed class MeshView
{
    /// <summary>What a server knows before it has heard from a coordinator.</summary>
    public static readonly MeshView Empty = new(0, [], []);

    private readonly FrozenDictionary<RegionId, RegionView> _regions;
    private readonly FrozenDictionary<string, ServerView> _servers;
    private Dictionary<RegionId, RegionView>? _replaced;

    /// <summary>Takes over the lists of one revision.</summary>
    public MeshView(ulong revision, IEnumerable<ServerView> servers, IEnumerable<RegionView> regions)
    {
        Revision = revision;
        Servers = [.. servers];
        Regions = [.. regions];
        _servers = Servers.ToFrozenDictionary(server => server.Name, StringComparer.Ordinal);
        _regions = Regions.ToFrozenDictionary(region => region.Region);
        foreach (var region in Regions)
            Epochs.Note(region.Region, region.Epoch);
    }

    /// <summary>Grows with every committed change.</summary>
    public ulong Revision { get; }

    /// <summary>What the coordinators call it by beside its revision, so that they can tell what is new since then; 0 if they cannot.</summary>
    public ulong Mark { get; init; }

    /// <summary>The leader's newest advice to this server. It can change without a new revision.</summary>
    public LeaderAdvice Advice { get; private set; } = LeaderAdvice.None;

    /// <summary>All active regions.</summary>
    public ImmutableArray<RegionView> Regions { get; private set; }

    /// <summary>The newest incarnation of every server.</summary>
    public ImmutableArray<ServerView> Servers { get; }

    /// <summary>The epochs of this revision. Callers only read them.</summary>
    internal SpaceEpochs Epochs { get; } = new();

    /// <summary>The same revision with other advice.</summary>
    public MeshView With(LeaderAdvice advice)
    {
        if (Advice.Equals(advice))
            return this;

        var view = (MeshView)MemberwiseClone();
        view.Advice = advice;
        return view;
    }

    /// <summary>The same revision with other entries for some of its regions. <see cref="Epochs"/> stays as it is.</summary>
    internal MeshView With(Dictionary<RegionId, RegionView> replaced)
    {
        var view = (MeshView)MemberwiseClone();
        view._replaced = replaced;
        view.Regions = ImmutableArray.CreateRange(Regions, region => replaced.GetValueOrDefault(region.Region, region));
        return view;
    }

    /// <summary>The server of that name, or null.</summary>
    public ServerView? Server(string? name) => name is not null && _servers.TryGetValue(name, out var server) ? server : null;

    /// <summary>The active region of that id, or null.</summary>
    public RegionView? Region(RegionId region) => _replaced?.GetValueOrDefault(region) ?? _regions.GetValueOrDefault(region);

    /// <summary>The active region that is this one or has it inside, or null.</summary>
    public RegionView? RegionAround(RegionId region)
    {
        for (; !region.IsNone; region = region.Parent)
        {
            if (Region(region) is { } active)
                return active;
        }

        return null;
    }

    /// <summary>The active regions of any level that touch a region at a face, an edge or a corner.</summary>
    internal List<RegionView> Touching(RegionId region)
    {
        var touching = new List<RegionView>();
        for (var i = 0; i < 27; i++)
        {
            var cell = region.Neighbour(i / 9 - 1, i / 3 % 3 - 1, i % 3 - 1);
            if (!cell.IsNone && cell != region)
                Collect(cell);
        }

        return touching;

        void Collect(RegionId cell)
        {
            if (RegionAround(cell) is { } view)
            {
                if (view.Region == cell || !touching.Contains(view))
                    touching.Add(view);
                return;
            }

            for (var i = 0; i < 8 && Epochs.HasParts(cell); i++)
            {
                if (cell.Child(i).Touches(region))
                    Collect(cell.Child(i));
            }
        }
    }

    /// <summary>The active region that contains a place, whatever its level, or null.</summary>
    public RegionView? RegionAt(WorldPosition place)
    {
        for (var level = 0; level <= RegionId.LevelMax; level++)
        {
            if (Region(RegionId.At(place, level)) is { } region)
                return region;
        }

        return null;
    }
}

/// <summary>A server in the map.</summary>
/// <param name="Name">Such as game-server-0.</param>
/// <param name="Incarnation">Of its newest process.</param>
/// <param name="Alive">Ready or draining, as far as the coordinators know.</param>
/// <param name="Ready">May be given regions: neither draining, suspect nor dead.</param>
/// <param name="GameHost">Where clients connect.</param>
/// <param name="GamePort">Where clients connect, UDP.</param>
/// <param name="Grpc">Where peers connect, http://host:port.</param>
public sealed record ServerView(string Name, Guid Incarnation, bool Alive, bool Ready, string GameHost, ushort GamePort, string Grpc);

/// <summary>An active region in the map; see RegionEntry in mesh.proto.</summary>
public sealed record RegionView(
    RegionId Region, ulong Epoch, string? Owner, Guid OwnerIncarnation, string? Replica, Guid ReplicaIncarnation,
    bool IsReplicaSynced, bool Open, bool Moving)
{
    /// <summary>The region is to be split into its eight parts.</summary>
    public bool IsSplitting { get; init; }

    /// <summary>The region is to be merged with its seven siblings.</summary>
    public bool IsMerging { get; init; }

    /// <summary>The region's owner was not the in-sync replica of the previous epoch, so a copy that it holds may lack acknowledged writes.</summary>
    public bool Cold { get; init; }

    /// <summary>The former owner has announced this entry, and no map of the coordinators has confirmed it yet (rule L8).</summary>
    public bool IsProvisional { get; init; }
}
